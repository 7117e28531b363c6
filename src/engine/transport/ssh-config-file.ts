// Reads ~/.ssh/config with its Include lines, and finds the lines that apply to a host name, as ssh_config(5) describes.
// `ssh -G` cannot do this for us: it does not say which block a value came from, or whether it is a default.

import {globSync, readFileSync} from 'node:fs';
import {isAbsolute, join} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';
import {namesMatch} from './known-hosts.ts';

export type SshLine = {
  /** The keyword in lower case. */
  readonly key: string;
  /** The arguments, without quotes and comments. ProxyCommand has the rest of its line as one word. */
  readonly words: readonly string[];
  /** For Include, the lines of each file. */
  readonly files?: readonly (readonly SshLine[])[];
};

export type SshQuery = {
  readonly name: string;
  /** The remote user, unless a line sets one. */
  readonly user: string;
  readonly localUser: string;
};

/**
 * Returns the lines in file order. A Match line is among them, with only the criteria in question, if its block might
 * apply but could not be evaluated.
 */
export type SshConfigFile = {linesFor(query: SshQuery): readonly SshLine[]};

export const emptySshConfig: SshConfigFile = {linesFor: () => []};

/** ssh_config(5) allows 16 levels of Include. */
const maxDepth = 16;

/**
 * Throws `config` if the file cannot be read. A missing file counts as empty. It is read synchronously, because it is
 * one small local file and the login user must be known before any command is built.
 */
export function readSshConfig(path: string, home: string): SshConfigFile {
  const lines = readLines(path, home, 0);
  const hasFinalPass = asksForFinalPass(lines);
  return {
    linesFor(query) {
      const found = new Set<SshLine>();
      collect(lines, {...query, found});
      if (hasFinalPass) collect(lines, {...query, found, finalName: addressIn([...found], query.name)});
      return [...found];
    },
  };
}

/** The first value of a keyword wins. */
export function firstWord(lines: readonly SshLine[], key: string): string | undefined {
  return lines.find((line) => line.key === key)?.words[0];
}

export function addressIn(lines: readonly SshLine[], name: string): string {
  return firstWord(lines, 'hostname')?.replaceAll(/%[h%]/g, (token) => (token === '%h' ? name : '%')) ?? name;
}

/** `finalName` is set in the second pass, which `Match final` requests and which matches the resulting HostName. */
type Pass = SshQuery & {readonly found: Set<SshLine>; readonly finalName?: string};

/** An included file starts inside the block of its Include line, and its own blocks end with it. */
function collect(lines: readonly SshLine[], pass: Pass): void {
  let applies = true;
  for (const line of lines) {
    if (line.key === 'host') applies = namesMatch(line.words.join(), pass.finalName ?? pass.name);
    else if (line.key === 'match') applies = matches(line.words, pass);
    else if (applies && line.files === undefined) pass.found.add(line);
    else if (applies) for (const file of line.files ?? []) collect(file, pass);
  }
}

/** `Match exec` would run a command for each of thousands of hosts, so a block that depends on it is skipped. */
function matches(words: readonly string[], {name, user, localUser, found, finalName}: Pass): boolean {
  const subjects = new Map([
    ['host', finalName ?? addressIn([...found], name)],
    ['originalhost', name],
    ['user', firstWord([...found], 'user') ?? user],
    ['localuser', localUser],
  ]);
  const undecided: string[] = [];
  const rest = words.flatMap((word) => /^(!?[a-z]+)=(.*)$/i.exec(word)?.slice(1) ?? word);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const criterion = word.replace(/^!/, '').toLowerCase();
    const isPass = criterion === 'final' || criterion === 'canonical';
    const patterns = isPass || criterion === 'all' ? '' : (rest.shift() ?? '');
    const subject = subjects.get(criterion);
    const holds = isPass ? finalName !== undefined : criterion === 'all' || (subject && namesMatch(patterns, subject));
    if (holds === undefined) undecided.push(criterion);
    else if (Boolean(holds) === word.startsWith('!')) return false;
  }
  if (undecided.length > 0) found.add({key: 'match', words: undecided});
  return undecided.length === 0;
}

function asksForFinalPass(lines: readonly SshLine[]): boolean {
  return lines.some(
    ({key, words, files = []}) =>
      (key === 'match' && words.some((word) => /^final$/i.test(word))) || files.some(asksForFinalPass),
  );
}

function readLines(path: string, home: string, depth: number): readonly SshLine[] {
  if (depth >= maxDepth)
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('Include is nested more than {count} levels deep', {count: maxDepth}),
    });
  return readText(path)
    .split('\n')
    .flatMap((text): readonly SshLine[] => {
      const [, keyword, rest = ''] = /^(\w+)[\s=]+(.+)$/.exec(text.trim()) ?? [];
      if (keyword === undefined) return [];
      const key = keyword.toLowerCase();
      const words = key === 'proxycommand' ? [rest] : splitWords(rest);
      if (key !== 'include') return [{key, words}];
      const paths = words.flatMap((pattern) => includedPaths(pattern, home));
      return [{key, words, files: paths.map((each) => readLines(each, home, depth + 1))}];
    });
}

function splitWords(text: string): readonly string[] {
  const written: readonly string[] = text.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)+/g) ?? [];
  const comment = written.findIndex((word) => word.startsWith('#'));
  return (comment < 0 ? written : written.slice(0, comment)).map((word) =>
    word.replaceAll(/"((?:\\.|[^"\\])*)"|'([^']*)'/g, '$1$2').replaceAll(/\\(["'\\ ])/g, '$1'),
  );
}

function includedPaths(pattern: string, home: string): readonly string[] {
  const path = pattern.replace(/^~\//, `${home}/`);
  return globSync(isAbsolute(path) ? path : join(home, '.ssh', path)).sort();
}

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return '';
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('cannot be read: {why}', {why: messageOf(error)}),
      cause: error,
    });
  }
}
