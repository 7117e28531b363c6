// Resolves a path one open directory at a time, so that no symlink or race can escape the user's roots.

import {closeSync, constants, fstatSync, lstatSync, openSync, readlinkSync, type Stats, statSync} from 'node:fs';
import path from 'node:path';
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {
  isBelow,
  linkTarget,
  type PathNames,
  parsePath,
  pathOf,
  rootHolding,
  spellingsOf,
} from '../../../files/path-rules.ts';

/** Linux's O_PATH (asm-generic/fcntl.h), which Node does not export. It opens a directory without read permission. */
const holdOnly = 0o10000000;
const folderFlags = holdOnly | constants.O_DIRECTORY | constants.O_NOFOLLOW;
/** The kernel has the same limit (path_resolution(7)). */
const maxLinks = 40;

/** The area a user may access: the mounts and the roots below them. `mustBeMounted` is false only in tests. */
export type Location = {
  readonly mount: string;
  readonly otherMounts?: readonly string[] | undefined;
  readonly roots: readonly PathNames[];
  readonly node: string;
  readonly mustBeMounted: boolean;
};

/**
 * An open directory. Paths from `at` are resolved relative to its descriptor, even if the directory has been moved.
 *
 * The calls are synchronous. The process serves one request of one user, so it blocks no one else, and listing twenty
 * files takes a third of the CPU time and half the latency (docs/development/measurements.md#speed).
 */
export class HeldFolder {
  readonly names: PathNames;
  readonly #fd: number;
  #isOpen = true;

  constructor(names: PathNames, fd: number) {
    this.names = names;
    this.#fd = fd;
  }

  /** /proc/self/fd/N refers to the open directory rather than its path (proc(5)). This emulates openat(2). */
  get here(): string {
    return `/proc/self/fd/${this.#fd}`;
  }

  at(name: string): string {
    return `${this.here}/${name}`;
  }

  /** Like `at`, for a name that may not be valid UTF-8. */
  atBytes(name: Buffer): Buffer {
    return Buffer.concat([Buffer.from(`${this.here}/`), name]);
  }

  /** A second call does nothing, because the descriptor may have been reused. */
  async close(): Promise<void> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    closeSync(this.#fd);
  }
}

/**
 * Opens the mount point above a root. Throws `storage-missing` if nothing is mounted, since writes would go to the local
 * disk.
 */
export async function openMount(location: Location, root: PathNames = location.roots[0] ?? []): Promise<HeldFolder> {
  const mounts = [location.mount, ...(location.otherMounts ?? [])].map(parsePath);
  const names = rootHolding(root, mounts) ?? parsePath(location.mount);
  const mount = pathOf(names);
  const missing = (cause?: unknown): WebRefusal =>
    new WebRefusal('storage-missing', {node: location.node, mount}, cause === undefined ? {} : {cause});
  let fd: number;
  try {
    fd = openSync(mount, holdOnly | constants.O_DIRECTORY);
  } catch (cause) {
    throw missing(cause);
  }
  const folder = new HeldFolder(names, fd);
  try {
    if (location.mustBeMounted && fstatSync(fd).dev === statSync(path.dirname(mount)).dev) throw missing();
    return folder;
  } catch (thrown) {
    await folder.close();
    throw thrown;
  }
}

/** Whether path components must match exactly, or may fall back to another Unicode normalization. */
export type Spelling = 'exact' | 'alike';

/** Opens a subdirectory. Returns null if `name` is a symlink. */
async function enter(folder: HeldFolder, name: string): Promise<HeldFolder | null> {
  try {
    return new HeldFolder([...folder.names, name], openSync(folder.at(name), folderFlags));
  } catch (thrown) {
    if (systemCode(thrown) !== 'ENOTDIR' && systemCode(thrown) !== 'ELOOP') throw thrown;
    if (lstatSync(folder.at(name)).isSymbolicLink()) return null;
    throw new WebRefusal('not-a-folder', {}, {cause: thrown});
  }
}

