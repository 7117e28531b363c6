// The keepalived settings of one controller, as data for the template. Phase 5 refuses if the interface does not fit.

import type {Finding} from '../../base/core/finding.ts';
import {networkOf, sameNetwork} from '../../base/core/ipv4.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {instanceName} from '../../engine/cluster/ownership.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {addressesByRole, allVips, replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {allHostsSupport, surveyOf} from '../platform.ts';

/** How long a starting keepalived waits before it joins the election. This gives services and peers time at boot. */
const startupDelaySeconds = 2;

/**
 * keepalived refuses to run a script as root if other users could change it. /usr/local is group-writable on systems
 * upgraded from before Debian 10 or Ubuntu 18.04. There the checks would be disabled, and no failure would move the
 * VIP.
 */
export function scriptDirectory(snapshot: Snapshot, host: HostName): string {
  const writable = surveyOf(snapshot, host)?.groupWritable ?? [];
  return writable.length === 0 ? '/usr/local/lib/hpcha' : '/etc/keepalived';
}

export type CheckName = 'galera' | 'gluster' | 'web' | 'network';

/** The health checks for the services on this controller. The web check passes until phase 6 has run. */
export function healthChecksOf(
  config: ClusterConfig,
  {services, storage_address}: ControllerConfig,
): readonly CheckName[] {
  const usesOtherNetworks = storage_address !== undefined || allVips(config).length > 1;
  return [
    ...(services.mariadb ? (['galera'] as const) : []),
    ...(services.glusterfs ? (['gluster'] as const) : []),
    ...(services.web ? (['web'] as const) : []),
    ...(usesOtherNetworks ? (['network'] as const) : []),
  ];
}

/** A single keepalived has no peer to which it could leave the VIP. */
export function hasQuorumCheck(config: ClusterConfig): boolean {
  return controllersWith(config, 'keepalived').length > 1;
}

/** With this added to its priority, any controller outranks all others. keepalived limits the sum to 254. */
function establishedWeight(config: ClusterConfig): number {
  const priorities = controllersWith(config, 'keepalived').map(({priority}) => priority);
  return Math.min(253, Math.max(...priorities) - Math.min(...priorities) + 1);
}

/**
 * The interface for the VIP: the configured one if this host has it, otherwise the one with the controller's address
 * in the VIP's subnet. The configuration has only one name, but hosts may name their interfaces differently.
 */
export function vipInterface(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
): string | undefined {
  const interfaces = surveyOf(snapshot, controller.hostname)?.interfaces ?? [];
  const named = config.network.interface;
  const wanted = interfaces.find(({name}) => name === named)?.name;
  const {vip, vip_prefix} = config.network;
  const inSubnet = addressesByRole(controller).find(({address}) => sameNetwork(address, vip, vip_prefix));
  return wanted ?? ownInterface(snapshot, controller, inSubnet?.address);
}

type AdditionalVip = {readonly address: string; readonly prefix: number; readonly device: string | undefined};

/** `device` is the configured interface if this host has it, otherwise the one with an address in the VIP's subnet. */
export function additionalVipsOn(snapshot: Snapshot, config: ClusterConfig, host: HostName): readonly AdditionalVip[] {
  const interfaces = surveyOf(snapshot, host)?.interfaces ?? [];
  return (config.network.additional_vips ?? []).map(({address, prefix, interface: named}) => {
    const isInSubnet = (cidr: string): boolean => sameNetwork(cidr.split('/')[0] ?? '', address, prefix);
    const link =
      interfaces.find(({name}) => name === named) ?? interfaces.find((each) => each.addresses.some(isInSubnet));
    return {address, prefix, device: link?.name};
  });
}

/** The other controllers that run keepalived. */
export function vrrpPeers(config: ClusterConfig, host: HostName): readonly ControllerConfig[] {
  return controllersWith(config, 'keepalived').filter(({hostname}) => hostname !== host);
}

/** The peers send their advertisements to the controller's own address, so VRRP must listen on this interface. */
function ownInterface(
  snapshot: Snapshot,
  controller: ControllerConfig,
  address = controller.ip_address,
): string | undefined {
  const interfaces = surveyOf(snapshot, controller.hostname)?.interfaces ?? [];
  return interfaces.find(({addresses}) => addresses.some((cidr) => cidr.split('/')[0] === address))?.name;
}

export function interfaceRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersWith(config, 'keepalived').flatMap((controller) => {
    const {hostname: where, ip_address} = controller;
    const missing = [
      ...(vipInterface(snapshot, config, controller) === undefined ? [config.network.interface ?? ip_address] : []),
      ...additionalVipsOn(snapshot, config, where)
        .filter(({device}) => device === undefined)
        .map(({address, prefix}) => `${networkOf(address, prefix)}/${prefix}`),
    ];
    return missing.map(
      (wanted): Finding => ({
        code: 'VipInterfaceUnknown',
        level: 'critical',
        where,
        service: 'keepalived',
        params: {wanted},
      }),
    );
  });
}

