// Decides when a brick that lost power may start again.

import {isQuorum} from './decide.ts';
import type {Brick, ReplicaSet} from './replica-set.ts';

export type Surroundings = {
  /** Marks the suspects if the peers that serve are `enough`. Returns false if they are not, or if one fails meanwhile. */
  mark(enough: (serving: readonly Brick[]) => boolean): Promise<boolean>;
  isHostUp(brick: Brick): Promise<boolean>;
  operationRuns(): boolean;
  pause(): Promise<void>;
  now(): number;
};

/** At boot, the network may come up later than this program, and one peer may respond before another. */
const isolatedMs = 60_000;
const attemptsWhenNeeded = 2;

/**
 * While the volume has quorum without this brick, waiting costs users nothing, so the brick waits until it is marked.
 * If it is needed for quorum, it starts unmarked, and the bricks are compared while they serve.
 */
export async function holdBrick({bricks, own}: ReplicaSet, around: Surroundings): Promise<'marked' | 'unmarked'> {
  const peers = bricks.filter((brick) => brick !== own);
  const start = around.now();
  let timesNeeded = 0;
  while (isQuorum(bricks, peers)) {
    if (await around.mark((serving) => isQuorum(bricks, serving))) return 'marked';
    const isUp = await Promise.all(peers.map((peer) => around.isHostUp(peer)));
    if (isQuorum(bricks, [own, ...peers.filter((_peer, index) => isUp[index])])) timesNeeded += 1;
    if (timesNeeded === attemptsWhenNeeded || around.operationRuns() || around.now() - start >= isolatedMs) break;
    await around.pause();
  }
  return 'unmarked';
}
