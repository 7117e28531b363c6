// Brings a lab up: checks the host, makes what is missing, boots all machines together.

import {mkdir, readdir} from 'node:fs/promises';
import {join} from 'node:path';
import {hostMirrors} from '../bundle/apt-sources.ts';
import {HpchaError} from '../core/error.ts';
import {ensureBase, ensureRepo, type Kind, sameKind} from './base.ts';
import {powerOn} from './boot.ts';
import {writeConfig} from './cluster-yaml.ts';
import {DEFAULT_COMPUTE, DEFAULT_CONTROLLERS, isOn, type LabContext, type Progress, type UpOptions} from './context.ts';
import {removeTree} from './disk.ts';
import {assertSpace, prepareHost, raiseLimits, sealClock} from './host-check.ts';
import {makeLabKeys, writeKnownHosts} from './identity.ts';
import {assertLabName, chooseIndex, isTaken, MAX_COMPUTE, MAX_CONTROLLERS, machineSpecs} from './naming.ts';
import {hostNetworks, makeSwitch, removeSwitch} from './network.ts';
import {fileExists, HOST_LOCK, type LabPaths, type LabRoot, labPaths, withLock} from './paths.ts';
import {clearRemains} from './power-off.ts';
import {kindOf, type LabState, type MachineState, readAllStates, readState, stateStore, writeState} from './state.ts';
import {throwIfCancelled} from './wait-until.ts';

// Gives a lab its number, its machines, its keys and its YAML; all of it is on disk before anything of it is on the host.

/** Writes the lab's state (before anything of it exists on the host), its keys and its YAML. */
export async function register(options: UpOptions, paths: LabPaths, shared: Shared): Promise<LabContext> {
  await mkdir(paths.dir, {recursive: true, mode: 0o700});
  await mkdir(paths.machines, {recursive: true});
  const state = await withLock(HOST_LOCK, () => claim(options, paths, shared));
  await makeLabKeys(paths);
  const store = stateStore(paths.state, state);
  await writeConfig({paths, store, signal: options.signal}, options.progress);
  return {paths, store, signal: options.signal};
}

async function claim(options: UpOptions, paths: LabPaths, shared: Shared): Promise<LabState> {
  const existing = await readState(paths.state);
  const host = await hostNetworks();
  if (existing === undefined) {
    const owned = (await readAllStates(options.root)).map((one) => one.index);
    const index = chooseIndex(options.name, owned, host);
    const machines = machineSpecs(
      index,
      options.controllers ?? DEFAULT_CONTROLLERS,
      options.compute ?? DEFAULT_COMPUTE,
    );
    const state: LabState = {
      schema: 1,
      name: options.name,
      index,
      ...shared,
      machines: machines.map(offMachine),
      configHash: '',
    };
    await writeState(paths.state, state);
    return state;
  }
  const state = {...existing, ...shared, machines: grown(existing, options)};
  await writeState(paths.state, state);
  return state;
}

function offMachine(spec: ReturnType<typeof machineSpecs>[number]): MachineState {
  return {...spec, power: 'off', link: 'up', groups: []};
}

/** The machines of an existing lab plus the new ones asked for; a lab never shrinks in place. */
function grown(existing: LabState, options: UpOptions): readonly MachineState[] {
  const count = (role: MachineState['role']): number =>
    existing.machines.filter((machine) => machine.role === role).length;
  const controllers = options.controllers ?? count('controller');
  const compute = options.compute ?? count('compute');
  if (controllers < count('controller') || compute < count('compute')) {
    throw new HpchaError({
      code: 'refused',
      where: `lab ${existing.name}`,
      what: `has ${count('controller')} controllers and ${count('compute')} compute nodes, and does not shrink`,
      hint: `wipe it first: hpcha-tui lab down --wipe --name ${existing.name}`,
    });
  }
  const known = new Map(existing.machines.map((machine) => [machine.name, machine]));
  return machineSpecs(existing.index, controllers, compute).map((spec) => known.get(spec.name) ?? offMachine(spec));
}

/** Brings a lab up: builds what is missing, clears what a dead one left, boots every machine that is off. Running machines are left alone. */
export async function bringUp(options: UpOptions): Promise<LabState> {
  assertLabName(options.name);
  assertCounts(options);
  await prepareHost(options);
  const paths = labPaths(options.root, options.name);
  return withLock(paths.lock, async () => {
    const built = await withLock(options.root.buildLock, () => buildShared(options), BUILD_WAIT_S);
    const context = await register(options, paths, built);
    await bootAll(context, options.progress);
    return context.store.get();
  });
}

/** Another lab may be building the base right now; that takes minutes, not seconds. */
const BUILD_WAIT_S = 1800;

