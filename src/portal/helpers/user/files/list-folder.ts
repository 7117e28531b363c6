// Lists a directory as the user. It filters and sorts all names, and reads the metadata of one page.

import {type BigIntStats, constants, lstatSync, opendirSync, readlinkSync, statSync} from 'node:fs';
import {isHpchaError} from '../../../../base/core/error.ts';
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {type Entry, entryOf, type LinkEnd, type ListOrder} from '../../../files/entry.ts';
import {internalFolderNames, linkTarget, parsePath, pathOf} from '../../../files/path-rules.ts';
import {statEntry} from './stat-entry.ts';
import {storageFailure} from './storage-errors.ts';
import {type HeldFolder, type Location, openFolder} from './walk.ts';

/** These flags avoid blocking on a FIFO, acquiring a controlling terminal and following a final symlink. */
export const readFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK | constants.O_NOCTTY;

/** The maximum number of entries that are sorted and shown. A filter finds the others. */
export const maxEntries = 100_000;
/** The maximum number of names read, matching or not. Reading this many takes a few seconds. */
const maxNamesRead = 1_000_000;
/** Sorting by size or time costs one request to the storage for each entry. Later entries are left to a filter. */
const maxStatMs = 10_000;
const maxLinks = 40;

export type Listing = {
  readonly path: string;
  readonly entries: readonly Entry[];
  /** The number of entries that match the filter. */
  readonly total: number;
  /** The number of matching entries that were sorted and can be shown. */
  readonly reachable: number;
  /** The number of entries regardless of the filter. */
  readonly inFolder: number;
  readonly truncated: boolean;
};

export type ListRequest = ListOrder & {readonly path: string; readonly offset: number; readonly limit: number};

/** Returns one page, directories first. Metadata is read only for that page, unless the sort order needs it. */
export async function listFolder(location: Location, requested: ListRequest): Promise<Listing> {
  const folder = await openFolder(location, parsePath(requested.path));
  try {
    const {names, total, inFolder} = sortedNames(location, folder, requested);
    const entries: Entry[] = [];
    for (const name of names.slice(requested.offset, requested.offset + requested.limit)) {
      const entry = await entryIn(location, folder, name);
      if (entry !== null) entries.push(entry);
    }
    const reachable = names.length;
    return {path: pathOf(folder.names), entries, total, reachable, inFolder, truncated: total > reachable};
  } finally {
    await folder.close();
  }
}

type Names = {readonly names: readonly Buffer[]; readonly total: number; readonly inFolder: number};

/**
 * Caches the latest listing for the next page request, until the directory's ctime changes. A very recent ctime is not
 * trusted, because a later change can fall into the same tick. The cache also expires quickly, because file sizes
 * change without the ctime and some storage updates timestamps late.
 */
let recent: {readonly key: string; readonly until: number; readonly names: Names} | null = null;
const recentMs = 15_000;
const ctimeSettleMs = 2000;

function sortedNames(location: Location, folder: HeldFolder, order: ListOrder): Names {
  const {dev, ino, mtimeNs, ctimeNs} = statSync(folder.here, {bigint: true});
  const key = [dev, ino, mtimeNs, ctimeNs, order.sort, order.descending, order.filter].join('\0');
  const now = Date.now();
  if (recent?.key === key && now < recent.until) return recent.names;
  const names = readNames(location, folder, order);
  const isSettled = Number(ctimeNs / 1_000_000n) < now - ctimeSettleMs;
  recent = isSettled ? {key, until: now + recentMs, names} : null;
  return names;
}

type Found = {readonly name: Buffer; readonly isFolder: boolean; readonly sortsAs: string; readonly amount: number};

function readNames(location: Location, folder: HeldFolder, order: ListOrder): Names {
  const isFirstRoot = location.roots[0] !== undefined && pathOf(location.roots[0]) === pathOf(folder.names);
  const wanted = comparable(order.filter);
  const found: Found[] = [];
  let [total, inFolder] = [0, 0];
  const deadline = order.sort === 'name' ? Number.POSITIVE_INFINITY : performance.now() + maxStatMs;
  // With latin1 each character is one byte, so names that are not valid UTF-8 stay distinct.
  const directory = opendirSync(folder.here, {encoding: 'latin1', bufferSize: 4096});
  try {
    for (let read = directory.readSync(); read !== null && inFolder < maxNamesRead; read = directory.readSync()) {
      const name = Buffer.from(read.name, 'latin1');
      const shown = name.toString('utf8');
      if (isFirstRoot && internalFolderNames.includes(shown)) continue;
      inFolder += 1;
      if (wanted !== '' && !comparable(shown).includes(wanted)) continue;
      total += 1;
      if (found.length >= maxEntries || performance.now() > deadline) continue;
      const amount = order.sort === 'name' ? 0 : amountOf(folder, name, order.sort);
      found.push({name, isFolder: read.isDirectory(), sortsAs: shown.normalize('NFC'), amount});
    }
  } finally {
    directory.closeSync();
  }
  const way = order.descending ? -1 : 1;
  found.sort(
    (a, b) =>
      Number(b.isFolder) - Number(a.isFolder) ||
      way * (a.amount - b.amount || compare(a.sortsAs, b.sortsAs)) ||
      // This keeps names that look identical in a stable order across pages.
      Buffer.compare(a.name, b.name),
  );
  return {names: found.map(({name}) => name), total, inFolder};
}

/** Makes the search ignore case and Unicode normalization. */
function comparable(text: string): string {
  return text.normalize('NFC').toLowerCase();
}

function amountOf(folder: HeldFolder, name: Buffer, sort: 'size' | 'modified'): number {
  const facts = lstatSync(folder.atBytes(name), {throwIfNoEntry: false});
  if (facts === undefined) return 0;
  return sort === 'modified' ? facts.mtimeMs : facts.isFile() ? facts.size : 0;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Returns null if the entry has been removed in the meantime. */
async function entryIn(location: Location, folder: HeldFolder, name: Buffer): Promise<Entry | null> {
  const shown = name.toString('utf8');
  const addressable = Buffer.from(shown, 'utf8').equals(name);
  const at = folder.atBytes(name);
  let facts: BigIntStats;
  let target: string | null;
  try {
    facts = lstatSync(at, {bigint: true});
    target = facts.isSymbolicLink() ? readlinkSync(at) : null;
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return null;
    throw thrown;
  }
  const leadsTo = target === null ? null : await endOfLink(location, folder, target);
  return entryOf(facts, {name: shown, path: pathOf([...folder.names, shown]), target, leadsTo, addressable});
}

/** Resolves a symlink like any other path: within the roots and with the user's permissions. */
async function endOfLink(location: Location, folder: HeldFolder, target: string): Promise<LinkEnd> {
  try {
    let names = linkTarget(folder.names, target);
    for (let links = 0; links < maxLinks; links += 1) {
      const end = await statEntry(location, pathOf(names));
      const {path, kind, size} = end;
      if (kind !== 'link') return {path, kind, size, refusal: null};
      names = linkTarget(parsePath(path).slice(0, -1), end.target ?? '');
    }
    throw new WebRefusal('too-many-links');
  } catch (thrown) {
    const failure = storageFailure(thrown, '');
    if (!(failure instanceof WebRefusal) && !isHpchaError(failure)) throw thrown;
    const refusal = failure instanceof WebRefusal ? failure.refusal : 'storage-failed';
    return {path: null, kind: null, size: 0, refusal};
  }
}
