// The VIP as all controllers together describe it: who holds it, who could, and whom nobody could ask.

import {controllersOf} from '../config/order.ts';
import type {KeepalivedFacts} from '../core/facts/services.ts';
import type {Reading} from '../core/reading.ts';
import {type HostName, isRunning} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';
import {witnessOf} from './presence.ts';
import type {Observed} from './service-hosts.ts';

// Who holds the virtual address, by the kernels' own word (the daemon's opinion is not the truth).

/**
 * Controllers on which the VIP was seen on an interface; a lost reading contributes nothing, neither owner nor absence. Nor does
 * one that was read before another controller took the address over: a holder that was just powered off was last seen with it.
 */
export function vipOwners({snapshot, config}: Observed): readonly HostName[] {
  const claims = controllersOf(config, 'keepalived').flatMap(({hostname: host}) => {
    const reading = readingOf(snapshot, 'keepalived', host);
    if (reading.kind !== 'seen' || reading.value.vipOn === null) return [];
    const {lastTransitionAt, now} = reading.value;
    // By the age on the host's own clock: clocks of controllers differ.
    const since = lastTransitionAt === null ? null : reading.at - Math.max(0, now - lastTransitionAt);
    return [{host, at: reading.at, since}];
  });
  const latest = Math.max(...claims.map(({since}) => since ?? Number.NEGATIVE_INFINITY));
  return claims.filter(({at}) => claims.length === 1 || at >= latest).map(({host}) => host);
}

export type VipHost = {
  readonly host: HostName;
  readonly priority: number;
  readonly addresses: readonly string[];
  readonly reading: Reading<KeepalivedFacts>;
  /** Only what was seen now. */
  readonly facts: KeepalivedFacts | null;
};

export type VipView = {
  readonly hosts: readonly VipHost[];
  /** Kernels that hold the address, by their newest word: not one that another took it over from since. */
  readonly owners: readonly VipHost[];
  /** Running daemons in BACKUP that would take over. */
  readonly backups: readonly VipHost[];
  /** Controllers that could not be asked and that nobody confirms to be gone: any of them may hold it. */
  readonly unseen: readonly VipHost[];
  /** Milliseconds in which a takeover must be over: three adverts and two seconds (docs/services.md#vip-ownership). */
  readonly takeoverMs: number;
};

export function vipView(input: Observed): VipView {
  const hosts = controllersOf(input.config, 'keepalived').map((controller): VipHost => {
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
    unseen: hosts.filter((host) => host.reading.kind === 'lost' && witnessOf(input, host.host).presence !== 'lost'),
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

/** Its last transition is longer ago than a takeover may take: what it says is no snapshot of a change under way. */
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
