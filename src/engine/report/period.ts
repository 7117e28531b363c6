// The period of a report, divided into months. Times are in the controllers' time zone, as sreport takes them.

import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import type {Month} from './usage.ts';

export type PeriodOptions = {readonly from?: string | undefined; readonly to?: string | undefined};

/** `start` and `end` are the limits in the controllers' local time. */
export type LocalMonth = Month & {readonly start: string; readonly end: string};

const defaultMonths = 3;
const maxMonths = 120;

const usage = (what: Text, hint?: Text): HpchaError =>
  new HpchaError({code: 'usage', where: 'report', what, ...(hint && {hint})});

/** Local times are calculated as if they were UTC, which has no daylight saving time. */
const format = (ms: number): string => new Date(ms).toISOString().slice(0, 19);

function monthStart(ms: number, offset: number): number {
  const date = new Date(ms);
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + offset);
}

/** The start and the end of `2026-03`, `2026-03-15` or `2026-03-15T09:00`. A time of day is an instant. */
function parseSpan(text: string, flag: string): {readonly start: number; readonly end: number} {
  const [, month, day, time] = /^(\d{4}-\d\d)(?:(-\d\d)(?:[T ](\d\d:\d\d))?)?$/.exec(text.trim()) ?? [];
  const full = `${month}${day ?? '-01'}T${time ?? '00:00'}:00`;
  const start = Date.parse(`${full}Z`);
  if (Number.isNaN(start) || format(start) !== full)
    throw usage(t('{flag} {value} is not a date', {flag, value: text}), '2026-03, 2026-03-15, 2026-03-15T09:00');
  if (start < 0) throw usage(t('{flag} {value} is before 1970, where the time of Slurm begins', {flag, value: text}));
  return {start, end: time !== undefined ? start : day === undefined ? monthStart(start, 1) : start + 86_400_000};
}

/** Throws a usage error for a date that does not exist, or that Slurm cannot represent. */
export function checkPeriod({from, to}: PeriodOptions): void {
  if (from !== undefined) parseSpan(from, '--from');
  if (to !== undefined) parseSpan(to, '--to');
}

/** The start of the period, the start of each further month, and its end, which is at most `now`. */
export function periodBoundaries({from, to}: PeriodOptions, now: string): readonly string[] {
  const present = Date.parse(`${now}Z`);
  const end = to === undefined ? present : Math.min(present, parseSpan(to, '--to').end);
  const start = from === undefined ? monthStart(end - 1, 1 - defaultMonths) : parseSpan(from, '--from').start;
  if (start >= end) throw usage(t('the period must start before it ends, and not in the future'));
  const boundaries = [start];
  for (let next = monthStart(start, 1); next < end; next = monthStart(next, 1)) boundaries.push(next);
  if (boundaries.length > maxMonths) throw usage(t('the period must not exceed {count} months', {count: maxMonths}));
  return [...boundaries, end].map(format);
}

/** `seconds` has the same instants as `boundaries`, counted from 1970. */
export function monthsBetween(boundaries: readonly string[], seconds: readonly number[]): readonly LocalMonth[] {
  return boundaries.slice(1).map((end, index) => {
    const start = boundaries[index] ?? end;
    return {name: start.slice(0, 7), start, end, from: seconds[index] ?? 0, until: seconds[index + 1] ?? 0};
  });
}
