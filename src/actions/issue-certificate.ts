// Builds the operation that issues a host's certificate for mutual TLS from one of the cluster's CAs.

import type {ExecOperation} from '../base/core/operation.ts';
import {idempotentProgram} from './command-operations.ts';

export type HostCertificate = {
  /** Receives ca.crt, host.crt and host.key. */
  readonly directory: string;
  readonly address: string;
  /** The only group that can read the key. */
  readonly group: string;
};

/** `caPath` has the CA's key and certificate. Without `keep-trusted`, that CA becomes the only trusted one. */
export function issueHostCertificate(
  {directory, address, group}: HostCertificate,
  caPath: string,
  ...options: readonly 'keep-trusted'[]
): ExecOperation {
  return idempotentProgram('host/certificate', 'issue', directory, address, group, caPath, ...options);
}
