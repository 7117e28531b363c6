// Changes folders as the user: makes, moves and deletes, always from a held folder and never through a link.

import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  lstatSync,
  mkdirSync,
  openSync,
  renameSync,
  rmdirSync,
  type Stats,
  statSync,
  unlinkSync,
} from 'node:fs';
import {link, lstat, mkdir, opendir, rename, rmdir, unlink} from 'node:fs/promises';
import path from 'node:path';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {
  checkNewPath,
  isBelow,
  longestName,
  type PathNames,
  parsePath,
  pathOf,
  rootHolding,
} from '../../../files/path-rules.ts';
import {enterFolder, errnoOf, findSpelled, type HeldFolder, type Location, openFolder, openParent} from './walk.ts';

// Where something new gets its name: the folder, the name as it will lie there, and what lies there already.

export type Target = {
  readonly folder: HeldFolder;
  /** Composed (NFC) where it is new; as it lies there where something of that name does, so that replacing leaves one file. */
  readonly name: string;
  readonly there: Stats | null;
};

/** Throws what `openParent` throws, and `name-unfit`, `path-reserved`. The folder must be closed. */
export async function openTarget(location: Location, names: PathNames): Promise<Target> {
  const {folder, name} = await openParent(location, names, 'alike');
  try {
    const found = findSpelled(folder, name);
    const target = {folder, name: found?.name ?? name.normalize('NFC'), there: found?.facts ?? null};
    checkNewPath(folder.names, target.name);
    return target;
  } catch (thrown) {
    await folder.close();
    throw thrown;
  }
}

const stickyBit = 0o1000;

/**
 * Throws where the user may not put a file there, so that this is known before gigabytes have been sent: `EACCES` from the kernel,
 * `EPERM` for somebody else's file in a sticky folder, `path-exists`, and `path-is-folder`.
 */
export function checkMayStore({folder, there}: Target, overwrite: boolean): void {
  accessSync(folder.here, constants.W_OK | constants.X_OK);
  if (there === null) return;
  if (!overwrite) throw new WebRefusal('path-exists');
  if (there.isDirectory()) throw new WebRefusal('path-is-folder');
  // As the kernel will decide it (inode(7), S_ISVTX): there is no call that asks without doing.
  const {mode, uid} = statSync(folder.here);
  const isOwners = [0, uid, there.uid].includes(process.getuid?.() ?? 0);
  if ((mode & stickyBit) !== 0 && !isOwners) throw Object.assign(new Error('a sticky folder'), {code: 'EPERM'});
}

const mostTried = 1000;

/** A name beside the one that is taken: `results (2).tar.gz`. Resolves to the path itself where nothing lies there. */
export async function freePath(location: Location, asked: string): Promise<{path: string}> {
  const {folder, name, there} = await openTarget(location, parsePath(asked));
  try {
    if (there === null) return {path: pathOf([...folder.names, name])};
    for (let number = 2; number < mostTried; number += 1) {
      const other = numbered(name.normalize('NFC'), number);
      if (findSpelled(folder, other) === null) return {path: pathOf([...folder.names, other])};
    }
    throw new WebRefusal('path-exists');
  } finally {
    await folder.close();
  }
}

/** The number goes before the ending; the name is cut where it would be too long. */
export function numbered(name: string, number: number): string {
  const last = path.extname(name);
  const stem = name.slice(0, name.length - last.length);
  const ending = stem.endsWith('.tar') && stem !== '.tar' ? `.tar${last}` : last;
  const mark = ` (${number})${ending}`;
  let letters = [...name.slice(0, name.length - ending.length)];
  while (Buffer.byteLength(letters.join('') + mark) > longestName && letters.length > 1) letters = letters.slice(0, -1);
  return letters.join('').trimEnd() + mark;
}

/** One request deletes at most so many entries: it must end before a proxy gives it up. */
export const mostDeleted = 50_000;
const deepest = 128;

/**
 * Makes a folder. With `parents` those above it too, and one that is there is no error (`mkdir -p`): how a tree is uploaded. Resolves to
 * where it lies, which is the existing spelling of its name.
 */
export async function makeFolder(
  location: Location,
  asked: {readonly path: string; readonly parents: boolean},
): Promise<{path: string}> {
  const names = parsePath(asked.path);
  if (!asked.parents) return {path: pathOf(await makeOne(location, names, false))};
  const root = rootHolding(names, location.roots) ?? names;
  // Refuses what lies outside, and says so where not even the root is there.
  await (await openFolder(location, root)).close();
  let made: PathNames = root;
  for (const name of names.slice(root.length)) made = await makeOne(location, [...made, name], true);
  return {path: pathOf(made)};
}

async function makeOne(location: Location, names: PathNames, mayExist: boolean): Promise<PathNames> {
  const {folder, name, there} = await openTarget(location, names);
  const path = [...folder.names, name];
  try {
    if (there === null) {
      await mkdir(folder.at(name)).catch((thrown: unknown) => {
        // Two uploads of one tree make its folders side by side.
        if (!mayExist || errnoOf(thrown) !== 'EEXIST') throw thrown;
      });
      return path;
    }
  } finally {
    await folder.close();
  }
  if (!mayExist) throw new WebRefusal('path-exists');
  // A link may lead to a folder; anything else throws `not-a-folder`.
  const behind = await openFolder(location, path);
  await behind.close();
  return behind.names;
}

/**
 * Moves or renames, as mv(1) would with the user's rights. `to` without a slash at its beginning lies beside the source; with one at its
 * end, and where that folder is there, the source goes into it. Without `overwrite` nothing is replaced.
 */
