// Derives events by comparing the current jobs, alerts and runs with the last published state.

import {HpchaError} from '../../base/core/error.ts';
import {amendFinding, type Finding} from '../../base/core/finding.ts';
import {isAlarming} from '../../base/core/incident.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import {probeJobName} from '../../base/core/probe-user.ts';
import {parseJobId} from '../../base/core/slurm-job.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {parseAuditLine} from '../../engine/runner/audit/chain.ts';
import {parseLock} from '../../engine/runner/lock/read-locks.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {auditTailCommand, operationLockCommand} from '../../probes/host/commands.ts';
import {slurmBegunJobsCommand, slurmJobsCommand, slurmJobsWidths} from '../../probes/slurm/cluster-commands.ts';
import {type AlertEvent, type JobEvent, type LiveEvent, type RunLiveEvent, subjectOf} from './live-events.ts';

/** The last published state of each subject. It is kept compact because there may be thousands of jobs. */
export type Known = ReadonlyMap<string, string>;

/** An event to publish, if any, and the subject's new state. A null state removes the subject. */
export type Reported = {readonly event: LiveEvent | null; readonly subject: string; readonly known: string | null};

export type SeenJob = {readonly job: string; readonly state: string; readonly user: string; readonly name: string};

/** The jobs from squeue. If `hasWaiting` is false, the queue was too long and pending jobs were omitted. */
export type SeenQueue = {
  readonly jobs: readonly SeenJob[];
  readonly hasWaiting: boolean;
  /** Lines that could not be parsed. They may hide any job, so no job is reported as gone. */
  readonly unread?: readonly string[];
};

/** The final job states (squeue(1), JOB STATE CODES). */
const finalStates = new Set([
  'BOOT_FAIL',
  'CANCELLED',
  'COMPLETED',
  'DEADLINE',
  'FAILED',
  'NODE_FAIL',
  'OUT_OF_MEMORY',
  'PREEMPTED',
  'REVOKED',
  'TIMEOUT',
  'GONE',
]);

/**
 * Parses the output of `slurm-jobs`. A line too short to be a job continues the previous job's name. Any other invalid
 * line goes to `unread`, which by default throws a TypeError.
 */
export function parseJobs(text: string, unread: (line: string) => void = refuseLine): readonly SeenJob[] {
  const jobs: SeenJob[] = [];
  for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
    const [before, job] = [jobs.at(-1), parseJob(line)];
    if (before !== undefined && line.length < slurmJobsWidths.name)
      jobs[jobs.length - 1] = {...before, name: `${before.name} ${line.trim()}`.trim()};
    else if (job === null) unread(line);
    else jobs.push(job);
  }
  return jobs;
}

function refuseLine(line: string): never {
  throw new TypeError(`unexpected squeue output: ${line.slice(0, 80)}`);
}

/** One invalid line does not block the events of other jobs, but output with only invalid lines is an error. */
function queueOf(text: string, hasWaiting: boolean): SeenQueue {
  const unread: string[] = [];
  const jobs = parseJobs(text, (line) => unread.push(line));
  if (unread[0] === undefined) return {jobs, hasWaiting};
  return jobs.length === 0 ? refuseLine(unread[0]) : {jobs, hasWaiting, unread};
}

function parseJob(line: string): SeenJob | null {
  const [job = '', state = '', user, ...name] = line.split('|');
  if (user === undefined || state.length !== slurmJobsWidths.state || parseJobId(job) === null) return null;
  return {job, state: state.trim(), user, name: name.join('|').trim()};
}

/**
 * Derives job events. A pending array is one line (`12_[3-9]`) whose ID changes as its tasks start. It counts as one
 * subject, and its disappearance is no event, because each task has its own events.
 */
export function jobEvents({jobs, hasWaiting, unread}: SeenQueue, known: Known, at: number): readonly Reported[] {
  const reported: Reported[] = [];
  const there = new Set<string>();
  for (const job of jobs) {
    const subject = `job ${job.job.replace(/\[.*/, '[]')}`;
    if (there.has(subject) || job.name === probeJobName) continue;
    there.add(subject);
    const before = jobOf(known.get(subject));
    if (before?.state === job.state) continue;
    const event: JobEvent = {kind: 'job', ...job, was: before?.state ?? null, at};
    reported.push({event, subject, known: `${job.state}|${job.user}|${job.name}`});
  }
  for (const [subject, value] of known) {
    if (unread !== undefined || !subject.startsWith('job ') || there.has(subject)) continue;
    if (!hasWaiting && jobOf(value)?.state === 'PENDING') continue;
    reported.push(...leftEvents(subject, value, at));
  }
  return reported;
}

/** Handles a job that squeue no longer lists. It is reported as GONE unless its final state was already published. */
function leftEvents(subject: string, value: string, at: number): readonly Reported[] {
  const before = jobOf(value);
  const job = subject.slice('job '.length);
  if (before === undefined || finalStates.has(before.state) || job.includes('['))
    return [{event: null, subject, known: null}];
  const event: JobEvent = {
    kind: 'job',
    job,
    user: before.user,
    name: before.name,
    state: 'GONE',
    was: before.state,
    at,
  };
  return [{event, subject, known: null}];
}

function jobOf(value: string | undefined): {state: string; user: string; name: string} | undefined {
  if (value === undefined) return undefined;
  const [state = '', user = '', ...name] = value.split('|');
  return {state, user, name: name.join('|')};
}

