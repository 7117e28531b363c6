// Builds the read-only APT repository that lab hosts install from. It holds the cluster packages and the dependencies
// that the base image lacks.

import {mkdir, mkdtemp, rename} from 'node:fs/promises';
import {join} from 'node:path';
import {programText} from '../assets.ts';
import {debianSources} from '../bundle/apt-sources.ts';
import {collectPackages} from '../bundle/collect.ts';
import {debianArch, findDistribution} from '../core/distribution.ts';
import {type BuildContext, DEBOOTSTRAP_MS, sweepPartial} from './base.ts';
import {type Kind, sharedName} from './base-recipe.ts';
import {fileExists} from './missing.ts';
import {STACK_PACKAGES} from './packages.ts';
import {run} from './run-program.ts';

const REPO_VERSION = 1;

/** The name depends on the base image and on the package list. */
export function repoName(kind: Kind, base: string): string {
  return sharedName(kind, JSON.stringify([REPO_VERSION, base, STACK_PACKAGES]));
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
  const {packages} = await collectPackages({
    folder: partial,
    system: findDistribution(kind.release)?.id ?? kind.release,
    architecture: debianArch(process.arch),
    sources: debianSources(context.mirrors, kind.release),
    groups: STACK_PACKAGES,
    installed: join(root.base, base, 'var/lib/dpkg/status'),
    signal: context.signal,
  });
  if (kind.traits.includes('quick'))
    await run(['sh', '-c', programText('lab/uncompress.sh'), 'sh', partial], {
      timeoutMs: DEBOOTSTRAP_MS,
      signal: context.signal,
    });
  await run(['chmod', '-R', 'a+rX', partial]);
  await rename(partial, join(root.repo, stamp));
  progress(`packages: ${Object.keys(packages).length} ready (${stamp})`);
  return stamp;
}
