// Runs one of Slurm's commands as the account that this process is, and reads its columns, times and states.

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
  /** There was more than is taken: only of answers whose beginning is of use. */
  readonly isCut: boolean;
};

export type SlurmOptions = {
  readonly stdin?: Buffer | null;
  readonly mayBeCut?: boolean;
  /** Lists of an array's tasks are not cut, however long they are. */
  readonly allTasks?: boolean;
};

/** 120,000 jobs. */
const outputLimit = 64 * 1024 * 1024;
/** A takeover of slurmctld takes 12 s with this product's settings; commands wait for it by themselves. */
const deadlineMs = 30_000;

/**
 * Ends with the command's exit code, whatever it is. Rejects with `slurm-down` where it could not be run or did not end in time
 * (`submit-unknown` of sbatch: the job may have been taken), and `slurm-unreadable` where its answer was too long to be taken whole, unless
 * `mayBeCut`.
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
  // A command that ends before it has read all of its input is no failure of ours.
  child.stdin.on('error', () => undefined);
  child.stdin.end(stdin ?? undefined);
  const code = await new Promise<number>((resolve, reject) => {
    child.once('error', (cause) => reject(new WebRefusal('slurm-down', {why: cause.message}, {cause})));
    child.once('close', (status, signal) => {
      if (status !== null) resolve(status);
      else if (command === 'sbatch') reject(new WebRefusal('submit-unknown'));
      else reject(new WebRefusal('slurm-down', {why: `${command} did not answer in time (${signal ?? '?'})`}));
    });
  });
  if (out.truncated && !mayBeCut) throw new WebRefusal('slurm-unreadable', {command});
  const stderr = cleanText(errors.bytes().toString('utf8')).trim();
  return {code, stdout: out.bytes().toString('utf8'), stderr, isCut: out.truncated};
}

/** sbatch hands its environment on to the job: nothing of the helper's may be in it. */
export function environmentOf(run: SlurmRun, command: SlurmCommand, allTasks: boolean): NodeJS.ProcessEnv {
  const {account, bin} = run;
  return {
    PATH: bin === '/usr/bin' ? '/usr/local/bin:/usr/bin:/bin' : `${bin}:/usr/local/bin:/usr/bin:/bin`,
    HOME: account.home,
    USER: account.name,
    LOGNAME: account.name,
    SHELL: account.shell,
    LANG: 'C.UTF-8',
    // Seconds since 1970: no time zone, no locale.
    // Without a length squeue ends the tasks of an array in the middle of a number, without a sign (print.c, _print_job_job_id).
    ...(command === 'sbatch' ? {} : {SLURM_TIME_FORMAT: '%s', SLURM_BITSTR_LEN: allTasks ? '0' : '64'}),
  };
}

const unresponsive =
  /unable to contact slurm|connection refused|socket timed out|connect failure|communication|zero bytes|munge/i;

/** What a command said when it failed, as a refusal: Slurm that does not answer is another thing than Slurm that says no. */
export function slurmRefusal(output: SlurmOutput): WebRefusal {
  const printed = output.stderr.replaceAll(/^(sbatch|squeue|sacct|scancel|scontrol|sinfo): (error: )?/gm, '');
  const why = printed.slice(0, 500) || `exit code ${output.code}`;
  return new WebRefusal(unresponsive.test(printed) ? 'slurm-down' : 'job-refused', {why});
}

// Reads what Slurm's commands print as columns, in a way that no job's name can forge: every column ends with a mark made for this call.

/**
 * Unguessable, and made of characters that neither a format of squeue(1) nor a delimiter of sacct(1) gives a meaning. Short: it comes back
 * 23 times for each job.
 */
export function makeMark(): string {
  return `~${randomBytes(9).toString('base64url')}`;
}

/**
 * Rows of `columns` columns. A job's name may hold newlines and any delimiter (sbatch takes them), so lines say nothing: only the marks
 * count. Throws `slurm-unreadable` where what came is not whole rows: silence or half an answer is never an empty list. `isCut`: the answer
 * is known to go on, so the row at its end is left out.
 */
export function readMarkedRows(output: string, given: Marking): readonly (readonly string[])[] {
  return [...markedRows(output, given)];
}

/** The same one by one: the columns of 100,000 jobs at once keep the collector busy for longer than they take to read. */
export function* markedRows(output: string, {mark, columns, command, isCut}: Marking): Generator<readonly string[]> {
  let row: string[] = [];
  let from = 0;
  for (let to = output.indexOf(mark); to >= 0; to = output.indexOf(mark, from)) {
    // A row begins where the line before it ended.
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

// Slurm's own words for times, durations and states, as numbers and phases. Pure.

/** Times are asked for as seconds (SLURM_TIME_FORMAT=%s); `N/A`, `Unknown` and `None` are none. */
export function instantOf(word: string): string | null {
  if (!/^[1-9]\d{0,11}$/.test(word)) return null;
  if (word !== lastInstant.word) lastInstant = {word, text: new Date(Number(word) * 1000).toISOString()};
  return lastInstant.text;
}

/** Jobs come by time, many in a second, and writing a date is a fifth of reading one. */
let lastInstant = {word: '', text: ''};

/** `5:03`, `1:02:03`, `2-00:00:00` in seconds; null for `UNLIMITED`, `INVALID`, `Partition_Limit` and other words. */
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

/** `CANCELLED by 2001` of sacct is CANCELLED. */
export function stateOf(word: string): string {
  return word.split(' ')[0] ?? '';
}

/** What is neither running nor waiting has ended: COMPLETED, FAILED, TIMEOUT, CANCELLED, NODE_FAIL, OUT_OF_MEMORY … (squeue(1)). */
export function phaseOf(state: string): JobPhase {
  return running.has(state) ? 'running' : waiting.has(state) ? 'waiting' : 'ended';
}

/** Slurm prints `(null)`, `N/A` and nothing where there is nothing. */
export function textOrNull(word: string): string | null {
  return word === '' || word === '(null)' || word === 'N/A' || word === 'None assigned' || word === 'None'
    ? null
    : word;
}

/** `0:9` of sacct: exit code and signal. squeue prints the status of wait(2) instead, as one number. */
export function exitOf(word: string): {readonly exitCode: number | null; readonly signal: number | null} {
  const parts = /^(\d{1,5}):(\d{1,3})$/.exec(word);
  if (parts !== null) return {exitCode: Number(parts[1]), signal: parts[2] === '0' ? null : Number(parts[2])};
  if (!/^\d{1,10}$/.test(word)) return {exitCode: null, signal: null};
  const status = Number(word);
  const signal = status & 0x7f;
  return signal === 0 ? {exitCode: (status >> 8) & 0xff, signal: null} : {exitCode: 0, signal};
}
