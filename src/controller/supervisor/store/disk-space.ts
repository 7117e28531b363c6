// Keeps free space in the file systems of Slurm's state and of etcd, by enlarging their images before it is needed.
//
// Invariant: every block of an image is allocated, so its free space stays available when users fill the outer file
// system. An image never shrinks.

import {dirname} from 'node:path';
import type {StoreStatus} from '../../../base/core/facts/slurm-lease.ts';
import {leasePaths} from '../../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../../base/core/system-code.ts';
import type {System} from '../system/system.ts';

const mib = 1024 ** 2;
const minGrowthBytes = 64 * mib;

type Space = {readonly totalBytes: number; readonly freeBytes: number};

export type ImageUse = {readonly imageBytes: number; readonly inner: Space; readonly outer: Space};

/** etcd adds one log file of 64 MiB at a time. The state grows with the users' job scripts. */
export function wantedFreeBytes(directory: string, outer: Space): number {
  if (directory === leasePaths.etcdData) return 256 * mib;
  return Math.min(8192 * mib, Math.max(512 * mib, outer.totalBytes / 10));
}

/**
 * The size to which the file system should grow now, or null. It follows from the space in use, so a failed attempt is
 * repeated with the same size. A tenth of the outer file system is left to the other services.
 */
export function wantedSize({imageBytes, inner, outer}: ImageUse, wantedFree: number): number | null {
  if (inner.freeBytes >= wantedFree) return null;
  const contentBytes = inner.totalBytes - inner.freeBytes + wantedFree * 1.25;
  // The log and the metadata need space too.
  const neededBytes = contentBytes * 1.05 + 2 * minGrowthBytes;
  if (neededBytes <= imageBytes) return imageBytes;
  const spareBytes = outer.freeBytes - outer.totalBytes / 10;
  if (spareBytes < minGrowthBytes) return null;
  return imageBytes + Math.ceil(Math.min(neededBytes - imageBytes, spareBytes) / mib) * mib;
}

async function readSpace({files}: System, directory: string): Promise<Space> {
  const {blocks, bavail, bsize} = await files.statfs(directory);
  return {totalBytes: blocks * bsize, freeBytes: bavail * bsize};
}

async function keepSpaceIn(system: System, directory: string): Promise<'enough' | 'low' | 'shared'> {
  const {files} = system;
  const [own, parent] = await Promise.all([unlessMissing(files.stat(directory)), files.stat(dirname(directory))]);
  if (own?.dev === parent.dev) return 'shared';
  const path = `${directory}.img`;
  const image = await unlessMissing(files.stat(path));
  if (image == null) return 'enough';
  // fstrim has punched holes into it.
  if (image.blocks * 512 < image.size) await system.run('fallocate', ['--length', String(image.size), path]);
  const [inner, outer] = await Promise.all([readSpace(system, directory), readSpace(system, dirname(directory))]);
  const wantedFree = wantedFreeBytes(directory, outer);
  const size = wantedSize({imageBytes: image.size, inner, outer}, wantedFree);
  if (size === null) return inner.freeBytes < wantedFree / 2 ? 'low' : 'enough';
  await system.run(leasePaths.diskProgram, ['grow', directory, String(size)]);
  return 'enough';
}

export async function keepSpace(system: System): Promise<Pick<StoreStatus, 'usesReserve' | 'sharesDisk'>> {
  const results = await Promise.all([leasePaths.data, leasePaths.etcdData].map((each) => keepSpaceIn(system, each)));
  return {usesReserve: results.includes('low'), sharesDisk: results.includes('shared')};
}
