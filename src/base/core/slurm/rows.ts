// Turns the output of Slurm's commands into rows with named columns.

import {randomBytes} from 'node:crypto';
import {cleanText} from '../clean-text.ts';
import type {SlurmOptions, SlurmRunner} from './runner.ts';

export type Row<Column extends string> = Readonly<Record<Column, string>>;

export type RowQuery<Column extends string, T> = SlurmOptions & {
  readonly program: 'squeue' | 'sinfo' | 'sacct';
  readonly args: readonly string[];
  readonly columns: readonly Column[];
  /** The values are trimmed and sanitised. The row object is reused, so it must not be kept. */
  readonly map: (row: Row<Column>) => T;
  /** Recognises a failure that means that there are no rows. */
  readonly isEmptyIf?: (stderr: string) => boolean;
};

/**
 * Runs a query whose columns may contain any text. Each column is followed by a random mark, which no job name can
 * forge. The mark means nothing in a format of squeue(1) or sacct(1), and is short because every job has dozens.
 */
export async function queryRows<Column extends string, T>(
  slurm: SlurmRunner,
  {program, args, columns, map, isEmptyIf, ...options}: RowQuery<Column, T>,
): Promise<{readonly rows: readonly T[]; readonly truncated: boolean}> {
  const mark = `~${randomBytes(9).toString('base64url')}`;
  const format =
    program === 'sacct'
      ? ['--parsable', `--delimiter=${mark}`, `--format=${columns.join(',')}`]
      : [`--Format=${columns.map((column) => `${column}:${mark}`).join(',')}`];
  const output = await slurm.attempt(program, ['--noheader', ...args, ...format], options);
  const {exitCode, stdout, stderr, truncated} = output;
  if (exitCode !== 0 && isEmptyIf?.(stderr) === true) return {rows: [], truncated: false};
  if (exitCode !== 0) throw slurm.failure(program, output);

  const rows: T[] = [];
  const row = namedValues(columns, []);
  const printed: string[] = [];
  let [from, index] = [0, 0];
  for (let to = stdout.indexOf(mark); to >= 0; to = stdout.indexOf(mark, from)) {
    const [column, value] = [columns[index], stdout.slice(from, to)];
    // Adjacent rows of a long queue share most columns, so equal values are cleaned and stored only once.
    if (column !== undefined && value !== printed[index]) row[column] = cleanText(value.trim());
    printed[index] = value;
    from = to + mark.length;
    index = (index + 1) % columns.length;
    if (index === 0) rows.push(map(row));
  }
  if (!truncated && (index > 0 || stdout.slice(from).trim() !== '')) throw slurm.unreadable(program);
  return {rows, truncated};
}

/**
 * Splits the output of a fixed command line, such as a probe's, whose columns contain no text of ordinary users. The
 * values are not trimmed, and missing ones are empty.
 */
export function splitRows<Column extends string>(output: string, columns: readonly Column[]): readonly Row<Column>[] {
  return output.split('\n').flatMap((line) => (line === '' ? [] : namedValues(columns, line.split('|'))));
}

function namedValues<Column extends string>(columns: readonly Column[], values: readonly string[]) {
  return Object.fromEntries(columns.map((column, index) => [column, values[index] ?? ''])) as Record<Column, string>;
}

/** Parses the `Key=value` lines of `scontrol --oneliner show` that begin with the first key. */
export function parseRecords<Key extends string>(output: string, keys: readonly Key[]): readonly Row<Key>[] {
  const patterns = keys.map((key) => new RegExp(`(?:^|\\s)${key}=(.*?)(?=\\s+\\w+=|\\s*$)`));
  return output
    .split('\n')
    .filter((line) => line.trimStart().startsWith(`${keys[0]}=`))
    .map((line) =>
      namedValues(
        keys,
        patterns.map((pattern) => pattern.exec(line)?.[1]?.replace(/^\(null\)$/, '') ?? ''),
      ),
    );
}
