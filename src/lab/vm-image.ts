// Builds the disk of a lab host that runs as a virtual machine, with Debian's own kernel and initramfs.

import {copyFile, mkdir, readdir, rename, rm} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {programText} from '../assets.ts';
import {findDistribution, isOptionalPackage, type PackageSet} from '../base/core/distribution.ts';
import {hostMirrors} from '../engine/bundle/apt-sources.ts';
import {DEBOOTSTRAP_MS} from './base.ts';
import type {LabContext} from './context.ts';
import {DISK_BYTES} from './disk.ts';
import {downloadPackages} from './download.ts';
import {removeTree} from './mounts.ts';
import type {HostPaths} from './naming.ts';
import {CONFINED, run} from './run-program.ts';
import {type HostState, kindOf} from './state.ts';

const BOOT_PACKAGES = ['linux-image-cloud-amd64', 'initramfs-tools', 'udev', 'apparmor'];

/** A controller gets only MariaDB, because the other services cannot meet their deadlines under emulation. */
const PREINSTALLED: Readonly<Record<HostState['role'], readonly PackageSet[]>> = {
  compute: ['computeBase', 'glusterfsClient', 'slurmCompute'],
  controller: ['base', 'mariadb'],
};

/** The image appears under its final name only when it is complete. The host's identity must exist. */
export async function makeVmImage(context: LabContext, host: HostState, paths: HostPaths): Promise<void> {
  const {signal} = context;
  const state = context.store.get();
  const {release} = kindOf(state);
  const tree = paths.root;
  const slow = {timeoutMs: DEBOOTSTRAP_MS, signal, dieWithUs: true};
  await removeTree(tree);
  await mkdir(dirname(tree), {recursive: true});
  await run(['cp', '-a', join(context.paths.root.base, state.base), tree], slow);
  await run(['cp', '-a', `${join(context.paths.root.repo, state.repo)}/.`, join(tree, 'srv/apt')], slow);
  await downloadPackages(
    {mirrors: await hostMirrors(), signal},
    {release, groups: [BOOT_PACKAGES], tree, folder: join(tree, 'srv/boot')},
  );
  const packages = PREINSTALLED[host.role]
    .flatMap((set) => findDistribution(release)?.packages[set] ?? [])
    .filter((name) => !isOptionalPackage(name));
  const script = programText('lab/vm-tree.sh');
  await run(
    [...CONFINED, 'sh', '-c', script, 'sh', tree, paths.identity, context.paths.operatorPassword, ...packages],
    slow,
  );
  await copyBootFiles(tree, paths);
  const part = `${paths.image}.part`;
  await rm(part, {force: true});
  await run(['mkfs.ext4', '-q', '-m', '0', '-L', 'hpcha-lab', '-d', tree, part, `${DISK_BYTES / 1024}k`], slow);
  await rename(part, paths.image);
  await removeTree(tree);
}

async function copyBootFiles(tree: string, paths: HostPaths): Promise<void> {
  for (const name of await readdir(join(tree, 'boot'))) {
    if (name.startsWith('vmlinuz-')) await copyFile(join(tree, 'boot', name), paths.kernel);
    if (name.startsWith('initrd.img-')) await copyFile(join(tree, 'boot', name), paths.initramfs);
  }
}
