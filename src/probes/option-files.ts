// Option files that include others: fetched as far as they lead, and laid out in the order in which their program reads them.

import {posix} from 'node:path';
import type {ReadCommand} from '../core/argv.ts';
import {matchesGlob} from '../core/glob.ts';
import type {HostReader, ReadResult} from '../transport/host.ts';
import {linesByFile} from './read-kit.ts';

export type OptionFiles = ReadonlyMap<string, readonly string[]>;
export type OptionLine = {readonly file: string; readonly text: string};

/** Of one kind of file: the absolute path that a line includes, with `*` and `?` in its last part; undefined for any other line. */
export type IncludeOf = (line: OptionLine) => string | undefined;

/** MariaDB's own limit. */
const deepest = 10;

/** The lines of `file`, each include followed by what it includes. A file is read once, so circles end. */
export function inReadingOrder(
  files: OptionFiles,
  file: string,
  includeOf: IncludeOf,
  read = new Set<string>(),
): readonly OptionLine[] {
  if (read.has(file)) return [];
  read.add(file);
  return (files.get(file) ?? []).flatMap((text) => {
    const pattern = includeOf({file, text});
    const included = pattern === undefined ? [] : [...files.keys()].filter((path) => isIncluded(path, pattern)).sort();
    return [{file, text}, ...included.flatMap((path) => inReadingOrder(files, path, includeOf, read))];
  });
}

function isIncluded(path: string, pattern: string): boolean {
  return path.split('/').length === pattern.split('/').length && matchesGlob(path, pattern);
}

/** grep's words for the files of a pattern. */
export function grepTargets(pattern: string): readonly string[] {
  const wild = pattern.search(/[*?]/);
  return wild < 0
    ? [pattern]
    : [`--include=${posix.basename(pattern)}`, pattern.slice(0, pattern.lastIndexOf('/', wild)) || '/'];
}

type Fetching = {
  readonly includeOf: IncludeOf;
  /** The command that prints `file:line` for those words of grep. */
  read(targets: readonly string[]): ReadCommand;
  /** Folders that `first` holds whole. */
  readonly covered?: readonly string[];
};

/** `first` (`file:line` lines) with all that it includes; null where a part could not be read, as by an account that may only look. */
export async function withIncludes(
  reader: HostReader,
  first: string,
  {includeOf, read, covered = []}: Fetching,
  signal: AbortSignal,
): Promise<OptionFiles | null> {
  const files = new Map(linesByFile(first));
  const asked = new Set<string>();
  for (let depth = 0; depth < deepest; depth += 1) {
    const named = [...files].flatMap(([file, lines]) => lines.flatMap((text) => includeOf({file, text}) ?? []));
    const due = [...new Set(named)].filter(
      (path) => !asked.has(path) && !covered.some((folder) => path.startsWith(`${folder}/`)),
    );
    if (due.length === 0) break;
    for (const path of due) asked.add(path);
    for (const result of await reader.readAll(
      due.map((path) => read(grepTargets(path))),
      signal,
    )) {
      const text = wholeText(result);
      if (text === null) return null;
      for (const [file, lines] of linesByFile(text)) files.set(file, lines);
    }
  }
  return files;
}

/** What a command printed; null where it failed, was cut off, or sudo did not let it run. */
export function wholeText(result: ReadResult | undefined): string | null {
  return result?.kind !== 'output' || result.output.truncated || /^sudo:|Permission denied/m.test(result.output.stderr)
    ? null
    : result.output.stdout;
}
