// Builds the base image: the read-only Debian tree under the overlay of every lab host.

import {chmod, mkdir, mkdtemp, readdir, rename, rm, symlink, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {debianArch} from '../base/core/distribution.ts';
import {archiveKeyring, type Mirrors} from '../engine/bundle/apt-sources.ts';
import {baseName, baseRecipe, type Kind, OPERATORS, type Recipe} from './base-recipe.ts';
import {downloadPackages} from './download.ts';
import {fileExists, isMissing} from './missing.ts';
import {removeTree} from './mounts.ts';
import type {LabRoot} from './paths.ts';
import type {Progress} from './progress.ts';
import {CONFINED, run} from './run-program.ts';
import {NEWER_RELEASE, recipeOf} from './traits.ts';

export type BuildContext = {
  readonly root: LabRoot;
  readonly kind: Kind;
  readonly mirrors: Mirrors;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
};

export const KEYRING = archiveKeyring('debian');
/** The build takes about a minute, but far longer under load, and a timeout would discard the work. */
export const DEBOOTSTRAP_MS = 60 * 60_000;

/** Builds the base image if it is missing and returns its directory name in `base/`. Requires the build lock. */
export async function ensureBase(context: BuildContext): Promise<string> {
  const {root, kind, progress} = context;
  const stamp = baseName(kind, debianArch(process.arch));
  await mkdir(root.base, {recursive: true, mode: 0o755});
  await sweepPartial(root.base);
  if (await fileExists(join(root.base, stamp))) return stamp;
  progress(`base: building Debian ${kind.release} from ${context.mirrors.main} (once, about a minute)`);
  const partial = await mkdtemp(join(root.base, 'partial-'));
  // mkdtemp creates mode 0700, but this directory becomes the hosts' `/`, which every user must be able to enter.
  await chmod(partial, 0o755);
  const recipe = baseRecipe(kind);
  await debootstrap(context, recipe.packages, partial);
  await installNewerPackages(context, partial);
  await applyRecipe(recipe, partial);
  await rename(partial, join(root.base, stamp));
  progress(`base: ready (${stamp})`);
  return stamp;
}

/** Deletes the leftovers of killed builds. The caller holds the build lock, so none of them is in use. */
export async function sweepPartial(dir: string): Promise<void> {
  const names = await readdir(dir).catch((error: unknown) => {
    if (isMissing(error)) return [];
    throw error;
  });
  for (const name of names.filter((one) => one.startsWith('partial-'))) await removeTree(join(dir, name));
}

async function debootstrap(context: BuildContext, packages: readonly string[], target: string): Promise<void> {
  // Base images of one release differ in only a few packages, so they share a download cache.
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
    // An interrupted build is discarded, so dpkg does not need to sync.
    env: {...(await aptProxy()), DPKG_FORCE: 'unsafe-io'},
  });
}

async function installNewerPackages(context: BuildContext, tree: string): Promise<void> {
  const {installed} = recipeOf(context.kind.traits).newer;
  if (installed.length === 0) return;
  const folder = join(tree, 'srv/newer');
  await downloadPackages(context, {release: NEWER_RELEASE, groups: [installed], tree, folder});
  await run(
    [...CONFINED, 'chroot', tree, 'sh', '-c', 'apt-get -q -y --no-install-recommends install /srv/newer/*.deb'],
    {
      timeoutMs: DEBOOTSTRAP_MS,
      signal: context.signal,
      env: {DEBIAN_FRONTEND: 'noninteractive', DPKG_FORCE: 'unsafe-io'},
    },
  );
  await removeTree(folder);
}

/** debootstrap downloads with wget, which does not read apt's proxy setting. */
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
