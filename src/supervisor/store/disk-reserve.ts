// Keeps disk space for Slurm's state in a file, and gives it back in slices when something else fills the file system.
//
// A brick on the same file system refuses users' writes below GlusterFS's storage.reserve (1 %). A slice is small
// enough to stay below that limit, so the released space goes to Slurm and etcd and not to the user who filled the
// volume.

import {unlessMissing} from '../files.ts';
import type {System} from '../system/system.ts';

const mib = 1024 ** 2;

export type DiskUse = {readonly totalBytes: number; readonly freeBytes: number; readonly reservedBytes: number};

/** 5 % of the file system, and at most 2 GiB. */
export function fullReserve(totalBytes: number): number {
  return Math.min(2048 * mib, Math.floor(totalBytes / 20));
}

/** The size that the reserve file should have now. */
export function wantedReserve({totalBytes, freeBytes, reservedBytes}: DiskUse): number {
  const slice = Math.min(256 * mib, Math.floor(totalBytes / 250));
  if (freeBytes < slice) return Math.max(0, reservedBytes - slice);
  const spare = freeBytes - 4 * slice;
  return spare > 0 ? Math.max(reservedBytes, Math.min(fullReserve(totalBytes), reservedBytes + spare)) : reservedBytes;
}

/** Resolves to whether a part of the reserve is in use. */
export async function adjustReserve(system: System, directory: string): Promise<boolean> {
  const path = `${directory}/reserve`;
  const {blocks, bavail, bsize} = await system.files.statfs(directory);
  const reservedBytes = (await unlessMissing(system.files.stat(path)))?.size ?? 0;
  const totalBytes = blocks * bsize;
  const wanted = wantedReserve({totalBytes, freeBytes: bavail * bsize, reservedBytes});
  if (wanted < reservedBytes) await system.files.truncate(path, wanted);
  if (wanted > reservedBytes) await system.run('fallocate', ['--posix', '--length', String(wanted), path]);
  return wanted < fullReserve(totalBytes);
}
