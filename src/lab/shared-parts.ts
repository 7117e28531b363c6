// The parts that all labs share, base and package repository: made when missing, deleted when no lab stands on them.

import {mkdir, readdir} from 'node:fs/promises';
import {join} from 'node:path';
import {hostMirrors} from '../bundle/apt-sources.ts';
import {HpchaError} from '../core/error.ts';
import {ensureBase} from './base.ts';
import {type Kind, sameKind} from './base-recipe.ts';
import {DEFAULT_COMPUTE, DEFAULT_CONTROLLERS, isOn, type UpOptions} from './context.ts';
import {removeTree} from './disk.ts';
import {fileExists} from './files.ts';
import {assertSpace} from './host-check.ts';
import {type LabRoot, labPaths} from './paths.ts';
import {ensureRepo} from './repo.ts';
import {kindOf, type LabState, readAllStates, readState} from './state.ts';

/** Directory names below `base/` and `repo/`, and what stands in them. */
export type Shared = Kind & {readonly base: string; readonly repo: string};

/** Base and repository for this lab: an existing lab keeps the base that its machines' layers were written over. */
export async function buildShared(options: UpOptions): Promise<Shared> {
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
