// The disk of a lab host is one sparse ext4 image with its overlay and /data. Its size limits what the host can write.

import {mkdir, open, rename, rm} from 'node:fs/promises';
import {dirname} from 'node:path';
import {fileExists} from './missing.ts';
import type {HostPaths} from './naming.ts';
import {attempt, run} from './run-program.ts';
import {waitUntil} from './wait-until.ts';

/** The image is sparse, so it occupies only what has been written. */
export const DISK_BYTES = 8 * 1024 ** 3;

/** Barriers are off, because data that reached the loop device survives a simulated power failure without a flush. */
export const DISK_OPTIONS = 'loop,noatime,barrier=0,noinit_itable,user_xattr,acl,discard';

/** Creates the image under a temporary name unless it exists. Returns whether it is new. */
export async function makeDisk(paths: HostPaths, signal?: AbortSignal): Promise<boolean> {
  if (await fileExists(paths.image)) return false;
  await mkdir(dirname(paths.image), {recursive: true});
  const part = `${paths.image}.part`;
  await rm(part, {force: true});
  const file = await open(part, 'wx', 0o600);
  await file.truncate(DISK_BYTES).finally(() => file.close());
  await run(
    ['mkfs.ext4', '-q', '-F', '-m', '0', '-E', 'lazy_itable_init=1,lazy_journal_init=1', '-L', 'hpcha-lab', part],
    {signal},
  );
  await rename(part, paths.image);
  return true;
}

/** Repairs the file system in case the local machine crashed while it was mounted. The image must not be in use. */
export async function checkDisk(paths: HostPaths, signal?: AbortSignal): Promise<void> {
  // Exit code 1 means that e2fsck repaired something.
  const checked = await attempt(['e2fsck', '-p', paths.image], {signal, timeoutMs: 300_000});
  if (checked.exitCode > 1) await run(['e2fsck', '-f', '-y', paths.image], {signal, timeoutMs: 300_000});
}

/** The kernel releases the loop device with the host's mount namespace, shortly after its last process exits. */
export async function diskReleased(paths: HostPaths): Promise<void> {
  await waitUntil(() => loopFree(paths.image), {
    what: `the loop device of ${paths.image} to be released`,
    where: 'losetup',
    timeoutMs: 20_000,
    everyMs: 20,
  });
}

async function loopFree(image: string): Promise<boolean> {
  if (!(await fileExists(image))) return true;
  const devices = await run(['losetup', '--associated', image, '--noheadings', '--output', 'NAME']);
  return devices.trim() === '';
}
