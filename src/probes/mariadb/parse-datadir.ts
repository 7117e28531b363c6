// Parses the listing of MariaDB's data directory, and grastate.dat, in which a node saves its state UUID and seqno.

import {HpchaError} from '../../base/core/error.ts';
import type {GaleraFacts, GrastateFacts} from '../../base/core/facts/galera.ts';
import {t} from '../../base/text/phrases.ts';
import type {Output} from '../../engine/transport/host.ts';
import {bootstrapFlag, datadir} from './commands.ts';

export type DatadirListing = {
  readonly present: boolean;
  /** The size in bytes of each file, by name. */
  readonly files: ReadonlyMap<string, number>;
  /** The decoded names of the database directories. */
  readonly databases: readonly string[];
  readonly bootstrapFlag: boolean;
};

const systemDatabases = new Set(['mysql', 'sys', 'performance_schema', 'information_schema', 'lost+found']);

/** Whether `find` has listed the directory as a symbolic link, and therefore not its entries. */
function isListedAsLink({stdout}: Output, directory: string): boolean {
  return stdout.split('\n').some((line) => line.replace(/^l \d+ /, '') === directory);
}

/**
 * Parses `find … -printf '%y %s %p\n'`. A permission error or a link that was not followed throws. Neither is ever
 * treated as an empty directory.
 */
export function parseDatadir(output: Output, where: string, directory = datadir): DatadirListing {
  const denied = output.stderr.split('\n').find((line) => line !== '' && !/No such file or directory/.test(line));
  if (denied !== undefined) throw new HpchaError({code: 'command', where, what: denied.trim()});
  if (isListedAsLink(output, directory))
    throw new HpchaError({
      code: 'missing',
      where,
      what: t('{path} is a symbolic link to a missing directory. Mount its disk.', {path: directory}),
    });
  const files = new Map<string, number>();
  const databases: string[] = [];
  let present = false;
  let flag = false;
  for (const line of output.stdout.split('\n')) {
    const match = /^(\S) (\d+) (\/.*)$/.exec(line);
    if (match === null) continue;
    const [, kind, size = '0', path = ''] = match;
    if (path === bootstrapFlag) flag = true;
    else if (path === directory) present = true;
    else if (kind === 'd') databases.push(decodeDatabase(path.slice(directory.length + 1)));
    else files.set(path.slice(directory.length + 1), Number(size));
  }
  const own = databases.filter((name) => !systemDatabases.has(name) && !/^[.#]/.test(name));
  return {present, files, databases: own.sort(), bootstrapFlag: flag};
}

/** MariaDB writes `a-b` as the directory `a@002db`. */
function decodeDatabase(name: string): string {
  return name.replace(/@([0-9a-f]{4})/g, (_all, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));
}

/**
 * The saved view lets a Primary component re-form automatically. An empty file breaks the join
 * (docs/development/services.md#galera-facts).
 */
export function savedViewState(files: ReadonlyMap<string, number>): GaleraFacts['gvwstate'] {
  const size = files.get('gvwstate.dat');
  if (size === undefined) return 'none';
  return size === 0 ? 'empty' : 'present';
}

const uuidPattern = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/**
 * Takes the lines of grastate.dat, or null if it is missing. A file without uuid or seqno is malformed, never seqno 0.
 */
export function parseGrastate(lines: readonly string[] | null): GaleraFacts['grastate'] {
  if (lines === null) return null;
  const fields = new Map<string, string>();
  for (const line of lines) {
    const match = /^([a-z_]+)\s*:(.*)/.exec(line.trim());
    if (match?.[1] !== undefined && match[2] !== undefined) fields.set(match[1], match[2].trim());
  }
  const uuid = fields.get('uuid');
  const seqno = fields.get('seqno');
  if (uuid === undefined || !uuidPattern.test(uuid) || seqno === undefined || !/^-?\d+$/.test(seqno))
    return 'malformed';
  return {uuid: uuid.toLowerCase(), seqno: BigInt(seqno), safeToBootstrap: safeFlag(fields.get('safe_to_bootstrap'))};
}

/** Old versions do not write this line. The flag is then unknown, which is different from false. */
function safeFlag(text: string | undefined): GrastateFacts['safeToBootstrap'] {
  if (text === '1') return true;
  if (text === '0') return false;
  return null;
}
