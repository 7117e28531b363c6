// Filters the log by severity, controller, unit and text.

import type {LogLine} from '../../base/core/facts/log-line.ts';
import type {HostName} from '../../base/core/service.ts';

export type LogFilter = {
  /** The lowest severity that is shown, as a syslog priority: 7 shows everything, 4 shows warnings and worse. */
  readonly priority: number;
  /** Null shows all. */
  readonly host: HostName | null;
  readonly unit: string | null;
  /**
   * Text that a line must contain, or must not contain if it starts with `!`. The match is case-sensitive only if the
   * text has an upper-case letter.
   */
  readonly words: string;
};

export const allLines: LogFilter = {priority: 7, host: null, unit: null, words: ''};

export function matcherOf(filter: LogFilter): (line: LogLine) => boolean {
  const matchesText = textMatcher(filter.words);
  return (line) =>
    line.priority <= filter.priority &&
    (filter.host === null || line.host === filter.host) &&
    (filter.unit === null || sameUnit(line.unit, filter.unit)) &&
    matchesText(line);
}

/** `mariadb` also matches `mariadb.service`. */
export function sameUnit(unit: string, wanted: string): boolean {
  return unit === wanted || unit === `${wanted}.service`;
}

function textMatcher(words: string): (line: LogLine) => boolean {
  const inverse = words.startsWith('!');
  const needle = inverse ? words.slice(1) : words;
  if (needle === '') return () => true;
  const exact = needle !== needle.toLowerCase();
  const has = (text: string): boolean => (exact ? text : text.toLowerCase()).includes(needle);
  return (line) => (has(line.text) || has(line.unit) || has(line.host)) !== inverse;
}

/** Caches the last result, because the lines are filtered several times for each frame. */
let lastResult:
  | {readonly lines: readonly LogLine[]; readonly filter: LogFilter; readonly found: readonly LogLine[]}
  | undefined;

export function matchingLines(lines: readonly LogLine[], filter: LogFilter): readonly LogLine[] {
  if (matchesEverything(filter)) return lines;
  if (lastResult?.lines === lines && lastResult.filter === filter) return lastResult.found;
  const found = lines.filter(matcherOf(filter));
  lastResult = {lines, filter, found};
  return found;
}

function matchesEverything(filter: LogFilter): boolean {
  return filter.priority >= 7 && filter.host === null && filter.unit === null && /^!?$/.test(filter.words);
}
