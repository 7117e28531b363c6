// Boots a lab host from its disk and waits until it is reachable.

import {spawn} from 'node:child_process';
import {mkdir, open, readFile, writeFile} from 'node:fs/promises';
import {uptime} from 'node:os';
import {join} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {hierarchies, hostCgroups, makeCgroups} from './cgroups.ts';
import {hostOf, inHost, isOn, type LabContext, pathsOfHost, withoutProcesses} from './context.ts';
import {syncDisk} from './control-disk.ts';
import {checkDisk, makeDisk} from './disk.ts';
import {findChild, findLeader, identifyProcess, isRunning, type ProcessIdentity} from './host-process.ts';
import {makeIdentity} from './identity.ts';
import {dataOf, type LauncherInput, launcherArgv, launcherEnv, withRebootWatch} from './launcher.ts';
import {fileExists} from './missing.ts';
import {currentMounts} from './mounts.ts';
import type {HostPaths} from './naming.ts';
import {plugIn, plugInVm} from './network.ts';
import {releaseResources} from './power-off.ts';
import {attempt, lastLines, searchPath} from './run-program.ts';
import {sshBanner} from './ssh-banner.ts';
import {qemuArgv} from './vm.ts';
import {makeVmImage} from './vm-image.ts';
import {waitUntil} from './wait-until.ts';

/** This is generous, because several labs may boot concurrently on two busy CPUs. */
const BOOT_MS = 180_000;
const VM_BOOT_MS = 600_000;
/** The limit of one attempt. Under load, a shorter one would expire just before sshd responds. */
const BANNER_MS = 5000;

/**
 * Boots a host and waits until its sshd responds. Does nothing if the host is already running. With `awaitsUnits` it
 * also waits up to a minute for systemd to finish booting.
 */
export async function powerOn(
  context: LabContext,
  name: string,
  {awaitsUnits = true, isReboot = false} = {},
): Promise<void> {
  const host = hostOf(context, name);
  if (await isOn(host)) return;
  const paths = pathsOfHost(context, host);
  await releaseResources(context, name);
  const mounted = hierarchies(await currentMounts());
  const groups = hostCgroups(mounted, `${context.store.get().index}-${context.store.get().name}`, name);
  await context.store.changeHost(name, (old) => ({...withoutProcesses(old), power: 'on', groups}));
  const {index, traits = []} = context.store.get();
  await makeIdentity(context.paths, host, paths, traits);
  await makeCgroups(mounted, groups);
  if (!isReboot) await writeFile(paths.console, '', {mode: 0o600});
  if (host.vm === true) {
    if (!(await fileExists(paths.image))) await makeVmImage(context, host, paths);
    await plugInVm(index, paths, {up: host.link === 'up'});
    return launch(context, name, paths, qemuArgv(index, host, paths, groups));
  }
  const isFirstBoot = await prepareDisk(context, paths);
  await plugIn(index, host, paths, {up: host.link === 'up', address: !traits.includes('networkd')});
  // Slurm takes a reboot for complete only when the node's uptime has started again.
  const bootedAt = isReboot && (await fileExists('/proc/self/ns/time')) ? Math.floor(uptime()) : undefined;
  await launch(context, name, paths, containerArgv(context, name, paths, {groups, bootedAt}));
  if (awaitsUnits && host.link === 'up') await awaitUnits(context, name);
  // The first boot writes the machine ID and firewall rules, which must survive a power failure.
  if (isFirstBoot) await syncDisk(hostOf(context, name), paths);
}

/** Boots a container that has asked for a reboot, unless it was powered off meanwhile. A virtual machine resets itself. */
export async function finishReboot(context: LabContext, name: string): Promise<void> {
  if (hostOf(context, name).power === 'on') await powerOn(context, name, {awaitsUnits: false, isReboot: true});
}

/** Returns whether the disk is new. */
async function prepareDisk({signal}: LabContext, locations: HostPaths): Promise<boolean> {
  const isNew = await makeDisk(locations, signal);
  await checkDisk(locations, signal);
  await Promise.all([locations.disk, locations.root].map((dir) => mkdir(dir, {recursive: true})));
  return isNew;
}

function nspawnArgv(context: LabContext, name: string, paths: HostPaths): readonly string[] {
  return [
    ...['systemd-nspawn', '--boot', '--quiet', '--settings=no', `--directory=${paths.root}`],
    ...[`--network-namespace-path=/run/netns/${paths.netns}`, '--register=no', '--keep-unit'],
    ...[`--machine=${paths.unit}`, `--hostname=${name}`, '--capability=all', '--bind=/dev/fuse'],
    `--bind-ro=${join(context.paths.root.repo, context.store.get().repo)}:/srv/apt`,
    `--bind=${dataOf(paths)}:/data`,
    ...['--resolv-conf=off', '--timezone=off', '--link-journal=no', '--console=read-only'],
  ];
}

