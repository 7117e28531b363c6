// The jobs API.

import * as z from 'zod/mini';
import {parseJobId} from '../../../src/base/core/slurm-job.ts';
import type {ApiRequest} from './call-api.ts';
import {ignoredBody, maybe, object, record, string, timestamp} from './schema.ts';

export const phases = ['waiting', 'running', 'ended'] as const;
export type JobPhase = (typeof phases)[number];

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
  readonly phase: JobPhase | 'all';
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
  });
  if (filter.phase !== 'all') query.set('phase', filter.phase);
  if (filter.name !== '') query.set('name', filter.name);
  if (filter.user !== 'me') query.set('user', filter.user);
  return {path: `/api/jobs?${query}`, whenChanged: '&fresh=true', schema: jobPage, seconds: 30};
}

export function getJob(id: string): ApiRequest<Job> {
  return {path: `/api/jobs/${encodeURIComponent(id)}`, whenChanged: '?fresh=true', schema: job};
}

export function getStatistics(): ApiRequest<z.infer<typeof statistics>> {
  return {path: '/api/jobs/stats', schema: statistics};
}

export function listPartitions(): ApiRequest<readonly z.infer<typeof partition>[]> {
  return {path: '/api/jobs/partitions', schema: z.array(partition)};
}

const nodeState = object({name: string, state: string, reason: maybe(string)});

export type NodeState = z.infer<typeof nodeState>;

export function listNodeStates(): ApiRequest<readonly NodeState[]> {
  return {path: '/api/jobs/nodes', schema: z.array(nodeState)};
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

export type SubmitOptions = {
  readonly name?: string;
  readonly partition?: string;
  readonly nodes?: string;
  readonly tasks?: number;
  readonly cpusPerTask?: number;
  readonly memory?: string;
  readonly timeLimit?: string;
};

export function submitJob(script: string, options: SubmitOptions): ApiRequest<{readonly id: string}> {
  return {path: '/api/jobs', method: 'POST', body: {script, options}, schema: object({id: string}), seconds: 60};
}

const usage = object({user: string, jobs: z.number(), cpus: z.number(), gpus: z.number()});

/** The response is null if Slurm hides other users' jobs. */
export function getUsage(): ApiRequest<readonly z.infer<typeof usage>[] | null> {
  return {path: '/api/jobs/usage', schema: maybe(z.array(usage))};
}