function assertCounts(options: UpOptions): void {
  const wrong = (count: number | undefined, min: number, max: number): boolean =>
    count !== undefined && (!Number.isInteger(count) || count < min || count > max);
  if (wrong(options.controllers, 1, MAX_CONTROLLERS))
    throw new HpchaError({
      code: 'usage',
      where: '--controllers',
      what: `must be a number from 1 to ${MAX_CONTROLLERS}`,
    });
  if (wrong(options.compute, 0, MAX_COMPUTE))
    throw new HpchaError({code: 'usage', where: '--compute', what: `must be a number from 0 to ${MAX_COMPUTE}`});
}

async function bootAll(context: LabContext, progress: Progress): Promise<void> {
  const {store, signal} = context;
  const index = store.get().index;
  await withLock(HOST_LOCK, async () => {
    await raiseLimits(progress);
    await sealClock(progress);
    await openSwitch(context);
  });
  progress(`network: 10.77.${index}.0/24 is up`);
  const names = store.get().machines.map((machine) => machine.name);
  // All at once, and all waited for: none is left half-way when another fails.
  const results = await Promise.allSettled(
    names.map(async (name) => {
      await powerOn(context, name);
      progress(`${name}: ready`);
    }),
  );
  await writeKnownHosts(context.paths, store.get());
  const failed = results.find((result) => result.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
  throwIfCancelled(signal, `lab ${store.get().name}`);
}

/** Makes the switch; a lab whose machines are all dead clears its remains first, so that a foreign network of the same number is noticed. */
async function openSwitch(context: LabContext): Promise<void> {
  const {store} = context;
  const {machines, index, name} = store.get();
  const alive = await Promise.all(machines.map((machine) => isOn(machine)));
  if (!alive.includes(true)) {
    for (const machine of machines) await clearRemains(context, machine.name);
    await removeSwitch(index);
    if (isTaken(index, await hostNetworks())) {
      throw new HpchaError({
        code: 'refused',
        where: `lab ${name}`,
        what: `its network 10.77.${index}.0/24 is now used by something else on this host`,
        hint: `see ip route and ip link; or make the lab anew: hpcha-tui lab down --wipe --name ${name}`,
      });
    }
  }
  await makeSwitch(index);
}

// The parts that all labs share, base and package repository: made when missing, deleted when no lab stands on them.

/** Directory names below `base/` and `repo/`, and what stands in them. */
export type Shared = Kind & {readonly base: string; readonly repo: string};

/** Base and repository for this lab: an existing lab keeps the base that its machines' layers were written over. */
async function buildShared(options: UpOptions): Promise<Shared> {
  const {root, progress, signal} = options;
  const existing = await readState(labPaths(root, options.name).state);
  const newMachines =
    existing === undefined ? (options.controllers ?? DEFAULT_CONTROLLERS) + (options.compute ?? DEFAULT_COMPUTE) : 0;
  const kind = wantedKind(options, existing);
  await assertSpace(root, newMachines);
  await mkdir(root.dir, {recursive: true, mode: 0o755});
  const context = {root, kind, mirrors: await hostMirrors(), progress, signal};
  const keep = existing !== undefined && (await fileExists(join(root.base, existing.base)));
  const base = keep ? existing.base : await ensureBase(context);
  // Machines that run have the repository mounted: theirs is exchanged when all of them are off.
  const running =
    existing !== undefined && (await anyOn(existing)) && (await fileExists(join(root.repo, existing.repo)));
  const repo = running ? existing.repo : await ensureRepo(context, base);
  await prune(root, existing?.name, {base, repo});
  return {...kind, base, repo};
}

/** Machines are what they were when the lab was made: their layers are written over that base. */
function wantedKind({name, release, traits}: UpOptions, existing: LabState | undefined): Kind {
  const kind = kindOf({...existing, ...(release && {release}), ...(traits && {traits})});
  const title = (one: Kind): string => [one.release, ...one.traits].join(', ');
  if (existing === undefined || title(kindOf(existing)) === title(kind)) return kind;
  throw new HpchaError({
    code: 'refused',
    where: `lab ${name}`,
    what: `its machines are ${title(kindOf(existing))}, and do not become ${title(kind)}`,
    hint: `wipe it first: hpcha-tui lab down --wipe --name ${name}`,
  });
}

async function anyOn(state: LabState): Promise<boolean> {
  const on = await Promise.all(state.machines.map((machine) => isOn(machine)));
  return on.includes(true);
}

/** Deletes bases and repositories that these replace and no lab stands on. Those of other machines stay for their next lab. */
async function prune(
  root: LabRoot,
  name: string | undefined,
  current: {readonly base: string; readonly repo: string},
): Promise<void> {
  const states = (await readAllStates(root)).filter((state) => state.name !== name);
  const used = {
    base: new Set([current.base, ...states.map((one) => one.base)]),
    repo: new Set([current.repo, ...states.map((one) => one.repo)]),
  };
  for (const kind of ['base', 'repo'] as const) {
    for (const entry of await readdir(root[kind]))
      if (!used[kind].has(entry) && sameKind(entry, current[kind])) await removeTree(join(root[kind], entry));
  }
}
