// The trusted storage pool as each glusterd reports it (docs/development/services.md#gluster-thresholds).

import type {GlusterFacts, GlusterPeerFacts} from '../../base/core/facts/gluster.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import type {ControllerConfig} from '../config/schema.ts';
import {serverQuorumTolerance} from './glusterfs.ts';
import type {Observed} from './service-hosts.ts';

export type PeerLinkState = 'connected' | 'disconnected' | 'absent';

export type PeerMatrix = {
  /** The controllers that were read and whose glusterd is running. */
  readonly reporters: readonly HostName[];
  /** The state of `to` as `from` reports it, or undefined if `from` was not read. */
  see(from: HostName, to: HostName): PeerLinkState | undefined;
};

export function peerMatrix(snapshot: Snapshot, members: readonly ControllerConfig[]): PeerMatrix {
  const views = new Map<HostName, GlusterFacts>();
  for (const {hostname} of members) {
    const reading = readingOf(snapshot, 'glusterfs', hostname);
    if (reading.kind === 'seen' && isRunning(reading.value.unit)) views.set(hostname, reading.value);
  }
  return {
    reporters: [...views.keys()],
    see: (from, to) => {
      const view = views.get(from);
      const target = members.find((member) => member.hostname === to);
      if (view === undefined || target === undefined) return undefined;
      const entry = findPeerEntry(view.peers, target, views.get(to)?.uuid ?? null);
      if (entry === undefined) return 'absent';
      return entry.connected ? 'connected' : 'disconnected';
    },
  };
}

/**
 * The pool members beyond the server quorum, as the best-connected glusterd counts them once `stopped` is down. It is
 * negative without quorum, and null if no other glusterd responded.
 */
export function sparePoolMembers({snapshot, config}: Observed, stopped?: HostName): number | null {
  const members = controllersWith(config, 'glusterfs');
  const matrix = peerMatrix(
    snapshot,
    members.filter(({hostname}) => hostname !== stopped),
  );
  const counts = matrix.reporters.map(
    (from) => 1 + members.filter((to) => matrix.see(from, to.hostname) === 'connected').length,
  );
  return counts.length === 0 ? null : serverQuorumTolerance(Math.max(...counts), members.length);
}

export type Pair = readonly [HostName, HostName];

/** Each unordered pair of these hosts, once. */
export function pairsOf(reporters: readonly HostName[]): readonly Pair[] {
  return reporters.flatMap((a, index) => reporters.slice(index + 1).map((b): Pair => [a, b]));
}

export function isAsymmetric(matrix: PeerMatrix, [a, b]: Pair): boolean {
  const forward = matrix.see(a, b) === 'connected';
  const backward = matrix.see(b, a) === 'connected';
  return forward !== backward;
}

/** Both daemons are running and each reports the other as disconnected. */
export function areDisconnected(matrix: PeerMatrix, [a, b]: Pair): boolean {
  return matrix.see(a, b) === 'disconnected' && matrix.see(b, a) === 'disconnected';
}

/** Finds a controller in a peer list by UUID if that is known, or else by name or address. */
export function findPeerEntry(
  peers: readonly GlusterPeerFacts[],
  target: {readonly hostname: HostName; readonly ip_address: string},
  uuid: string | null,
): GlusterPeerFacts | undefined {
  return (
    peers.find((peer) => uuid !== null && peer.uuid === uuid) ??
    peers.find(
      (peer) =>
        [target.hostname, target.ip_address].includes(peer.hostname) || peer.hostname.startsWith(`${target.hostname}.`),
    )
  );
}
