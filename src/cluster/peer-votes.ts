// Evidence about an unreachable controller from the other controllers: ping, Galera, Slurm and Gluster.

import {controllersOf} from '../config/order.ts';
import type {Text} from '../core/message.ts';
import type {Instant} from '../core/reading.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';
import {arbitratorOf, incomingHosts, inPrimary, namelessMembers} from './mariadb.ts';
import type {Observed} from './service-hosts.ts';

export type Vote = {
  /** The controller that says so. */
  readonly by: HostName;
  readonly service: ServiceId;
  readonly says: 'there' | 'gone';
  /** The detector behind it notices a death within seconds; a slow one may still say `there` long after. */
  readonly quick: boolean;
  readonly at: Instant;
  /** What it was read from, for the evidence. */
  readonly saw: Text;
};

/** Asked while our own attempt was under way, so an answer is as fresh as that attempt, whenever the snapshot was closed. */
export function pingVotes(given: Observed, host: HostName): readonly Vote[] {
  return given.config.nodes.controllers.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'reach', peer.hostname);
    const answered = reading.kind === 'seen' ? reading.value.hears?.[host] : undefined;
    if (answered === undefined) return [];
    const saw = answered ? `ping ${host}: reply` : `ping ${host}: no reply`;
    return [
      {by: peer.hostname, service: 'host', says: answered ? 'there' : 'gone', quick: true, at: given.snapshot.at, saw},
    ];
  });
}

export function galeraVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersOf(given.config, 'mariadb');
  const arbitrator = arbitratorOf(given.config);
  const subject = [...members, arbitrator].find((member) => member?.hostname === host);
  if (subject === undefined) return [];
  return members.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'mariadb', peer.hostname);
    if (reading.kind !== 'seen' || reading.value.status === null || !inPrimary(reading.value.status)) return [];
    // An arbitrator tells no address: only that it is missing can be known.
    if (subject === arbitrator && namelessMembers(reading.value.status) > 0) return [];
    const incoming = incomingHosts(reading.value.status);
    const there = incoming.includes(subject.ip_address) || incoming.includes(subject.hostname);
    // A member that has not told its address yet (`AUTO`) may be the one in question: then its absence proves nothing.
    if (!there && (reading.value.status['wsrep_incoming_addresses'] ?? '').includes('AUTO')) return [];
    return [
      {
        by: peer.hostname,
        service: 'mariadb',
        says: there ? 'there' : 'gone',
        quick: true,
        at: reading.at,
        saw: `wsrep_incoming_addresses ${incoming.join(',')}`,
      },
    ];
  });
}

/** `UP` proves life; `DOWN` alone only says that slurmctld is silent, yet together with our own failure it is a witness. */
export function slurmVotes(given: Observed, host: HostName): readonly Vote[] {
  return controllersOf(given.config, 'slurm').flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'slurm', peer.hostname);
    if (reading.kind !== 'seen') return [];
    const entry = reading.value.ping?.find((each) => each.host === host);
    if (entry === undefined) return [];
    return [
      {
        by: peer.hostname,
        service: 'slurm',
        says: entry.up ? 'there' : 'gone',
        quick: true,
        at: reading.at,
        saw: `scontrol ping: ${host} ${entry.up ? 'UP' : 'DOWN'}`,
      },
    ];
  });
}

export function glusterVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersOf(given.config, 'glusterfs');
  const subject = members.find((member) => member.hostname === host);
  if (subject === undefined) return [];
  return members.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'glusterfs', peer.hostname);
    if (reading.kind !== 'seen') return [];
    const entry = reading.value.peers.find((each) => each.hostname === host || each.hostname === subject.ip_address);
    if (entry === undefined) return [];
    return [
      {
        by: peer.hostname,
        service: 'glusterfs',
        says: entry.connected ? 'there' : 'gone',
        quick: false,
        at: reading.at,
        saw: `gluster pool list: ${entry.hostname} ${entry.connected ? 'connected' : 'disconnected'}`,
      },
    ];
  });
}
