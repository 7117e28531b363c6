// Requests between controllers use TLS. All services of a cluster share one certificate, and trust only that one.

import {Agent, type AgentOptions} from 'node:https';
import type {Secret} from '../../base/core/secret.ts';
import {internalTlsName} from '../../base/core/web/services.ts';

/** `identity` is the credential `internal_tls`. The agent never uses the site's HTTP proxy. */
export function internalAgent(identity: Secret, options: AgentOptions = {}): Agent {
  return new Agent({...options, ca: identity.reveal(), servername: internalTlsName});
}
