// Powers off or shuts down lab hosts and releases their resources.

import {rm} from 'node:fs/promises';
import {HpchaError} from '../base/core/error.ts';
import {removeCgroups} from './cgroups.ts';
import {hostOf, type LabContext, pathsOfHost, withoutProcesses} from './context.ts';
import {controlDisk, setDiskHung} from './control-disk.ts';
import {diskReleased} from './disk.ts';
import {findByArgument, findLeader, findNsenterProcesses, isRunning, signalProcess} from './host-process.ts';
import type {HostPaths} from './naming.ts';
import {portState, setMainPort, setPort, unplug} from './network.ts';
import type {HostState} from './state.ts';
import {pressPowerButton} from './vm.ts';
import {waitUntil} from './wait-until.ts';

/** systemd's "power off" in a container (SIGRTMIN+4, systemd(1)); glibc's SIGRTMIN is 34. */
const SIGNAL_POWEROFF = 34 + 4;

/**
 * Simulates a simultaneous power failure of several hosts, which lose their unsynced data. `onCut` is called when all
 * of them have left the main network. Failure detection times are measured from that moment.
 */
export async function powerOffAll(context: LabContext, names: readonly string[], onCut?: () => void): Promise<void> {
  const hosts = await disconnect(context, names, onCut);
  // This comes before the kill, because the kernel writes everything out when the last process releases the mounts.
  await Promise.all(hosts.map((host) => controlDisk('shutdown', host, pathsOfHost(context, host))));
  await kill(context, hosts);
}

/** Stops hosts simultaneously like a power failure, but all written data reaches their disks. */
export async function haltAll(context: LabContext, names: readonly string[]): Promise<void> {
  await kill(context, await disconnect(context, names));
}

/**
 * The links are cut first. Otherwise the kernel would send RSTs for the killed processes, and peers would notice the
 * failure unrealistically early.
 */
async function disconnect(
  context: LabContext,
  names: readonly string[],
  onCut?: () => void,
): Promise<readonly HostState[]> {
  const {index} = context.store.get();
  const hosts = [...new Set(names)].map((name) => hostOf(context, name));
  for (const {name} of hosts) await context.store.changeHost(name, (old) => ({...old, power: 'off'}));
  const connected: HostPaths[] = [];
  for (const paths of hosts.map((host) => pathsOfHost(context, host)))
    if ((await portState(index, paths)) === 'up') connected.push(paths);
  // Downtime is measured from `onCut`, so it must not wait for the other ports.
  await Promise.all(connected.map((paths) => setMainPort(index, paths, 'down')));
  onCut?.();
  await Promise.all(connected.map((paths) => setPort(index, paths, 'down')));
  return hosts;
}

/** Kills PID 1, because killing nspawn would leave the host running. */
async function kill(context: LabContext, hosts: readonly HostState[]): Promise<void> {
  await Promise.all(hosts.map(({name}) => setDiskHung(context, name, false)));
  await Promise.all(hosts.map((host) => signalProcess(host.leader, 'SIGKILL')));
  await Promise.all(hosts.map((host) => releaseResources(context, host.name)));
}

/** Asks systemd to power off, and halts the host after the timeout. Returns whether it shut down in time. */
export async function shutDown(context: LabContext, name: string, timeoutMs: number): Promise<boolean> {
  const host = hostOf(context, name);
  await context.store.changeHost(name, (old) => ({...old, power: 'off'}));
  let orderly = true;
  if (await requestShutdown(context, host)) {
    try {
      await waitUntil(() => hasStopped(host), {
        what: 'the shutdown',
        where: name,
        timeoutMs,
        everyMs: 50,
        signal: context.signal,
      });
    } catch (error) {
      if (!(error instanceof HpchaError) || error.code !== 'timeout') throw error;
      orderly = false;
    }
  }
  await haltAll(context, [name]);
  return orderly;
}

/** Returns false if the host is not running. */
async function requestShutdown(context: LabContext, host: HostState): Promise<boolean> {
  if (host.vm !== true) return signalProcess(host.leader, SIGNAL_POWEROFF);
  if (!(await isRunning(host.leader))) return false;
  await pressPowerButton(pathsOfHost(context, host));
  return true;
}

/**
 * Whether PID 1 and nspawn have exited.
 *
 * systemd-shutdown briefly sends SIGSTOP to every process in the host. nsenter stops together with its child and is
 * never continued. The child then remains a zombie, and PID 1 waits for it even after SIGKILL. So every nsenter process
 * is sent SIGCONT until the host has stopped.
 */
async function hasStopped(host: HostState): Promise<boolean> {
  const runs = (await isRunning(host.leader)) || (await isRunning(host.nspawn));
  if (runs && host.leader !== undefined) {
    for (const nsenter of await findNsenterProcesses(host.leader.pid)) await signalProcess(nsenter, 'SIGCONT');
  }
  return !runs;
}

/** Removes a host's processes, cgroups, mounts, loop device, port and namespace. This is idempotent. */
export async function releaseResources(context: LabContext, name: string): Promise<void> {
  const host = hostOf(context, name);
  const paths = pathsOfHost(context, host);
  const launchers = [
    ...(await findByArgument(`--directory=${paths.root}`)),
    ...(host.nspawn === undefined ? [] : [host.nspawn]),
  ];
  for (const launcher of launchers) {
    // Kill PID 1 first. It would survive nspawn, because not every version sets a parent-death signal.
    await signalProcess(await findLeader(launcher.pid), 'SIGKILL');
  }
  await signalProcess(host.leader, 'SIGKILL');
  await removeCgroups(host.groups);
  for (const launcher of launchers) await signalProcess(launcher, 'SIGKILL');
  await waitUntil(() => hasStopped(host), {what: 'its processes to exit', where: name, timeoutMs: 30_000, everyMs: 50});
  await diskReleased(paths);
  await unplug(context.store.get().index, paths);
  await Promise.all(
    ['propagate', 'unix-export'].map((kind) =>
      rm(`/run/systemd/nspawn/${kind}/${paths.unit}`, {recursive: true, force: true}),
    ),
  );
  await context.store.changeHost(name, (old) => ({...withoutProcesses(old), groups: []}));
}
