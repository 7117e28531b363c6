// Repeats a gluster command that found the pool locked. The portal, the volume repair and every open console take that
// lock regularly, so any command of a plan can meet it.

import {setTimeout as pause} from 'node:timers/promises';
import type {Argv} from '../../../base/core/argv.ts';
import {reportsGlusterLock} from '../../../base/core/gluster-lock.ts';
import type {Output} from '../../transport/host.ts';

const pauseMs = 250;

/**
 * Other commands run once. With --xml, gluster reports the lock in its output and exits with 0. Retries stop after half
 * of `timeoutMs`, so that the last attempt has time to finish and the step can still run its checks.
 */
export async function retryWhileGlusterLocked(
  argv: Argv,
  timeoutMs: number,
  signal: AbortSignal,
  run: () => Promise<Output>,
): Promise<Output> {
  const lastStartAt = performance.now() + timeoutMs / 2;
  for (;;) {
    const output = await run();
    const isLocked = argv[0] === 'gluster' && reportsGlusterLock(output.stdout + output.stderr);
    if (!isLocked || signal.aborted || performance.now() + pauseMs > lastStartAt) return output;
    await pause(pauseMs);
  }
}
