// Ends machines: the power of one, or a whole lab with all that it made on the host.

import {rm} from 'node:fs/promises';
import {HpchaError} from '../core/error.ts';
import {removeGroups} from './cgroups.ts';
import {type LabContext, labContext, locationsOf, machineOf, type Progress, withoutMarks} from './context.ts';
import {diskReleased, removeTree} from './disk.ts';
import {assertRootOnLinux, restoreLimits} from './host-check.ts';
import {findByArgument, findEntrants, findLeader, isRunning, signalProcess} from './host-process.ts';
import {anySwitch, portState, removeSwitch, setPort, unplug} from './network.ts';
import {dropPageCache} from './page-cache.ts';
import {HOST_LOCK, type LabRoot, withLock} from './paths.ts';
import type {MachineState} from './state.ts';
import {waitUntil} from './wait-until.ts';

/** systemd's "power off" in a container (SIGRTMIN+4, systemd(1)); glibc's SIGRTMIN is 34. */
const SIGNAL_POWEROFF = 34 + 4;

/**
 * A power failure of several machines at the same moment. Data that they have not synced is lost.
 * `onCut` is called when all cables are down, which is the moment from which failure detectors are measured.
 */
export async function powerOffAll(
  context: LabContext,
  names: readonly string[],
  onCut = (): void => undefined,
): Promise<void> {
  const machines = await disconnect(context, names);
  onCut();
  await Promise.all(machines.map((machine) => dropPageCache(machine, locationsOf(context, machine))));
  await kill(context, machines);
}

/** Stops machines at the same moment, as a power failure does, but everything that they wrote reaches their disks. */
export async function haltAll(context: LabContext, names: readonly string[]): Promise<void> {
  await kill(context, await disconnect(context, names));
}

/** The cables go first. Otherwise the kernel sends RSTs for the killed processes, and peers notice unrealistically soon. */
async function disconnect(context: LabContext, names: readonly string[]): Promise<readonly MachineState[]> {
  const {index} = context.store.get();
  const machines = [...new Set(names)].map((name) => machineOf(context, name));
  for (const {name} of machines) await context.store.changeMachine(name, (old) => ({...old, power: 'off'}));
  await Promise.all(
    machines.map(async (machine) => {
      const paths = locationsOf(context, machine);
      if ((await portState(index, paths)) === 'up') await setPort(index, paths, 'down');
    }),
  );
  return machines;
}

/** Kills PID 1, because killing nspawn would leave the machine running. */
async function kill(context: LabContext, machines: readonly MachineState[]): Promise<void> {
  await Promise.all(machines.map((machine) => signalProcess(machine.leader, 'SIGKILL')));
  await Promise.all(machines.map((machine) => clearRemains(context, machine.name)));
}

/** Asks systemd to power off and waits; a machine that still runs after the timeout is halted. Returns whether it shut down in time. */
export async function shutDown(context: LabContext, name: string, timeoutMs: number): Promise<boolean> {
  const machine = machineOf(context, name);
  await context.store.changeMachine(name, (old) => ({...old, power: 'off'}));
  let orderly = true;
  if (await signalProcess(machine.leader, SIGNAL_POWEROFF)) {
    try {
      await waitUntil(() => ended(machine), {
        what: 'it to shut down',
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

/**
 * Whether PID 1 and nspawn have ended. A machine that shuts down stops everything in it for a moment (systemd-shutdown's SIGSTOP
 * to all), and nsenter stops with its child and is never continued: its child then stays a zombie that PID 1 waits for, even when
 * it is killed. So whoever entered is continued for as long as the machine has not ended.
 */
async function ended(machine: MachineState): Promise<boolean> {
  const runs = (await isRunning(machine.leader)) || (await isRunning(machine.nspawn));
  if (runs && machine.leader !== undefined) {
    for (const entrant of await findEntrants(machine.leader.pid)) await signalProcess(entrant, 'SIGCONT');
  }
  return !runs;
}

/** Removes whatever a machine still has on the host: processes, groups, mounts, loop device, port and namespace. Harmless when there is nothing. */
export async function clearRemains(context: LabContext, name: string): Promise<void> {
  const machine = machineOf(context, name);
  const paths = locationsOf(context, machine);
  const launchers = [
    ...(await findByArgument(`--directory=${paths.root}`)),
    ...(machine.nspawn === undefined ? [] : [machine.nspawn]),
  ];
  for (const launcher of launchers) {
    // PID 1 first: nspawn killed alone would leave it running (until its own death signal, which not every version sets).
    await signalProcess(await findLeader(launcher.pid), 'SIGKILL');
  }
  await signalProcess(machine.leader, 'SIGKILL');
  await removeGroups(machine.groups);
  for (const launcher of launchers) await signalProcess(launcher, 'SIGKILL');
  await waitUntil(() => ended(machine), {what: 'its processes to end', where: name, timeoutMs: 30_000, everyMs: 50});
  await diskReleased(paths);
  await unplug(context.store.get().index, paths);
  await Promise.all(
    ['propagate', 'unix-export'].map((kind) =>
      rm(`/run/systemd/nspawn/${kind}/${paths.unit}`, {recursive: true, force: true}),
    ),
  );
  await context.store.changeMachine(name, (old) => ({...withoutMarks(old), groups: []}));
}

// Takes a lab down and leaves nothing of it on the host.

const SHUTDOWN_MS = 30_000;

/** Takes a lab down: machines shut down in order (with `wipe` they just lose their power), then everything on the host is removed. */
export async function takeDown(root: LabRoot, name: string, wipe: boolean, progress: Progress): Promise<void> {
  assertRootOnLinux();
  const context = await labContext(root, name);
  await withLock(context.paths.lock, async () => {
    const fresh = await labContext(root, name);
    await Promise.all(fresh.store.get().machines.map((machine) => stopForDown(fresh, machine.name, wipe, progress)));
    await withLock(HOST_LOCK, async () => {
      await removeSwitch(fresh.store.get().index);
      if (!(await anySwitch())) await restoreLimits();
    });
    progress(`lab ${name}: down`);
  });
  if (!wipe) return;
  await removeTree(context.paths.dir);
  progress(`lab ${name}: wiped`);
}

async function stopForDown(context: LabContext, name: string, wipe: boolean, progress: Progress): Promise<void> {
  const orderly = wipe || (await shutDown(context, name, SHUTDOWN_MS));
  if (!orderly) progress(`${name}: did not shut down within ${SHUTDOWN_MS / 1000} s, so its power was taken away`);
  await clearRemains(context, name);
}
