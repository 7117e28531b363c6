// Decides whether all servers have the same copy of a table, while clients write to it and without a lock.

import type {TableChecksums} from './read-tables.ts';

/** Servers with the same `variant` agree. */
export type TableVariant = TableChecksums & {readonly variant: string};

export type TableResult = {
  /** `undecided`: no server could read the table, or the differences changed all the time. */
  readonly kind: 'equal' | 'different' | 'undecided';
  readonly servers: readonly TableVariant[];
};

const roundsToConfirm = 6;
const maxRounds = 30;

/**
 * The servers are never read at exactly the same commit, so a write makes a bucket differ for one round. A bucket that
 * was equal once needs no further look. A wrong row keeps the sums of its bucket apart by a constant amount, whatever
 * else is written.
 */
export async function compareTable(readAll: () => Promise<readonly TableChecksums[]>): Promise<TableResult> {
  let suspects: readonly string[] | undefined;
  let servers: readonly TableVariant[] = [];
  const timesSeen = new Map<string, number>();
  for (let round = 0; round < maxRounds; round += 1) {
    const copies = await readAll();
    const readable = copies.filter(({copy}) => typeof copy === 'number');
    const unequal = unequalBuckets(readable, suspects);
    if (readable.length === copies.length) suspects = unequal;
    servers = copies.map((each) => ({...each, variant: variantOf(each, readable, unequal)}));
    const isDropped = copies.every(({copy}) => copy === 'missing');
    if (isDropped || suspects?.length === 0) return {kind: 'equal', servers};
    const variants = servers.map(({variant}) => variant);
    const pattern = variants.join('|');
    timesSeen.set(pattern, (timesSeen.get(pattern) ?? 0) + 1);
    if (timesSeen.get(pattern) === roundsToConfirm)
      return {kind: new Set(variants).size > 1 ? 'different' : 'undecided', servers};
  }
  return {kind: 'undecided', servers};
}

function unequalBuckets(copies: readonly TableChecksums[], among: readonly string[] | undefined): readonly string[] {
  const names = among ?? [...new Set(copies.flatMap(({buckets}) => [...buckets.keys()]))].sort();
  return names.filter((name) => new Set(copies.map(({buckets}) => buckets.get(name))).size > 1);
}

/** How far the sums of this copy are from those of the first readable one. */
function variantOf(own: TableChecksums, [first = own]: readonly TableChecksums[], names: readonly string[]): string {
  if (typeof own.copy !== 'number') return own.copy;
  return names.map((name) => (own.buckets.get(name) ?? 0n) - (first.buckets.get(name) ?? 0n)).join(',');
}
