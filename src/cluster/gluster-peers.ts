// The trusted storage pool as each glusterd reports it (docs/services.md#gluster-thresholds).

import type {ControllerConfig} from '../config/schema.ts';
import type {GlusterFacts, GlusterPeerFacts} from '../core/facts/services.ts';
import {type HostName, isRunning} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';

export type Sight = 'connected' | 'disconnected' | 'absent';

export type PeerMatrix = {
  /** Controllers whose glusterd runs and was heard. */
  readonly voices: readonly HostName[];
  /** How `from` sees `to`; undefined where `from` was not heard. */
  see(from: HostName, to: HostName): Sight | undefined;
};

export function peerMatrix(snapshot: Snapshot, members: readonly ControllerConfig[]): PeerMatrix {
  const views = new Map<HostName, GlusterFacts>();
  for (const {hostname} of members) {
    const reading = readingOf(snapshot, 'glusterfs', hostname);
    if (reading.kind === 'seen' && isRunning(reading.value.unit)) views.set(hostname, reading.value);
  }
  return {
    voices: [...views.keys()],
    see: (from, to) => {
      const view = views.get(from);
      const target = members.find((member) => member.hostname === to);
      if (view === undefined || target === undefined) return undefined;
      const entry = entryOf(view.peers, target, views.get(to)?.uuid ?? null);
      if (entry === undefined) return 'absent';
      return entry.connected ? 'connected' : 'disconnected';
    },
  };
}

export type Pair = readonly [HostName, HostName];

/** Each unordered pair of heard members once. */
export function pairsOf(voices: readonly HostName[]): readonly Pair[] {
  return voices.flatMap((a, index) => voices.slice(index + 1).map((b): Pair => [a, b]));
}

export function isAsymmetric(matrix: PeerMatrix, [a, b]: Pair): boolean {
  const there = matrix.see(a, b) === 'connected';
  const back = matrix.see(b, a) === 'connected';
  return there !== back;
}

/** Both run, both were heard, and neither is connected to the other. */
export function areApart(matrix: PeerMatrix, [a, b]: Pair): boolean {
  return matrix.see(a, b) === 'disconnected' && matrix.see(b, a) === 'disconnected';
}

/** By uuid where the other told its own, else by name: a pool may know its members by address. */
export function entryOf(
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
