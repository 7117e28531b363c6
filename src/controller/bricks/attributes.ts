// Reads and writes Gluster's extended attributes with getfattr and setfattr, many entries at a time.

import {stat} from 'node:fs/promises';
import {runProcess} from '../../base/system/run-process.ts';
import type {Accusations, Pending} from './decide.ts';
import {type Copy, pathIn, unlessAbsent} from './walk.ts';

/** An entry that does not exist is left out of a result, and is not changed. */
export type Attributes = {
  gfids(copy: Copy, paths: readonly string[]): Promise<ReadonlyMap<string, string>>;
  accusations(copy: Copy, gfids: readonly string[]): Promise<ReadonlyMap<string, Accusations>>;
  accuse(copy: Copy, accusedId: string, byGfid: ReadonlyMap<string, Pending>): Promise<void>;
};

const prefix = 'trusted.afr.';

/** A brick's own directory and a view of it give access to a GFID in different ways. */
const isView = ({brick, root}: Copy): boolean => root !== brick.path;

export function handleOf(copy: Copy, gfid: string): string {
  return isView(copy) ? `/.gfid/${gfid}` : `/.glusterfs/${gfid.slice(0, 2)}/${gfid.slice(2, 4)}/${gfid}`;
}

export const brickAttributes: Attributes = {
  async gfids(copy, paths) {
    const name = isView(copy) ? 'glusterfs.gfid' : 'trusted.gfid';
    const found = await getfattr(copy, paths, ['--no-dereference', '--name', name]);
    return new Map(
      paths.flatMap((path) => {
        const hex = found(path)?.get(name);
        return hex === undefined ? [] : [[path, hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')] as const];
      }),
    );
  },

  async accusations(copy, gfids) {
    const handles = gfids.map((gfid) => handleOf(copy, gfid));
    // getfattr prints nothing for an entry without accusations, just as for one that is absent.
    const stats = await Promise.all(handles.map((handle) => unlessAbsent(stat(pathIn(copy.root, handle)))));
    const found = await getfattr(copy, handles, ['--dump', '--match', '^trusted\\.afr\\.']);
    const present = gfids.filter((_gfid, index) => stats[index] !== undefined);
    return new Map(present.map((gfid) => [gfid, parseAccusations(found(handleOf(copy, gfid)) ?? new Map())]));
  },

  async accuse(copy, accusedId, byGfid) {
    if (byGfid.size === 0) return;
    const dump = [...byGfid].map(([gfid, {data, metadata, entry}]) => {
      const hex = [data, metadata, entry].map((count) => count.toString(16).padStart(8, '0')).join('');
      return `# file: ${copy.root}${handleOf(copy, gfid)}\n${prefix}${accusedId}=0x${hex}\n\n`;
    });
    await run('setfattr', ['--restore=-'], Buffer.from(dump.join('')));
  },
};

function parseAccusations(values: ReadonlyMap<string, string>): Accusations {
  return new Map(
    [...values]
      .filter(([name]) => name.startsWith(prefix))
      .map(([name, hex]) => {
        const count = (index: number): number => Number.parseInt(hex.slice(8 * index, 8 * index + 8), 16);
        return [name.slice(prefix.length), {data: count(0), metadata: count(1), entry: count(2)}];
      }),
  );
}

async function getfattr({root}: Copy, paths: readonly string[], options: readonly string[]) {
  const input = Buffer.concat(paths.flatMap((path) => [pathIn(root, path), Buffer.of(0)]));
  const found = parseDump(await run('xargs', ['-0r', 'getfattr', '--absolute-names', '-e', 'hex', ...options], input));
  return (path: string) => found.get(pathIn(root, path).toString('latin1'));
}

/** Parses the output of `getfattr -e hex` into the values of each file, without `0x`. */
export function parseDump(text: string): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const files = new Map<string, Map<string, string>>();
  let values = new Map<string, string>();
  for (const line of text.split('\n')) {
    if (line.startsWith('# file: ')) {
      values = new Map();
      const unquote = (_all: string, octal: string): string => String.fromCharCode(Number.parseInt(octal, 8));
      files.set(line.slice('# file: '.length).replaceAll(/\\([0-7]{3})/g, unquote), values);
    } else {
      const [, name, hex] = /^([^=]+)=0x([0-9a-f]*)$/.exec(line) ?? [];
      if (name !== undefined && hex !== undefined) values.set(name, hex);
    }
  }
  return files;
}

const absentEntry =
  /: (No such (file or directory|attribute)|Stale file handle|Not a directory|Too many levels of symbolic links|File name too long)$/;

/** Both programs go on after an entry fails. Any failure other than an absent entry is thrown. */
async function run(program: string, args: readonly string[], input: Buffer): Promise<string> {
  const {exitCode, stdout, stderr} = await runProcess([program, ...args], {
    env: {LC_ALL: 'C'},
    input,
    encoding: 'latin1',
    stripFinalNewline: false,
  });
  const lines = stderr.split('\n').filter(Boolean);
  const problem = lines.find((line) => !absentEntry.test(line));
  if (exitCode !== 0 && (problem !== undefined || lines.length === 0))
    throw new Error(`${program} failed with exit code ${exitCode}: ${JSON.stringify(problem ?? '')}`);
  return stdout;
}
