// Decides whether a new snapshot is whole or partial. Each kind has its own retention, and `latest` is never partial.

import type {Dump} from './dump.ts';

export type SnapshotFacts = {
  readonly dump: Dump;
  /** One `missing:` line for Redis, and for each mount, that could not be saved. */
  readonly unsaved: readonly string[];
  /** restic's error output, if it exited with 3 because it could not read every file. */
  readonly readErrors: readonly string[];
};

const namedErrors = 5;
/** restic's summary, and the files that were deleted while it ran. */
const harmlessError = /^Warning|(no such file or directory|[Ss]tale (NFS )?file handle)$/;

/** What the snapshot lacks. It is whole if that is nothing. */
export function snapshotGaps({dump, unsaved, readErrors}: SnapshotFacts): readonly string[] {
  const errors = readErrors.filter((line) => !harmlessError.test(line));
  const unreadable = [
    `missing: files that could not be read (${errors.length} ${errors.length === 1 ? 'error' : 'errors'}):`,
    ...errors.slice(0, namedErrors),
  ].join('\n  ');
  return [
    ...dump.problems.filter((line) => line.startsWith('missing: ')),
    ...unsaved,
    ...(errors.length === 0 ? [] : [unreadable]),
  ];
}
