// Boots a machine from its own disk, and knows when it has come up.

import {spawn} from 'node:child_process';
import {mkdir, open, readFile} from 'node:fs/promises';
import {connect} from 'node:net';
import {join} from 'node:path';
import {programText} from '../assets.ts';
import {HpchaError} from '../core/error.ts';
import {hierarchies, machineGroups, makeGroups} from './cgroups.ts';
import {inMachine, isOn, type LabContext, locationsOf, machineOf, withoutMarks} from './context.ts';
import {checkDisk, currentMounts, DISK_OPTIONS, makeDisk} from './disk.ts';
import {attempt, findLeader, isRunning, lastLines, markOf, searchPath} from './host-process.ts';
import {makeIdentity} from './identity.ts';
import type {MachinePaths} from './naming.ts';
import {plugIn} from './network.ts';
import {syncDisk} from './page-cache.ts';
import {clearRemains} from './power-off.ts';
import type {MachineState} from './state.ts';
import {waitUntil} from './wait-until.ts';

// The process that becomes a machine's nspawn: own control groups, own mount namespace, own disk.

export type LauncherInput = {
  readonly places: MachinePaths;
  readonly base: string;
  readonly operatorPassword: string;
  readonly groups: readonly string[];
  readonly nspawn: readonly string[];
};

const SCRIPT = programText('lab/boot.sh');

/**
 * argv of the launcher. Its mount namespace is its own: nspawn keeps an unreachable copy of every mount it was born with
 * (it moves its root with MS_MOVE), so a disk mounted in the host would stay busy as long as any other machine lives. This way
 * a machine's mounts and loop device vanish with its last process, whoever killed it. Propagation is `slave`, so that
 * unmounting a deleted network namespace still reaches it.
 */
export function launcherArgv(input: LauncherInput): readonly string[] {
  const {places} = input;
  return [
    ...['unshare', '--mount', '--propagation', 'slave', '--', 'sh', '-c', SCRIPT, 'sh', ...input.groups, '--'],
    ...[places.image, places.disk, places.root, input.base, places.identity, input.operatorPassword, DISK_OPTIONS],
    ...input.nspawn,
  ];
}

/** The launcher's whole environment. The lock file beside the root is off, /proc/sys/net is writable as on a real controller. */
export function launcherEnv(path: string): Record<string, string> {
  return {
    PATH: path,
    LANG: 'C.UTF-8',
    SYSTEMD_NSPAWN_LOCK: '0',
    SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network',
  };
}

/** Where the machine's /data is, as its launcher sees it. */
export function dataOf(paths: MachinePaths): string {
  return join(paths.disk, 'data');
}

// Asks whether an sshd answers, without logging in.

/** Whether something that speaks ssh answers there within `timeoutMs`. */
export function sshBanner(address: string, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({host: address, port: 22});
    const end = (answer: boolean): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(timeoutMs, () => end(false));
    socket.once('error', () => end(false));
    socket.once('data', (data) => end(data.toString('latin1').startsWith('SSH-')));
    socket.once('close', () => end(false));
  });
}

/** Generous, because several labs may boot on two busy cores at once. */
const BOOT_MS = 180_000;
/** One try: shorter ones would be given up, on a busy host, just before sshd gets to answer. */
const BANNER_MS = 5000;

/**
 * Boots a machine and waits until its sshd answers. A machine that already runs is left alone.
 * With `awaitsUnits` it also waits, for up to a minute, until systemd has finished booting.
 */
export async function powerOn(context: LabContext, name: string, {awaitsUnits = true} = {}): Promise<void> {
  const machine = machineOf(context, name);
  if (await isOn(machine)) return;
  const paths = locationsOf(context, machine);
  await clearRemains(context, name);
  const mounted = hierarchies(await currentMounts());
  const groups = machineGroups(mounted, `${context.store.get().index}-${context.store.get().name}`, name);
  await context.store.changeMachine(name, (old) => ({...withoutMarks(old), power: 'on', groups}));
  const isFirstBoot = await prepareDisk(context, machine, paths);
  const {index, traits = []} = context.store.get();
  await plugIn(index, machine, paths, {up: machine.link === 'up', address: !traits.includes('networkd')});
  await makeGroups(mounted, groups);
  await launch(context, name, paths, groups);
  if (awaitsUnits && machine.link === 'up') await settle(context, name);
  // What the first boot writes (machine ID, firewall rules) belongs to the installed system and must survive a power failure.
  if (isFirstBoot) await syncDisk(machineOf(context, name), paths);
}