/** Derives alert events from findings. The level `info` raises no alert. */
export function alertEvents(findings: readonly Finding[], known: Known, at: number): readonly Reported[] {
  const reported: Reported[] = [];
  const there = new Set<string>();
  for (const finding of findings) {
    const {code, where, level, params} = finding;
    if (level === 'info' || level === 'ok') continue;
    const subject = `alert ${code}@${where}`;
    if (there.has(subject)) continue;
    there.add(subject);
    const was = known.get(subject);
    if (was === level) continue;
    const what = findingText(finding, 'en');
    reported.push({
      event: {kind: 'alert', code, where, level, was: levelOf(was), what, params, at},
      subject,
      known: level,
    });
  }
  for (const [subject, value] of known) {
    if (!subject.startsWith('alert ') || there.has(subject)) continue;
    const [code = '', where = ''] = subject.slice('alert '.length).split('@');
    const event: AlertEvent = {kind: 'alert', code, where, level: null, was: levelOf(value), what: '', params: {}, at};
    reported.push({event, subject, known: null});
  }
  return reported;
}

function levelOf(text: string | undefined): FindingLevel | null {
  const levels: readonly FindingLevel[] = ['ok', 'warning', 'critical', 'unknown', 'info'];
  return levels.find((level) => level === text) ?? null;
}

export type SeenRun = Omit<RunLiveEvent, 'kind' | 'at'>;

/**
 * Derives run events from the lock and the tail of the audit log. On the first pass ever (`isFirst`), runs that have
 * already finished produce no event.
 */
export function runEvents(seen: readonly SeenRun[], known: Known, at: number, isFirst: boolean): readonly Reported[] {
  const reported: Reported[] = [];
  const there = new Set<string>();
  for (const run of seen) {
    const event: RunLiveEvent = {kind: 'run', ...run, at};
    const subject = subjectOf(event);
    // The audit log takes precedence over a lock that still shows the run as running.
    if (there.has(subject) && run.state === 'running') continue;
    there.add(subject);
    if (known.get(subject) === run.state) continue;
    reported.push({event: isFirst && run.state !== 'running' ? null : event, subject, known: run.state});
  }
  for (const [subject, state] of known) {
    if (!subject.startsWith('run ') || there.has(subject)) continue;
    reported.push({event: state === 'running' ? vanished(subject, at) : null, subject, known: null});
  }
  return reported;
}

/** The run has released the lock but is not in the audit log, so its result is unknown. */
function vanished(subject: string, at: number): RunLiveEvent {
  const runId = subject.slice('run '.length);
  return {kind: 'run', runId, action: '', title: '', operator: '', state: 'unknown', at};
}

/** How long to omit pending jobs before checking the queue length again. */
const longQueueMs = 10 * 60_000;
/** slurmctld sends the whole queue for every squeue call, so a long queue is polled less often. */
const restMs = 15_000;

/**
 * Polls the queue, omitting pending jobs if the output would be truncated. Rejects if squeue fails or the output is
 * still truncated, because a partial list would make the other jobs look finished. `now` is in milliseconds.
 */
export function watchJobs(
  reader: Pick<HostReader, 'host' | 'read'>,
  slurm: ClusterConfig['slurm'],
  now: () => number,
): (signal: AbortSignal) => Promise<SeenQueue> {
  let longUntil = Number.NEGATIVE_INFINITY;
  let last: {readonly at: number; readonly seen: SeenQueue} | null = null;
  return async (signal) => {
    if (now() >= longUntil) {
      const all = await reader.read(slurmJobsCommand(slurm), signal);
      if (!all.truncated) return queueOf(all.stdout, true);
      longUntil = now() + longQueueMs;
    }
    if (last !== null && now() - last.at < restMs) return last.seen;
    const begun = await reader.read(slurmBegunJobsCommand(slurm), signal);
    if (begun.truncated) {
      const what = 'the squeue output is too large; job events are suspended';
      throw new HpchaError({code: 'parse', where: reader.host, what});
    }
    last = {at: now(), seen: queueOf(begun.stdout, false)};
    return last.seen;
  };
}

/** Reads the runs of all consoles and portal users. Every controller involved has the lock and an audit log entry. */
export async function readRuns(reader: HostReader, signal: AbortSignal): Promise<readonly SeenRun[]> {
  const [lock, audit] = await Promise.all([
    reader.read(operationLockCommand, signal),
    reader.read(auditTailCommand, signal),
  ]);
  const ended = audit.stdout.split('\n').flatMap((line): readonly SeenRun[] => {
    const entry = parseAuditLine(line);
    if (entry === null) return [];
    const {opId, action, title, operator, result} = entry;
    return [{runId: opId, action, title, operator, state: result}];
  });
  const held = lock.exitCode === 0 ? parseLock(lock.stdout) : undefined;
  if (held?.kind !== 'held' || held.record === null) return ended;
  const {opId, action, title, operator} = held.record;
  return [...ended, {runId: opId, action, title, operator, state: 'running'}];
}

/** Returns one finding per incident, at its worst level, and the findings that belong to no incident. */
export function alarmingFindings({findings, incidents = []}: Judgement): readonly Finding[] {
  const status = findings.filter(({heads, follows}) => heads === undefined && follows === undefined);
  return [...incidents.filter(isAlarming).map(({cause, worst}) => amendFinding(cause, {level: worst})), ...status];
}
