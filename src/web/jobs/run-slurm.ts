// Runs a Slurm command as the current process user.

import {spawn} from 'node:child_process';
import {randomBytes} from 'node:crypto';
import path from 'node:path';
import {BoundedBytes, cleanText} from '../../transport/output.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {JobPhase} from './job.ts';

export type SlurmCommand = 'sbatch' | 'squeue' | 'sacct' | 'scancel' | 'scontrol' | 'sinfo';

export type SlurmRun = {
  readonly bin: string;
  readonly account: {readonly name: string; readonly home: string; readonly shell: string};
  readonly signal: AbortSignal;
};

export type SlurmOutput = {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Whether the output exceeded the limit. This is possible only with `mayBeCut`. */
  readonly isCut: boolean;
};

export type SlurmOptions = {
  readonly stdin?: Buffer | null;
  readonly mayBeCut?: boolean;
  /** Prints array task lists in full, regardless of their length. */
  readonly allTasks?: boolean;
};

/** This is enough for 120,000 jobs. */
const outputLimit = 64 * 1024 * 1024;
/** A slurmctld failover takes 12 s with the default settings, and the commands wait for it. */
const deadlineMs = 30_000;

/**
 * Resolves with any exit code. Rejects with `slurm-down` if the command cannot be run or times out. A timeout of sbatch
 * is `submit-unknown`, because the job may have been accepted. Oversized output is `slurm-unreadable`, unless
 * `mayBeCut` is set.
 */
export async function runSlurm(
  run: SlurmRun,
  command: SlurmCommand,
  args: readonly string[],
  {stdin = null, mayBeCut = false, allTasks = false}: SlurmOptions = {},
): Promise<SlurmOutput> {
  const child = spawn(path.join(run.bin, command), args, {
    cwd: '/',
    env: environmentOf(run, command, allTasks),
    stdio: ['pipe', 'pipe', 'pipe'],
    signal: run.signal,
    timeout: deadlineMs,
    killSignal: 'SIGKILL',
  });
  const out = new BoundedBytes(outputLimit);
  const errors = new BoundedBytes(64 * 1024);
  child.stdout.on('data', (chunk: Buffer) => out.add(chunk));
  child.stderr.on('data', (chunk: Buffer) => errors.add(chunk));
  // It is not an error if the command exits before it has read all its input.
  child.stdin.on('error', () => undefined);
  child.stdin.end(stdin ?? undefined);
  const code = await new Promise<number>((resolve, reject) => {
    child.once('error', (cause) => reject(new WebRefusal('slurm-down', {why: cause.message}, {cause})));
    child.once('close', (status, signal) => {
      if (status !== null) resolve(status);
      else if (command === 'sbatch') reject(new WebRefusal('submit-unknown'));
      else reject(new WebRefusal('slurm-down', {why: `${command} timed out (${signal ?? '?'})`}));
    });
  });
  if (out.truncated && !mayBeCut) throw new WebRefusal('slurm-unreadable', {command});
  const stderr = cleanText(errors.bytes().toString('utf8')).trim();
  return {code, stdout: out.bytes().toString('utf8'), stderr, isCut: out.truncated};
}

/** sbatch passes its environment to the job, so none of the helper's variables may leak into it. */
export function environmentOf(run: SlurmRun, command: SlurmCommand, allTasks: boolean): NodeJS.ProcessEnv {
  const {account, bin} = run;
  return {
    PATH: bin === '/usr/bin' ? '/usr/local/bin:/usr/bin:/bin' : `${bin}:/usr/local/bin:/usr/bin:/bin`,
    HOME: account.home,
    USER: account.name,
    LOGNAME: account.name,
    SHELL: account.shell,
    LANG: 'C.UTF-8',
    // Epoch seconds avoid time zones and locales. Without a length, squeue silently truncates array task lists in the
    // middle of a number (print.c, _print_job_job_id).
    ...(command === 'sbatch' ? {} : {SLURM_TIME_FORMAT: '%s', SLURM_BITSTR_LEN: allTasks ? '0' : '64'}),
  };
}

