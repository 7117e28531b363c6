// The trash in the user's first root. An item is the deleted entry, renamed to an ID, with its former path in ID.json.
// That record is written before the entry arrives and removed before the entry is purged, so a listed item is complete.

import {randomBytes} from 'node:crypto';
import {lstatSync, renameSync} from 'node:fs';
import {mkdir, readdir, rm} from 'node:fs/promises';
import * as z from 'zod';
import {jsonOrUndefined} from '../../../../base/core/json.ts';
import {systemCode} from '../../../../base/core/system-code.ts';
import {writeDurably} from '../../../../base/system/write-durably.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {readUserFile} from '../../../apps/user-files.ts';
import {kindOf} from '../../../files/entry.ts';
import {parsePath, pathOf, trashFolderName} from '../../../files/path-rules.ts';
import {type Trash, trashIdSchema} from '../../../files/requests.ts';
import {makeFolder, numbered, renameNoReplace} from './change.ts';
import {removeTree} from './programs.ts';
import {enterFolder, findSpelled, type HeldFolder, type Location, openFolder, openParent} from './walk.ts';

const keptMs = 7 * 24 * 3_600_000;
/** Expired items are purged in passing, a part at each request. */
const sweepMs = 3000;
const purgeMs = 100_000;
const maxRecordBytes = 32 * 1024;

const recordSchema = z.object({version: z.literal(1), path: z.string()});
const deletedAtOf = (id: string): number => Number.parseInt(id, 10);

/** Resolves to undefined if there is no trash and `isCreated` is false. Listing must work on a full volume. */
async function inTrash<T>(
  location: Location,
  isCreated: boolean,
  use: (trash: HeldFolder) => Promise<T>,
): Promise<T | undefined> {
  const home = await openFolder(location, location.roots[0] ?? []);
  let trash: HeldFolder | undefined;
  try {
    if (lstatSync(home.at(trashFolderName), {throwIfNoEntry: false}) === undefined) {
      if (!isCreated) return undefined;
      await mkdir(home.at(trashFolderName), {mode: 0o700, recursive: true});
    }
    trash = await enterFolder(home, Buffer.from(trashFolderName));
    return await use(trash);
  } finally {
    await trash?.close();
    await home.close();
  }
}

export async function moveToTrash(location: Location, path: string, now: number): Promise<{readonly id: string}> {
  const {folder, name} = await openParent(location, parsePath(path));
  const id = `${now}-${randomBytes(4).toString('hex')}`;
  await inTrash(location, true, async (trash) => {
    const record: z.input<typeof recordSchema> = {version: 1, path: pathOf([...folder.names, name])};
    await writeDurably(trash.at(`${id}.json`), JSON.stringify(record));
    try {
      renameSync(folder.at(name), trash.at(id));
    } catch (thrown) {
      await rm(trash.at(`${id}.json`));
      throw thrown;
    }
  }).finally(() => folder.close());
  return {id};
}

/** The IDs, newest first. An item is `whole` if it has both its entry and its record. */
async function idsIn(trash: HeldFolder): Promise<{readonly all: readonly string[]; readonly whole: readonly string[]}> {
  const names = new Set(await readdir(trash.here));
  const ids = new Set([...names].map((name) => name.replace(/\.json$/, '')));
  const all = [...ids]
    .filter((id) => trashIdSchema.safeParse(id).success)
    .sort()
    .reverse();
  return {all, whole: all.filter((id) => names.has(id) && names.has(`${id}.json`))};
}

/** The user can edit the record. An item with a damaged one is restored into the first root, under its ID. */
async function formerPathOf(trash: HeldFolder, id: string): Promise<string> {
  const text = (await readUserFile(trash.at(`${id}.json`), maxRecordBytes))?.bytes?.toString('utf8');
  return recordSchema.safeParse(jsonOrUndefined(text ?? '')).data?.path ?? pathOf([...trash.names.slice(0, -1), id]);
}

export async function listTrash(
  location: Location,
  {offset, limit}: {readonly offset: number; readonly limit: number},
  now: number,
): Promise<Trash> {
  const listed = await inTrash(location, false, async (trash): Promise<Trash> => {
    const isExpired = (id: string): boolean => now - deletedAtOf(id) > keptMs;
    const {all, whole} = await idsIn(trash);
    await purge(trash, all.filter(isExpired), sweepMs).catch((thrown: unknown) => {
      // An item that cannot be deleted must not hide the others. Emptying the trash reports it.
      if (!(thrown instanceof WebRefusal)) throw thrown;
    });
    const kept = whole.filter((id) => !isExpired(id));
    const items: Trash['items'] = [];
    for (const id of kept.slice(offset, offset + limit)) {
      const facts = lstatSync(trash.at(id), {bigint: true, throwIfNoEntry: false});
      if (facts === undefined) continue;
      const [size, deletedAt] = [facts.isFile() ? Number(facts.size) : 0, new Date(deletedAtOf(id)).toISOString()];
      items.push({id, path: await formerPathOf(trash, id), kind: kindOf(facts), size, deletedAt});
    }
    return {items, total: kept.length};
  });
  return listed ?? {items: [], total: 0};
}

/** Creates missing directories again. If the name is taken, the entry gets a number. */
export async function restoreFromTrash(location: Location, id: string): Promise<{readonly path: string}> {
  const path = await inTrash(location, false, async (trash) => {
    if (!(await idsIn(trash)).whole.includes(id)) return undefined;
    const former = parsePath(await formerPathOf(trash, id));
    const {folder, name} = await openParent(location, former).catch(async (thrown: unknown) => {
      if (systemCode(thrown) !== 'ENOENT') throw thrown;
      await makeFolder(location, {path: pathOf(former.slice(0, -1)), parents: true});
      return openParent(location, former);
    });
    try {
      let free = name;
      for (let number = 2; findSpelled(folder, free) !== null; number += 1) free = numbered(name, number);
      renameNoReplace(trash.at(id), folder.at(free));
      await rm(trash.at(`${id}.json`), {force: true});
      return pathOf([...folder.names, free]);
    } finally {
      await folder.close();
    }
  });
  if (path === undefined) throw new WebRefusal('path-missing');
  return {path};
}

/** Deletes one item permanently, or all items if `id` is null. */
export async function purgeTrash(location: Location, id: string | null): Promise<null> {
  const isDone = await inTrash(location, false, async (trash) =>
    purge(trash, id === null ? (await idsIn(trash)).all : [id], purgeMs),
  );
  if (isDone === false) throw new WebRefusal('purge-unfinished');
  return null;
}

/** Resolves to false if the time ran out. An item that fails does not stop the others. */
async function purge(trash: HeldFolder, ids: readonly string[], ms: number): Promise<boolean> {
  const endsAt = performance.now() + ms;
  const failures: unknown[] = [];
  for (const id of ids) {
    if (performance.now() >= endsAt) return false;
    await rm(trash.at(`${id}.json`), {force: true});
    const isFolder = lstatSync(trash.at(id), {throwIfNoEntry: false})?.isDirectory() === true;
    const removal = isFolder
      ? removeTree(pathOf([...trash.names, id]), endsAt - performance.now())
      : rm(trash.at(id), {force: true});
    if ((await removal.catch((thrown: unknown) => failures.push(thrown))) === false) return false;
  }
  if (failures.length > 0) throw failures[0];
  return true;
}
