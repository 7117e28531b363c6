// Checks that the lab directory has enough free space.

import {statfs} from 'node:fs/promises';
import {dirname} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {fileExists} from './missing.ts';
import type {LabRoot} from './paths.ts';

/** The base image takes 0.4 GB, the repository 0.2 GB, and each deployed host about 1.5 GB. */
const SHARED_BYTES = 1e9;
const HOST_BYTES = 1.5e9;

/** Throws `refused` if the lab directory has too little space for that many new hosts. */
export async function assertSpace(root: LabRoot, newHosts: number): Promise<void> {
  let dir = root.dir;
  while (!(await fileExists(dir))) dir = dirname(dir);
  const fs = await statfs(dir);
  const free = fs.bavail * fs.bsize;
  const shared = (await fileExists(root.base)) ? 0 : SHARED_BYTES;
  assertFree(root.dir, `${newHosts} new hosts`, shared + newHosts * HOST_BYTES, free);
}

/** Throws `refused` if the file system of `dir` has less than `bytes` free. */
export async function assertRoomFor(dir: string, what: string, bytes: number): Promise<void> {
  const fs = await statfs(dir);
  assertFree(dir, what, bytes, fs.bavail * fs.bsize);
}

function assertFree(dir: string, what: string, needed: number, free: number): void {
  if (free >= needed) return;
  const gb = (bytes: number): string => (bytes / 1e9).toFixed(1);
  throw new HpchaError({
    code: 'refused',
    where: dir,
    what: `${what} may need ${gb(needed)} GB, but only ${gb(free)} GB are free`,
    hint: 'free some space, or set HPCHA_LAB_DIR to a larger file system',
  });
}
