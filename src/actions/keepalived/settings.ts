// The keepalived settings of one controller, as data for the template. Phase 5 refuses if the interface is unknown.

import {instanceName} from '../../cluster/ownership.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {allCan, surveyOf} from '../platform.ts';

/** Seconds before a starting keepalived takes part: services and peers get a moment at boot. */
const startupDelay = 2;

/**
 * Where its scripts lie. keepalived runs none as root that others could have changed: where /usr/local belongs to a group (as on systems
 * that were upgraded from before Debian 10 or Ubuntu 18.04) its checks would be switched off, and the address would stay whatever fails.
 */
export function scriptsOn(snapshot: Snapshot, host: HostName): string {
  const writable = surveyOf(snapshot, host)?.groupWritable ?? [];
  return writable.length === 0 ? '/usr/local/lib/hpcha' : '/etc/keepalived';
}

export type CheckName = 'galera' | 'gluster' | 'web';

/** Functional checks of what runs on this controller itself; the web's own holds while phase 6 has not been there. */
export function checksOf({services}: ControllerConfig): readonly CheckName[] {
  return [
    ...(services.mariadb ? (['galera'] as const) : []),
    ...(services.glusterfs ? (['gluster'] as const) : []),
    ...(services.web ? (['web'] as const) : []),
  ];
}

/**
 * The interface that carries the address: the configured one where the machine has it, else the one that holds the controller's own
 * address. Machines of one cluster name their interfaces differently, and one name in the file stands for all of them.
 */
export function interfaceOf(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
): string | undefined {
  const interfaces = surveyOf(snapshot, controller.hostname)?.interfaces ?? [];
  const named = config.network.interface;
  const wanted = interfaces.find(({name}) => name === named)?.name;
  if (wanted !== undefined) return wanted;
  return interfaces.find(({addresses}) => addresses.some((cidr) => cidr.split('/')[0] === controller.ip_address))?.name;
}

export function interfaceRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersOf(config, 'keepalived')
    .filter((controller) => interfaceOf(snapshot, config, controller) === undefined)
    .map(({hostname, ip_address}) => ({
      code: 'VipInterfaceUnknown',
      level: 'critical',
      where: hostname,
      service: 'keepalived',
      params: {wanted: config.network.interface ?? ip_address},
    }));
}

/** VRRP 2 knows whole seconds only, so the address takes some seconds more to move; it is for members whose VRRP 3 is broken. */
export function vrrpVersion(snapshot: Snapshot, config: ClusterConfig): 2 | 3 {
  const members = controllersOf(config, 'keepalived').map(({hostname}) => hostname);
  return allCan(snapshot, members, 'vrrpVersion3') ? 3 : 2;
}

/** Data of `templates/keepalived/keepalived.conf`. Everybody is BACKUP with a priority of its own: the template has no MASTER. */
export function instanceData(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
  device: string,
): object {
  const members = controllersOf(config, 'keepalived');
  // One version for all: its other members do not understand a member of the other one.
  const version = vrrpVersion(snapshot, config);
  const peers = members.filter(({hostname}) => hostname !== controller.hostname).map(({ip_address}) => ip_address);
  return {
    host: controller.hostname,
    instance: instanceName,
    interface: device,
    vrid: config.network.vrid,
    priority: controller.priority,
    version,
    advertInterval: version === 3 ? config.network.advert_interval : Math.ceil(config.network.advert_interval),
    statesOnReload: allCan(snapshot, [controller.hostname], 'vrrpStatesOnReload'),
    address: controller.ip_address,
    peers,
    peerWords: peers.map((peer) => ` ${peer}`).join(''),
    vip: config.network.vip,
    vipPrefix: config.network.vip_prefix,
    checks: checksOf(controller),
    scripts: scriptsOn(snapshot, controller.hostname),
    startupDelay,
  };
}

/** Who holds the address at first: the configured owner, or the highest priority (columns are in that order). */
export function firstOwner(config: ClusterConfig): HostName | undefined {
  const controllers = controllersOf(config, 'keepalived');
  return (controllers.find(({vip_owner}) => vip_owner) ?? controllers[0])?.hostname;
}
