// The jobs API.

import * as z from 'zod/mini';
import {optionsOfFields} from '../../../src/base/core/slurm/submit-form.ts';
import {parseJobId} from '../../../src/base/core/slurm-job.ts';
import type {ApiRequest} from './call-api.ts';
import {ignoredBody, maybe, object, record, type Schema, string, timestamp} from './schema.ts';

export const phases = ['waiting', 'running', 'ended'] as const;
export type JobPhase = (typeof phases)[number];

const arrayOutcome = object({
  state: string,
  phase: z.enum(phases),
  exitCode: maybe(z.number()),
  signal: maybe(z.number()),
  hasRun: z.boolean(),
  count: z.number(),
  tasks: string,
});

export type ArrayOutcome = z.infer<typeof arrayOutcome>;

export const job = object({
  id: string,
  name: string,
  user: string,
  account: maybe(string),
  partition: maybe(string),
  qos: maybe(string),
  /** Slurm's state name, such as PENDING, RUNNING or COMPLETED. */
  state: string,
  phase: z.enum(phases),
  reason: maybe(string),
  dependency: maybe(string),
  gpus: z._default(z.number(), 0),
  nodes: maybe(z.number()),
  cpus: maybe(z.number()),
  memory: maybe(string),
  nodeList: maybe(string),
  timeLimitSeconds: maybe(z.number()),
  elapsedSeconds: maybe(z.number()),
  submittedAt: maybe(timestamp),
  startedAt: maybe(timestamp),
  endedAt: maybe(timestamp),
  exitCode: maybe(z.number()),
  signal: maybe(z.number()),
  workDir: maybe(string),
  stdout: maybe(string),
  stderr: maybe(string),
  comment: maybe(string),
  /** Only a job that stands for a whole array has this. */
  array: maybe(object({outcomes: z.array(arrayOutcome), isPartial: z.boolean()})),
});

export type Job = z.infer<typeof job>;

/**
 * Returns the ID of a pending heterogeneous job, otherwise null. Until such a job runs, its components are held,
 * released and cancelled together.
 */
export function pendingHetJobId({id, phase}: Job): string | null {
  const parsed = parseJobId(id);
  return phase === 'waiting' && parsed?.part.kind === 'component' ? parsed.job : null;
}

/** An array can be held or released as long as one of its tasks is pending. */
export function hasPendingPart({phase, array}: Job): boolean {
  return phase === 'waiting' || (array?.outcomes.some((outcome) => outcome.phase === 'waiting') ?? false);
}

/** This is longer than the service waits for a command of Slurm, so that the page can name what did not respond. */
const slurmSeconds = 45;

const jobPage = object({
  jobs: z.array(job),
  total: z.number(),
  /**
   * With `accounting`, finished jobs are unavailable. With `queue`, the queue was truncated and the oldest jobs are
   * missing.
   */
  missing: maybe(string),
  /** How far back the finished jobs reach. */
  days: z._default(z.number(), 7),
});

export type JobPage = z.infer<typeof jobPage>;

const counts = object({waiting: z.number(), running: z.number(), ended: z.number()});

const statistics = object({
  mine: counts,
  cluster: counts,
  cpus: object({mine: z.number(), cluster: z.number()}),
  byState: record(z.number()),
});

const partition = object({
  name: string,
  isDefault: z._default(z.boolean(), false),
  up: z._default(z.boolean(), true),
  timeLimitSeconds: maybe(z.number()),
  cpus: object({allocated: z.number(), idle: z.number(), other: z.number(), total: z.number()}),
});

const outputTail = object({
  path: string,
  text: string,
  from: z.number(),
  to: z.number(),
  size: z.number(),
  state: string,
});

export type JobFilter = {
  readonly phase: JobPhase | 'all' | 'failed';
  readonly name: string;
  /** `me`, `all` or a Unix account. Other users' jobs require the operator role. */
  readonly user: string;
  /** How many days of finished jobs to search. */
  readonly days: number;
  readonly offset: number;
  readonly limit: number;
};

