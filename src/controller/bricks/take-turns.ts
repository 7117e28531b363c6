// After an outage of all controllers, each one compares the same bricks. Together they would slow down the heal, the
// portal and each other, so they take turns. Comparisons are also correct without this.

import {withFileLock} from './file-lock.ts';

const lockedExitCode = 75;

/**
 * Returns a function that runs its work, or skips it while another controller holds the lock. The work also runs if the
 * lock cannot be taken, as on a full volume, and after `maxWaitMs` of skips, because the holder may hang.
 */
export function takeTurns(lock: string, maxWaitMs: number): (work: () => Promise<void>) => Promise<void> {
  let waitingSince: number | undefined;
  return (work) =>
    withFileLock(['--nonblock', `--conflict-exit-code=${lockedExitCode}`, lock], async (outcome) => {
      waitingSince ??= performance.now();
      if (outcome === lockedExitCode && performance.now() - waitingSince < maxWaitMs) return;
      waitingSince = undefined;
      await work();
    });
}
