// Controls the file system on a host's disk image: drops its unsynced data, writes that out, or makes writes hang.

import {programText} from '../assets.ts';
import {HpchaError} from '../base/core/error.ts';
import {hostOf, type LabContext, pathsOfHost} from './context.ts';
import {isRunning} from './host-process.ts';
import type {HostPaths} from './naming.ts';
import {attempt, lastLines, run} from './run-program.ts';
import type {HostState} from './state.ts';

const EXIT_NO_DIRECTORY = 3;
const EXIT_REFUSED = 77;

/** `shutdown` discards what was not synced. After `freeze`, every write hangs until `thaw`. */
type DiskVerb = 'shutdown' | 'freeze' | 'thaw';

/**
 * Acts on the file system that holds `directory`, if that exists. It changes nothing unless the file system is on a
 * loop device backed by `image`, and `shutdown` and `freeze` then throw `refused`.
 */
export async function controlFileSystem(verb: DiskVerb, directory: string, image: string): Promise<void> {
  const {exitCode, stderr} = await attempt(['perl', '-e', programText('lab/control-disk.pl'), verb, directory, image]);
  if (exitCode === 0 || exitCode === EXIT_NO_DIRECTORY) return;
  // A host whose image was deleted must still be stoppable, and every stop begins with a thaw.
  if (verb === 'thaw' && exitCode === EXIT_REFUSED) return;
  throw new HpchaError({
    code: exitCode === EXIT_REFUSED ? 'refused' : 'command',
    where: image,
    what: `the ${verb} of its file system failed: ${lastLines(stderr, 2)}`,
  });
}

export async function controlDisk(verb: DiskVerb, host: HostState, paths: HostPaths): Promise<void> {
  // Without PID 1 the launcher may not have mounted the disk yet.
  if (!(await isRunning(host.leader))) return;
  const disk = await mountedDisk(host, paths);
  if (disk !== undefined) await controlFileSystem(verb, disk, paths.image);
}

/** Writes hang as on a stalled RAID controller. Their processes cannot be killed until the disk is thawed. */
export function setDiskHung(lab: LabContext, name: string, isHung: boolean): Promise<void> {
  const host = hostOf(lab, name);
  return controlDisk(isHung ? 'freeze' : 'thaw', host, pathsOfHost(lab, host));
}

/** Syncs only this host's disk. A plain `sync` would also write out the page cache of every other host. */
export async function syncDisk(host: HostState, paths: HostPaths): Promise<void> {
  const disk = await mountedDisk(host, paths);
  if (disk !== undefined) await run(['sync', '--file-system', disk], {timeoutMs: 120_000});
}

/** The disk is mounted in the mount namespace of the host's nspawn process, which is reachable through /proc. */
async function mountedDisk({nspawn, vm}: HostState, paths: HostPaths): Promise<string | undefined> {
  // The page cache of a virtual machine is in its own memory, and is lost with its process.
  if (vm === true) return undefined;
  return nspawn !== undefined && (await isRunning(nspawn)) ? `/proc/${nspawn.pid}/root${paths.disk}` : undefined;
}
