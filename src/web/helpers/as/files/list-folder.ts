// Lists a folder as the user: all of its names filtered and sorted, and the facts of one page of them.

import {type BigIntStats, constants, lstatSync, opendirSync, readlinkSync, statSync} from 'node:fs';
import {isHpchaError} from '../../../../core/error.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {type Entry, entryOf, type LinkEnd, type ListOrder} from '../../../files/entry.ts';
import {linkTarget, type PathNames, parsePath, pathOf, uploadFolderName} from '../../../files/path-rules.ts';
import {errnoOf, type HeldFolder, type Location, openFolder, openMount, openParent, storageFailure} from './walk.ts';

// Looks at files as the user: roots, and one entry.

export type Root = {readonly path: string; readonly exists: boolean};

/** The user's roots, and which of them are there. */
export async function listRoots(location: Location): Promise<readonly Root[]> {
  // Throws where the storage is not mounted: then nothing is known about any root.
  await (await openMount(location)).close();
  return Promise.all(
    location.roots.map(async (root) => {
      const folder = await openFolder(location, root).catch((thrown: unknown) => {
        if (errnoOf(thrown) === 'ENOENT') return null;
        throw thrown;
      });
      await folder?.close();
      return {path: pathOf(root), exists: folder !== null};
    }),
  );
}

/** One entry itself: a symbolic link is not followed. */
export async function statEntry(location: Location, path: string): Promise<Entry> {
  const names = parsePath(path);
  if (location.roots.some((root) => pathOf(root) === pathOf(names))) return statRoot(location, names);
  const {folder, name} = await openParent(location, names);
  try {
    const facts = lstatSync(folder.at(name), {bigint: true});
    const target = facts.isSymbolicLink() ? readlinkSync(folder.at(name)) : null;
    return entryOf(facts, {name, path: pathOf([...folder.names, name]), target, leadsTo: null, addressable: true});
  } finally {
    await folder.close();
  }
}

async function statRoot(location: Location, names: PathNames): Promise<Entry> {
  const folder = await openFolder(location, names);
  try {
    const facts: BigIntStats = lstatSync(`${folder.here}/.`, {bigint: true});
    return entryOf(facts, {
      name: names.at(-1) ?? '/',
      path: pathOf(names),
      target: null,
      leadsTo: null,
      addressable: true,
    });
  } finally {
    await folder.close();
  }
}

/** Never blocks on a FIFO, never takes a terminal, never follows a link in the last place. */
export const readFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK | constants.O_NOCTTY;

/** So many entries are sorted and shown; a filter finds the others. */
export const mostEntries = 100_000;
/** So many names are read at most, matching or not: some seconds. */
const mostRead = 1_000_000;
const mostLinks = 40;

export type Listing = {
  readonly path: string;
  readonly entries: readonly Entry[];
  /** Entries that match. */
  readonly total: number;
  /** Those of them that were sorted and can be shown. */
  readonly reachable: number;
  /** All entries of the folder, whatever the filter says. */
  readonly inFolder: number;
  readonly truncated: boolean;
};

export type ListAsked = ListOrder & {readonly path: string; readonly offset: number; readonly limit: number};

/** A page of a folder, folders first. Only the page's entries are asked for their facts, unless they are what is sorted by. */
export async function listFolder(location: Location, asked: ListAsked): Promise<Listing> {
  const folder = await openFolder(location, parsePath(asked.path));
  try {
    const {names, total, inFolder} = sortedNames(location, folder, asked);
    const entries: Entry[] = [];
    for (const name of names.slice(asked.offset, asked.offset + asked.limit)) {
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
 * The newest answer of this process, for the next page of the same list. It holds while the folder's time of change does; a time that was
 * young when the names were read may be that of a later change as well (times come in ticks). Sizes change without the folder: for them,
 * and where a storage is late with times, it is forgotten soon.
 */
let recent: {readonly key: string; readonly until: number; readonly names: Names} | null = null;
const recentMs = 15_000;
const youngMs = 2000;

function sortedNames(location: Location, folder: HeldFolder, order: ListOrder): Names {
  const {dev, ino, mtimeNs, ctimeNs} = statSync(folder.here, {bigint: true});
  const key = [dev, ino, mtimeNs, ctimeNs, order.sort, order.descending, order.filter].join('\0');
  const now = Date.now();
  if (recent?.key === key && now < recent.until) return recent.names;
  const names = readNames(location, folder, order);
  const isSettled = Number(ctimeNs / 1_000_000n) < now - youngMs;
  recent = isSettled ? {key, until: now + recentMs, names} : null;
  return names;
}

type Found = {readonly name: Buffer; readonly isFolder: boolean; readonly sortsAs: string; readonly amount: number};

function readNames(location: Location, folder: HeldFolder, order: ListOrder): Names {
  const isFirstRoot = location.roots[0] !== undefined && pathOf(location.roots[0]) === pathOf(folder.names);
  const wanted = comparable(order.filter);
  const found: Found[] = [];
  let [total, inFolder] = [0, 0];
  // Typed for text alone, but with this encoding the names are bytes: one that is no UTF-8 must not be mistaken for another.
  const directory = opendirSync(folder.here, {encoding: 'latin1', bufferSize: 4096});
  try {
    for (let read = directory.readSync(); read !== null && inFolder < mostRead; read = directory.readSync()) {
      const name = Buffer.from(read.name, 'latin1');
      const shown = name.toString('utf8');
      if (isFirstRoot && shown === uploadFolderName) continue;
      inFolder += 1;
      if (wanted !== '' && !comparable(shown).includes(wanted)) continue;
      total += 1;
      if (found.length >= mostEntries) continue;
      // While the storage's answer about the names is fresh, their facts cost no further question to it.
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
      // Two that look the same: in one order on every page.
      Buffer.compare(a.name, b.name),
  );
  return {names: found.map(({name}) => name), total, inFolder};
}

/** Small letters and big ones, composed and decomposed ones are the same to whoever searches. */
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

/** One entry of a held folder; null where it went away meanwhile. */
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
    if (errnoOf(thrown) === 'ENOENT') return null;
    throw thrown;
  }
  const leadsTo = target === null ? null : await endOfLink(location, folder, target);
  return entryOf(facts, {name: shown, path: pathOf([...folder.names, shown]), target, leadsTo, addressable});
}

/** What lies at the end of a link, gone to as every other path: within the roots, and with the user's own rights. */
async function endOfLink(location: Location, folder: HeldFolder, target: string): Promise<LinkEnd> {
  try {
    let names = linkTarget(folder.names, target);
    for (let links = 0; links < mostLinks; links += 1) {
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
