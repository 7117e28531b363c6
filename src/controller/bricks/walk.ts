// Walks several copies of the volume side by side.

import type {Stats} from 'node:fs';
import {lstat, readdir} from 'node:fs/promises';
import {systemCode} from '../../base/core/system-code.ts';
import type {Brick} from './replica-set.ts';

/** A brick, and the directory in which its files can be read here. */
export type Copy = {readonly brick: Brick; readonly root: string};

export type Version = Pick<Stats, 'mode' | 'uid' | 'gid' | 'size' | 'ctimeMs' | 'mtimeMs'>;

/**
 * One name, with its version on each copy. The path starts at the volume's root, which is the empty string. Names need
 * not be UTF-8, so each character of a path stands for one byte.
 */
export type Entry = {
  readonly path: string;
  readonly versions: readonly (Version | undefined)[];
  /** Whether this is a directory whose copies contain different names. */
  readonly namesDiffer: boolean;
};

export function pathIn(root: string, path: string): Buffer {
  return Buffer.concat([Buffer.from(root), Buffer.from(path === '' ? '/.' : path, 'latin1')]);
}

/** Users choose file names, so control characters never reach a terminal or a log. */
export function printable(path: string): string {
  return Buffer.from(path, 'latin1')
    .toString()
    .replaceAll(/\p{Cc}/gu, '?');
}

const typeBits = 0o170000;
export const isDirectory = (version?: Version): boolean => ((version?.mode ?? 0) & typeBits) === 0o040000;
export const isFile = (version?: Version): boolean => ((version?.mode ?? 0) & typeBits) === 0o100000;

export function typesDiffer({versions}: Entry): boolean {
  return new Set(versions.flatMap((version) => (version === undefined ? [] : version.mode & typeBits))).size > 1;
}

/** Users delete and replace entries during a walk, and can nest directories deeper than a path can reach. */
const absentCodes: readonly unknown[] = ['ENOENT', 'ESTALE', 'ENOTDIR', 'ELOOP', 'ENAMETOOLONG'];

export async function unlessAbsent<T>(attempt: Promise<T>): Promise<T | undefined> {
  try {
    return await attempt;
  } catch (thrown) {
    if (absentCodes.includes(systemCode(thrown))) return undefined;
    throw thrown;
  }
}

export function versionsOf(copies: readonly Copy[], path: string): Promise<Entry['versions']> {
  return Promise.all(copies.map(({root}) => unlessAbsent(lstat(pathIn(root, path)))));
}

export const concurrentNames = 64;

/** Yields every entry that any copy has, parents first. */
export async function* walk(copies: readonly Copy[]): AsyncGenerator<Entry> {
  const directories = [{path: '', versions: await versionsOf(copies, '')}];
  for (let next = directories.pop(); next !== undefined; next = directories.pop()) {
    const {path, versions} = next;
    const listings = await Promise.all(
      copies.map(({root}, index) => (isDirectory(versions[index]) ? namesIn(root, path) : [])),
    );
    const names = [...new Set(listings.flat())];
    yield {path, versions, namesDiffer: listings.some(({length}) => length !== names.length)};
    for (let start = 0; start < names.length; start += concurrentNames) {
      const paths = names.slice(start, start + concurrentNames).map((name) => `${path}/${name}`);
      const children = await Promise.all(
        paths.map(async (child) => {
          // Below a symbolic link, a path would lead out of that copy.
          const found = await versionsOf(copies, child);
          return {path: child, versions: found.map((each, index) => (isDirectory(versions[index]) ? each : undefined))};
        }),
      );
      for (const child of children) {
        if (child.versions.some(isDirectory)) directories.push(child);
        else yield {...child, namesDiffer: false};
      }
    }
  }
}

/** Gluster's own directories at the root differ from brick to brick. */
const internalName = /^\.glusterfs(-anonymous-inode-.*)?$/;

export async function namesIn(root: string, path: string): Promise<readonly string[]> {
  const names = (await unlessAbsent(readdir(pathIn(root, path), 'latin1'))) ?? [];
  return path === '' ? names.filter((name) => !internalName.test(name)) : names;
}

/** Groups the entries that pass the test, so that one process can read the attributes of many. */
export async function* inBatches(
  entries: AsyncIterable<Entry>,
  isWanted: (entry: Entry) => boolean | Promise<boolean>,
): AsyncGenerator<readonly Entry[]> {
  let batch: Entry[] = [];
  for await (const entry of entries) {
    if (await isWanted(entry)) batch.push(entry);
    if (batch.length < 500) continue;
    yield batch;
    batch = [];
  }
  if (batch.length > 0) yield batch;
}
