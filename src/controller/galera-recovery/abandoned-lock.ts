// Recognizes the cluster lock of an automatic recovery that this controller began and could not finish.

import {automaticRecoveryAction} from '../../base/core/galera-recovery.ts';
import type {HostName} from '../../base/core/service.ts';
import type {LockHolder} from '../../engine/runner/lock/read-locks.ts';
import {readMeta, runState} from '../../engine/runner/record/run-meta.ts';

export function isOwnLock({lock: {record}}: LockHolder, host: HostName): boolean {
  return record?.action === automaticRecoveryAction && record.consoleHost === host;
}

/**
 * A lock is never released because of its age alone. Only the controller that started the Runner can prove that the
 * process no longer exists, so it is the only one that releases the lock without an operator.
 */
export async function isAbandoned(holder: LockHolder, host: HostName, state: string): Promise<boolean> {
  const runId = holder.lock.record?.opId;
  if (runId === undefined || !isOwnLock(holder, host) || !holder.orphaned) return false;
  const meta = await readMeta(state, runId);
  // A power failure may have lost the run's record. It has then also ended the Runner.
  return meta === null || (await runState(meta)) !== 'running';
}
