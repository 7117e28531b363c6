// Splits the output of Slurm's commands into rows and columns, with a delimiter that no job name can forge.

import {randomBytes} from 'node:crypto';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';

export class UnreadableOutput extends HpchaError {
  readonly command: string;

  constructor(command: string) {
    super({code: 'parse', where: 'slurm', what: t('the output of {command} cannot be parsed', {command})});
    this.command = command;
  }
}

/**
 * Creates an unguessable column delimiter, so that no job name can forge a column. Its characters have no meaning in
 * squeue(1) formats or sacct(1) delimiters. It is short because it appears 23 times per job.
 */
export function makeMark(): string {
  return `~${randomBytes(9).toString('base64url')}`;
}

/**
 * Splits output into rows by counting marks, since a job name may contain newlines and any delimiter. Throws
 * `UnreadableOutput` on a partial row. With `isCut` the output is known to be truncated, and the partial row is
 * dropped.
 */
export function readMarkedRows(output: string, given: Marking): readonly (readonly string[])[] {
  return [...markedRows(output, given)];
}

/** Yields the rows lazily. Holding the columns of 100,000 jobs costs more in garbage collection than in parsing. */
export function* markedRows(output: string, {mark, columns, command, isCut}: Marking): Generator<readonly string[]> {
  let row: string[] = [];
  let from = 0;
  for (let to = output.indexOf(mark); to >= 0; to = output.indexOf(mark, from)) {
    // This skips the newline that ends the previous row.
    row.push(output.slice(row.length === 0 && output[from] === '\n' ? from + 1 : from, to));
    from = to + mark.length;
    if (row.length < columns) continue;
    yield row;
    row = [];
  }
  if (isCut !== true && (row.length > 0 || output.slice(from).trim() !== '')) throw new UnreadableOutput(command);
}

type Marking = {readonly mark: string; readonly columns: number; readonly command: string; readonly isCut?: boolean};
