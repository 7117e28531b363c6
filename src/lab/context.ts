// Opens an existing lab and looks up its hosts.

import {HpchaError} from '../base/core/error.ts';
import {isRunning} from './host-process.ts';
import {assertLabName, type HostPaths, hostPaths} from './naming.ts';
import {type LabPaths, type LabRoot, labPaths} from './paths.ts';
import {type HostState, readAllStates, readState, type StateStore, stateStore} from './state.ts';

/** The context of every operation on a lab. The caller holds the lab's lock while it changes anything. */
export type LabContext = {
  readonly paths: LabPaths;
  readonly store: StateStore;
  readonly signal?: AbortSignal | undefined;
};

/** Throws a `usage` error that lists the existing hosts if `name` is unknown. */
export function hostOf(context: LabContext, name: string): HostState {
  const host = context.store.get().machines.find((one) => one.name === name);
  if (host !== undefined) return host;
  const names = context.store.get().machines.map((one) => one.name);
  throw new HpchaError({
    code: 'usage',
    where: `lab ${context.store.get().name}`,
    what: `has no host "${name}"`,
    hint: `its hosts: ${names.join(', ')}`,
  });
}

/** The host's network namespace, switch port, disk and directories. */
export function pathsOfHost(context: LabContext, host: HostState): HostPaths {
  return hostPaths(context.paths, context.store.get().index, host.name);
}

/** Whether the host's PID 1 is running, regardless of the recorded power state. */
export async function isOn(host: HostState): Promise<boolean> {
  return isRunning(host.leader);
}

/** The record without the processes of the last boot. */
export function withoutProcesses(host: HostState): HostState {
  const {nspawn: _nspawn, leader: _leader, ...rest} = host;
  return rest;
}

/** Wraps `argv` to run inside a host through nsenter, which also works while its link is cut. */
export function inHost(leader: number, argv: readonly string[]): readonly string[] {
  return ['nsenter', '--target', String(leader), '--all', '--', ...argv];
}

/** Throws `usage` if there is no lab of that name. */
export async function labContext(root: LabRoot, name: string, signal?: AbortSignal): Promise<LabContext> {
  assertLabName(name);
  const paths = labPaths(root, name);
  const state = await readState(paths.state);
  if (state === undefined) {
    const names = (await readAllStates(root)).map((one) => one.name);
    const hint =
      names.length === 0
        ? `create it: hpcha-tui lab up --name ${name}`
        : `existing labs: ${names.join(', ')}; create this one: hpcha-tui lab up --name ${name}`;
    throw new HpchaError({code: 'usage', where: `lab ${name}`, what: 'does not exist', hint});
  }
  return {paths, store: stateStore(paths.state, state), signal};
}
