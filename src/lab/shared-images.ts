// Provides the base image and the repository that labs share, and deletes outdated ones.

import {mkdir, readdir} from 'node:fs/promises';
import {join} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {hostMirrors} from '../engine/bundle/apt-sources.ts';
import {ensureBase} from './base.ts';
import {type Kind, sameKind} from './base-recipe.ts';
import {isOn} from './context.ts';
import {assertSpace} from './disk-space.ts';
import {fileExists} from './missing.ts';
import {removeTree} from './mounts.ts';
import {type LabRoot, labPaths} from './paths.ts';
import {ensureRepo} from './repository.ts';
import {kindOf, type LabState, readAllStates, readState} from './state.ts';
import {DEFAULT_COMPUTE, DEFAULT_CONTROLLERS, type UpOptions} from './up-options.ts';

/** The directory names in `base/` and `repo/`, and the kind of host that they are for. */
export type Shared = Kind & {readonly base: string; readonly repo: string};

/** An existing lab keeps its base image, because its overlays were written on top of it. */
export async function buildShared(options: UpOptions): Promise<Shared> {
  const {root, progress, signal} = options;
  const existing = await readState(labPaths(root, options.name).state);
  const newHosts =
    existing === undefined ? (options.controllers ?? DEFAULT_CONTROLLERS) + (options.compute ?? DEFAULT_COMPUTE) : 0;
  const kind = wantedKind(options, existing);
  await assertSpace(root, newHosts);
  await mkdir(root.dir, {recursive: true, mode: 0o755});
  const context = {root, kind, mirrors: await hostMirrors(), progress, signal};
  const keep = existing !== undefined && (await fileExists(join(root.base, existing.base)));
  const base = keep ? existing.base : await ensureBase(context);
  // Running hosts have the repository mounted, so it is only replaced when all of them are off.
  const running =
    existing !== undefined && (await anyOn(existing)) && (await fileExists(join(root.repo, existing.repo)));
  const repo = running ? existing.repo : await ensureRepo(context, base);
  await prune(root, existing?.name, {base, repo});
  return {...kind, base, repo};
}

/** The release and traits of an existing lab cannot change, because its overlays depend on the base image. */
function wantedKind({name, release, traits}: UpOptions, existing: LabState | undefined): Kind {
  const kind = kindOf({...existing, ...(release && {release}), ...(traits && {traits})});
  if (kind.traits.includes('ubuntu-26.04') && kind.release !== 'trixie')
    throw new HpchaError({code: 'usage', where: '--traits', what: 'ubuntu-26.04 needs --release trixie'});
  const title = (one: Kind): string => [one.release, ...one.traits].join(', ');
  if (existing === undefined || title(kindOf(existing)) === title(kind)) return kind;
  throw new HpchaError({
    code: 'refused',
    where: `lab ${name}`,
    what: `its hosts run ${title(kindOf(existing))} and cannot be changed to ${title(kind)}`,
    hint: `wipe it first: hpcha-tui lab down --wipe --name ${name}`,
  });
}

async function anyOn(state: LabState): Promise<boolean> {
  const on = await Promise.all(state.machines.map((host) => isOn(host)));
  return on.includes(true);
}

/** Deletes unused older base images and repositories of the same kind. Other kinds are kept for later labs. */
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