export async function moveEntry(
  location: Location,
  asked: {readonly path: string; readonly to: string; readonly overwrite: boolean},
): Promise<{path: string}> {
  const from = await openParent(location, parsePath(asked.path));
  try {
    const to = await openDestination(location, from, asked.to);
    try {
      const source = [...from.folder.names, from.name];
      const isItself = pathOf(source) === pathOf([...to.folder.names, to.name]);
      // The same name composed anew is the way to make a name from a Mac an ordinary one.
      const name = isItself ? to.asked.normalize('NFC') : to.name;
      const target = [...to.folder.names, name];
      if (pathOf(source) === pathOf(target)) return {path: pathOf(target)};
      if (isBelow(target, source)) throw new WebRefusal('folder-into-itself');
      const rename = asked.overwrite ? renameSync : renameFree;
      rename(from.folder.at(from.name), to.folder.at(name));
      return {path: pathOf(target)};
    } finally {
      await to.folder.close();
    }
  } finally {
    await from.folder.close();
  }
}

async function openDestination(location: Location, from: Held, to: string): Promise<Target & {readonly asked: string}> {
  const names = parsePath(to.startsWith('/') ? to : `${pathOf(from.folder.names)}/${to}`);
  const into = to.endsWith('/') ? [...names, from.name] : names;
  const target = await openTarget(location, into).catch((thrown: unknown) => {
    // `mv folder new/` names a folder that is not there yet.
    if (into === names || errnoOf(thrown) !== 'ENOENT') throw thrown;
    return openTarget(location, names);
  });
  return {...target, asked: into.at(-1) ?? ''};
}

type Held = {readonly folder: HeldFolder; readonly name: string};

/**
 * rename(2) that replaces nothing, which Node lacks (renameat2): the name is taken first by something empty of the same kind, which fails
 * where there is something, and that is replaced. link(2) would refuse files of others that rename(2) moves (fs.protected_hardlinks).
 */
function renameFree(source: string, target: string): void {
  const isFolder = lstatSync(source).isDirectory();
  try {
    if (isFolder) mkdirSync(target, 0o700);
    else closeSync(openSync(target, constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL, 0o600));
  } catch (thrown) {
    // Who is out of room can still rename: then only a name that appears in this very instant would be replaced.
    const isFull = ['ENOSPC', 'EDQUOT'].includes(errnoOf(thrown) ?? '');
    if (!isFull || lstatSync(target, {throwIfNoEntry: false}) !== undefined) throw thrown;
    renameSync(source, target);
    return;
  }
  const {ino} = lstatSync(target, {bigint: true});
  try {
    renameSync(source, target);
  } catch (thrown) {
    const isOurs = lstatSync(target, {bigint: true, throwIfNoEntry: false})?.ino === ino;
    if (isOurs && isFolder) rmdirSync(target);
    else if (isOurs) unlinkSync(target);
    throw thrown;
  }
}

/**
 * Gives a finished upload its name: the old file stays until this one takes its place at once. Without `overwrite` by link(2), which
 * fails where there is something, so that a crash leaves two names of a whole file and never an empty one.
 */
export async function storeFile(from: Held, to: Target, overwrite: boolean): Promise<void> {
  const [source, target] = [from.folder.at(from.name), to.folder.at(to.name)];
  if (!overwrite) {
    await link(source, target);
    return unlink(source);
  }
  if (to.there?.isFile() === true) keepRights(source, to.there);
  return rename(source, target);
}

/**
 * A new version of a program, a group's file or a private one is open to the same people as the old one. Where the group cannot be kept,
 * the new one gets no more than everybody had.
 */
function keepRights(source: string, old: Stats): void {
  let mode = old.mode & 0o777;
  try {
    if (lstatSync(source).gid !== old.gid) chownSync(source, -1, old.gid);
  } catch (thrown) {
    if (errnoOf(thrown) !== 'EPERM') throw thrown;
    mode = (mode & 0o707) | ((mode & 0o007) << 3);
  }
  chmodSync(source, mode);
}

/** Deletes a file, a link itself, an empty folder, or with `recursive` a folder and all that is in it. */
export async function deleteEntry(
  location: Location,
  asked: {readonly path: string; readonly recursive: boolean},
  signal: AbortSignal,
): Promise<{deleted: number}> {
  const {folder, name} = await openParent(location, parsePath(asked.path));
  try {
    const facts = await lstat(folder.at(name));
    if (!facts.isDirectory()) {
      await unlink(folder.at(name));
      return {deleted: 1};
    }
    if (!asked.recursive) {
      await rmdir(folder.at(name));
      return {deleted: 1};
    }
    const inside = await enterFolder(folder, Buffer.from(name));
    const count = {deleted: 0, signal};
    await emptyFolder(inside, count, 0);
    await rmdir(folder.at(name));
    return {deleted: count.deleted + 1};
  } finally {
    await folder.close();
  }
}

type Count = {deleted: number; readonly signal: AbortSignal};

/** Deletes what is in a held folder and closes it. Names are bytes: one need not be UTF-8 to be deleted. */
async function emptyFolder(folder: HeldFolder, count: Count, depth: number): Promise<void> {
  try {
    if (depth > deepest) throw new WebRefusal('delete-unfinished', {deleted: count.deleted});
    for await (const found of await opendir(folder.here, {encoding: 'latin1'})) {
      count.signal.throwIfAborted();
      if (count.deleted >= mostDeleted) throw new WebRefusal('delete-unfinished', {deleted: count.deleted});
      const name = Buffer.from(found.name, 'latin1');
      const at = folder.atBytes(name);
      if ((await lstat(at)).isDirectory()) {
        await emptyFolder(await enterFolder(folder, name), count, depth + 1);
        await rmdir(at);
      } else await unlink(at);
      count.deleted += 1;
    }
  } finally {
    await folder.close();
  }
}
