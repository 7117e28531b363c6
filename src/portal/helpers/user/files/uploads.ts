// Starts, inspects, lists and cancels uploads as the user.

import {lstat, statfs} from 'node:fs/promises';
import {formatBytes} from '../../../../base/core/quantity.ts';
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {parsePath, pathOf, uploadLifeMs} from '../../../files/path-rules.ts';
import {checkWritable, openTarget} from './change.ts';
import {lastTouched, sweepUploads} from './sweep-uploads.ts';
import {
  createUpload,
  dataName,
  openUploads,
  readInfo,
  readOffset,
  removeUpload,
  type UploadInfo,
} from './upload-folders.ts';
import type {HeldFolder, Location} from './walk.ts';

export const maxUploads = 50;

export type UploadState = {
  readonly id: string;
  readonly path: string;
  readonly size: number;
  readonly offset: number;
  readonly createdAt: string;
  /** When the upload is deleted unless it is resumed. */
  readonly expiresAt: string;
  /** The modification time reported by the client, if any. It distinguishes files of the same name and size. */
  readonly modified: string | null;
  /** Whether the file has been moved into place. */
  readonly placed: boolean;
  /** Whether the upload replaces an existing file. */
  readonly overwrite: boolean;
};

export type UploadRequest = {
  readonly id: string;
  readonly path: string;
  readonly size: number;
  readonly overwrite: boolean;
  readonly sha256: string | null;
  readonly modified: string | null;
};

/** Starts an upload. It fails early if the name is taken, the directory is missing or there is not enough space. */
export async function beginUpload(
  location: Location,
  requested: UploadRequest,
  limits: {readonly maxBytes: number; readonly now: number},
): Promise<UploadState> {
  if (requested.size > limits.maxBytes) throw new WebRefusal('upload-too-large', {limit: formatBytes(limits.maxBytes)});
  const target = await openTarget(location, parsePath(requested.path));
  try {
    checkWritable(target, requested.overwrite);
    const room = await statfs(target.folder.here);
    if (room.bavail * room.bsize < requested.size) throw new WebRefusal('storage-full');
  } finally {
    await target.folder.close();
  }
  const folder = await openUploads(location);
  try {
    const unfinished = await sweepUploads(folder, limits.now);
    if (unfinished.length >= maxUploads) throw new WebRefusal('uploads-too-many', {limit: maxUploads});
    const createdAt = new Date(limits.now).toISOString();
    const {path, size, overwrite, sha256, modified} = requested;
    const info = {version: 1, path, size, overwrite, sha256, modified, createdAt, phase: 'receiving'} as const;
    await createUpload(folder, requested.id, info);
    const expiresAt = expiryOf(limits.now);
    return {id: requested.id, path, size, offset: 0, createdAt, expiresAt, modified, placed: false, overwrite};
  } finally {
    await folder.close();
  }
}

async function exists(at: string): Promise<boolean> {
  try {
    await lstat(at);
    return true;
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return false;
    throw thrown;
  }
}

export async function uploadStatus(location: Location, id: string): Promise<UploadState> {
  const folder = await openUploads(location);
  try {
    return await stateOf(folder, id);
  } finally {
    await folder.close();
  }
}

export async function stateOf(folder: HeldFolder, id: string): Promise<UploadState> {
  const info = await readInfo(folder, id);
  const isThere = await isPlaced(folder, id, info);
  const offset = isThere ? info.size : await readOffset(folder, id);
  const expiresAt = expiryOf((await lastTouched(folder, id)) ?? Date.parse(info.createdAt));
  const {path, size, createdAt, modified, overwrite} = info;
  return {id, path, size, offset, createdAt, expiresAt, modified, placed: isThere, overwrite};
}

function expiryOf(touched: number): string {
  return new Date(touched + uploadLifeMs).toISOString();
}

/** A crash during the final move leaves the phase `placing`. The move succeeded exactly if the data file is gone. */
export async function isPlaced(folder: HeldFolder, id: string, info: UploadInfo): Promise<boolean> {
  if (info.phase === 'receiving') return false;
  return info.phase === 'placed' || !(await exists(folder.at(dataName(id))));
}

export async function listUploads(location: Location, now: number): Promise<readonly UploadState[]> {
  const folder = await openUploads(location);
  try {
    const states: UploadState[] = [];
    for (const id of (await sweepUploads(folder, now)).slice(0, maxUploads * 2)) {
      const state = await stateOf(folder, id).catch((thrown: unknown) => {
        if (thrown instanceof WebRefusal && thrown.refusal === 'upload-unknown') return null;
        throw thrown;
      });
      if (state !== null && !state.placed) states.push(state);
    }
    return states.map((state) => ({...state, path: pathOf(parsePath(state.path))}));
  } finally {
    await folder.close();
  }
}

export async function cancelUpload(location: Location, id: string): Promise<{removed: string}> {
  const folder = await openUploads(location);
  try {
    await readInfo(folder, id);
    await removeUpload(folder, id);
    return {removed: id};
  } finally {
    await folder.close();
  }
}
