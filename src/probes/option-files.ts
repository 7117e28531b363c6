// Fetches configuration files with everything that they include, and orders their lines as their program reads them.

import {posix} from 'node:path';
import {matchesGlob} from '../base/core/glob.ts';
import type {ReadCommand} from '../base/core/read-command.ts';
import type {HostReader, ReadResult} from '../engine/transport/host.ts';
import {linesByFile} from './read-kit.ts';

export type OptionFiles = ReadonlyMap<string, readonly string[]>;
export type OptionLine = {readonly file: string; readonly text: string};

/**
 * Returns the absolute path that a line includes, or undefined for any other line. The last path component may contain
 * `*` and `?`. Each file format has its own implementation.
 */
export type IncludeOf = (line: OptionLine) => string | undefined;

/** The nesting limit of MariaDB. */
const maxIncludeDepth = 10;

/** Returns the lines of `file`, with each include followed by the included lines. Each file is read only once. */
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

/** Returns the grep arguments that select the files matching a pattern. */
export function grepTargets(pattern: string): readonly string[] {
  const wildcardAt = pattern.search(/[*?]/);
  return wildcardAt < 0
    ? [pattern]
    : [`--include=${posix.basename(pattern)}`, pattern.slice(0, pattern.lastIndexOf('/', wildcardAt)) || '/'];
}

type IncludeOptions = {
  readonly includeOf: IncludeOf;
  /** Builds the command that prints `file:line` for these grep arguments. */
  read(targets: readonly string[]): ReadCommand;
  /** Directories whose files are already contained in `first`. */
  readonly covered?: readonly string[];
};

/**
 * Takes `first` (`file:line` lines) and fetches everything that it includes. Returns null if any part could not be
 * read, for example by a restricted account.
 */
export async function withIncludes(
  reader: HostReader,
  first: string,
  {includeOf, read, covered = []}: IncludeOptions,
  signal: AbortSignal,
): Promise<OptionFiles | null> {
  const files = new Map(linesByFile(first));
  const requested = new Set<string>();
  for (let depth = 0; depth < maxIncludeDepth; depth += 1) {
    const includedPaths = [...files].flatMap(([file, lines]) => lines.flatMap((text) => includeOf({file, text}) ?? []));
    const missingPaths = [...new Set(includedPaths)].filter(
      (path) => !requested.has(path) && !covered.some((directory) => path.startsWith(`${directory}/`)),
    );
    if (missingPaths.length === 0) break;
    for (const path of missingPaths) requested.add(path);
    for (const result of await reader.readAll(
      missingPaths.map((path) => read(grepTargets(path))),
      signal,
    )) {
      const text = completeStdout(result);
      if (text === null) return null;
      for (const [file, lines] of linesByFile(text)) files.set(file, lines);
    }
  }
  return files;
}

/** Returns a command's stdout, or null if it failed, was truncated or was denied by sudo. */
export function completeStdout(result: ReadResult | undefined): string | null {
  return result?.kind !== 'output' || result.output.truncated || /^sudo:|Permission denied/m.test(result.output.stderr)
    ? null
    : result.output.stdout;
}
