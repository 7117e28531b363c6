// Quorum and fault tolerance of Gluster's replica sets and of the pool (docs/development/services.md#gluster-quorum).

import type {GlusterBrickFacts, GlusterVolumeFacts} from '../../base/core/facts/gluster.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';

/** Groups the bricks as Gluster does: each `replica` consecutive bricks, in the order of creation, form a set. */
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
 * How many more bricks of a set can fail before writes stop; negative if quorum is lost. With quorum `auto`, a majority
 * must be online, or exactly half including the first brick. Without quorum, one brick is enough.
 */
export function replicaSetTolerance(
  set: readonly Pick<GlusterBrickFacts, 'online'>[],
  quorum: string | undefined,
): number {
  const online = set.filter((brick) => brick.online).length;
  if (quorum === 'none' || set.length === 1) return online - 1;
  const half = set.length / 2;
  if (set.length % 2 === 1) return online - Math.ceil(half);
  // The next failure may hit the first brick, so the tolerance does not count on half of the bricks being enough.
  return online === half ? (set[0]?.online === true ? 0 : -1) : online - half - 1;
}

/** How many pool members can fail before glusterd stops its bricks (server quorum needs more than 50 %). */
export function serverQuorumTolerance(connected: number, members: number): number {
  return connected - majorityOf(members);
}

type Layout = Pick<NonNullable<GlusterVolumeFacts['volume']>, 'replicaCount' | 'disperse' | 'options'>;

export function usesServerQuorum({options}: Layout): boolean {
  return options['cluster.server-quorum-type'] === 'server';
}

/** The bricks that hold the same files: replicas, or the fragments of a dispersed volume. */
export function brickSets(
  bricks: readonly GlusterBrickFacts[],
  {replicaCount, disperse}: Layout,
): readonly (readonly GlusterBrickFacts[])[] {
  return replicaSets(bricks, disperse?.count ?? replicaCount);
}

/** Whether a set accepts writes. By default, replica 2 has no quorum and larger sets have `auto`. */
export function hasQuorum(set: readonly GlusterBrickFacts[], {disperse, options}: Layout): boolean {
  const online = set.filter((brick) => brick.online).length;
  if (disperse !== undefined) return online >= disperse.count - disperse.redundancy;
  const quorum = options['cluster.quorum-type'] ?? (set.length === 2 ? 'none' : 'auto');
  return quorum === 'fixed'
    ? online >= (Number(options['cluster.quorum-count']) || 1)
    : replicaSetTolerance(set, quorum) >= 0;
}

/** How many hosts can fail in the worst case before the set stops. Hosts with the most bricks are counted first. */
export function hostTolerance(set: readonly GlusterBrickFacts[], layout: Layout): number {
  const hosts = [
    ...Map.groupBy(
      set.filter(({online}) => online),
      ({host}) => host,
    ),
  ].sort(([, a], [, b]) => b.length - a.length);
  const firstFatalFailure = hosts.findIndex((_host, index) => {
    const failed = hosts.slice(0, index + 1).map(([host]) => host);
    return !hasQuorum(
      set.map((brick) => ({...brick, online: brick.online && !failed.includes(brick.host)})),
      layout,
    );
  });
  return Math.max(0, firstFatalFailure);
}

/** The replica set that suffers most without that host. `spare` is its fault tolerance then, or -1 without quorum. */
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
    // Without quorum, one of two replicas accepts writes, but the next fault causes a split-brain. So require a
    // majority.
    const byMajority = {...layout, options: {'cluster.quorum-type': 'fixed', 'cluster.quorum-count': String(quorum)}};
    const spare = Math.min(
      ...[layout, byMajority].map((rule) => (hasQuorum(set, rule) ? hostTolerance(set, rule) : -1)),
    );
    return {left: set.filter(({online}) => online).length, count: set.length, quorum, spare};
  });
  return sets.toSorted((a, b) => a.spare - b.spare)[0];
}
