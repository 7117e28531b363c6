// What all lab machines share and what is built once: the base system that they lie on, and the repository that they install from.

import {createHash} from 'node:crypto';
import {chmod, mkdir, mkdtemp, readdir, rename, rm, symlink, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {programText} from '../assets.ts';
import {archiveKeyring, debianSources, type Mirrors} from '../bundle/apt-sources.ts';
import {collectPackages} from '../bundle/collect.ts';
import {debianArch, distributionNamed} from '../core/distribution.ts';
import type {Progress} from './context.ts';
import {removeTree} from './disk.ts';
import {CONFINED, run} from './host-process.ts';
import {BASE_PACKAGES, type Release, STACK_PACKAGES} from './packages.ts';
import {fileExists, isMissing, type LabRoot} from './paths.ts';
import {type RecipeFile, recipeOf, type Trait, traitsTitle} from './traits.ts';

/** What a lab's machines are: a release of Debian, and in which ways they behave like another distribution. */
export type Kind = {readonly release: Release; readonly traits: readonly Trait[]};

/** Units that make no sense in a container or that would fetch from the internet; masked, so that `systemctl --failed` stays empty. */
const MASKED_UNITS: readonly string[] = [
  ...['apt-daily.timer', 'apt-daily.service', 'apt-daily-upgrade.timer', 'apt-daily-upgrade.service'],
  ...[
    'e2scrub_all.timer',
    'e2scrub_reap.service',
    'fstrim.timer',
    'systemd-pstore.service',
    'systemd-timesyncd.service',
  ],
  ...[
    'console-getty.service',
    'getty@tty1.service',
    'container-getty@.service',
    'systemd-networkd-wait-online.service',
  ],
  ...[
    'dev-hugepages.mount',
    'sys-kernel-debug.mount',
    'sys-kernel-tracing.mount',
    'sys-fs-fuse-connections.mount',
    'proc-sys-fs-binfmt_misc.automount',
  ],
];

/** `operator1` may become root without a password, `operator2` only with one: the two cases of `become: sudo`. */
export const OPERATORS: readonly string[] = ['operator1', 'operator2'];

/** What /etc/hosts holds before a machine adds itself. */
export const BASE_HOSTS = '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n';

const RECIPE_FILES: readonly RecipeFile[] = [
  {path: '/etc/apt/sources.list', mode: 0o644, content: 'deb [trusted=yes] file:/srv/apt ./\n'},
  {path: '/etc/hosts', mode: 0o644, content: BASE_HOSTS},
  {path: '/etc/resolv.conf', mode: 0o644, content: '# The lab has no route outside and no name server.\n'},
  {path: '/etc/machine-id', mode: 0o444, content: ''},
  {path: '/etc/default/locale', mode: 0o644, content: 'LANG=C.UTF-8\n'},
  {
    path: '/etc/ssh/sshd_config.d/10-lab.conf',
    mode: 0o644,
    content: 'PermitRootLogin prohibit-password\nPasswordAuthentication no\nUseDNS no\n',
  },
  {
    path: '/etc/systemd/journald.conf.d/10-lab.conf',
    mode: 0o644,
    content: '[Journal]\nStorage=persistent\nSystemMaxUse=64M\nRuntimeMaxUse=16M\nReadKMsg=no\n',
  },
  {
    path: '/etc/sudoers.d/10-lab',
    mode: 0o440,
    content: 'operator1 ALL=(ALL:ALL) NOPASSWD: ALL\noperator2 ALL=(ALL:ALL) ALL\n',
  },
];

/** Raised when the way a base is made changes without any of its data changing. */
const RECIPE_VERSION = 1;

/** Everything that makes the tree of such machines. */
export type Recipe = {
  readonly packages: readonly string[];
  readonly masked: readonly string[];
  readonly files: readonly RecipeFile[];
  readonly commands: readonly string[];
};

export function baseRecipe({traits}: Kind): Recipe {
  const added = recipeOf(traits);
  return {
    packages: [...BASE_PACKAGES, ...added.packages],
    masked: MASKED_UNITS.filter((unit) => !added.unmasks.includes(unit)),
    files: [...RECIPE_FILES, ...added.files],
    commands: added.commands,
  };
}

/** Names the base: any change of the recipe gives another name, and labs that stand on the old one keep it. */
export function baseName(kind: Kind, arch: string): string {
  const {packages, masked, files, commands} = baseRecipe(kind);
  const recipe = JSON.stringify([
    ...[RECIPE_VERSION, arch, kind.release, packages, masked, OPERATORS, files],
    ...(commands.length === 0 ? [] : [commands]),
  ]);
  return sharedName(kind, recipe);
}

/** `bullseye-ubuntu-0123456789ab`: what it is for, then the digest of what it was made from. */
export function sharedName({release, traits}: Kind, madeFrom: string): string {
  const digest = createHash('sha256').update(madeFrom).digest('hex').slice(0, 12);
  return [release, traitsTitle(traits), digest].filter(Boolean).join('-');
}

/** Whether both are for the same machines, so that one of them replaces the other. */
export function sameKind(one: string, other: string): boolean {
  const title = (name: string): string => name.replace(/-[0-9a-f]{12}$/, '');
  return title(one) === title(other);
}

export type BuildContext = {
  readonly root: LabRoot;
  readonly kind: Kind;
  readonly mirrors: Mirrors;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
};

export const KEYRING = archiveKeyring('debian');
/** A minute on an idle machine; a busy one must not lose what it has done so far. */
const DEBOOTSTRAP_MS = 60 * 60_000;

/** Makes sure that the base of the current recipe exists; returns its directory name below `base/`. The caller holds the build lock. */
export async function ensureBase(context: BuildContext): Promise<string> {
  const {root, kind, progress} = context;
  const stamp = baseName(kind, debianArch(process.arch));
  await mkdir(root.base, {recursive: true, mode: 0o755});
  await sweepPartial(root.base);
  if (await fileExists(join(root.base, stamp))) return stamp;
  progress(`base: building Debian ${kind.release} from ${context.mirrors.main} (once, about a minute)`);
  const partial = await mkdtemp(join(root.base, 'partial-'));
  // mkdtemp makes it 0700, but it becomes the machines' `/`, which every account must be able to enter.
  await chmod(partial, 0o755);
  const recipe = baseRecipe(kind);
  await debootstrap(context, recipe.packages, partial);
  await applyRecipe(recipe, partial);
  await rename(partial, join(root.base, stamp));
  progress(`base: ready (${stamp})`);
  return stamp;
}

/** Deletes what builds that were killed have left; only called under the build lock, so none is in use. */
export async function sweepPartial(dir: string): Promise<void> {
  const names = await readdir(dir).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  for (const name of names.filter((one) => one.startsWith('partial-'))) await removeTree(join(dir, name));
}

async function debootstrap(context: BuildContext, packages: readonly string[], target: string): Promise<void> {
  // Bases of one release differ in a few packages only.
  const fetched = join(context.root.debs, context.kind.release);
  await mkdir(fetched, {recursive: true});
  const argv = [
    ...[
      'debootstrap',
      `--cache-dir=${fetched}`,
      `--arch=${debianArch(process.arch)}`,
      '--variant=minbase',
      `--keyring=${KEYRING}`,
    ],
    ...[`--include=${packages.join(',')}`, context.kind.release, target, context.mirrors.main],
  ];
  await run([...CONFINED, ...argv], {
    timeoutMs: DEBOOTSTRAP_MS,
    signal: context.signal,
    dieWithUs: true,
    // A base that is interrupted is thrown away: nothing of it has to be safe on the disk meanwhile.
    env: {...(await aptProxy()), DPKG_FORCE: 'unsafe-io'},
  });
}

/** debootstrap downloads by wget, which does not know apt's proxy setting. */
async function aptProxy(): Promise<Record<string, string>> {
  const text = await run(['apt-config', 'shell', 'P', 'Acquire::http::Proxy']);
  const proxy = /^P='(.+)'$/m.exec(text)?.[1];
  return proxy === undefined || proxy === 'DIRECT' ? {} : {http_proxy: proxy};
}

async function applyRecipe(recipe: Recipe, target: string): Promise<void> {
  for (const file of recipe.files) {
    const path = join(target, file.path);
    await mkdir(dirname(path), {recursive: true});
    await rm(path, {force: true});
    await writeFile(path, file.content, {mode: file.mode});
  }
  const units = join(target, 'etc/systemd/system');
  for (const unit of recipe.masked) {
    await rm(join(units, unit), {force: true});
    await symlink('/dev/null', join(units, unit));
  }
  await run([
    'sh',
    '-c',
    'rm -f "$1"/etc/ssh/ssh_host_* "$1"/usr/sbin/policy-rc.d "$1"/var/lib/dbus/machine-id "$1"/etc/hostname',
    'sh',
    target,
  ]);
  await run([
    'sh',
    '-c',
    'rm -rf "$1"/var/lib/apt/lists/* "$1"/var/cache/apt/*.bin "$1"/var/cache/apt/archives/*.deb "$1"/var/log/*',
    'sh',
    target,
  ]);
  await mkdir(join(target, 'var/log/journal'), {recursive: true});
  await Promise.all(['data', 'srv/apt'].map((dir) => mkdir(join(target, dir), {recursive: true})));
  for (const user of OPERATORS) await run(['chroot', target, 'useradd', '--create-home', '--shell', '/bin/bash', user]);
  for (const command of recipe.commands) await run(['chroot', target, 'sh', '-c', command]);
}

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
