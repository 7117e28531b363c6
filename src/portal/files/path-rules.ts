// Pure rules for the syntax of paths and for new file names. What a path resolves to is decided in
// helpers/user/files/walk.ts.

import {sessionsDirectoryName} from '../../base/core/web/apps.ts';
import {WebRefusal} from '../app/web-refusal.ts';

/** The components of an absolute path. None is empty, `.` or `..`. */
export type PathNames = readonly string[];

const maxPathLength = 4096;
export const maxNameLength = 255;

/** Splits an absolute path. Throws `path-malformed` or `name-too-long`. `%2f` is not decoded here. */
export function parsePath(text: string): PathNames {
  const trimmed = text.length > 1 ? text.replace(/\/$/, '') : text;
  if (!trimmed.startsWith('/') || trimmed.includes('\0') || !trimmed.isWellFormed())
    throw new WebRefusal('path-malformed');
  if (Buffer.byteLength(trimmed) > maxPathLength) throw new WebRefusal('path-malformed');
  if (trimmed === '/') return [];
  const names = trimmed.slice(1).split('/');
  for (const name of names) {
    if (name === '' || name === '.' || name === '..') throw new WebRefusal('path-malformed');
    if (Buffer.byteLength(name) > maxNameLength) throw new WebRefusal('name-too-long');
  }
  return names;
}

export function pathOf(names: PathNames): string {
  return `/${names.join('/')}`;
}

/**
 * Control characters, line and paragraph separators, and characters that reorder or hide text (as in
 * transport/output.ts).
 */
const invalidName =
  /[\x00-\x1f\x7f-\x9f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffd\u{e0000}-\u{e007f}]/u;

/**
 * Throws `name-unfit` for a name that would be misleading in a listing. This applies only to new names: an existing
 * file can be listed, read, renamed and deleted whatever its name.
 */
function checkNewName(name: string): void {
  if (invalidName.test(name) || name.trim() !== name) throw new WebRefusal('name-unfit');
}

/**
 * The spellings under which a name may be stored: as given, composed (NFC, from Windows and Linux) and decomposed (NFD,
 * from macOS). They look the same but are different names to the kernel (Unicode Standard Annex 15). A spelling that is
 * too long for a file name is omitted.
 */
export function spellingsOf(name: string): readonly string[] {
  const others = [name.normalize('NFC'), name.normalize('NFD')];
  return [...new Set([name, ...others.filter((one) => Buffer.byteLength(one) <= maxNameLength)])];
}

export const uploadFolderName = '.hpcha-uploads';
export const trashFolderName = '.hpcha-trash';
/** The portal's own directories in a user's first root. It deletes files in them, so they are hidden and reserved. */
export const internalFolderNames: readonly string[] = [uploadFolderName, trashFolderName, sessionsDirectoryName];

/**
 * Checks a path that is about to be created, after the links in its directory have been resolved. Throws `name-unfit`
 * or `path-reserved`.
 */
export function checkNewPath(folder: PathNames, name: string): void {
  checkNewName(name);
  if ([...folder, name].some((each) => internalFolderNames.includes(each))) throw new WebRefusal('path-reserved');
}

/** Whether `names` is `root` or is below it. */
export function isBelow(names: PathNames, root: PathNames): boolean {
  return root.length <= names.length && root.every((name, at) => names[at] === name);
}

/** A user's root directories: the configured patterns, such as `home/{user}`. A relative one lies below the mount. */
export function rootsOf(mount: string, patterns: readonly string[], user: string): readonly PathNames[] {
  const base = mount.split('/').filter((name) => name !== '');
  return patterns.map((pattern) => {
    const names = pattern
      .replaceAll('{user}', user)
      .split('/')
      .filter((name) => name !== '');
    if (names.some((name) => name === '.' || name === '..')) throw new WebRefusal('path-malformed');
    return pattern.startsWith('/') ? names : [...base, ...names];
  });
}

/** The deepest root that contains `names`, or undefined if none does. */
export function rootHolding(names: PathNames, roots: readonly PathNames[]): PathNames | undefined {
  return roots.filter((root) => isBelow(names, root)).sort((a, b) => b.length - a.length)[0];
}

/**
 * Resolves the target of a symbolic link in `folder` lexically. The caller walks the result again from the root without
 * following links, so a misleading target grants no further access.
 */
export function linkTarget(folder: PathNames, target: string): PathNames {
  const names = target.startsWith('/') ? [] : [...folder];
  for (const name of target.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names;
}

/** How long an unfinished upload is kept after its last chunk. A week covers a weekend and a holiday. */
export const uploadLifeMs = 7 * 24 * 60 * 60 * 1000;
