// After an outage of all controllers, each one compares the same bricks. Together they would slow down the heal, the
// portal and each other, so they take turns. Comparisons are also correct without this.

import {spawn} from 'node:child_process';
import {once} from 'node:events';

const lockedExitCode = 75;

/**
 * Returns a function that runs its work, or skips it while another controller holds the lock. The work also runs if the
 * lock cannot be taken, as on a full volume, and after `maxWaitMs` of skips, because the holder may hang.
 */
export function takeTurns(lock: string, maxWaitMs: number): (work: () => Promise<void>) => Promise<void> {
  let waitingSince: number | undefined;
  return async (work) => {
    const argv = ['--nonblock', `--conflict-exit-code=${lockedExitCode}`, lock, 'sh', '-c', 'echo; exec cat'];
    // The lock ends with the standard input of its holder, and so also when this process is killed.
    const holder = spawn('flock', argv, {stdio: ['pipe', 'pipe', 'inherit']});
    const closed = once(holder, 'close');
    await Promise.race([once(holder.stdout, 'data'), closed]);
    try {
      waitingSince ??= performance.now();
      if (holder.exitCode === lockedExitCode && performance.now() - waitingSince < maxWaitMs) return;
      waitingSince = undefined;
      await work();
    } finally {
      holder.stdin.destroy();
      await closed;
    }
  };
}
