// Disks and mounts: an image for each machine, and unmounting and deleting what a lab mounted.

import {mkdir, open, readFile, rename, rm} from 'node:fs/promises';
import {dirname} from 'node:path';
import {HpchaError} from '../core/error.ts';
import {attempt, run} from './host-process.ts';
import type {MachinePaths} from './naming.ts';
import {fileExists} from './paths.ts';
import {waitUntil} from './wait-until.ts';

// Each machine's disk: one sparse ext4 image that holds its overlay and its /data, so that filling it never fills the host.

/** Size of a machine's disk in bytes; sparse, so it costs only what is written. */
export const DISK_BYTES = 8 * 1024 ** 3;

/** Barriers are off: what has reached the loop device survives a machine's power failure, so fsync needs no host flush. */
export const DISK_OPTIONS = 'loop,noatime,barrier=0,noinit_itable,user_xattr,acl,discard';

/** Makes the image unless it exists; a half-made one keeps another name. Returns whether it is new. */
export async function makeDisk(paths: MachinePaths, signal?: AbortSignal): Promise<boolean> {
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

/** Repairs the image's file system if the host went down with it mounted; it must not be in use. */
export async function checkDisk(paths: MachinePaths, signal?: AbortSignal): Promise<void> {
  // e2fsck exits 1 when it has repaired something, which is its job here.
  const checked = await attempt(['e2fsck', '-p', paths.image], {signal, timeoutMs: 300_000});
  if (checked.exitCode > 1) await run(['e2fsck', '-f', '-y', paths.image], {signal, timeoutMs: 300_000});
}

/** Waits until no loop device holds the image: the kernel releases it with the machine's mount namespace, a moment after its last process. */
export async function diskReleased(paths: MachinePaths): Promise<void> {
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

// Mounts of the host: reading the table, unmounting what a lab mounted, and deleting trees without ever following a mount.

export type Mount = {readonly target: string; readonly type: string; readonly options: readonly string[]};

/** Parses /proc/self/mountinfo (proc(5)): octal escapes in paths, optional fields before the dash. */
export function parseMountInfo(text: string): readonly Mount[] {
  return text.split('\n').flatMap((line) => {
    const [left = '', right = ''] = line.split(' - ');
    const fields = left.split(' ');
    const target = fields[4];
    if (target === undefined) return [];
    const options = [...(fields[5] ?? '').split(','), ...(right.split(' ')[2] ?? '').split(',')];
    return [{target: unescapeOctal(target), type: right.split(' ')[0] ?? '', options}];
  });
}

function unescapeOctal(path: string): string {
  return path.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}

export async function currentMounts(): Promise<readonly Mount[]> {
  return parseMountInfo(await readFile('/proc/self/mountinfo', 'utf8'));
}

/** Targets at or below `path`, deepest and latest first: the order in which they can be unmounted. */
export function mountsUnder(mounts: readonly Mount[], path: string): readonly string[] {
  const inside = mounts
    .map((mount) => mount.target)
    .filter((target) => target === path || target.startsWith(`${path}/`));
  return inside.reverse();
}

export async function isMounted(path: string): Promise<boolean> {
  return (await currentMounts()).some((mount) => mount.target === path);
}

/** Unmounts everything at or below `path`. A target that stays busy for 10 s is detached lazily, so that nothing is left in the table. */
export async function unmountTree(path: string): Promise<void> {
  for (const target of mountsUnder(await currentMounts(), path)) {
    const gone = async (): Promise<boolean> =>
      (await attempt(['umount', target])).exitCode === 0 || !(await isMounted(target));
    try {
      await waitUntil(gone, {what: `${target} to be unmounted`, where: 'umount', timeoutMs: 10_000, everyMs: 100});
    } catch (error) {
      if (!(error instanceof HpchaError) || error.code !== 'timeout') throw error;
      await run(['umount', '--lazy', target]);
    }
  }
}

/** Unmounts what is below `path`, makes sure nothing is, then deletes the tree on its own file system only. */
export async function removeTree(path: string): Promise<void> {
  await unmountTree(path);
  if (mountsUnder(await currentMounts(), path).length > 0) {
    throw new HpchaError({
      code: 'command',
      where: path,
      what: 'something is still mounted below it, so it is not deleted',
      hint: `findmnt -R ${path}`,
    });
  }
  await run(['rm', '-rf', '--one-file-system', '--', path], {timeoutMs: 120_000});
}
