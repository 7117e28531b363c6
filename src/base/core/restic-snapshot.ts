// The snapshots of the cluster in its restic repository, as the `list` verb of the archive script prints them.

import type {Text} from './message.ts';

export type ResticSnapshot = {
  readonly id: string;
  /** `YYYY-MM-DD HH:MM:SS`, in the time zone of the controller that listed it. */
  readonly time: string;
  /** The snapshot lacks a database, Redis or Slurm's state. */
  readonly isPartial: boolean;
};

export type ResticListing =
  | {readonly kind: 'listed'; readonly oldestFirst: readonly ResticSnapshot[]}
  | {readonly kind: 'unreadable'; readonly why: Text};

/** Other lines, such as the banner of an SFTP server, are ignored. */
export function parseResticSnapshots(output: string): readonly ResticSnapshot[] {
  return [...output.matchAll(/^([0-9a-f]{8}) {2}(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)( {2}partial)?$/gm)].map(
    ([, id = '', time = '', partial]) => ({id, time, isPartial: partial !== undefined}),
  );
}

/** `latest` is the newest whole snapshot, because a recovery must not omit a part unless the operator chose that. */
export function findSnapshot(oldestFirst: readonly ResticSnapshot[], from: string): ResticSnapshot | undefined {
  return oldestFirst.findLast(({id, isPartial}) => (from === 'latest' ? !isPartial : id === from));
}