export function listJobs(filter: JobFilter): ApiRequest<JobPage> {
  const query = new URLSearchParams({
    offset: String(filter.offset),
    limit: String(filter.limit),
    days: String(filter.days),
    groupArrays: 'true',
  });
  if (filter.phase === 'failed') query.set('onlyFailed', 'true');
  else if (filter.phase !== 'all') query.set('phase', filter.phase);
  if (filter.name !== '') query.set('name', filter.name);
  if (filter.user !== 'me') query.set('user', filter.user);
  return {path: `/api/jobs?${query}`, whenChanged: '&fresh=true', schema: jobPage, seconds: slurmSeconds};
}

export function getJob(id: string): ApiRequest<Job> {
  return {path: `/api/jobs/${encodeURIComponent(id)}`, whenChanged: '?fresh=true', schema: job, seconds: slurmSeconds};
}

function getPart<T>(id: string, part: string, schema: Schema<T>): ApiRequest<T> {
  return {path: `/api/jobs/${encodeURIComponent(id)}/${part}`, schema, seconds: slurmSeconds};
}

export function getScript(id: string): ApiRequest<{readonly script: string}> {
  return getPart(id, 'script', object({script: string}));
}

const measured = maybe(z.number());
const jobUsage = object({
  cpuSeconds: measured,
  memoryBytes: measured,
  requestedMemoryBytes: measured,
  gpuPercent: measured,
});
export type JobUsage = z.infer<typeof jobUsage>;

export function getJobUsage(id: string): ApiRequest<JobUsage> {
  return getPart(id, 'usage', jobUsage);
}

const draft = object({
  script: string,
  fields: record(string),
  origin: z.enum(['portal', 'shell', 'unknown']),
  arguments: maybe(string),
});
export type JobDraft = z.infer<typeof draft>;

export function getDraft(id: string, onlyFailed: boolean): ApiRequest<JobDraft> {
  return getPart(id, `draft?onlyFailed=${onlyFailed}`, draft);
}

export function getStatistics(): ApiRequest<z.infer<typeof statistics>> {
  return {path: '/api/jobs/stats', schema: statistics};
}

export function listPartitions(): ApiRequest<readonly z.infer<typeof partition>[]> {
  return {path: '/api/jobs/partitions', schema: z.array(partition)};
}

const share = object({used: z.number(), total: z.number()});
const computeNode = object({
  name: string,
  state: string,
  reason: maybe(string),
  partitions: z.array(string),
  cpus: share,
  memoryMiB: share,
  gpus: share,
});
const nodePage = object({nodes: z.array(computeNode), matching: z.number(), total: z.number(), available: z.number()});

export type ComputeNode = z.infer<typeof computeNode>;

export function listNodes(search: string, offset: number, limit: number): ApiRequest<z.infer<typeof nodePage>> {
  const query = new URLSearchParams({search, offset: String(offset), limit: String(limit)});
  return {path: `/api/jobs/nodes/page?${query}`, schema: nodePage};
}

export type JobControl = 'cancel' | 'hold' | 'release' | 'requeue' | 'limit';

export function controlJob(id: string, order: JobControl, body: object = {}): ApiRequest<null> {
  return {
    path: `/api/jobs/${encodeURIComponent(id)}/${order}`,
    method: 'POST',
    body,
    schema: ignoredBody,
    seconds: 30,
  };
}

export type OutputStream = 'stdout' | 'stderr';
export type OutputTail = z.infer<typeof outputTail>;

/** Fetches the last `bytes`, or everything after `from`. Cursor movements are kept for `terminalText` to render. */
export function getOutput(
  id: string,
  stream: OutputStream,
  from: number | null,
  bytes: number,
): ApiRequest<OutputTail> {
  const query = new URLSearchParams({stream, bytes: String(bytes), motions: 'true'});
  if (from !== null) query.set('from', String(from));
  return {path: `/api/jobs/${encodeURIComponent(id)}/output?${query}`, schema: outputTail};
}

export function submitJob({script, fields}: Pick<JobDraft, 'script' | 'fields'>): ApiRequest<{readonly id: string}> {
  const body = {script, options: optionsOfFields(fields)};
  return {path: '/api/jobs', method: 'POST', body, schema: object({id: string}), seconds: 60};
}

const usage = object({user: string, jobs: z.number(), cpus: z.number(), gpus: z.number()});

/** The response is null if Slurm hides other users' jobs. */
export function getUsage(): ApiRequest<readonly z.infer<typeof usage>[] | null> {
  return {path: '/api/jobs/usage', schema: maybe(z.array(usage))};
}
