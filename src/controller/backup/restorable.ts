// Decides what may be restored from a dump or a snapshot.

import {type Dump, lacksAllDatabases, lacksSomeDatabase} from './dump.ts';

/** Why the databases of this dump, or the given one, cannot be restored. */
export function restoreRefusal(dump: Dump, database?: string): string | undefined {
  if (lacksAllDatabases(dump)) return 'this snapshot has no databases; choose another one with --from';
  if (database === undefined || dump.databases.includes(database)) return undefined;
  return `the backup ${dump.name} has no database ${database}, only: ${dump.databases.join(' ')}`;
}

/** A restore must be reversible, so the dump that precedes it needs every database. */
export function rollbackRefusal(current: Dump): string | undefined {
  if (!lacksSomeDatabase(current)) return undefined;
  return `the current data could not be saved completely, so nothing is restored: ${current.problems.join('\n')}`;
}

export type MountFacts = {
  /** It is the Gluster volume, and not a file system of the site. */
  readonly isVolume: boolean;
  readonly hasFiles: boolean;
  readonly isInSnapshot: boolean;
  readonly isSnapshotPartial: boolean;
};

/** What the recovery of a whole cluster does with one mount. `lacking` leaves it empty. */
export function mountRecovery(facts: MountFacts): 'restore' | 'survived' | 'lacking' {
  // The recovery has just created the volume, but a file server outlives the controllers.
  if (!facts.isVolume && facts.hasFiles) return 'survived';
  if (facts.isInSnapshot) return 'restore';
  // A whole snapshot without the volume was taken with another mount point. Its restore must fail, and not skip it.
  return facts.isVolume && !facts.isSnapshotPartial ? 'restore' : 'lacking';
}
