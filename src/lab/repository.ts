// Builds the read-only APT repository that lab hosts install from. It holds the cluster packages and the dependencies
// that the base image lacks.

import {mkdir, mkdtemp, rename} from 'node:fs/promises';
import {join} from 'node:path';
import {programText} from '../assets.ts';
import {type BuildContext, DEBOOTSTRAP_MS, sweepPartial} from './base.ts';
import {type Kind, sharedName} from './base-recipe.ts';
import {downloadPackages} from './download.ts';
import {fileExists} from './missing.ts';
import {offeredPackages} from './packages.ts';
import {run} from './run-program.ts';
import {NEWER_RELEASE, recipeOf} from './traits.ts';

const REPO_VERSION = 1;

/** The name depends on the base image and on the package list. */
export function repoName(kind: Kind, base: string): string {
  return sharedName(kind, JSON.stringify([REPO_VERSION, base, offeredPackages(kind.traits)]));
}

/** Builds the repository if it is missing and returns its directory name in `repo/`. Requires the build lock. */
export async function ensureRepo(context: BuildContext, base: string): Promise<string> {
  const {root, kind, progress} = context;
  const stamp = repoName(kind, base);
  await mkdir(root.repo, {recursive: true, mode: 0o755});
  await sweepPartial(root.repo);
  if (await fileExists(join(root.repo, stamp))) return stamp;
  progress('packages: downloading the cluster packages and their dependencies (once)');
  const partial = await mkdtemp(join(root.repo, 'partial-'));
  const tree = join(root.base, base);
  const count = await downloadPackages(context, {
    release: kind.release,
    groups: offeredPackages(kind.traits),
    tree,
    folder: partial,
  });
  const {offered} = recipeOf(kind.traits).newer;
  if (offered.length > 0)
    await downloadPackages(context, {release: NEWER_RELEASE, groups: [offered], tree, folder: join(partial, 'newer')});
  if (kind.traits.includes('quick'))
    await run(['sh', '-c', programText('lab/uncompress.sh'), 'sh', partial], {
      timeoutMs: DEBOOTSTRAP_MS,
      signal: context.signal,
    });
  await run(['chmod', '-R', 'a+rX', partial]);
  await rename(partial, join(root.repo, stamp));
  progress(`packages: ${count} ready (${stamp})`);
  return stamp;
}
