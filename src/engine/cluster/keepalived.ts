// The state of the VIP across all controllers: its owners, the standbys, and the controllers that could not be read.

import type {KeepalivedFacts} from '../../base/core/facts/keepalived.ts';
import {type Reading, readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import {presenceFromPeers} from './presence.ts';
import type {Observed} from './service-hosts.ts';

/**
 * The controllers that have the VIP on an interface. The kernel is the authority here, not keepalived's state. A failed
 * reading counts neither as an owner nor as a non-owner. A reading from before another controller took over is ignored
 * too, because an owner that has just lost power was last observed with the VIP.
 */
export function vipOwners({snapshot, config}: Observed): readonly HostName[] {
  const holders = controllersWith(config, 'keepalived').flatMap(({hostname: host}) => {
    const reading = readingOf(snapshot, 'keepalived', host);
    if (reading.kind !== 'seen' || reading.value.vipOn === null) return [];
    const {lastTransitionAt, now} = reading.value;
    // Use the age on the host's own clock, because the controllers' clocks may differ.
    const since = lastTransitionAt === null ? null : reading.at - Math.max(0, now - lastTransitionAt);
    return [{host, at: reading.at, since}];
  });
  const latest = Math.max(...holders.map(({since}) => since ?? Number.NEGATIVE_INFINITY));
  return holders.filter(({at}) => holders.length === 1 || at >= latest).map(({host}) => host);
}

export type VipHost = {
  readonly host: HostName;
  readonly priority: number;
  readonly addresses: readonly string[];
  readonly reading: Reading<KeepalivedFacts>;
  /** Null unless the current reading succeeded. */
  readonly facts: KeepalivedFacts | null;
};

export type VipView = {
  readonly hosts: readonly VipHost[];
  /** The controllers that `vipOwners` returns. */
  readonly owners: readonly VipHost[];
  /** Running daemons in BACKUP that would take over. */
  readonly backups: readonly VipHost[];
  /** Controllers that could not be read and are not confirmed down. Any of them may hold the VIP. */
  readonly unseen: readonly VipHost[];
  /**
   * The longest normal failover: three advertisements plus two seconds (docs/development/services.md#vip-ownership).
   */
  readonly takeoverMs: number;
};

export function vipView(input: Observed): VipView {
  const hosts = controllersWith(input.config, 'keepalived').map((controller): VipHost => {
    const reading = readingOf(input.snapshot, 'keepalived', controller.hostname);
    const facts = reading.kind === 'seen' ? reading.value : null;
    return {
      host: controller.hostname,
      priority: controller.priority,
      addresses: [controller.ip_address, ...(controller.aliases ?? [])],
      reading,
      facts,
    };
  });
  const owners = vipOwners(input);
  return {
    hosts,
    owners: hosts.filter(({host}) => owners.includes(host)),
    backups: hosts.filter(isBackup),
    unseen: hosts.filter(
      (host) => host.reading.kind === 'lost' && presenceFromPeers(input, host.host).presence !== 'lost',
    ),
    takeoverMs: 3 * input.config.network.advert_interval * 1000 + 2000,
  };
}

function isBackup({facts}: VipHost): boolean {
  return (
    facts !== null &&
    isRunning(facts.unit) &&
    facts.vrrpState === 'BACKUP' &&
    facts.vipOn === null &&
    facts.maintenance === null
  );
}

/** The last VRRP transition is older than a failover takes, so the state is not a transient one. */
export function isSettled(view: VipView, {facts}: VipHost): boolean {
  return facts !== null && facts.lastTransitionAt !== null && facts.now - facts.lastTransitionAt > view.takeoverMs;
}

export function evidenceOf(view: VipView): {readonly command: string; readonly raw: string} {
  const raw = view.hosts.map(({host, facts, reading}) => {
    if (facts === null) return `${host}: ${reading.kind === 'lost' ? reading.error.what : 'not queried'}`;
    const location = facts.vipOn === null ? 'no VIP' : `VIP on ${facts.vipOn} ${facts.mac ?? ''}`;
    const arpEntry =
      facts.neighbourMac === null ? '' : `, ARP entry ${facts.neighbourMac} ${facts.neighbourState ?? ''}`;
    return `${host}: ${location}${arpEntry}, keepalived ${facts.unit.active}, VRRP ${facts.vrrpState ?? '?'}`;
  });
  return {command: 'ip -j addr; ip -j neigh; vrrp.state', raw: raw.join('\n')};
}

/** Whether the controller was read and has the maintenance flag. */
export function isInMaintenance(snapshot: Snapshot, host: HostName): boolean {
  return readingValue(readingOf(snapshot, 'keepalived', host))?.maintenance != null;
}
