// The lab's network: three bridges in their own namespace. Each host has a port on each, and the local machine
// on the first. There is no route to the outside.

import {
  HOST_INTERFACE,
  type HostPaths,
  type HostSpec,
  localAddress,
  localLink,
  otherNetworks,
  switchNamespace,
} from './naming.ts';
import {attempt, run} from './run-program.ts';
import type {LocalNetworks} from './subnet.ts';
import {waitUntil} from './wait-until.ts';

const BRIDGE = 'bridge0';
const UPLINK = 'uplink';

type IpLink = {readonly ifname?: string; readonly operstate?: string; readonly flags?: readonly string[]};

async function ipJson(argv: readonly string[]): Promise<readonly unknown[]> {
  const text = await run(['ip', '-json', ...argv]);
  const parsed: unknown = text.trim() === '' ? [] : JSON.parse(text);
  return Array.isArray(parsed) ? parsed : [];
}

function field(row: unknown, name: string): string | undefined {
  const value = typeof row === 'object' && row !== null ? Reflect.get(row, name) : undefined;
  return typeof value === 'string' ? value : undefined;
}

/** Reads the routes of all tables, the interfaces and the namespaces of the local machine. */
export async function localNetworks(): Promise<LocalNetworks> {
  const [routes, links, namespaces] = await Promise.all([
    ipJson(['-4', 'route', 'show', 'table', 'all']),
    ipJson(['link', 'show']),
    namespaceNames(),
  ]);
  return {
    networks: routes.flatMap((row) => field(row, 'dst') ?? []).filter((dst) => /^\d/.test(dst)),
    links: links.flatMap((row) => field(row, 'ifname') ?? []),
    namespaces,
  };
}

export async function namespaceNames(): Promise<readonly string[]> {
  const text = await run(['ip', 'netns', 'list']);
  return text
    .split('\n')
    .map((line) => line.split(' ')[0] ?? '')
    .filter((name) => name !== '');
}

/** Creates the lab's switch and its link to the local machine unless they exist. */
export async function makeSwitch(index: number): Promise<void> {
  const names = await namespaceNames();
  const space = switchNamespace(index);
  const link = localLink(index);
  const exists = names.includes(space) && (await linkExists(link));
  if (!exists) await makeFirstNetwork(index);
  for (const {bridge} of otherNetworks) await addBridge(space, bridge);
}

async function makeFirstNetwork(index: number): Promise<void> {
  const space = switchNamespace(index);
  const link = localLink(index);
  await removeSwitch(index);
  await run(['ip', 'netns', 'add', space]);
  await addBridge(space, BRIDGE);
  await run(['ip', 'link', 'add', link, 'type', 'veth', 'peer', 'name', UPLINK, 'netns', space]);
  await run(['ip', '-n', space, 'link', 'set', UPLINK, 'master', BRIDGE, 'up']);
  // Only IPv4 is needed, so the interface gets no link-local IPv6 address.
  await run(['ip', 'link', 'set', link, 'addrgenmode', 'none']);
  await run(['ip', 'address', 'add', `${localAddress(index)}/24`, 'dev', link]);
  await run(['ip', 'link', 'set', link, 'up']);
}

/** Does nothing if the bridge exists. */
async function addBridge(space: string, name: string): Promise<void> {
  if (await linkExists(name, ['-n', space])) return;
  const settings = ['stp_state', '0', 'forward_delay', '0', 'mcast_snooping', '0'];
  await run(['ip', '-n', space, 'link', 'add', name, 'up', 'type', 'bridge', ...settings]);
}

/** Whether any lab is up on the local machine, in any lab directory. */
export async function anySwitch(): Promise<boolean> {
  return (await namespaceNames()).some((name) => /^hl\d+-switch$/.test(name));
}

export async function removeSwitch(index: number): Promise<void> {
  await removeLink([], localLink(index));
  await removeNamespace(switchNamespace(index));
}

async function linkExists(link: string, inside: readonly string[] = []): Promise<boolean> {
  return (await attempt(['ip', ...inside, 'link', 'show', 'dev', link])).exitCode === 0;
}

async function removeLink(inside: readonly string[], link: string): Promise<void> {
  if (!(await linkExists(link, inside))) return;
  await run(['ip', ...inside, 'link', 'del', link]);
}

async function removeNamespace(name: string): Promise<void> {
  if ((await namespaceNames()).includes(name)) await run(['ip', 'netns', 'del', name]);
}

