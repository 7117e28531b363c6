// Decides which dumps a controller keeps. A part that can no longer be saved must never expire from the backups.

import {type Dump, lacksSomeDatabase, missingParts} from './dump.ts';

export type Retention = {
  readonly keep: number;
  /** The dumps that stay whatever their age: the new one, and the one that is about to be restored. */
  readonly inUse: readonly string[];
};

/** A dump in which every database failed would only displace a useful one. A server without databases is no failure. */
export function isWorthKeeping(dump: Dump): boolean {
  return dump.databases.length > 0 || !lacksSomeDatabase(dump);
}

/** Keeps the newest dumps, the last complete one, and the last one with each part that the newest lacks. */
export function expiredDumps(dumps: readonly Dump[], {keep, inUse}: Retention): readonly Dump[] {
  const newestFirst = dumps.toSorted((a, b) => b.name.localeCompare(a.name));
  const kept = new Set([
    ...newestFirst.slice(0, keep),
    newestFirst.find((dump) => missingParts(dump).length === 0),
    ...newestFirst
      .slice(0, 1)
      .flatMap(missingParts)
      .map((part) => newestFirst.find((dump) => !missingParts(dump).includes(part))),
  ]);
  return dumps.filter((dump) => !kept.has(dump) && !inUse.includes(dump.name));
}
