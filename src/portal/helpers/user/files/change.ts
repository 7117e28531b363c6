// Creates, moves and deletes entries as the user, always relative to an open directory and never through a symlink.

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
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {
  checkNewPath,
  isBelow,
  linkTarget,
  maxNameLength,
  type PathNames,
  parsePath,
  pathOf,
  rootHolding,
} from '../../../files/path-rules.ts';
import {enterFolder, findSpelled, type HeldFolder, type Location, openFolder, openParent} from './walk.ts';

/** The destination of a new entry: its directory, the name it will get, and any existing entry of that name. */
export type Target = {
  readonly folder: HeldFolder;
  /**
   * A new name is normalized to NFC. An existing name keeps its spelling, so that replacing it leaves only one file.
   */
  readonly name: string;
  readonly there: Stats | null;
};

/** Throws the errors of `openParent`, `name-unfit` and `path-reserved`. The caller must close the directory. */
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
 * Checks write access before a large upload starts. Throws `EACCES`, `EPERM` for another user's file in a sticky
 * directory, `path-exists` or `path-is-folder`.
 */
export function checkWritable({folder, there}: Target, overwrite: boolean): void {
  accessSync(folder.here, constants.W_OK | constants.X_OK);
  if (there === null) return;
  if (!overwrite) throw new WebRefusal('path-exists');
  if (there.isDirectory()) throw new WebRefusal('path-is-folder');
  // This repeats the kernel's check (inode(7), S_ISVTX), because no system call tests it without side effects.
  const {mode, uid} = statSync(folder.here);
  const isOwners = [0, uid, there.uid].includes(process.getuid?.() ?? 0);
  if ((mode & stickyBit) !== 0 && !isOwners) throw Object.assign(new Error('a sticky folder'), {code: 'EPERM'});
}

const maxAttempts = 1000;

/** Finds an unused name such as `results (2).tar.gz`. Resolves to the path itself if it does not exist. */
export async function freePath(location: Location, requested: string): Promise<{path: string}> {
  const {folder, name, there} = await openTarget(location, parsePath(requested));
  try {
    if (there === null) return {path: pathOf([...folder.names, name])};
    for (let number = 2; number < maxAttempts; number += 1) {
      const other = numbered(name.normalize('NFC'), number);
      if (findSpelled(folder, other) === null) return {path: pathOf([...folder.names, other])};
    }
    throw new WebRefusal('path-exists');
  } finally {
    await folder.close();
  }
}

/** Inserts the number before the extension and truncates the name if it would be too long. */
export function numbered(name: string, number: number): string {
  const last = path.extname(name);
  const stem = name.slice(0, name.length - last.length);
  const ending = stem.endsWith('.tar') && stem !== '.tar' ? `.tar${last}` : last;
  const mark = ` (${number})${ending}`;
  let letters = [...name.slice(0, name.length - ending.length)];
  while (Buffer.byteLength(letters.join('') + mark) > maxNameLength && letters.length > 1)
    letters = letters.slice(0, -1);
  return letters.join('').trimEnd() + mark;
}

/** Limits one request so that it finishes before a proxy times out. */
export const maxDeleted = 50_000;
const maxDepth = 128;

/**
 * Creates a directory. With `parents` it behaves like `mkdir -p`, which directory uploads rely on. Resolves to the path
 * in its existing spelling.
 */
export async function makeFolder(
  location: Location,
  requested: {readonly path: string; readonly parents: boolean},
): Promise<{path: string}> {
  const names = parsePath(requested.path);
  if (!requested.parents) return {path: pathOf(await makeOne(location, names, false))};
  const root = rootHolding(names, location.roots) ?? names;
  // This rejects paths outside the roots and reports a missing root.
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
        // Concurrent uploads of one tree race to create its directories.
        if (!mayExist || systemCode(thrown) !== 'EEXIST') throw thrown;
      });
      return path;
    }
  } finally {
    await folder.close();
  }
  if (!mayExist) throw new WebRefusal('path-exists');
  // A symlink to a directory is accepted. Anything else throws `not-a-folder`.
  const behind = await openFolder(location, path);
  await behind.close();
  return behind.names;
}

/**
 * Moves or renames like mv(1), with the user's permissions. Nothing is replaced without `overwrite`.
 */
