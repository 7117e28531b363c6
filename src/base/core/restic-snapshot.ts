// The snapshots of the cluster in its restic repository, as the `list` verb of the archive script prints them.

import * as z from 'zod';
import type {Text} from './message.ts';

/** `modified` is as restic prints it, with nanoseconds and the time zone. */
export type ResticEntry = {readonly isDirectory: boolean; readonly bytes: number; readonly modified: string};

export type ResticSnapshot = {
  readonly id: string;
  /** `YYYY-MM-DD HH:MM:SS`, in the time zone of the controller that listed it. */
  readonly time: string;
  /** The snapshot lacks a database, Redis or Slurm's state. */
  readonly isPartial: boolean;
  /** The path to restore, or null if the snapshot lacks it. It is absent if the snapshot was not searched. */
  readonly entry?: ResticEntry | null;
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

/** restic 0.11 omits the size of an empty file. */
const nodeSchema = z.object({type: z.string(), path: z.string(), size: z.optional(z.number()), mtime: z.string()});

/** Parses a line of `restic ls --json`. Returns null if there is none for `path`, and throws if it is malformed. */
export function parseResticEntry(line: string, path: string): ResticEntry | null {
  if (line.trim() === '') return null;
  const node = nodeSchema.parse(JSON.parse(line));
  return node.path === path ? {isDirectory: node.type === 'dir', bytes: node.size ?? 0, modified: node.mtime} : null;
}

/** A file is complete in every snapshot that has it. A directory may lack files in a partial one. */
export function newestWithEntry(oldestFirst: readonly ResticSnapshot[]): ResticSnapshot | undefined {
  const holders = oldestFirst.filter(({entry}) => entry);
  return holders.findLast(({entry, isPartial}) => !(isPartial && entry?.isDirectory)) ?? holders.at(-1);
}