const unresponsive =
  /unable to contact slurm|connection refused|socket timed out|connect failure|communication|zero bytes|munge/i;

/** Maps a failed command to a refusal, distinguishing an unresponsive Slurm from a rejected request. */
export function slurmRefusal(output: SlurmOutput): WebRefusal {
  const printed = output.stderr.replaceAll(/^(sbatch|squeue|sacct|scancel|scontrol|sinfo): (error: )?/gm, '');
  const why = printed.slice(0, 500) || `exit code ${output.code}`;
  return new WebRefusal(unresponsive.test(printed) ? 'slurm-down' : 'job-refused', {why});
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
 * `slurm-unreadable` on a partial row. With `isCut` the output is known to be truncated, and the partial row is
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
  if (isCut !== true && (row.length > 0 || output.slice(from).trim() !== ''))
    throw new WebRefusal('slurm-unreadable', {command});
}

type Marking = {readonly mark: string; readonly columns: number; readonly command: string; readonly isCut?: boolean};

/** Parses epoch seconds (SLURM_TIME_FORMAT=%s). Returns null for `N/A`, `Unknown` and `None`. */
export function instantOf(word: string): string | null {
  if (!/^[1-9]\d{0,11}$/.test(word)) return null;
  if (word !== lastInstant.word) lastInstant = {word, text: new Date(Number(word) * 1000).toISOString()};
  return lastInstant.text;
}

/** Consecutive jobs often share a timestamp, and formatting dates takes a fifth of the parsing time. */
let lastInstant = {word: '', text: ''};

/** Converts `5:03`, `1:02:03` or `2-00:00:00` to seconds. Returns null for words such as `UNLIMITED`. */
export function secondsOf(word: string): number | null {
  const parts = /^(?:(\d+)-)?(?:(\d+):)?(\d+):(\d+)$/.exec(word);
  if (parts === null) return null;
  const [, days = '0', hours = '0', minutes = '0', seconds = '0'] = parts;
  return ((Number(days) * 24 + Number(hours)) * 60 + Number(minutes)) * 60 + Number(seconds);
}

const running = new Set([
  'RUNNING',
  'COMPLETING',
  'SUSPENDED',
  'STOPPED',
  'SIGNALING',
  'STAGE_OUT',
  'CONFIGURING',
  'RESIZING',
  'EXPEDITING',
]);
const waiting = new Set(['PENDING', 'REQUEUED', 'REQUEUE_HOLD', 'REQUEUE_FED', 'SPECIAL_EXIT', 'RESV_DEL_HOLD']);

/** Reduces sacct's `CANCELLED by 2001` to `CANCELLED`. */
export function stateOf(word: string): string {
  return word.split(' ')[0] ?? '';
}

/** Any state that is neither running nor waiting counts as ended, such as COMPLETED, FAILED or TIMEOUT (squeue(1)). */
export function phaseOf(state: string): JobPhase {
  return running.has(state) ? 'running' : waiting.has(state) ? 'waiting' : 'ended';
}

/** Slurm prints a missing value in several ways. */
export function textOrNull(word: string): string | null {
  return word === '' || word === '(null)' || word === 'N/A' || word === 'None assigned' || word === 'None'
    ? null
    : word;
}

/** Parses sacct's `code:signal`, or the single wait(2) status that squeue prints. */
export function exitOf(word: string): {readonly exitCode: number | null; readonly signal: number | null} {
  const parts = /^(\d{1,5}):(\d{1,3})$/.exec(word);
  if (parts !== null) return {exitCode: Number(parts[1]), signal: parts[2] === '0' ? null : Number(parts[2])};
  if (!/^\d{1,10}$/.test(word)) return {exitCode: null, signal: null};
  const status = Number(word);
  const signal = status & 0x7f;
  return signal === 0 ? {exitCode: (status >> 8) & 0xff, signal: null} : {exitCode: 0, signal};
}
