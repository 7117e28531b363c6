// Settings of the Node process for a console that runs for weeks on a head node.

import {flushCompileCache} from 'node:module';
import {setFlagsFromString} from 'node:v8';

/**
 * Makes the garbage collector run more often instead of growing the young generation. `--optimize-for-size` would save
 * another 40 MiB, but makes every key press and poll use a third more CPU time.
 */
export function keepHeapSmall(): void {
  // Node keeps the compiled code of every file in memory until the cache is written.
  flushCompileCache();
  setFlagsFromString('--semi-space-growth-factor=1');
}

/**
 * Keeps a terminal that does not read (Ctrl-S, a frozen SSH session) from blocking the process. Node writes to
 * terminals synchronously, and this makes it queue instead. The handle is private, so a missing one only disables the
 * protection. The returned function reports whether output is still queued.
 */
export function unblockTerminal(stdout: NodeJS.WriteStream, stderr: NodeJS.WriteStream): () => boolean {
  // stderr is the same terminal, and a final escape sequence written to it would block the exit.
  for (const stream of [stdout, stderr]) setNonBlocking(Reflect.get(stream, '_handle'));
  return () => stdout.writableNeedDrain;
}

function setNonBlocking(handle: unknown): void {
  if (typeof handle !== 'object' || handle === null || !('setBlocking' in handle)) return;
  if (typeof handle.setBlocking === 'function') handle.setBlocking(false);
}
