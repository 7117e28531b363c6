// What the lab needs of its host, looked at before anything is made; every lack is named together with what installs it.

import {access, chmod, constants, readFile, rename, rm, statfs, writeFile} from 'node:fs/promises';
import {delimiter, dirname, join} from 'node:path';
import {HpchaError} from '../core/error.ts';
import {KEYRING} from './base.ts';
import type {Progress} from './context.ts';
import {currentMounts} from './disk.ts';
import {attempt, run, searchPath} from './host-process.ts';
import {fileExists, isMissing, type LabRoot} from './paths.ts';

/** Command → Debian and Ubuntu package. */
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

/** Bytes: base 0.4 GB, packages 0.2 GB, and about 1.5 GB for each deployed machine. */
const SHARED_BYTES = 1e9;
const MACHINE_BYTES = 1.5e9;

export type Lack = {readonly what: string; readonly package?: string};

/** Everything that is missing. */
export async function missingOnHost(env: Readonly<Record<string, string | undefined>>): Promise<readonly Lack[]> {
  const lacks: Lack[] = [];
  const path = searchPath(env).split(delimiter);
  for (const [command, name] of Object.entries(COMMANDS)) {
    if (!(await isCommand(command, path))) lacks.push({what: `the command ${command}`, package: name});
  }
  if (!(await fileExists(KEYRING)))
    lacks.push({what: `Debian's archive keys (${KEYRING})`, package: 'debian-archive-keyring'});
  if (!(await fileExists('/dev/fuse'))) lacks.push({what: '/dev/fuse (kernel module fuse: modprobe fuse)'});
  if (!(await fileExists('/dev/loop-control')))
    lacks.push({what: '/dev/loop-control (kernel module loop: modprobe loop)'});
  const filesystems = await readFile('/proc/filesystems', 'utf8');
  if (!/\toverlay$/m.test(filesystems) && !(await fileExists('/sys/module/overlay')))
    lacks.push({what: 'overlayfs (modprobe overlay)'});
  if (!(await currentMounts()).some((mount) => /^cgroup2?$/.test(mount.type)))
    lacks.push({what: 'a mounted /sys/fs/cgroup'});
  return lacks;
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

/** Throws `refused` unless we are root on Linux. */
export function assertRootOnLinux(): void {
  if (process.platform !== 'linux') {
    throw new HpchaError({
      code: 'refused',
      where: 'lab',
      what: `needs Linux namespaces, and this is ${process.platform}`,
      hint: 'run it on a Linux machine or in a virtual one',
    });
  }
  if (process.getuid?.() !== 0) {
    throw new HpchaError({
      code: 'refused',
      where: 'lab',
      what: 'needs root for namespaces, mounts and control groups',
      hint: 'run it again with sudo',
    });
  }
}

/** Throws `missing` naming every lack, with the one command that installs the packages. */
export function assertNothingMissing(lacks: readonly Lack[]): void {
  if (lacks.length === 0) return;
  const packages = [...new Set(lacks.flatMap((lack) => lack.package ?? []))];
  const what = `this machine lacks ${lacks.map((lack) => lack.what).join(', ')}`;
  if (packages.length === 0) throw new HpchaError({code: 'missing', where: 'lab', what});
  const hint = `apt-get install ${packages.join(' ')}   (or let the lab do it: lab up --install-host-packages)`;
  throw new HpchaError({code: 'missing', where: 'lab', what, hint});
}

/** Throws `refused` when the file system of the lab directory has no room for that many machines. */
export async function assertSpace(root: LabRoot, newMachines: number): Promise<void> {
  let dir = root.dir;
  while (!(await fileExists(dir))) dir = dirname(dir);
  const fs = await statfs(dir);
  const free = fs.bavail * fs.bsize;
  const shared = (await fileExists(root.base)) ? 0 : SHARED_BYTES;
  assertFree(root.dir, `${newMachines} new machines`, shared + newMachines * MACHINE_BYTES, free);
}

/** Throws `refused` when a copy of that many bytes would not fit beside what is there. */
export async function assertRoomFor(dir: string, what: string, bytes: number): Promise<void> {
  const fs = await statfs(dir);
  assertFree(dir, what, bytes, fs.bavail * fs.bsize);
}

function assertFree(dir: string, what: string, needed: number, free: number): void {
  if (free >= needed) return;
  const gb = (bytes: number): string => (bytes / 1e9).toFixed(1);
  throw new HpchaError({
    code: 'refused',
    where: dir,
    what: `${what} may need ${gb(needed)} GB, and ${gb(free)} GB are free`,
    hint: 'free some, or set HPCHA_LAB_DIR to a larger file system',
  });
}

// Installs what the lab's host lacks, by apt, without letting a package start a service on the host.

const POLICY = '/usr/sbin/policy-rc.d';
const MARK = '# hpcha-tui lab: no service starts while the lab installs its tools; removed afterwards';

export type HostOptions = {
  readonly installHostPackages?: boolean;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
};

/** Throws unless this host can run a lab: `refused` without root or Linux, `missing` naming all it lacks (installed first if asked). */
export async function prepareHost(options: HostOptions): Promise<void> {
  assertRootOnLinux();
  let lacks = await missingOnHost(process.env);
  if (options.installHostPackages === true && lacks.length > 0) {
    await installHostPackages(lacks, options.progress, options.signal);
    lacks = await missingOnHost(process.env);
  }
  assertNothingMissing(lacks);
}

/** apt-get install of the packages behind the lacks; returns their names. invoke-rc.d asks policy-rc.d, which answers 101: do not start. */
async function installHostPackages(
  lacks: readonly Lack[],
  progress: Progress,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const packages = [...new Set(lacks.flatMap((lack) => lack.package ?? []))];
  if (packages.length === 0) return [];
  progress(`host: apt-get install ${packages.join(' ')}`);
  const ours = await forbidStarts();
  try {
    await run(['apt-get', '-q', 'update'], {timeoutMs: 300_000, signal});
    await run(['apt-get', '-q', 'install', '--yes', '--no-install-recommends', ...packages], {
      timeoutMs: 900_000,
      signal,
    });
  } finally {
    if (ours) await rm(POLICY, {force: true});
  }
  return packages;
}

/** Writes the policy unless the host has one of its own, which is then respected. One that we left when killed is ours again. */
async function forbidStarts(): Promise<boolean> {
  if ((await fileExists(POLICY)) && !(await readFile(POLICY, 'utf8')).includes(MARK)) return false;
  await writeFile(POLICY, `#!/bin/sh\n${MARK}\nexit 101\n`);
  await chmod(POLICY, 0o755);
  return true;
}

// What a lab sets on its host for as long as it is up: kernel limits, and a clock that no machine moves.

// Kernel limits that all machines of all labs share because they are root of one user namespace: raised while a lab is up.

/** In /run, because the limits fall back at the next boot too. */
const RECORD = '/run/hpcha-lab-limits.json';

/**
 * Each systemd takes about seven inotify instances and the usual limit is 128 for all of root, so the twentieth machine would not
 * boot ("Failed to create control group inotify object"); each MariaDB takes about 2600 of 65536 aio requests.
 */
const NEEDED: Readonly<Record<string, number>> = {
  '/proc/sys/fs/inotify/max_user_instances': 8192,
  '/proc/sys/fs/aio-max-nr': 1_048_576,
};

type Limits = Record<string, number>;

/** Raises what is too low; what it was is on disk before. A host that does not allow it is told and goes on. The caller holds the host lock. */
export async function raiseLimits(progress: Progress): Promise<void> {
  const original = await readRecord();
  for (const [file, needed] of Object.entries(NEEDED)) {
    const now = await readLimit(file);
    if (now === undefined || now >= needed) continue;
    original[file] ??= now;
    await writeFile(`${RECORD}.new`, JSON.stringify(original), {mode: 0o600});
    await rename(`${RECORD}.new`, RECORD);
    await writeFile(file, String(needed)).catch((error: unknown) => {
      progress(
        `host: ${file} stays ${now} (${error instanceof Error ? error.message : String(error)}); many machines may not boot`,
      );
    });
  }
}

/** Puts the limits back, unless somebody has changed them since. The caller holds the host lock and knows that no lab is up. */
export async function restoreLimits(): Promise<void> {
  const original = await readRecord();
  for (const [file, value] of Object.entries(original)) {
    if (NEEDED[file] !== undefined && (await readLimit(file)) === NEEDED[file]) await writeFile(file, String(value));
  }
  await rm(RECORD, {force: true});
}

async function readLimit(file: string): Promise<number | undefined> {
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if (isMissing(error)) return undefined;
    throw error;
  });
  return text === undefined ? undefined : Number(text.trim());
}

async function readRecord(): Promise<Limits> {
  const text = await readFile(RECORD, 'utf8').catch((error: unknown) => {
    if (isMissing(error)) return '{}';
    throw error;
  });
  const parsed: unknown = JSON.parse(text);
  const entries = typeof parsed === 'object' && parsed !== null ? Object.entries(parsed) : [];
  return Object.fromEntries(entries.filter((entry): entry is [string, number] => typeof entry[1] === 'number'));
}

// Keeps the clock of the host where it is when a machine is given a time zone.

/**
 * Machines share the host's kernel, and the first program after a boot that tells it a time zone moves its clock by that zone's hours
 * (settimeofday(2)): `timedatectl set-timezone Asia/Seoul` in a machine took nine hours from the host. systemd prevents that when it
 * boots a host; where none has, this tells the kernel UTC first, which moves nothing.
 */
export async function sealClock(progress: Progress): Promise<void> {
  if (await fileExists('/run/systemd/system')) return;
  const sealed = await attempt(['hwclock', '--systz', '--utc']);
  if (sealed.exitCode !== 0)
    progress(`host: its clock is not protected from time zones of machines (${sealed.stderr.trim()})`);
}
