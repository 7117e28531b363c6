// The systemd units with which a lab host does at boot what a real server's initramfs and installer have set up.

import {HOST_INTERFACE, type HostSpec, otherNetworks} from './naming.ts';
import type {Trait} from './traits.ts';

/** Returns the text of each unit by its name. `sysinit.target` wants all of them. */
export function bootUnits(host: HostSpec & {readonly vm?: true}, traits: readonly Trait[]): Record<string, string> {
  const address = (device: string, ip: string): readonly string[] => [
    `ip address add ${ip}/24 dev ${device}`,
    `ip link set ${device} up`,
  ];
  const mounts = [
    'mount -o remount,bind,noexec /run',
    ...(traits.includes('tmp-noexec') ? ['mount -t tmpfs -o mode=1777,nosuid,nodev,noexec tmpfs /tmp'] : []),
  ];
  // A container gets its addresses from outside.
  const addresses = [
    ...(traits.includes('networkd') ? [] : address(HOST_INTERFACE, host.address)),
    ...otherNetworks.flatMap((network) => address(network.device, network.address(host))),
  ];
  return {
    'lab-mounts.service': earlyUnit('Mount options of a real server', mounts),
    ...(host.vm && {'lab-network.service': earlyUnit('Addresses of this lab host', addresses)}),
  };
}

function earlyUnit(description: string, commands: readonly string[]): string {
  return [
    ...['[Unit]', `Description=${description}`, 'DefaultDependencies=no', 'After=tmp.mount'],
    'Before=sysinit.target systemd-tmpfiles-setup.service network-pre.target',
    ...['[Service]', 'Type=oneshot', 'RemainAfterExit=yes', ...commands.map((command) => `ExecStart=${command}`), ''],
  ].join('\n');
}
