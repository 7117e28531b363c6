// Settings of the Node process for a console that runs for weeks on a head node.

import {flushCompileCache} from 'node:module';
import {setFlagsFromString} from 'node:v8';

/**
 * Lets the collector run often rather than grow the young generation. Trading code speed for memory as well
 * (`--optimize-for-size`) saved another 40 MiB and cost a third of the processor time of each key and each poll.
 */
export function keepHeapSmall(): void {
  // Node holds the compiled code of every file until it has written it.
  flushCompileCache();
  setFlagsFromString('--semi-space-growth-factor=1');
}

/**
 * Node writes to a terminal synchronously; this makes it queue instead. The handle is private, so every step is guarded:
 * without it only this protection is lost. Returns whether the terminal has yet to take what was written.
 */
export function unblockTerminal(stdout: NodeJS.WriteStream, stderr: NodeJS.WriteStream): () => boolean {
  // stderr is the same terminal: one last escape sequence on it would hang a console that is told to leave.
  for (const stream of [stdout, stderr]) setNonBlocking(Reflect.get(stream, '_handle'));
  return () => stdout.writableNeedDrain;
}

function setNonBlocking(handle: unknown): void {
  if (typeof handle !== 'object' || handle === null || !('setBlocking' in handle)) return;
  if (typeof handle.setBlocking === 'function') handle.setBlocking(false);
}
