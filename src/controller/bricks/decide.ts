// The decisions about which copy of an entry may be wrong and which one is right. They are pure.

import {replicaSetTolerance} from '../../engine/cluster/glusterfs.ts';
import type {Brick} from './replica-set.ts';
import {type Entry, isDirectory, isFile} from './walk.ts';

export function isQuorum(all: readonly Brick[], some: readonly Brick[]): boolean {
  const set = all.map((brick) => ({online: some.includes(brick)}));
  return replicaSetTolerance(set, 'auto') >= 0;
}

/** A file's times come from the clock of the client that changed it. */
const clockSkewMs = 300_000;

function changedSince({versions}: Entry, flushedAt: number): boolean {
  return versions.some((version) => version !== undefined && version.ctimeMs >= flushedAt - clockSkewMs);
}

/** `bricks` are in the order of the entry's versions. A missing version is a difference of the parent directory. */
export function sizesDiffer({versions}: Entry, bricks: readonly Brick[]): boolean {
  const files = versions.filter((version, index) => isFile(version) && bricks[index]?.isArbiter === false);
  return new Set(files.map((version) => version?.size)).size > 1;
}

/**
 * Whether a power failure may have damaged a copy. Only the test of the time depends on clocks. The others also find
 * what a file system check has dropped or truncated, however old it is.
 */
export function isSuspect(entry: Entry, bricks: readonly Brick[], flushedAt: number): boolean {
  const owners = entry.versions.flatMap((each) => (each === undefined ? [] : `${each.mode} ${each.uid} ${each.gid}`));
  return (
    entry.versions.some((version) => isFile(version) || isDirectory(version)) &&
    (changedSince(entry, flushedAt) || entry.namesDiffer || sizesDiffer(entry, bricks) || new Set(owners).size > 1)
  );
}

/** The operations that one brick knows another to have missed, as in the attribute trusted.afr.BRICK. */
export type Pending = {readonly data: number; readonly metadata: number; readonly entry: number};
export const nothingPending: Pending = {data: 0, metadata: 0, entry: 0};

/** What one brick has recorded about one entry, by the ID of the accused brick. */
export type Accusations = ReadonlyMap<string, Pending>;

export function isAccused(brick: Brick, kind: keyof Pending, records: readonly (Accusations | undefined)[]): boolean {
  return records.some((record) => (record?.get(brick.id)?.[kind] ?? 0) > 0);
}

/**
 * What the peers must record against a brick that lost power. `holders` are the peers that have the entry, and
 * `records` come from all bricks. The last good copy is never accused, because that would be a split-brain. On a
 * directory, the data counter makes the self-heal daemon compare all names instead of those in its index.
 */
export function kindsToAccuse(
  type: 'file' | 'directory',
  holders: readonly Brick[],
  records: readonly (Accusations | undefined)[],
): readonly (keyof Pending)[] {
  const hasSource = (kind: keyof Pending): boolean =>
    holders.some((brick) => !(kind === 'data' && brick.isArbiter) && !isAccused(brick, kind, records));
  const content: readonly (keyof Pending)[] = type === 'file' ? ['data'] : ['data', 'entry'];
  return [
    ...(hasSource(type === 'file' ? 'data' : 'entry') ? content : []),
    ...(hasSource('metadata') ? (['metadata'] as const) : []),
  ];
}

/** What a copy has at the first offset where the copies differ. `byte` is undefined beyond the end of the file. */
export type Sample = {readonly byte: number | undefined; readonly mtimeMs: number};

/** What a power failure takes from a file reads as its end, or as zeros after a later write. */
export function holdsData({byte}: Sample): boolean {
  return byte !== undefined && byte !== 0;
}

/** Returns a sample that agrees with more than half of the bricks that store content. */
export function majorityOf<T extends Sample>(samples: readonly T[], dataBricks: number): T | undefined {
  return samples.find(({byte}) => 2 * samples.filter((other) => other.byte === byte).length > dataBricks);
}

/**
 * Chooses the copy to keep after a power failure. Synced data are on a majority, so neither a majority nor a copy that
 * has data where the others have none can lack them. A majority without data wins only if it is newer, which means
 * that the other copy has missed a truncation.
 */
export function survivorOf<T extends Sample>(samples: readonly T[], dataBricks: number): T | undefined {
  const majority = majorityOf(samples, dataBricks);
  const [newest] = samples.filter(holdsData).toSorted((a, b) => b.mtimeMs - a.mtimeMs);
  if (newest === undefined) return majority ?? samples.find(({byte}) => byte !== undefined);
  return majority !== undefined && (holdsData(majority) || majority.mtimeMs > newest.mtimeMs) ? majority : newest;
}
