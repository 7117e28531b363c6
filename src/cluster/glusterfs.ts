// How many bricks may still go: quorum of each replica set and of the pool (docs/services.md#gluster-quorum).

import type {ControllerConfig} from '../config/schema.ts';
import type {GlusterBrickFacts, GlusterFacts, GlusterPeerFacts, GlusterVolumeFacts} from '../core/facts/services.ts';
import type {Text} from '../core/message.ts';
import {type HostName, isRunning, majorityOf} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';

/** Bricks in replica sets as gluster groups them: each `replica` bricks in the order of creation. */
export function replicaSets(
  bricks: readonly GlusterBrickFacts[],
  replica: number,
): readonly (readonly GlusterBrickFacts[])[] {
  const size = Math.max(1, replica);
  const sets: GlusterBrickFacts[][] = [];
  for (let index = 0; index < bricks.length; index += size) sets.push(bricks.slice(index, index + size));
  return sets;
}

/**
 * More bricks of one set that may vanish before writes stop. With quorum `auto` a majority must be up; an even set needs
 * exactly half only if its first brick is among them. Negative: quorum is lost. Without quorum every brick may go but the last.
 */
export function setSlack(set: readonly GlusterBrickFacts[], quorum: string | undefined): number {
  const online = set.filter((brick) => brick.online).length;
  if (quorum === 'none' || set.length === 1) return online - 1;
  const half = set.length / 2;
  if (set.length % 2 === 1) return online - Math.ceil(half);
  // Whoever dies may be the first brick, so half alone is not counted as slack.
  return online === half ? (set[0]?.online === true ? 0 : -1) : online - half - 1;
}

/** Members of the pool that may vanish before glusterd stops its bricks (server quorum above 50 %). */
export function poolSlack(connected: number, members: number): number {
  return connected - majorityOf(members);
}

// The pool as all its members see each other: N×N, judged from every vantage point (docs/services.md#gluster-thresholds).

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

/** What keeps a controller's mount of the volume from taking writes; null: nothing that is known. */
export type MountFault =
  | {readonly kind: 'missing'}
  | {readonly kind: 'foreign'; readonly fstype: string}
  | {readonly kind: 'hangs'; readonly error: Text}
  /** Seconds since a write there last succeeded. */
  | {readonly kind: 'refuses-writes'; readonly seconds: number};

/** The write check runs every 10 s and may take 5: this long without success is no late check any more. */
const oldestWriteSeconds = 60;

export function mountFault({
  mount,
  mountAnswers,
  mountError,
  writeCheckAgeSeconds: age,
}: GlusterFacts): MountFault | null {
  if (mount === null) return {kind: 'missing'};
  if (mount.fstype !== 'fuse.glusterfs') return {kind: 'foreign', fstype: mount.fstype};
  if (mountAnswers === false) return {kind: 'hangs', error: mountError ?? t('no response')};
  return age !== null && age >= oldestWriteSeconds ? {kind: 'refuses-writes', seconds: Math.round(age)} : null;
}

type Layout = Pick<NonNullable<GlusterVolumeFacts['volume']>, 'replicaCount' | 'disperse' | 'options'>;

/** The bricks that hold the same files: replicas, or the fragments of a dispersed volume. */
export function brickSets(
  bricks: readonly GlusterBrickFacts[],
  {replicaCount, disperse}: Layout,
): readonly (readonly GlusterBrickFacts[])[] {
  return replicaSets(bricks, disperse?.count ?? replicaCount);
}

/** Whether a set takes writes. Where nobody set a quorum, two copies have none and more have `auto`. */
export function hasQuorum(set: readonly GlusterBrickFacts[], {disperse, options}: Layout): boolean {
  const online = set.filter((brick) => brick.online).length;
  if (disperse !== undefined) return online >= disperse.count - disperse.redundancy;
  const quorum = options['cluster.quorum-type'] ?? (set.length === 2 ? 'none' : 'auto');
  return quorum === 'fixed' ? online >= (Number(options['cluster.quorum-count']) || 1) : setSlack(set, quorum) >= 0;
}

/** How many machines may go, whichever they are, before the set stops: those with most of its bricks count first. */
export function hostSlack(set: readonly GlusterBrickFacts[], layout: Layout): number {
  const hosts = [
    ...Map.groupBy(
      set.filter(({online}) => online),
      ({host}) => host,
    ),
  ].sort(([, a], [, b]) => b.length - a.length);
  const fatal = hosts.findIndex((_host, index) => {
    const gone = hosts.slice(0, index + 1).map(([host]) => host);
    return !hasQuorum(
      set.map((brick) => ({...brick, online: brick.online && !gone.includes(brick.host)})),
      layout,
    );
  });
  return Math.max(0, fatal);
}

/** The replica set that is worst off without that machine. `spare`: machines that it could lose then; -1 where it takes no writes. */
export function volumeWithout(
  bricks: readonly GlusterBrickFacts[],
  layout: Layout,
  host: HostName,
): {readonly left: number; readonly count: number; readonly quorum: number; readonly spare: number} | undefined {
  const {disperse} = layout;
  const after = bricks.map((brick) => ({
    ...brick,
    online: brick.online && brick.untold !== true && brick.host !== host,
  }));
  const sets = brickSets(after, layout).map((set) => {
    const quorum = disperse === undefined ? majorityOf(set.length) : disperse.count - disperse.redundancy;
    // One copy of two takes writes where no quorum is set, and splits its brain at the next fault: nobody is led there.
    const byMajority = {...layout, options: {'cluster.quorum-type': 'fixed', 'cluster.quorum-count': String(quorum)}};
    const spare = Math.min(...[layout, byMajority].map((rule) => (hasQuorum(set, rule) ? hostSlack(set, rule) : -1)));
    return {left: set.filter(({online}) => online).length, count: set.length, quorum, spare};
  });
  return sets.toSorted((a, b) => a.spare - b.spare)[0];
}

// Finding a controller among the peers that a glusterd lists.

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