export async function moveEntry(
  location: Location,
  requested: {readonly path: string; readonly to: string; readonly overwrite: boolean},
): Promise<{path: string}> {
  const from = await openParent(location, parsePath(requested.path));
  try {
    const to = await openDestination(location, from.folder.names, from.name, requested.to);
    try {
      const source = [...from.folder.names, from.name];
      const isItself = pathOf(source) === pathOf([...to.folder.names, to.name]);
      // Renaming an entry to itself normalizes it to NFC, which repairs names that came from macOS.
      const name = isItself ? to.asked.normalize('NFC') : to.name;
      const target = [...to.folder.names, name];
      if (pathOf(source) === pathOf(target)) return {path: pathOf(target)};
      if (isBelow(target, source)) throw new WebRefusal('folder-into-itself');
      const rename = requested.overwrite ? renameSync : renameNoReplace;
      rename(from.folder.at(from.name), to.folder.at(name));
      return {path: pathOf(target)};
    } finally {
      await to.folder.close();
    }
  } finally {
    await from.folder.close();
  }
}

/**
 * `to` is absolute, relative to the source's directory, or relative to the first root if it begins with `~/`. If it
 * ends with a slash or with dots, it names an existing directory, in which the entry keeps its name.
 */
export async function openDestination(
  location: Location,
  folder: PathNames,
  name: string,
  to: string,
): Promise<Target & {readonly asked: string}> {
  const [base, relative] = /^~(\/|$)/.test(to) ? [location.roots[0] ?? [], `./${to.slice(2)}`] : [folder, to];
  const names = parsePath(to.startsWith('/') ? to : pathOf(linkTarget(base, relative)));
  const into = /(^|\/)\.{0,2}$/.test(relative) ? [...names, name] : names;
  const target = await openTarget(location, into).catch((thrown: unknown) => {
    if (systemCode(thrown) !== 'ENOENT') throw thrown;
    throw new WebRefusal('destination-missing', {path: pathOf(into.slice(0, -1))}, {cause: thrown});
  });
  return {...target, asked: into.at(-1) ?? ''};
}

type Held = {readonly folder: HeldFolder; readonly name: string};

/**
 * Emulates renameat2 with RENAME_NOREPLACE, which Node lacks. It claims the name with an empty entry of the same type,
 * which fails if the name exists, and then replaces that entry. link(2) is no alternative, because
 * fs.protected_hardlinks makes it reject other users' files that rename(2) can move.
 */
export function renameNoReplace(source: string, target: string): void {
  const isFolder = lstatSync(source).isDirectory();
  try {
    if (isFolder) mkdirSync(target, 0o700);
    else closeSync(openSync(target, constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL, 0o600));
  } catch (thrown) {
    // A user who is out of space can still rename. Only a name created at this exact moment could be replaced.
    const isFull = ['ENOSPC', 'EDQUOT'].includes(systemCode(thrown) ?? '');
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
 * Moves a finished upload into place atomically. Without `overwrite` it uses link(2), which fails if the name exists. A
 * crash then leaves two names for a complete file, and never an empty file.
 */
export async function storeFile(from: Held, to: Target, overwrite: boolean): Promise<void> {
  const [source, target] = [from.folder.at(from.name), to.folder.at(to.name)];
  if (!overwrite) {
    await link(source, target);
    return unlink(source);
  }
  if (to.there?.isFile() === true) copyPermissions(source, to.there);
  return rename(source, target);
}

/**
 * Gives the new file the group and mode of the one it replaces. If the group cannot be kept, the new group gets only
 * the permissions that others had.
 */
function copyPermissions(source: string, old: Stats): void {
  let mode = old.mode & 0o777;
  try {
    if (lstatSync(source).gid !== old.gid) chownSync(source, -1, old.gid);
  } catch (thrown) {
    if (systemCode(thrown) !== 'EPERM') throw thrown;
    mode = (mode & 0o707) | ((mode & 0o007) << 3);
  }
  chmodSync(source, mode);
}

/** Deletes a file, a symlink or an empty directory. With `recursive` it also deletes a directory's contents. */
export async function deleteEntry(
  location: Location,
  requested: {readonly path: string; readonly recursive: boolean},
  signal: AbortSignal,
): Promise<{deleted: number}> {
  const {folder, name} = await openParent(location, parsePath(requested.path));
  try {
    const facts = await lstat(folder.at(name));
    if (!facts.isDirectory()) {
      await unlink(folder.at(name));
      return {deleted: 1};
    }
    if (!requested.recursive) {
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

/** Empties an open directory and closes it. Names are handled as bytes, because they may not be valid UTF-8. */
async function emptyFolder(folder: HeldFolder, count: Count, depth: number): Promise<void> {
  try {
    if (depth > maxDepth) throw new WebRefusal('delete-unfinished', {deleted: count.deleted});
    for await (const found of await opendir(folder.here, {encoding: 'latin1'})) {
      count.signal.throwIfAborted();
      if (count.deleted >= maxDeleted) throw new WebRefusal('delete-unfinished', {deleted: count.deleted});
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
