// Evidence about an unreachable controller from the other controllers: ping, Galera, Slurm and Gluster.

import type {Text} from '../../base/core/message.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import {replicationAddress} from '../config/networks.ts';
import {arbitratorOf, countMembersWithoutAddress, incomingHosts, inPrimary} from './mariadb.ts';
import type {Observed} from './service-hosts.ts';

export type Vote = {
  /** The controller that reports this. */
  readonly by: HostName;
  readonly service: ServiceId;
  readonly state: 'up' | 'down';
  /** The source detects a failure within seconds. A slow source may still report `up` long afterwards. */
  readonly isQuick: boolean;
  readonly at: Instant;
  /** The raw observation, which is shown as evidence. */
  readonly evidence: Text;
};

/** The peers ping during our own connection attempt, so their result is as recent as that attempt. */
export function pingVotes(given: Observed, host: HostName): readonly Vote[] {
  return given.config.nodes.controllers.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'reach', peer.hostname);
    const hasReplied = reading.kind === 'seen' ? reading.value.hears?.[host] : undefined;
    if (hasReplied === undefined) return [];
    const evidence = hasReplied ? `ping ${host}: reply` : `ping ${host}: no reply`;
    return [
      {
        by: peer.hostname,
        service: 'host',
        state: hasReplied ? 'up' : 'down',
        isQuick: true,
        at: given.snapshot.at,
        evidence,
      },
    ];
  });
}

/** Galera's group communication detects a failure within seconds. Only Primary members vote. */
export function galeraVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersWith(given.config, 'mariadb');
  const arbitrator = arbitratorOf(given.config);
  const subject = [...members, arbitrator].find((member) => member?.hostname === host);
  if (subject === undefined) return [];
  return members.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'mariadb', peer.hostname);
    if (reading.kind !== 'seen' || reading.value.status === null || !inPrimary(reading.value.status)) return [];
    // An arbitrator announces no address, so only its absence can be detected.
    if (subject === arbitrator && countMembersWithoutAddress(reading.value.status) > 0) return [];
    const incoming = incomingHosts(reading.value.status);
    const isMember = incoming.includes(replicationAddress(subject)) || incoming.includes(subject.hostname);
    // A member that has not announced its address yet (`AUTO`) may be this one, so its absence proves nothing.
    if (!isMember && (reading.value.status['wsrep_incoming_addresses'] ?? '').includes('AUTO')) return [];
    return [
      {
        by: peer.hostname,
        service: 'mariadb',
        state: isMember ? 'up' : 'down',
        isQuick: true,
        at: reading.at,
        evidence: `wsrep_incoming_addresses ${incoming.join(',')}`,
      },
    ];
  });
}

/** `UP` proves that the host is up. `DOWN` concerns only slurmctld, but it supports our own failed connection. */
export function slurmVotes(given: Observed, host: HostName): readonly Vote[] {
  return controllersWith(given.config, 'slurm').flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'slurm', peer.hostname);
    if (reading.kind !== 'seen') return [];
    const entry = reading.value.ping?.find((each) => each.host === host);
    if (entry === undefined) return [];
    return [
      {
        by: peer.hostname,
        service: 'slurm',
        state: entry.up ? 'up' : 'down',
        isQuick: true,
        at: reading.at,
        evidence: `scontrol ping: ${host} ${entry.up ? 'UP' : 'DOWN'}`,
      },
    ];
  });
}

/** Gluster's `disconnected` is reliable, but `connected` may lag behind a failure by tens of seconds. */
export function glusterVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersWith(given.config, 'glusterfs');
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
        state: entry.connected ? 'up' : 'down',
        isQuick: false,
        at: reading.at,
        evidence: `gluster pool list: ${entry.hostname} ${entry.connected ? 'connected' : 'disconnected'}`,
      },
    ];
  });
}