/** Returns whether the disk is new. */
async function prepareDisk(context: LabContext, machine: MachineState, locations: MachinePaths): Promise<boolean> {
  const {paths, signal} = context;
  const isNew = await makeDisk(locations, signal);
  await checkDisk(locations, signal);
  await makeIdentity(paths, machine, locations, context.store.get().traits ?? []);
  await Promise.all([locations.disk, locations.root].map((dir) => mkdir(dir, {recursive: true})));
  return isNew;
}

function nspawnArgv(context: LabContext, name: string, paths: MachinePaths): readonly string[] {
  return [
    ...['systemd-nspawn', '--boot', '--quiet', '--settings=no', `--directory=${paths.root}`],
    ...[`--network-namespace-path=/run/netns/${paths.netns}`, '--register=no', '--keep-unit'],
    ...[`--machine=${paths.unit}`, `--hostname=${name}`, '--capability=all', '--bind=/dev/fuse'],
    `--bind-ro=${join(context.paths.root.repo, context.store.get().repo)}:/srv/apt`,
    `--bind=${dataOf(paths)}:/data`,
    ...['--resolv-conf=off', '--timezone=off', '--link-journal=no', '--console=read-only'],
  ];
}

async function launch(
  context: LabContext,
  name: string,
  locations: MachinePaths,
  groups: readonly string[],
): Promise<void> {
  const {paths, store} = context;
  const log = await open(locations.console, 'w', 0o600);
  const argv = launcherArgv({
    places: locations,
    base: join(paths.root.base, store.get().base),
    operatorPassword: paths.operatorPassword,
    groups,
    nspawn: nspawnArgv(context, name, locations),
  });
  const [file = 'unshare', ...args] = argv;
  const child = spawn(file, args, {
    detached: true,
    stdio: ['ignore', log.fd, log.fd],
    env: launcherEnv(searchPath(process.env)),
  });
  // Listened for before anything is awaited: the event comes on the next tick, and a missed one never comes again.
  const spawned = new Promise<number>((resolve, reject) => {
    child.once('error', reject);
    child.once('spawn', () => resolve(child.pid ?? -1));
  });
  child.unref();
  await log.close();
  const pid = await spawned;
  const nspawn = await markOf(pid);
  if (nspawn === undefined) throw await bootFailure(name, locations);
  await context.store.changeMachine(name, (old) => ({...old, nspawn}));
  await awaitBoot(context, name, locations, pid);
}

async function awaitBoot(context: LabContext, name: string, paths: MachinePaths, nspawn: number): Promise<void> {
  const alive = async (): Promise<void> => {
    if (!(await isRunning(machineOf(context, name).nspawn))) throw await bootFailure(name, paths);
  };
  const wait = {where: name, timeoutMs: BOOT_MS, signal: context.signal, hint: `its console: ${paths.console}`};
  const hasLeader = async (): Promise<boolean> => {
    await alive();
    const leader = await findLeader(nspawn);
    if (leader !== undefined) await context.store.changeMachine(name, (old) => ({...old, leader}));
    return leader !== undefined;
  };
  await waitUntil(hasLeader, {...wait, what: 'its PID 1 to start'});
  if (machineOf(context, name).link === 'cut') return;
  const sshAnswers = async (): Promise<boolean> => {
    await alive();
    return sshBanner(machineOf(context, name).address, BANNER_MS);
  };
  await waitUntil(sshAnswers, {...wait, what: 'its sshd to answer', everyMs: 50});
}

/**
 * Waits until systemd has finished booting, whatever came of its units: who logs in at once would meet pam_nologin and half-started units.
 * A database that waits for a machine without power keeps it booting for a quarter of an hour; that machine may be the next to be powered
 * on. The limit is inside: a program in there outlives whoever is killed out here, and holds his output open.
 */
async function settle(context: LabContext, name: string): Promise<void> {
  const leader = machineOf(context, name).leader;
  if (leader === undefined) return;
  await attempt(inMachine(leader.pid, ['timeout', '60', 'systemctl', 'is-system-running', '--wait']), {
    timeoutMs: BOOT_MS,
    signal: context.signal,
  });
}

async function bootFailure(name: string, paths: MachinePaths): Promise<HpchaError> {
  const text = await readFile(paths.console, 'utf8');
  return new HpchaError({
    code: 'command',
    where: name,
    what: `its nspawn ended while booting: ${lastLines(text, 5)}`,
    hint: `read ${paths.console}`,
  });
}
