// Reads files and directories that users can write, with a limit on the size of each.

import {constants, type Stats} from 'node:fs';
import {open, opendir} from 'node:fs/promises';
import {systemCode} from '../../base/core/system-code.ts';

/** For `catch`: returns null if the file does not exist or this account cannot access it. */
export function ifAbsent(thrown: unknown): null {
  if (['ENOENT', 'ENOTDIR', 'ESTALE', 'EACCES', 'ELOOP', 'ENXIO'].includes(systemCode(thrown) ?? '')) return null;
  throw thrown;
}

/** `bytes` is null if the file is larger than the limit. */
export type UserFile = {readonly facts: Stats; readonly bytes: Buffer | null};

/** Returns null for anything but a readable regular file, so that no link is followed and no pipe blocks. */
export async function readUserFile(path: string, maxBytes: number): Promise<UserFile | null> {
  const handle = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK).catch(ifAbsent);
  if (handle === null) return null;
  try {
    const facts = await handle.stat();
    if (!facts.isFile()) return null;
    if (facts.size > maxBytes) return {facts, bytes: null};
    // The file may grow after its size was checked, so the read has its own limit.
    const {buffer, bytesRead} = await handle.read(Buffer.alloc(maxBytes + 1), 0, maxBytes + 1, 0);
    return {facts, bytes: bytesRead > maxBytes ? null : buffer.subarray(0, bytesRead)};
  } finally {
    await handle.close();
  }
}

/** Returns the sorted names of at most `maxEntries` entries. A missing directory is empty. */
export async function listUserDirectory(
  path: string,
  maxEntries: number,
): Promise<{readonly names: readonly string[]; readonly isComplete: boolean}> {
  const names: string[] = [];
  for await (const {name} of (await opendir(path, {bufferSize: 256}).catch(ifAbsent)) ?? []) {
    if (names.length === maxEntries) return {names: names.sort(), isComplete: false};
    names.push(name);
  }
  return {names: names.sort(), isComplete: true};
}