/**
 * Finds the entry with this name or an equivalent spelling (see `spellingsOf`). Use it only for destinations. Reads,
 * moves and deletes use the exact name, so that a retried request never affects the other entry.
 */
export function findSpelled(folder: HeldFolder, name: string): {readonly name: string; readonly facts: Stats} | null {
  for (const spelled of spellingsOf(name)) {
    const facts = lstatSync(folder.at(spelled), {throwIfNoEntry: false});
    if (facts !== undefined) return {name: spelled, facts};
  }
  return null;
}

/** Opens a subdirectory by its exact bytes. A symlink fails with `ENOTDIR`. */
export async function enterFolder(folder: HeldFolder, name: Buffer): Promise<HeldFolder> {
  return new HeldFolder([...folder.names, name.toString('utf8')], openSync(folder.atBytes(name), folderFlags));
}

export function outside(location: Location): WebRefusal {
  return new WebRefusal('path-outside', {roots: location.roots.map(pathOf).join(', ')});
}

/**
 * Opens a directory. At a symlink the walk restarts from the root with the link's target, so the result is always
 * reached from a root through real directories. Throws `path-outside`, `not-a-folder` or `too-many-links`.
 */
export async function openFolder(
  location: Location,
  wanted: PathNames,
  spelling: Spelling = 'exact',
): Promise<HeldFolder> {
  let names = wanted;
  for (let links = 0; links <= maxLinks; links += 1) {
    const reached = await walk(location, names, spelling);
    if (reached instanceof HeldFolder) {
      await checkNotMoved(location, reached);
      return reached;
    }
    names = reached;
  }
  throw new WebRefusal('too-many-links');
}

/** Walks once from the root. Returns the directory, or the path to try next if it met a symlink. */
async function walk(location: Location, names: PathNames, spelling: Spelling): Promise<HeldFolder | PathNames> {
  const root = rootHolding(names, location.roots);
  if (root === undefined) throw outside(location);
  let folder = await openMount(location, root);
  try {
    for (const [at, requested] of names.entries()) {
      if (at < folder.names.length) continue;
      // Alternative spellings apply only below the root.
      const isAlike = spelling === 'alike' && at >= root.length && spellingsOf(requested).length > 1;
      const name = isAlike ? (findSpelled(folder, requested)?.name ?? requested) : requested;
      const next = await enter(folder, name);
      if (next === null) {
        // The path down to the root must not contain symlinks.
        if (at < root.length) throw outside(location);
        const target = readlinkSync(folder.at(name));
        const rest = names.slice(at + 1);
        const elsewhere = [...linkTarget(folder.names, target), ...rest];
        await folder.close();
        return elsewhere;
      }
      await folder.close();
      folder = next;
    }
    return folder;
  } catch (thrown) {
    await folder.close();
    throw thrown;
  }
}

/** Detects a directory that was moved during the walk. The kernel reports its current path (proc(5)). */
export async function checkNotMoved(location: Location, folder: HeldFolder): Promise<void> {
  const now = readlinkSync(folder.here);
  const names = now.split('/').filter((name) => name !== '');
  if (now === pathOf(folder.names) && location.roots.some((root) => isBelow(names, root))) return;
  await folder.close();
  throw new WebRefusal('path-moved');
}

/** Opens the parent directory and returns it with the last component. Throws `root-protected` for a root. */
export async function openParent(
  location: Location,
  names: PathNames,
  spelling: Spelling = 'exact',
): Promise<{folder: HeldFolder; name: string}> {
  const name = names.at(-1);
  if (rootHolding(names, location.roots) === undefined) throw outside(location);
  if (name === undefined || location.roots.some((root) => isBelow(root, names))) throw new WebRefusal('root-protected');
  return {folder: await openFolder(location, names.slice(0, -1), spelling), name};
}
