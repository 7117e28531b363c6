// Downloads the Debian packages that a lab host's file tree lacks, into a directory that apt can install from.

import {join} from 'node:path';
import {debianArch, findDistribution} from '../base/core/distribution.ts';
import {debianSources, type Mirrors} from '../engine/bundle/apt-sources.ts';
import {collectPackages} from '../engine/bundle/collect.ts';

type Download = {
  readonly release: string;
  readonly groups: readonly (readonly string[])[];
  /** The root of the file tree. Packages that are installed there are skipped. */
  readonly tree: string;
  readonly folder: string;
};

/** Returns the number of packages. */
export async function downloadPackages(
  {mirrors, signal}: {readonly mirrors: Mirrors; readonly signal?: AbortSignal | undefined},
  {release, groups, tree, folder}: Download,
): Promise<number> {
  const {packages} = await collectPackages({
    folder,
    system: findDistribution(release)?.id ?? release,
    architecture: debianArch(process.arch),
    sources: debianSources(mirrors, release),
    groups,
    installed: join(tree, 'var/lib/dpkg/status'),
    signal,
  });
  return Object.keys(packages).length;
}
