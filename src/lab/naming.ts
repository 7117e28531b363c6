// Derives all names and addresses of a lab from its index and the host name.

import {join} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import type {LabPaths} from './paths.ts';

export type Role = 'controller' | 'compute';

export type HostSpec = {readonly name: string; readonly role: Role; readonly address: string; readonly mac: string};

/** The last octet is 1 for the local machine, 100 for the VIP, 101… for controllers and 201… for compute nodes. */
const VIP_OCTET = 100;
const LOCAL_OCTET = 1;
export const MAX_CONTROLLERS = 99;
export const MAX_COMPUTE = 50;

/** The name of the network interface inside every host. */
export const HOST_INTERFACE = 'eth0';

/** A network that the lab's configuration does not mention, like InfiniBand. Only the hosts are on it. */
export type OtherNetwork = {
  readonly device: string;
  readonly bridge: string;
  address(host: HostSpec): string;
  mac(host: HostSpec): string;
  /** The host's port on the bridge. */
  port(paths: HostPaths): string;
};

export const otherNetworks: readonly OtherNetwork[] = [1, 2].map((number) => ({
  device: `eth${number}`,
  bridge: `bridge${number}`,
  address: ({address}) => address.replace(/^10\.77\./, `10.${77 + number}.`),
  mac: ({mac}) => mac.replace(/^02:77:/, `02:${77 + number}:`),
  port: ({port}) => `${port}-${number + 1}`,
}));

/** Throws a usage error unless the name can be part of a path, a cluster name and a host name. */
export function assertLabName(name: string): void {
  if (/^[a-z][a-z0-9-]{0,30}$/.test(name)) return;
  throw new HpchaError({
    code: 'usage',
    where: '--name',
    what: `"${name}" is not a valid lab name: use a letter followed by up to 30 lower-case letters, digits or dashes`,
    hint: 'for example --name lab2',
  });
}

export function subnetPrefix(index: number): string {
  return `10.77.${index}`;
}
export function vipAddress(index: number): string {
  return `${subnetPrefix(index)}.${VIP_OCTET}`;
}
export function localAddress(index: number): string {
  return `${subnetPrefix(index)}.${LOCAL_OCTET}`;
}

/** The lab's only interface on the local machine. The limit is 15 characters (IFNAMSIZ). */
export function localLink(index: number): string {
  return `hl${index}`;
}

/** The bridge has its own namespace, so that no local firewall rule (Docker's FORWARD DROP) sees its frames. */
export function switchNamespace(index: number): string {
  return `hl${index}-switch`;
}

export function hostNamespace(index: number, host: string): string {
  return `hl${index}-${host}`;
}

/** The hosts are server1… and node001…. Their MAC addresses are fixed, so they survive a power-off. */
export function hostSpecs(index: number, controllers: number, compute: number): readonly HostSpec[] {
  const specs: HostSpec[] = [];
  for (let n = 1; n <= controllers; n += 1) specs.push(spec(index, `server${n}`, 'controller', VIP_OCTET + n));
  for (let n = 1; n <= compute; n += 1)
    specs.push(spec(index, `node${String(n).padStart(3, '0')}`, 'compute', 200 + n));
  return specs;
}

function spec(index: number, name: string, role: Role, octet: number): HostSpec {
  const hex = (value: number): string => value.toString(16).padStart(2, '0');
  return {name, role, address: `${subnetPrefix(index)}.${octet}`, mac: `02:77:4c:00:${hex(index)}:${hex(octet)}`};
}

/** The resources that one host occupies on the local machine. */
export type HostPaths = {
  readonly netns: string;
  /** Its port on the lab's bridge, inside the switch namespace. */
  readonly port: string;
  readonly image: string;
  /** The directory with the host-specific files that are installed at the first boot. */
  readonly identity: string;
  /** The mount points of the disk and the root. They are mounted only in the launcher's mount namespace. */
  readonly disk: string;
  readonly root: string;
  readonly console: string;
  /** The nspawn machine name, which is unique across all labs. */
  readonly unit: string;
  /** Only a virtual machine has these files. `monitor` is QEMU's control socket. */
  readonly kernel: string;
  readonly initramfs: string;
  readonly monitor: string;
};

export function hostPaths(paths: LabPaths, index: number, host: string): HostPaths {
  const dir = join(paths.machines, host);
  return {
    netns: hostNamespace(index, host),
    port: host,
    image: join(dir, 'disk.img'),
    identity: join(dir, 'identity'),
    disk: join(dir, 'disk'),
    root: join(dir, 'root'),
    console: join(dir, 'console.log'),
    unit: hostNamespace(index, host),
    kernel: join(dir, 'vmlinuz'),
    initramfs: join(dir, 'initrd.img'),
    monitor: join(dir, 'monitor'),
  };
}
