// Finds the entries below a directory whose names contain a text. It follows no symbolic link.

import {lstatSync, readlinkSync} from 'node:fs';
import {runProcess} from '../../../../base/system/run-process.ts';
import {type Entry, entryOf} from '../../../files/entry.ts';
import {internalFolderNames, parsePath, pathOf, spellingsOf} from '../../../files/path-rules.ts';
import {inCleanEnvironment} from './programs.ts';
import {type Location, openFolder} from './walk.ts';

const maxResults = 200;
const searchMs = 15_000;

/** The name of an entry is its path below the directory. Without `isComplete`, there may be more. */
export async function searchBelow(
  location: Location,
  requested: {readonly path: string; readonly text: string},
): Promise<{readonly entries: readonly Entry[]; readonly isComplete: boolean}> {
  if (requested.text.includes('\0')) return {entries: [], isComplete: true};
  const folder = await openFolder(location, parsePath(requested.path));
  await folder.close();
  const path = pathOf(folder.names);
  const anyOf = (test: string, patterns: readonly string[]): readonly string[] =>
    patterns.flatMap((pattern) => ['-o', test, pattern]).slice(1);
  const patterns = spellingsOf(requested.text).map((text) => `*${text.replace(/[\\*?[\]]/g, '\\$&')}*`);
  const find = [
    // Without stdbuf, the matches would be lost in the buffer when the time runs out.
    ...['stdbuf', '-o0', 'find', path, '-mindepth', '1', '(', ...anyOf('-name', internalFolderNames), ')', '-prune'],
    ...['-o', '(', ...anyOf('-iname', patterns), ')', '-printf', '%P\\0'],
  ];
  const {stdout, failed} = await runProcess(inCleanEnvironment(find), {
    timeout: searchMs,
    maxBuffer: 128 * 1024,
    encoding: 'latin1',
    stripFinalNewline: false,
  });
  const found = stdout.split('\0').slice(0, -1).sort();
  return {
    entries: found.slice(0, maxResults).flatMap((below) => entryBelow(path, Buffer.from(below, 'latin1')) ?? []),
    isComplete: !failed && found.length <= maxResults,
  };
}

/** Returns undefined if the entry has been removed in the meantime. */
function entryBelow(folder: string, below: Buffer): Entry | undefined {
  const at = Buffer.concat([Buffer.from(`${folder}/`), below]);
  const name = below.toString('utf8');
  const facts = lstatSync(at, {bigint: true, throwIfNoEntry: false});
  if (facts === undefined) return undefined;
  const target = facts.isSymbolicLink() ? readlinkSync(at) : null;
  const addressable = Buffer.from(name).equals(below);
  return entryOf(facts, {name, path: `${folder}/${name}`, target, leadsTo: null, addressable});
}
