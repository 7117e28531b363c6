// Runs a lab host under QEMU. Unlike a container, it has its own kernel, with AppArmor and cgroup v2.

import {once} from 'node:events';
import {connect} from 'node:net';
import {availableParallelism} from 'node:os';
import {programText} from '../assets.ts';
import {type HostPaths, type HostSpec, otherNetworks, switchNamespace} from './naming.ts';

const MEMORY_MB = 2048;

/** The process keeps its PID when it becomes QEMU. It emulates the CPU, so the local machine needs no KVM. */
export function qemuArgv(
  index: number,
  host: HostSpec,
  paths: HostPaths,
  groups: readonly string[],
): readonly string[] {
  const networkCard = (id: string, port: string, mac: string): readonly string[] => [
    ...['-netdev', `tap,id=${id},ifname=${port},script=no,downscript=no`],
    ...['-device', `virtio-net-pci,netdev=${id},mac=${mac},romfile=`],
  ];
  // QEMU reads a doubled comma in an option as a literal one.
  const literal = (path: string): string => path.replaceAll(',', ',,');
  return [
    ...[
      'sh',
      '-c',
      programText('lab/in-cgroups.sh'),
      'sh',
      ...groups,
      '--',
      'nsenter',
      `--net=/run/netns/${switchNamespace(index)}`,
    ],
    ...['qemu-system-x86_64', '-nodefaults', '-display', 'none', '-accel', 'tcg', '-cpu', 'Nehalem'],
    ...['-smp', String(availableParallelism()), '-m', String(MEMORY_MB), '-device', 'virtio-rng-pci'],
    ...['-kernel', paths.kernel, '-initrd', paths.initramfs],
    ...['-append', 'root=/dev/vda rw console=ttyS0 net.ifnames=0 mitigations=off quiet'],
    // As with the containers, data that reached the image survives a simulated power failure without a flush.
    ...['-drive', `file=${literal(paths.image)},format=raw,if=virtio,cache=unsafe`],
    ...networkCard('first', paths.port, host.mac),
    ...otherNetworks.flatMap(({device, port, mac}) => networkCard(device, port(paths), mac(host))),
    ...['-serial', 'stdio', '-monitor', `unix:${literal(paths.monitor)},server=on,wait=off`],
  ];
}

/** The guest's systemd responds with an orderly shutdown. */
export async function pressPowerButton(paths: HostPaths): Promise<void> {
  const monitor = connect(paths.monitor).resume();
  monitor.end('system_powerdown\n');
  await once(monitor, 'close');
}
