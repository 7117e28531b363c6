// Streams the requested range of a file as the user. It never sends more or fewer bytes than announced.

import {hash} from 'node:crypto';
import {type FileHandle, lstat, open, readlink} from 'node:fs/promises';
import {checksumBlockBytes} from '../../../../base/core/web/file-types.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {entityTag} from '../../../files/entry.ts';
import {linkTarget, type PathNames, parsePath} from '../../../files/path-rules.ts';
import {chooseRange, type RangeRequest, type RangeResponse} from './byte-range.ts';
import {readFlags} from './list-folder.ts';
import {type HeldFolder, type Location, openParent} from './walk.ts';

/** Gluster's FUSE mount reads 128 KiB at a time (max_read). A multiple of that saves system calls. */
const chunkBytes = 512 * 1024;
const maxLinks = 40;

export type ReadResponse = {
  readonly answer: RangeResponse;
  readonly name: string;
  readonly size: number;
  readonly tag: string;
  readonly modifiedAt: string;
};

/** Returns the response metadata and the body, if any. The file is closed when the body is consumed or abandoned. */
export async function readFile(
  location: Location,
  requested: RangeRequest & {readonly path: string},
): Promise<{readonly value: ReadResponse; readonly body: AsyncGenerator<Buffer> | null}> {
  const names = parsePath(requested.path);
  const handle = await openFile(location, names);
  try {
    const facts = await handle.stat({bigint: true});
    if (!facts.isFile()) throw new WebRefusal('not-a-file');
    const size = Number(facts.size);
    const tag = entityTag(facts);
    const response = chooseRange(requested, size, tag);
    const modifiedAt = new Date(Number(facts.mtimeNs / 1_000_000n)).toISOString();
    const value = {answer: response, name: names.at(-1) ?? '', size, tag, modifiedAt};
    if (response.status === 304 || response.status === 416 || response.length === 0) {
      await handle.close();
      return {value, body: null};
    }
    return {value, body: readChunks(handle, response.from, response.length)};
  } catch (thrown) {
    await handle.close();
    throw thrown;
  }
}

/** The SHA-256 of each block, or null if the file has another size. */
export async function blockChecksums(
  location: Location,
  {path, size}: {readonly path: string; readonly size: number},
  signal: AbortSignal,
): Promise<readonly string[] | null> {
  const handle = await openFile(location, parsePath(path));
  try {
    if ((await handle.stat()).size !== size) return null;
    const block = Buffer.allocUnsafe(Math.min(size, checksumBlockBytes));
    const checksums: string[] = [];
    for (let at = 0; at < size; at += block.length) {
      signal.throwIfAborted();
      const {bytesRead} = await handle.read(block, 0, block.length, at);
      checksums.push(hash('sha256', block.subarray(0, bytesRead), 'base64'));
    }
    return checksums;
  } finally {
    await handle.close();
  }
}

export async function openFile(location: Location, wanted: PathNames): Promise<FileHandle> {
  const {folder, name} = await openFileParent(location, wanted);
  return open(folder.at(name), readFlags).finally(() => folder.close());
}

/** Opens the directory of a regular file. A final symlink is resolved by walking to its target, like any other. */
export async function openFileParent(
  location: Location,
  wanted: PathNames,
): Promise<{readonly folder: HeldFolder; readonly name: string}> {
  let names = wanted;
  for (let links = 0; links <= maxLinks; links += 1) {
    const {folder, name} = await openParent(location, names);
    let isFound = false;
    try {
      const facts = await lstat(folder.at(name));
      isFound = facts.isFile();
      if (isFound) return {folder, name};
      if (!facts.isSymbolicLink()) throw new WebRefusal('not-a-file');
      names = linkTarget(folder.names, await readlink(folder.at(name)));
    } finally {
      if (!isFound) await folder.close();
    }
  }
  throw new WebRefusal('too-many-links');
}

async function* readChunks(handle: FileHandle, from: number, length: number): AsyncGenerator<Buffer> {
  // Two buffers alternate: one is being sent while the other is filled.
  const buffers = [Buffer.allocUnsafe(chunkBytes), Buffer.allocUnsafe(chunkBytes)] as const;
  const fill = async (turn: number, done: number): Promise<Buffer> => {
    const buffer = buffers[turn % 2 === 0 ? 0 : 1];
    const {bytesRead} = await handle.read(buffer, 0, Math.min(chunkBytes, length - done), from + done);
    return buffer.subarray(0, bytesRead);
  };
  let next = fill(0, 0);
  try {
    for (let [turn, done] = [1, 0]; done < length; turn += 1) {
      const piece = await next;
      // The file has shrunk. Aborting the connection keeps the client from treating the download as complete.
      if (piece.length === 0) throw new WebRefusal('storage-failed', {why: 'EOF'}, {where: 'hpcha-as'});
      done += piece.length;
      next = done < length ? fill(turn, done) : Promise.resolve(piece);
      yield piece;
    }
  } finally {
    // The pending read must finish before the file is closed. Its result no longer matters.
    await next.catch(() => undefined);
    await handle.close();
  }
}
