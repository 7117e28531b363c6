// Parses Slurm's times, durations, states and exit codes.

import type {Job, JobPhase} from '../job.ts';
import {parseGpus} from '../slurm-conf.ts';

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

/** Converts a time limit as sbatch(1) accepts it. Unlike in Slurm's output, a single number is in minutes. */
export function requestedSeconds(limit: string): number | null {
  const [, days, clock = ''] = /^(?:(\d+)-)?(\d+(?::\d+){0,2})$/.exec(limit) ?? [];
  if (clock === '') return null;
  const parts = clock.split(':').map(Number);
  const [hours = 0, minutes = 0, seconds = 0] = days === undefined && parts.length < 3 ? [0, ...parts] : parts;
  return ((Number(days ?? 0) * 24 + hours) * 60 + minutes) * 60 + seconds;
}

/** In a partition without a limit, the backfill scheduler gives a job without a limit one of 365 days. */
const standInForUnlimitedSeconds = 365 * 86_400;

/** Returns null for a job without a time limit. */
export function timeLimitOf(word: string): number | null {
  const seconds = secondsOf(word);
  return seconds === standInForUnlimitedSeconds ? null : seconds;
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

export type Allocation = Readonly<Record<'allocated' | 'idle' | 'other' | 'total', number>>;

/** Parses sinfo's `allocated/idle/other/total`. */
export function allocationOf(word: string): Allocation {
  const [allocated = 0, idle = 0, other = 0, total = Number.NaN] = word.split('/').map(Number);
  return {allocated, idle, other, total};
}

export function countGpus(gres: string): number {
  return parseGpus(gres).reduce((sum, {count}) => sum + count, 0);
}

export function numberOf(word: string): number | null {
  return /^\d{1,12}$/.test(word) ? Number(word) : null;
}

/** The value of one resource in a list such as `cpu=4,mem=2G,gres/gpu=1`, or the empty string. */
export function tresValue(tres: string, name: string): string {
  const at = `,${tres}`.indexOf(`,${name}=`);
  if (at < 0) return '';
  const end = tres.indexOf(',', at);
  return tres.slice(at + name.length + 1, end < 0 ? undefined : end);
}

/** `otherwise` is used if the list has no memory. It may be the amount for one CPU or one node. */
export function resourcesOf(tres: string, otherwise: string): Pick<Job, 'memory' | 'gpus'> {
  const memory = tresValue(tres, 'mem') || otherwise;
  return {memory: memory === '0' ? null : textOrNull(memory), gpus: Number(tresValue(tres, 'gres/gpu')) || 0};
}

/** Converts `512K` or `1.50G` to bytes. A number without a unit is in bytes already. */
export function bytesOf(word: string): number | null {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([KMGTP]?)$/.exec(word) ?? [];
  return amount === undefined
    ? null
    : Math.round(Number(amount) * 1024 ** (unit === '' ? 0 : 'KMGTP'.indexOf(unit) + 1));
}

/** Like `secondsOf`, for CPU times, which may have milliseconds. */
export function cpuSecondsOf(word: string): number | null {
  const [whole = '', fraction = '0'] = word.split('.');
  const seconds = secondsOf(whole);
  return seconds === null ? null : seconds + (Number(`0.${fraction}`) || 0);
}
