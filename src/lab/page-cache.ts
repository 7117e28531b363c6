// Handles a host's unsynced data: a power failure drops it, and a sync writes it to the host's disk image.

import {programText} from '../assets.ts';
import {HpchaError} from '../core/error.ts';
import {isRunning} from './host-process.ts';
import type {HostPaths} from './naming.ts';
import {attempt, lastLines, run} from './run-program.ts';
import type {HostState} from './state.ts';

const EXIT_NO_DIRECTORY = 3;
const EXIT_REFUSED = 77;

/**
 * Stops the file system that holds `directory` and discards what was not synced. Throws `refused`, and changes nothing,
 * unless that file system is on a loop device backed by `image`. A directory that does not exist has nothing to lose.
 */
export async function dropUnsyncedData(directory: string, image: string): Promise<void> {
  const {exitCode, stderr} = await attempt(['perl', '-e', programText('lab/drop-unsynced.pl'), directory, image]);
  if (exitCode === 0 || exitCode === EXIT_NO_DIRECTORY) return;
  throw new HpchaError({
    code: exitCode === EXIT_REFUSED ? 'refused' : 'command',
    where: image,
    what: `unsynced data was not dropped: ${lastLines(stderr, 2)}`,
  });
}

/** Must run before PID 1 is killed: the kernel writes everything out when the last process releases the mounts. */
export async function dropPageCache(host: HostState, paths: HostPaths): Promise<void> {
  // Without PID 1 the launcher may not have mounted the disk yet.
  if (!(await isRunning(host.leader))) return;
  const disk = await mountedDisk(host, paths);
  if (disk !== undefined) await dropUnsyncedData(disk, paths.image);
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
