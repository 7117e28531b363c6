// Reads the metadata of the user's roots and of single entries.

import {type BigIntStats, lstatSync, readlinkSync} from 'node:fs';
import {systemCode} from '../../../../base/core/system-code.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {type Entry, entryOf} from '../../../files/entry.ts';
import {type PathNames, parsePath, pathOf} from '../../../files/path-rules.ts';
import {type Location, openFolder, openMount, openParent} from './walk.ts';

export type Root = {readonly path: string; readonly exists: boolean};

/** Lists the user's roots and whether each exists. */
export async function listRoots(location: Location): Promise<readonly Root[]> {
  // This throws if the first root's file system is not mounted, so that the user sees the cause.
  await (await openMount(location)).close();
  return Promise.all(
    location.roots.map(async (root) => {
      const folder = await openFolder(location, root).catch((thrown: unknown) => {
        // A further root may be on a file system that is down, which must not hide the others.
        const isUnmounted = thrown instanceof WebRefusal && thrown.refusal === 'storage-missing';
        if (isUnmounted || systemCode(thrown) === 'ENOENT') return null;
        throw thrown;
      });
      await folder?.close();
      return {path: pathOf(root), exists: folder !== null};
    }),
  );
}

/** Reads the metadata of one entry without following a symlink. */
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
