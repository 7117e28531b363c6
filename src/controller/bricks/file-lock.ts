// Holds a lock on a file of the volume, which all controllers see.

import {spawn} from 'node:child_process';
import {once} from 'node:events';

/**
 * Runs flock with these arguments, and then `work`. That receives `held`, or the exit code if flock has failed. The lock
 * ends with the standard input of its holder, and so also when this process is killed.
 */
export async function withFileLock<T>(
  args: readonly string[],
  work: (outcome: 'held' | number | null) => Promise<T>,
): Promise<T> {
  const holder = spawn('flock', [...args, 'sh', '-c', 'echo; exec cat'], {stdio: ['pipe', 'pipe', 'inherit']});
  const closed = once(holder, 'close');
  const isHeld = await Promise.race([once(holder.stdout, 'data').then(() => true), closed.then(() => false)]);
  try {
    return await work(isHeld ? 'held' : holder.exitCode);
  } finally {
    holder.stdin.destroy();
    await closed;
  }
}
