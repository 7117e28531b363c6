// The process that sets up a host's cgroups, mount namespace and disk, and then becomes its systemd-nspawn.

import {join} from 'node:path';
import {isSea} from 'node:sea';
import {fileURLToPath} from 'node:url';
import {programText} from '../assets.ts';
import {DISK_OPTIONS} from './disk.ts';
import type {HostPaths} from './naming.ts';

export type LauncherInput = {
  readonly places: HostPaths;
  readonly base: string;
  readonly operatorPassword: string;
  readonly groups: readonly string[];
  readonly nspawn: readonly string[];
  /** The host's uptime is that of the local machine minus these seconds. */
  readonly bootedAt?: number | undefined;
};

const SCRIPT = programText('lab/boot.sh');

/**
 * The launcher gets its own mount namespace. nspawn moves its root with MS_MOVE and so keeps an unreachable copy of
 * every mount that it inherited. A disk mounted in the initial namespace would therefore stay busy while any other host
 * runs. In a private namespace, the mounts and the loop device disappear with the host's last process.
 *
 * Propagation is `slave`, so that the unmount of a deleted network namespace still reaches the launcher.
 */
export function launcherArgv(input: LauncherInput): readonly string[] {
  const {places, bootedAt} = input;
  const ownUptime = bootedAt === undefined ? [] : ['--time', `--boottime=-${bootedAt}`];
  return [
    ...[
      'unshare',
      ...ownUptime,
      '--mount',
      '--propagation',
      'slave',
      '--',
      'sh',
      '-c',
      SCRIPT,
      'sh',
      ...input.groups,
      '--',
    ],
    ...[places.image, places.disk, places.root, input.base, places.identity, input.operatorPassword, DISK_OPTIONS],
    ...input.nspawn,
  ];
}

type RebootTarget = {readonly labDirectory: string; readonly lab: string; readonly host: string};

/** Runs `launcher` as the only child of a process that boots the host again after a reboot. */
export function withRebootWatch(
  {labDirectory, lab, host}: RebootTarget,
  launcher: readonly string[],
): readonly string[] {
  const watch = ['sh', '-c', programText('lab/watch-reboot.sh'), 'sh'];
  return [...watch, process.execPath, ownEntry(), labDirectory, lab, host, ...launcher];
}

/** The file with which the runtime starts this program. A test imports the source, and has another main file. */
function ownEntry(): string {
  if (isSea()) return '';
  const source = import.meta.url;
  return source?.endsWith('.ts') ? fileURLToPath(new URL('../main.ts', source)) : (process.argv[1] ?? '');
}

/** Disables nspawn's lock file beside the root, and makes /proc/sys/net writable as on a real controller. */
export function launcherEnv(path: string): Record<string, string> {
  return {
    PATH: path,
    LANG: 'C.UTF-8',
    SYSTEMD_NSPAWN_LOCK: '0',
    SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network',
  };
}

/** The host's /data, as seen in the launcher's mount namespace. */
export function dataOf(paths: HostPaths): string {
  return join(paths.disk, 'data');
}
