// Assigns a lab its index and its hosts, and writes its state, keys and configuration.

import {mkdir} from 'node:fs/promises';
import {HpchaError} from '../base/core/error.ts';
import {writeConfig} from './config-file.ts';
import type {LabContext} from './context.ts';
import {withLock} from './file-lock.ts';
import {makeLabKeys} from './identity.ts';
import {hostSpecs} from './naming.ts';
import {localNetworks} from './network.ts';
import {GLOBAL_LOCK, type LabPaths} from './paths.ts';
import type {Shared} from './shared-images.ts';
import {type HostState, type LabState, readAllStates, readState, stateStore, writeState} from './state.ts';
import {chooseIndex} from './subnet.ts';
import {DEFAULT_COMPUTE, DEFAULT_CONTROLLERS, type UpOptions} from './up-options.ts';

/** Writes the lab's state, keys and configuration. This must happen before any kernel resource is created. */
export async function register(options: UpOptions, paths: LabPaths, shared: Shared): Promise<LabContext> {
  await mkdir(paths.dir, {recursive: true, mode: 0o700});
  await mkdir(paths.machines, {recursive: true});
  const state = await withLock(GLOBAL_LOCK, () => recordState(options, paths, shared));
  await makeLabKeys(paths);
  const store = stateStore(paths.state, state);
  await writeConfig({paths, store, signal: options.signal}, options.progress);
  return {paths, store, signal: options.signal};
}

async function recordState(options: UpOptions, paths: LabPaths, shared: Shared): Promise<LabState> {
  const existing = await readState(paths.state);
  const local = await localNetworks();
  if (existing === undefined) {
    const owned = (await readAllStates(options.root)).map((one) => one.index);
    const index = chooseIndex(options.name, owned, local);
    const machines = hostSpecs(index, options.controllers ?? DEFAULT_CONTROLLERS, options.compute ?? DEFAULT_COMPUTE);
    const state: LabState = {
      schema: 1,
      name: options.name,
      index,
      ...shared,
      machines: withVms(machines.map(poweredOffHost), [], options),
      configHash: '',
    };
    await writeState(paths.state, state);
    return state;
  }
  const state = {
    ...existing,
    ...shared,
    machines: withVms(withAddedHosts(existing, options), existing.machines, options),
  };
  await writeState(paths.state, state);
  return state;
}

function poweredOffHost(spec: ReturnType<typeof hostSpecs>[number]): HostState {
  return {...spec, power: 'off', link: 'up', groups: []};
}

/** An existing container cannot become a virtual machine, because their disks differ. */
function withVms(
  hosts: readonly HostState[],
  existing: readonly HostState[],
  {vm = []}: UpOptions,
): readonly HostState[] {
  const eligible = hosts.filter((host) => host.vm === true || !existing.includes(host)).map(({name}) => name);
  const wrong = vm.find((name) => !eligible.includes(name));
  if (wrong !== undefined) {
    throw new HpchaError({
      code: 'usage',
      where: '--vm',
      what: `"${wrong}" is not a new host of this lab`,
      hint:
        eligible.length > 0 ? `use any of: ${eligible.join(', ')}` : 'add a host with --compute, or wipe the lab first',
    });
  }
  return hosts.map((host) => (vm.includes(host.name) ? {...host, vm: true} : host));
}

/** The hosts of an existing lab plus the requested new ones. A lab cannot shrink. */
function withAddedHosts(existing: LabState, options: UpOptions): readonly HostState[] {
  const count = (role: HostState['role']): number => existing.machines.filter((host) => host.role === role).length;
  const controllers = options.controllers ?? count('controller');
  const compute = options.compute ?? count('compute');
  if (controllers < count('controller') || compute < count('compute')) {
    throw new HpchaError({
      code: 'refused',
      where: `lab ${existing.name}`,
      what: `has ${count('controller')} controllers and ${count('compute')} compute nodes, and a lab cannot shrink`,
      hint: `wipe it first: hpcha-tui lab down --wipe --name ${existing.name}`,
    });
  }
  const known = new Map(existing.machines.map((host) => [host.name, host]));
  return hostSpecs(existing.index, controllers, compute).map((spec) => known.get(spec.name) ?? poweredOffHost(spec));
}
