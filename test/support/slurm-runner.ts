// Runners for the queries of src/base/core/slurm, whose commands are answered by a function.

import type {SlurmOutput, SlurmRunner} from '../../src/base/core/slurm/runner.ts';

type Response = string | Partial<SlurmOutput>;

let installations = 0;

export function fakeRunner(
  respond: (program: string, args: readonly string[]) => Response | Promise<Response>,
): SlurmRunner {
  installations += 1;
  return {
    installation: `fake ${installations}`,
    async attempt(program, args) {
      const response = await respond(program, args);
      const output = typeof response === 'string' ? {stdout: response} : response;
      return {exitCode: 0, stdout: '', stderr: '', truncated: false, ...output};
    },
    failure: (program, {stderr}) => new Error(`${program} failed: ${stderr}`),
    unreadable: (program) => new Error(`${program} is unreadable`),
  };
}

export function markOf(args: readonly string[]): string {
  return /~[\w-]{12}/.exec(args.join(' '))?.[0] ?? '';
}

/** Prints the text with the query's mark in the place of `placeholder`. Its sacct is older than Slurm 24.05. */
export function printing(text: string, placeholder = '~mark~'): SlurmRunner {
  return fakeRunner((_, args) =>
    args.some((arg) => arg.includes('StdOut'))
      ? {exitCode: 1, stderr: 'sacct: error: Invalid field requested: "StdOut"'}
      : text.replaceAll(placeholder, markOf(args)),
  );
}

export type Values = Readonly<Record<string, string>>;

/** The rows with the columns that the arguments request. */
export function formatRows(args: readonly string[], rows: readonly Values[]): string {
  const format = args.find((arg) => /^--format=/i.test(arg))?.slice('--format='.length) ?? '';
  const columns = format.split(',').map((column) => column.split(':')[0] ?? '');
  const mark = markOf(args) || '|';
  return rows.map((row) => `${columns.map((column) => (row[column] ?? '') + mark).join('')}\n`).join('');
}

export function withRows(...rows: readonly Values[]): SlurmRunner {
  return fakeRunner((_, args) => formatRows(args, rows));
}
