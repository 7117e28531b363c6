// Makes the console's writes to its terminal non-blocking.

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
