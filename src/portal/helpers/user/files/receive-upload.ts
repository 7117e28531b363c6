// Receives the chunks of an upload and moves the complete file into place.

import {createHash} from 'node:crypto';
import {type FileHandle, lstat, unlink} from 'node:fs/promises';
import {formatBytes} from '../../../../base/core/quantity.ts';
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {parsePath, pathOf} from '../../../files/path-rules.ts';
import {openTarget, storeFile} from './change.ts';
import {
  dataName,
  openData,
  openUploads,
  readInfo,
  readOffset,
  type UploadInfo,
  writeInfo,
  writeOffset,
} from './upload-folders.ts';
import {isPlaced} from './uploads.ts';
import type {HeldFolder, Location} from './walk.ts';

/** At most this many bytes have to be sent again after a power failure. */
const syncEveryBytes = 64 * 1024 * 1024;
/** Chunks are buffered until they reach this size. */
const writeBytes = 512 * 1024;

/**
 * Writes a request body at its offset. When the body ends or the browser disconnects, all received data is synced and
 * counted. After a storage error it is not: a lost write is reported only once (fsync(2)), so the next sync would
 * confirm missing data. Chunks are written to explicit positions, so two controllers that receive the same chunk write
 * the same bytes.
 */
export async function appendUpload(
  location: Location,
  requested: {readonly id: string; readonly offset: number},
  body: AsyncIterable<Buffer>,
): Promise<{offset: number}> {
  const folder = await openUploads(location);
  try {
    const info = await readInfo(folder, requested.id);
    if (await isPlaced(folder, requested.id, info)) {
      if (requested.offset === info.size) return {offset: info.size};
      throw new WebRefusal('upload-at-offset', {offset: info.size});
    }
    const known = await readOffset(folder, requested.id);
    if (requested.offset !== known) throw new WebRefusal('upload-at-offset', {offset: known});
    const data = await openData(folder, requested.id);
    try {
      return {offset: await receive({folder, id: requested.id, data, size: info.size, offset: known}, body)};
    } finally {
      await data.close();
    }
  } finally {
    await folder.close();
  }
}

type Receiving = {
  readonly folder: HeldFolder;
  readonly id: string;
  readonly data: FileHandle;
  readonly size: number;
  readonly offset: number;
};

async function receive(to: Receiving, body: AsyncIterable<Buffer>): Promise<number> {
  let [written, synced] = [to.offset, to.offset];
  let pieces: Buffer[] = [];
  let waiting = 0;
  let isStored = true;
  const flush = async (): Promise<void> => {
    const taken = pieces;
    pieces = [];
    waiting = 0;
    for (const piece of taken) written = await writeWhole(to.data, piece, written);
  };
  const sync = async (): Promise<void> => {
    if (written === synced) return;
    await to.data.datasync();
    await writeOffset(to.folder, to.id, written);
    synced = written;
  };
  const store = async (...acts: readonly (() => Promise<void>)[]): Promise<void> => {
    isStored = false;
    for (const act of acts) await act();
    isStored = true;
  };
  try {
    for await (const piece of body) {
      if (written + waiting + piece.length > to.size)
        throw new WebRefusal('upload-too-large', {limit: formatBytes(to.size)});
      pieces.push(piece);
      waiting += piece.length;
      if (waiting >= writeBytes) await store(flush);
      if (written - synced >= syncEveryBytes) await store(sync);
    }
  } finally {
    if (isStored) await store(flush, sync);
  }
  return written;
}

async function writeWhole(data: FileHandle, piece: Buffer, at: number): Promise<number> {
  for (let done = 0; done < piece.length; ) {
    done += (await data.write(piece, done, piece.length - done, at + done)).bytesWritten;
  }
  return at + piece.length;
}

/** Moves a complete upload into place. This is idempotent. */
export async function finishUpload(location: Location, id: string): Promise<{path: string}> {
  const folder = await openUploads(location);
  try {
    const info = await readInfo(folder, id);
    const names = parsePath(info.path);
    if (await isPlaced(folder, id, info)) {
      if (info.phase !== 'placed') await writeInfo(folder, id, {...info, phase: 'placed'});
      return {path: pathOf(names)};
    }
    await checkComplete(folder, id, info);
    const target = await openTarget(location, names);
    try {
      await writeInfo(folder, id, {...info, phase: 'placing'});
      if (!(await isSameFile(folder.at(dataName(id)), target.folder.at(target.name)))) {
        await storeFile({folder, name: dataName(id)}, target, info.overwrite);
      } else await unlink(folder.at(dataName(id)));
      await writeInfo(folder, id, {...info, phase: 'placed'});
      return {path: pathOf([...target.folder.names, target.name])};
    } finally {
      await target.folder.close();
    }
  } finally {
    await folder.close();
  }
}

async function checkComplete(folder: HeldFolder, id: string, info: UploadInfo): Promise<void> {
  const offset = await readOffset(folder, id);
  const data = await openData(folder, id);
  try {
    const {size} = await data.stat();
    if (offset !== info.size || size !== info.size) {
      throw new WebRefusal('upload-incomplete', {offset: Math.min(offset, size), size: info.size});
    }
    if (info.sha256 !== null && (await digestOf(data)) !== info.sha256) throw new WebRefusal('upload-altered');
  } finally {
    await data.close();
  }
}

async function digestOf(data: FileHandle): Promise<string> {
  const hash = createHash('sha256');
  const buffer = Buffer.allocUnsafe(1024 * 1024);
  for (let at = 0; ; ) {
    const {bytesRead} = await data.read(buffer, 0, buffer.length, at);
    if (bytesRead === 0) return hash.digest('hex');
    hash.update(buffer.subarray(0, bytesRead));
    at += bytesRead;
  }
}

/** After a crash between link and unlink, both names refer to the same file. */
async function isSameFile(one: string, other: string): Promise<boolean> {
  const facts = async (at: string): Promise<{ino: bigint; dev: bigint} | null> =>
    lstat(at, {bigint: true}).catch((thrown: unknown) => {
      if (systemCode(thrown) === 'ENOENT') return null;
      throw thrown;
    });
  const [a, b] = await Promise.all([facts(one), facts(other)]);
  return a !== null && b !== null && a.ino === b.ino && a.dev === b.dev;
}
