// Creates the files that are specific to one host: its name, ssh host keys and authorized keys.

import {randomBytes} from 'node:crypto';
import {chmod, mkdir, readdir, readFile, rename, rm, symlink, writeFile} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {BASE_HOSTS, OPERATORS} from './base-recipe.ts';
import {bootUnits} from './host-units.ts';
import {fileExists} from './missing.ts';
import {HOST_INTERFACE, type HostPaths, type HostSpec, hostPaths} from './naming.ts';
import type {LabPaths} from './paths.ts';
import {run} from './run-program.ts';
import type {HostState, LabState} from './state.ts';
import type {Trait} from './traits.ts';

/** Creates the lab's key pair and the password of operator2 unless they exist. */
export async function makeLabKeys(paths: LabPaths): Promise<void> {
  if (!(await fileExists(paths.key))) {
    await run(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-C', 'hpcha-lab', '-f', paths.key]);
  }
  if (!(await fileExists(paths.operatorPassword))) {
    await writeFile(paths.operatorPassword, `${randomBytes(18).toString('base64url')}\n`, {mode: 0o600});
  }
}

/**
 * The launcher copies this directory over the base image at the first boot. It is created under a temporary name, so
 * that an incomplete one is never used.
 */
export async function makeIdentity(
  paths: LabPaths,
  spec: HostState,
  locations: HostPaths,
  traits: readonly Trait[],
): Promise<void> {
  if (await fileExists(locations.identity)) return;
  const partial = `${locations.identity}.part`;
  await rm(partial, {recursive: true, force: true});
  await mkdir(dirname(partial), {recursive: true});
  await directory(partial, 0o755);
  for (const dir of ['etc', 'etc/ssh', 'home']) await directory(join(partial, dir), 0o755);
  await writeFile(join(partial, 'etc/hostname'), `${spec.name}\n`);
  await writeFile(join(partial, 'etc/hosts'), `${BASE_HOSTS}${spec.address} ${spec.name}\n`);
  if (traits.includes('networkd')) await addressByNetplan(partial, spec);
  if (traits.includes('no-sources')) await addFile(partial, 'etc/apt/sources.list', '');
  if (traits.includes('ufw-on')) await addFile(partial, 'etc/systemd/system/ssh.service.d/lab-ufw.conf', enableUfw);
  if (traits.includes('cloud-hosts'))
    await addFile(partial, 'etc/cloud/cloud.cfg.d/96-lab.cfg', 'manage_etc_hosts: true\n');
  for (const [name, text] of Object.entries(bootUnits(spec, traits))) await addBootUnit(partial, name, text);
  // The 3072-bit key that -A would generate costs a second of CPU time per host.
  await run(['ssh-keygen', '-q', '-t', 'rsa', '-b', '2048', '-N', '', '-f', join(partial, 'etc/ssh/ssh_host_rsa_key')]);
  await run(['ssh-keygen', '-A', '-f', partial]);
  const publicKey = await readFile(`${paths.key}.pub`, 'utf8');
  await authorize(join(partial, 'root'), 0o700, publicKey);
  for (const user of OPERATORS) await authorize(join(partial, 'home', user), 0o755, publicKey);
  await rename(partial, locations.identity);
}

/** Enables ufw once, before the first login. */
const enableUfw = `[Service]
ExecStartPre=/bin/sh -c '[ -e /etc/ufw/lab ] || { ufw logging off; ufw allow 22/tcp; ufw --force enable; touch /etc/ufw/lab; }'
`;

async function addFile(root: string, path: string, content: string): Promise<void> {
  await run(['install', '-d', '-m', '0755', dirname(join(root, path))]);
  await writeFile(join(root, path), content, {mode: 0o644});
}

async function addBootUnit(root: string, name: string, text: string): Promise<void> {
  const wants = join(root, 'etc/systemd/system/sysinit.target.wants');
  await addFile(root, `etc/systemd/system/${name}`, text);
  await run(['install', '-d', '-m', '0755', wants]);
  await symlink(`../${name}`, join(wants, name));
}

/** A static address as Ubuntu's installer writes it. */
async function addressByNetplan(root: string, {address}: HostSpec): Promise<void> {
  const file = [
    'network:',
    '  version: 2',
    '  renderer: networkd',
    '  ethernets:',
    `    ${HOST_INTERFACE}:`,
    '      dhcp4: false',
    '      link-local: []',
    `      addresses: [${address}/24]`,
    '',
  ];
  await directory(join(root, 'etc/netplan'), 0o755);
  await writeFile(join(root, 'etc/netplan/00-installer-config.yaml'), file.join('\n'), {mode: 0o600});
}

async function directory(path: string, mode: number): Promise<void> {
  await mkdir(path);
  await chmod(path, mode);
}

async function authorize(home: string, mode: number, publicKey: string): Promise<void> {
  await directory(home, mode);
  await directory(join(home, '.ssh'), 0o700);
  await writeFile(join(home, '.ssh/authorized_keys'), publicKey, {mode: 0o600});
}

/** Returns the host's public keys as known_hosts lines, or nothing if its identity was never completed. */
async function hostKeyLines(spec: HostSpec, paths: HostPaths): Promise<string> {
  if (!(await fileExists(paths.identity))) return '';
  const ssh = join(paths.identity, 'etc/ssh');
  const names = (await readdir(ssh)).filter((name) => /^ssh_host_.*_key\.pub$/.test(name)).sort();
  const keys = await Promise.all(names.map((name) => readFile(join(ssh, name), 'utf8')));
  return keys.map((key) => `${spec.address},${spec.name} ${key.split(' ').slice(0, 2).join(' ').trim()}\n`).join('');
}

/** Writes known_hosts from the hosts' key files, so that no key is learnt from the network. */
export async function writeKnownHosts(paths: LabPaths, state: LabState): Promise<void> {
  const pathsOf = (host: HostSpec): HostPaths => hostPaths(paths, state.index, host.name);
  const known = await Promise.all(state.machines.map((host) => hostKeyLines(host, pathsOf(host))));
  await writeFile(paths.knownHosts, known.join(''), {mode: 0o600});
}