/**
 * The configuration check only warns about the VIP's subnet if an interface is named. Here its addresses are known. An
 * interface without an IPv4 address may exist for the VIP alone.
 */
export function subnetRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {vip, vip_prefix: prefix, interface: wanted} = config.network;
  if (wanted === undefined || prefix === 32) return [];
  const mayCarryVip = (controller: ControllerConfig): boolean => {
    const device = vipInterface(snapshot, config, controller);
    const {addresses = []} =
      surveyOf(snapshot, controller.hostname)?.interfaces.find(({name}) => name === device) ?? {};
    const own = addresses.flatMap((cidr) => /^[\d.]+(?=\/|$)/.exec(cidr) ?? []);
    return own.length === 0 || [controller.ip_address, ...own].some((address) => sameNetwork(address, vip, prefix));
  };
  if (controllersWith(config, 'keepalived').some(mayCarryVip)) return [];
  return [
    {code: 'VipOutsideSubnet', level: 'critical', where: 'cluster', service: 'keepalived', params: {vip, wanted}},
  ];
}

/**
 * VRRP 2 is used only if a member's VRRP 3 is broken. It supports only whole seconds, so failover takes a few seconds
 * longer.
 */
export function vrrpVersion(snapshot: Snapshot, config: ClusterConfig): 2 | 3 {
  const members = controllersWith(config, 'keepalived').map(({hostname}) => hostname);
  return allHostsSupport(snapshot, members, 'vrrpVersion3') ? 3 : 2;
}

/** The data for templates/keepalived/keepalived.conf. Every controller starts as BACKUP, with its own priority. */
export function instanceData(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
  device: string,
): object {
  // All members must use the same VRRP version, because the versions do not interoperate.
  const version = vrrpVersion(snapshot, config);
  const others = vrrpPeers(config, controller.hostname);
  const peers = others.map(({ip_address}) => ip_address);
  return {
    host: controller.hostname,
    instance: instanceName,
    interface: ownInterface(snapshot, controller) ?? device,
    vipInterface: device,
    vrid: config.network.vrid,
    priority: controller.priority,
    version,
    advertInterval: version === 3 ? config.network.advert_interval : Math.ceil(config.network.advert_interval),
    statesOnReload: allHostsSupport(snapshot, [controller.hostname], 'vrrpStatesOnReload'),
    address: controller.ip_address,
    peers,
    peerWords: peers.map((peer) => ` ${peer}`).join(''),
    // The network check must reach the peers while the management network is down.
    networkPeerWords: others.map((peer) => ` ${replicationAddress(peer)}`).join(''),
    additionalVips: additionalVipsOn(snapshot, config, controller.hostname),
    vip: config.network.vip,
    vipPrefix: config.network.vip_prefix,
    checks: [...healthChecksOf(config, controller), ...(hasQuorumCheck(config) ? ['quorum'] : [])],
    establishedWeight: establishedWeight(config),
    scripts: scriptDirectory(snapshot, controller.hostname),
    startupDelay: startupDelaySeconds,
  };
}

/** The initial VIP owner: the configured one, or else the first controller, which has the highest priority. */
export function firstOwner(config: ClusterConfig): HostName | undefined {
  const controllers = controllersWith(config, 'keepalived');
  return (controllers.find(({vip_owner}) => vip_owner) ?? controllers[0])?.hostname;
}
