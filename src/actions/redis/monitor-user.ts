// The Redis user `hpcha_monitor`, with which a read-only account needs no password that permits writes.

import type {RedisOperation} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import {sentinelPort} from '../../base/core/ports.ts';
import type {SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {monitorPassword} from '../secret-refs.ts';
import {step} from '../step.ts';

/** CONFIG GET is left out, because it also returns the passwords. */
export const serverMonitorRules = '~* -@all +ping +info +role +cluster|info +cluster|nodes +cluster|myid';
const sentinelMonitorRules =
  '-@all +ping +info +sentinel|master +sentinel|sentinels +sentinel|replicas +sentinel|ckquorum';

/** Creates the user with this password alone, unless it exists. A sentinel needs the capability `sentinelUsers`. */
export function monitorUserOperation(port: number, password: SecretRef): RedisOperation {
  const isSentinel = port === sentinelPort;
  const rules = (isSentinel ? sentinelMonitorRules : serverMonitorRules).split(' ');
  return {
    kind: 'redis',
    port,
    look: {command: ['ACL', 'LIST'], matches: '^user hpcha_monitor on .*#[0-9a-f]{64}'},
    commands: [
      ['ACL', 'SETUSER', 'hpcha_monitor', 'on', 'resetpass', {...password, form: 'sha256', prefix: '#'}, ...rules],
      isSentinel ? ['SENTINEL', 'FLUSHCONFIG'] : ['CONFIG', 'REWRITE'],
    ],
  };
}

/** A server that hpcha-tui has installed has the user in its first configuration file, but an adopted one does not. */
export function monitorUserStep(stage: string, on: HostName, port: number): Step {
  const title = t('set {name} of {instance}', {name: 'hpcha_monitor', instance: `redis:${port}`});
  return step({stage, on, title, operation: monitorUserOperation(port, monitorPassword())});
}
