import type {GlusterBrickFacts, GlusterVolumeFacts} from '../core/facts/services.ts';
import {type HostName, majorityOf} from '../core/service.ts';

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

export {mountFault} from './gluster-mount.ts'; // FORWARD
export type {Pair, PeerMatrix} from './gluster-peers.ts'; // FORWARD
export {areApart, entryOf, isAsymmetric, pairsOf, peerMatrix} from './gluster-peers.ts'; // FORWARD
