// Checks that the local machine can run a lab, and names the package that provides each missing requirement.

import {access, constants, readFile} from 'node:fs/promises';
import {delimiter, join} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {KEYRING} from './base.ts';
import {fileExists} from './missing.ts';
import {currentMounts} from './mounts.ts';
import {searchPath} from './run-program.ts';

/** The Debian or Ubuntu package that provides each command. */
const COMMANDS: Readonly<Record<string, string>> = {
  debootstrap: 'debootstrap',
  'systemd-nspawn': 'systemd-container',
  ip: 'iproute2',
  nft: 'nftables',
  'apt-get': 'apt',
  losetup: 'mount',
  mount: 'mount',
  'mkfs.ext4': 'e2fsprogs',
  e2fsck: 'e2fsprogs',
  ssh: 'openssh-client',
  'ssh-keygen': 'openssh-client',
  flock: 'util-linux',
  hwclock: 'util-linux',
  setpriv: 'util-linux',
  unshare: 'util-linux',
  nsenter: 'util-linux',
  fstrim: 'util-linux',
  perl: 'perl-base',
};

const VM_COMMANDS = {'qemu-system-x86_64': 'qemu-system-x86'};

export type MissingRequirement = {readonly what: string; readonly package?: string};

/** Returns the requirements that the local machine does not meet. */
export async function missingRequirements(
  env: Readonly<Record<string, string | undefined>>,
  withVms = false,
): Promise<readonly MissingRequirement[]> {
  const missing: MissingRequirement[] = [];
  const path = searchPath(env).split(delimiter);
  for (const [command, name] of Object.entries({...COMMANDS, ...(withVms && VM_COMMANDS)})) {
    if (!(await isCommand(command, path))) missing.push({what: `the command ${command}`, package: name});
  }
  if (withVms && process.arch !== 'x64') missing.push({what: 'an x86-64 CPU, which --vm needs'});
  if (!(await fileExists(KEYRING)))
    missing.push({what: `Debian's archive keys (${KEYRING})`, package: 'debian-archive-keyring'});
  if (!(await fileExists('/dev/fuse'))) missing.push({what: '/dev/fuse (kernel module fuse: modprobe fuse)'});
  if (!(await fileExists('/dev/loop-control')))
    missing.push({what: '/dev/loop-control (kernel module loop: modprobe loop)'});
  const filesystems = await readFile('/proc/filesystems', 'utf8');
  if (!/\toverlay$/m.test(filesystems) && !(await fileExists('/sys/module/overlay')))
    missing.push({what: 'overlayfs (modprobe overlay)'});
  if (!(await currentMounts()).some((mount) => /^cgroup2?$/.test(mount.type)))
    missing.push({what: 'a mounted /sys/fs/cgroup'});
  return missing;
}

async function isCommand(command: string, path: readonly string[]): Promise<boolean> {
  for (const dir of path) {
    const executable = await access(join(dir, command), constants.X_OK).then(
      () => true,
      () => false,
    );
    if (executable) return true;
  }
  return false;
}

/** Throws `refused` unless this process runs as root on Linux. */
export function assertRootOnLinux(): void {
  if (process.platform !== 'linux') {
    throw new HpchaError({
      code: 'refused',
      where: 'lab',
      what: `needs Linux namespaces, but this system is ${process.platform}`,
      hint: 'run it on Linux, for example in a virtual machine',
    });
  }
  if (process.getuid?.() !== 0) {
    throw new HpchaError({
      code: 'refused',
      where: 'lab',
      what: 'needs root for namespaces, mounts and cgroups',
      hint: 'run it again with sudo',
    });
  }
}

/** Throws `missing` with every unmet requirement and the command that installs the packages. */
export function assertNothingMissing(missing: readonly MissingRequirement[]): void {
  if (missing.length === 0) return;
  const packages = [...new Set(missing.flatMap((requirement) => requirement.package ?? []))];
  const what = `this machine lacks ${missing.map((requirement) => requirement.what).join(', ')}`;
  if (packages.length === 0) throw new HpchaError({code: 'missing', where: 'lab', what});
  const hint = `apt-get install ${packages.join(' ')}   (or run: hpcha-tui lab up --install-host-packages)`;
  throw new HpchaError({code: 'missing', where: 'lab', what, hint});
}
