// What the watch over real users reports.

import type {RealUserCheck, TroubleKind} from '../../../base/core/real-users.ts';

export type Trouble = {
  readonly check: RealUserCheck;
  readonly kind: TroubleKind;
  /** The host. It is absent for the whole cluster. */
  readonly place?: string;
  readonly users: readonly string[];
  /** What Slurm, sshd or the account says. */
  readonly detail: string;
};

export function distinctUsers(items: readonly {readonly user: string}[]): readonly string[] {
  return [...new Set(items.map(({user}) => user))].sort();
}

/** The groups of equal keys, the largest first. */
export function largestGroups<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[][] {
  return [...Map.groupBy(items, keyOf).values()].toSorted((a, b) => b.length - a.length);
}
