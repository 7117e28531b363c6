// The one table of Debian packages that lab machines can install: the stack the phases set up and the tools tests use in them.

import {mkdir, mkdtemp, rename} from 'node:fs/promises';
import {join} from 'node:path';
import {debianSources} from '../bundle/apt-sources.ts';
import {collectPackages} from '../bundle/collect.ts';
import {debianArch, distributionNamed, packageGroups} from '../core/distribution.ts';
import {type BuildContext, type Kind, sharedName, sweepPartial} from './base.ts';
import {run} from './host-process.ts';
import {fileExists} from './paths.ts';

/** Debian's releases that machines can be. The second one is the release whose whole stack was measured first. */
export const RELEASES = ['bullseye', 'bookworm', 'trixie'] as const;
export type Release = (typeof RELEASES)[number];
export const DEFAULT_RELEASE: Release = 'bookworm';

/** What debootstrap puts into every machine: what a bare server with ssh has, and nothing of the stack. */
export const BASE_PACKAGES: readonly string[] = [
  ...[
    'systemd',
    'systemd-sysv',
    'dbus',
    'openssh-server',
    'sudo',
    'iproute2',
    'iputils-ping',
    'ca-certificates',
    'procps',
    'netbase',
  ],
];

/** What machines can install: all that the phases ask for, and the tools of tests. */
export const STACK_PACKAGES: readonly (readonly string[])[] = [
  ...packageGroups,
  ['cron', 'rsync', 'jq', 'python3', 'attr', 'acl', 'psmisc', 'lsof', 'fuse3', 'pv', 'ssl-cert', 'pebble'],
  ['tcpdump', 'kmod', 'less', 'ethtool', 'strace', 'libcap2-bin', 'netcat-openbsd', 'rsyslog', 'firewalld'],
];

// The package repository that machines install from: the closure of the package table against the base, indexed, read-only for them.

const REPO_VERSION = 1;

/** Names the repository by the base it completes and the packages it holds. */
export function repoName(kind: Kind, base: string): string {
  return sharedName(kind, JSON.stringify([REPO_VERSION, base, STACK_PACKAGES]));
}

/** Makes sure that the repository for this base exists; returns its directory name below `repo/`. The caller holds the build lock. */
export async function ensureRepo(context: BuildContext, base: string): Promise<string> {
  const {root, kind, progress} = context;
  const stamp = repoName(kind, base);
  await mkdir(root.repo, {recursive: true, mode: 0o755});
  await sweepPartial(root.repo);
  if (await fileExists(join(root.repo, stamp))) return stamp;
  progress('packages: fetching the stack and what it depends on (once)');
  const partial = await mkdtemp(join(root.repo, 'partial-'));
  const {packages} = await collectPackages({
    folder: partial,
    system: distributionNamed(kind.release)?.id ?? kind.release,
    architecture: debianArch(process.arch),
    sources: debianSources(context.mirrors, kind.release),
    groups: STACK_PACKAGES,
    installed: join(root.base, base, 'var/lib/dpkg/status'),
    signal: context.signal,
  });
  await run(['chmod', '-R', 'a+rX', partial]);
  await rename(partial, join(root.repo, stamp));
  progress(`packages: ${Object.keys(packages).length} ready (${stamp})`);
  return stamp;
}
