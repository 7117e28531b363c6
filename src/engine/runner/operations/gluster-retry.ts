// Repeats a gluster command that found the pool locked. The portal, the volume repair and every open console take that
// lock regularly, so any command of a plan can meet it.

import type {Argv} from '../../../base/core/argv.ts';
import {reportsGlusterLock} from '../../../base/core/gluster-lock.ts';
import {retry} from '../../../base/system/retry.ts';
import type {Output} from '../../transport/host.ts';

/**
 * Other commands run once. With --xml, gluster reports the lock in its output and exits with 0. Retries stop after half
 * of `timeoutMs`, so that the last attempt has time to finish and the step can still run its checks.
 */
export function retryWhileGlusterLocked(
  argv: Argv,
  timeoutMs: number,
  signal: AbortSignal,
  run: () => Promise<Output>,
): Promise<Output> {
  const isLocked = ({stdout, stderr}: Output): boolean => argv[0] === 'gluster' && reportsGlusterLock(stdout + stderr);
  return retry(run, {until: (output) => !isLocked(output), pauseMs: 250, timeoutMs: timeoutMs / 2, signal});
}