/**
 * Creates a host's namespace, interface and switch port. Without `up` the port stays down (a cut link). Without
 * `address` the host configures its own IP address.
 */
export async function plugIn(
  index: number,
  spec: HostSpec,
  paths: HostPaths,
  {up, address}: {readonly up: boolean; readonly address: boolean},
): Promise<void> {
  const space = switchNamespace(index);
  await unplug(index, paths);
  await run(['ip', 'netns', 'add', paths.netns]);
  await run(['ip', '-n', paths.netns, 'link', 'set', 'lo', 'up']);
  await run([
    ...['ip', '-n', space, 'link', 'add', paths.port, 'type', 'veth'],
    ...['peer', 'name', HOST_INTERFACE, 'address', spec.mac, 'netns', paths.netns],
  ]);
  await run(['ip', '-n', space, 'link', 'set', paths.port, 'master', BRIDGE]);
  if (address) {
    await run(['ip', '-n', paths.netns, 'address', 'add', `${spec.address}/24`, 'dev', HOST_INTERFACE]);
    await run(['ip', '-n', paths.netns, 'link', 'set', HOST_INTERFACE, 'up']);
  }
  for (const {device, bridge, port, mac, address} of otherNetworks) {
    await run([
      ...['ip', '-n', space, 'link', 'add', port(paths), 'master', bridge, 'type', 'veth'],
      ...['peer', 'name', device, 'address', mac(spec), 'netns', paths.netns],
    ]);
    await run(['ip', '-n', paths.netns, 'address', 'add', `${address(spec)}/24`, 'dev', device]);
    await run(['ip', '-n', paths.netns, 'link', 'set', device, 'up']);
  }
  if (up) await setPort(index, paths, 'up');
}

/** Creates the switch ports of a virtual machine, which are tap devices. */
export async function plugInVm(index: number, paths: HostPaths, {up}: {readonly up: boolean}): Promise<void> {
  const space = switchNamespace(index);
  await unplug(index, paths);
  const others = otherNetworks.map(({bridge, port}) => ({bridge, port: port(paths)}));
  for (const {bridge, port} of [{bridge: BRIDGE, port: paths.port}, ...others]) {
    await run(['ip', '-n', space, 'tuntap', 'add', port, 'mode', 'tap']);
    await run(['ip', '-n', space, 'link', 'set', port, 'master', bridge]);
  }
  if (up) await setPort(index, paths, 'up');
}

/** Removes a host's port and namespace, so that no VIP, firewall table or connection survives a reboot. */
export async function unplug(index: number, paths: HostPaths): Promise<void> {
  const space = switchNamespace(index);
  if ((await namespaceNames()).includes(space))
    for (const port of [paths.port, ...otherPorts(paths)]) await removeLink(['-n', space], port);
  await removeNamespace(paths.netns);
}

/** Sets the switch side of a host's links down or up, and waits until the kernel reports that state. */
export async function setPort(index: number, paths: HostPaths, to: 'up' | 'down'): Promise<void> {
  const space = switchNamespace(index);
  await setMainPort(index, paths, to);
  // A host that an older version booted has fewer ports.
  for (const port of otherPorts(paths))
    if (await linkExists(port, ['-n', space])) await run(['ip', '-n', space, 'link', 'set', port, to]);
  await waitUntil(async () => (await portState(index, paths)) === to, {
    what: `port ${paths.port} to be ${to}`,
    where: space,
    timeoutMs: 5000,
  });
}

/** Switches only the port of the cluster's main network, and does not wait for its new state. */
export async function setMainPort(index: number, paths: HostPaths, to: 'up' | 'down'): Promise<void> {
  await run(['ip', '-n', switchNamespace(index), 'link', 'set', paths.port, to]);
}

function otherPorts(paths: HostPaths): readonly string[] {
  return otherNetworks.map(({port}) => port(paths));
}

/** Returns undefined if the host has no port. */
export async function portState(index: number, paths: HostPaths): Promise<'up' | 'down' | undefined> {
  const outcome = await attempt(['ip', '-json', '-n', switchNamespace(index), 'link', 'show', 'dev', paths.port]);
  if (outcome.exitCode !== 0) return undefined;
  const rows: unknown = JSON.parse(outcome.stdout);
  const row: IpLink | undefined = Array.isArray(rows) ? rows[0] : undefined;
  return row?.flags?.includes('UP') === true ? 'up' : 'down';
}