function containerArgv(
  context: LabContext,
  name: string,
  locations: HostPaths,
  boot: Pick<LauncherInput, 'groups' | 'bootedAt'>,
): readonly string[] {
  const {paths, store} = context;
  const launcher = launcherArgv({
    places: locations,
    base: join(paths.root.base, store.get().base),
    operatorPassword: paths.operatorPassword,
    ...boot,
    nspawn: nspawnArgv(context, name, locations),
  });
  return withRebootWatch({labDirectory: paths.root.dir, lab: store.get().name, host: name}, launcher);
}

async function launch(context: LabContext, name: string, locations: HostPaths, argv: readonly string[]): Promise<void> {
  const log = await open(locations.console, 'a', 0o600);
  const [file = 'unshare', ...args] = argv;
  const child = spawn(file, args, {
    detached: true,
    stdio: ['ignore', log.fd, log.fd],
    env: launcherEnv(searchPath(process.env)),
  });
  // Subscribe before the first await, because the event is emitted on the next tick.
  const spawned = new Promise<number>((resolve, reject) => {
    child.once('error', reject);
    child.once('spawn', () => resolve(child.pid ?? -1));
  });
  child.unref();
  await log.close();
  const started = await identifyProcess(await spawned);
  const nspawn = hostOf(context, name).vm === true ? started : await launcherBelow(started, name);
  if (nspawn === undefined) throw await bootFailure(name, locations);
  await context.store.changeHost(name, (old) => ({...old, nspawn}));
  await awaitBoot(context, name, locations, nspawn.pid);
}

/** Resolves to undefined if the launcher has already exited. */
async function launcherBelow(watch: ProcessIdentity | undefined, where: string): Promise<ProcessIdentity | undefined> {
  if (watch === undefined) return undefined;
  const isDecided = async (): Promise<boolean> =>
    (await findChild(watch.pid)) !== undefined || !(await isRunning(watch));
  await waitUntil(isDecided, {what: 'the launcher to start', where, timeoutMs: BOOT_MS, everyMs: 20});
  return findChild(watch.pid);
}

async function awaitBoot(context: LabContext, name: string, paths: HostPaths, nspawn: number): Promise<void> {
  const alive = async (): Promise<void> => {
    if (!(await isRunning(hostOf(context, name).nspawn))) throw await bootFailure(name, paths);
  };
  const isVm = hostOf(context, name).vm === true;
  const wait = {
    where: name,
    timeoutMs: isVm ? VM_BOOT_MS : BOOT_MS,
    signal: context.signal,
    hint: `see the console log: ${paths.console}`,
  };
  const hasLeader = async (): Promise<boolean> => {
    await alive();
    const leader = await (isVm ? identifyProcess(nspawn) : findLeader(nspawn));
    if (leader !== undefined) await context.store.changeHost(name, (old) => ({...old, leader}));
    return leader !== undefined;
  };
  await waitUntil(hasLeader, {...wait, what: 'PID 1 to start'});
  if (hostOf(context, name).link === 'cut') return;
  const sshResponds = async (): Promise<boolean> => {
    await alive();
    return sshBanner(hostOf(context, name).address, BANNER_MS);
  };
  await waitUntil(sshResponds, {...wait, what: 'sshd to respond', everyMs: 50});
}

/**
 * Waits until systemd has finished booting, even if units failed. An earlier login would meet pam_nologin and
 * half-started units.
 *
 * The wait is limited, because a database that waits for a powered-off peer delays the boot for 15 minutes, and that
 * peer may be powered on next. `timeout` runs inside the host: killing nsenter from outside would leave systemctl
 * running with our output pipe open.
 */
async function awaitUnits(context: LabContext, name: string): Promise<void> {
  const leader = hostOf(context, name).leader;
  if (leader === undefined) return;
  await attempt(inHost(leader.pid, ['timeout', '60', 'systemctl', 'is-system-running', '--wait']), {
    timeoutMs: BOOT_MS,
    signal: context.signal,
  });
}

async function bootFailure(name: string, paths: HostPaths): Promise<HpchaError> {
  const text = await readFile(paths.console, 'utf8');
  return new HpchaError({
    code: 'command',
    where: name,
    what: `exited during boot: ${lastLines(text, 5)}`,
    hint: `read ${paths.console}`,
  });
}
