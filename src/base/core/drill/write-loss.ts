// Finds lost writes by comparing the acknowledged writes with what every node holds after a drill. This is the
// algorithm of Jepsen's set checker.

import {type Attempt, attemptKey} from './attempt.ts';

/** The keys (`stream#seq`) that each node holds after the drill. A node that could not be read is absent. */
export type FinalReads = Readonly<Record<string, readonly string[]>>;

export type WriteLoss = {
  readonly acked: number;
  /** Writes that were acknowledged but are missing on at least one node. */
  readonly lost: readonly string[];
  /** Keys that exist although no canary tried to write them. */
  readonly unexpected: readonly string[];
  /** Writes that were stored although they were not acknowledged. */
  readonly recovered: readonly string[];
  /** True if the nodes do not all hold the same keys. */
  readonly differ: boolean;
};

/** Returns null if no node could be read, because nothing is then known about losses. */
export function findLostWrites(attempts: readonly Attempt[], reads: FinalReads): WriteLoss | null {
  const nodes = Object.values(reads).map((keys) => new Set(keys));
  if (nodes.length === 0) return null;
  const acked = new Set(attempts.filter(({result}) => result === 'ok').map(attemptKey));
  const attempted = new Set(attempts.map(attemptKey));
  const union = new Set(nodes.flatMap((keys) => [...keys]));
  return {
    acked: acked.size,
    lost: [...acked].filter((key) => nodes.some((keys) => !keys.has(key))),
    unexpected: [...union].filter((key) => !attempted.has(key)),
    recovered: [...union].filter((key) => attempted.has(key) && !acked.has(key)),
    differ: nodes.some((keys) => keys.size !== union.size),
  };
}
