// What every command of the lab works with: the lab that it opened, its machines, what was asked for, and who is told of progress.

import {HpchaError} from '../core/error.ts';
import {isRunning} from './host-process.ts';
import {assertLabName, type MachinePaths, machinePaths} from './naming.ts';
import type {Release} from './packages.ts';
import {type LabPaths, type LabRoot, labPaths} from './paths.ts';
import {type MachineState, readAllStates, readState, type StateStore, stateStore} from './state.ts';
import type {Trait} from './traits.ts';

/** What every operation on a lab works with. The caller holds the lab's lock while it changes something. */
export type LabContext = {
  readonly paths: LabPaths;
  readonly store: StateStore;
  readonly signal?: AbortSignal | undefined;
};

/** The machine's record. Throws `usage` naming the machines there are. */
export function machineOf(context: LabContext, name: string): MachineState {
  const machine = context.store.get().machines.find((one) => one.name === name);
  if (machine !== undefined) return machine;
  const names = context.store.get().machines.map((one) => one.name);
  throw new HpchaError({
    code: 'usage',
    where: `lab ${context.store.get().name}`,
    what: `has no machine "${name}"`,
    hint: `its machines: ${names.join(', ')}`,
  });
}

/** Its namespace, port, disk and directories. */
export function locationsOf(context: LabContext, machine: MachineState): MachinePaths {
  return machinePaths(context.paths, context.store.get().index, machine.name);
}

/** Whether its PID 1 runs now, whatever the record says it should do. */
export async function isOn(machine: MachineState): Promise<boolean> {
  return isRunning(machine.leader);
}

/** The record without the processes of the last boot. */
export function withoutMarks(machine: MachineState): MachineState {
  const {nspawn: _nspawn, leader: _leader, ...rest} = machine;
  return rest;
}

/** argv that runs inside a machine without its network: works when it is cut off. */
export function inMachine(leader: number, argv: readonly string[]): readonly string[] {
  return ['nsenter', '--target', String(leader), '--all', '--', ...argv];
}

// Opens a lab that exists.

/** Opens an existing lab for work. Throws `usage` when there is none of that name. */
export async function labContext(root: LabRoot, name: string, signal?: AbortSignal): Promise<LabContext> {
  assertLabName(name);
  const paths = labPaths(root, name);
  const state = await readState(paths.state);
  if (state === undefined) {
    const names = (await readAllStates(root)).map((one) => one.name);
    const hint =
      names.length === 0
        ? `make it: hpcha-tui lab up --name ${name}`
        : `labs here: ${names.join(', ')}; make this one: hpcha-tui lab up --name ${name}`;
    throw new HpchaError({code: 'usage', where: `lab ${name}`, what: 'does not exist', hint});
  }
  return {paths, store: stateStore(paths.state, state), signal};
}

// Progress lines of the lab: what is being done, with the seconds since the command began.

export type Progress = (line: string) => void;

/** A progress printer; `now` gives milliseconds and is read once here and once a line. */
export function progressTo(write: (text: string) => void, now: () => number): Progress {
  const start = now();
  return (line) => write(`[${((now() - start) / 1000).toFixed(1).padStart(6)}s] ${line}\n`);
}

// What `lab up` is asked for.

export type UpOptions = {
  readonly root: LabRoot;
  readonly name: string;
  /** How many of each; undefined keeps what the lab has (or 3 and 1 for a new one). */
  readonly controllers?: number | undefined;
  readonly compute?: number | undefined;
  /** What the machines are; undefined keeps what the lab has (or Debian 12 without traits for a new one). */
  readonly release?: Release | undefined;
  readonly traits?: readonly Trait[] | undefined;
  readonly installHostPackages?: boolean;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
};

export const DEFAULT_CONTROLLERS = 3;
export const DEFAULT_COMPUTE = 1;
