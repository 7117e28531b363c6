// Which events tell the difference between what was told last and what is seen now, and how the work behind them is looked at.

import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import type {Finding, FindingLevel} from '../../core/finding.ts';
import {isAlarming} from '../../core/incident.ts';
import type {Params, Text} from '../../core/message.ts';
import {parseJobId} from '../../core/slurm-job.ts';
import type {Judgement} from '../../core/verdict.ts';
import {auditTailCommand, operationLockCommand} from '../../probes/host/commands.ts';
import {slurmBegunJobsCommand, slurmJobsCommand, slurmJobsWidths} from '../../probes/slurm/commands.ts';
import {parseAuditLine} from '../../runner/audit/chain.ts';
import {parseLock} from '../../runner/lock/see-locks.ts';
import {findingText} from '../../text/findings.ts';
import type {HostReader} from '../../transport/host.ts';

/** What was told last, by subject: as short as it can be, because there may be thousands of jobs. */
export type Known = ReadonlyMap<string, string>;

/** An event (null: nothing that anybody need be told), and what is to be known afterwards (null: it may be forgotten). */
export type Reported = {readonly event: LiveEvent | null; readonly subject: string; readonly known: string | null};

export type SeenJob = {readonly job: string; readonly state: string; readonly user: string; readonly name: string};

/** Jobs of squeue; without `hasWaiting` there are too many, and those that wait were left out. */
export type SeenQueue = {
  readonly jobs: readonly SeenJob[];
  readonly hasWaiting: boolean;
  /** Lines that were not understood: any job may hide in them, so none is called gone. */
  readonly unread?: readonly string[];
};

/** States after which nothing more comes (squeue(1), JOB STATE CODES). */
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
 * Lines of `slurm-jobs`; a shorter one than any job's goes on with the name before it. A line that is neither goes to `unread`, which by
 * default throws TypeError.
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
  throw new TypeError(`squeue wrote a line that is no job: ${line.slice(0, 80)}`);
}

/** One line that is not understood costs no other job its events; an answer of nothing else is none. */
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
 * Events of jobs. A pending array is one line (`12_[3-9]`) whose name changes as its members leave it: it is one subject whatever its name,
 * and tells nothing when it is no longer there; its members speak for themselves.
 */
export function jobEvents({jobs, hasWaiting, unread}: SeenQueue, known: Known, at: number): readonly Reported[] {
  const reported: Reported[] = [];
  const there = new Set<string>();
  for (const job of jobs) {
    const subject = `job ${job.job.replace(/\[.*/, '[]')}`;
    if (there.has(subject)) continue;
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

/** A job that squeue no longer lists: forgotten where its end was told, told as gone where it was not. */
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

/** Events of findings; `info` is no alert. */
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
 * Events of runs: of the one that holds the lock, and of those at the end of the audit journal. With `isFirst` nobody has ever
 * watched: what had ended by then is history, not news.
 */
export function runEvents(seen: readonly SeenRun[], known: Known, at: number, isFirst: boolean): readonly Reported[] {
  const reported: Reported[] = [];
  const there = new Set<string>();
  for (const run of seen) {
    const event: RunLiveEvent = {kind: 'run', ...run, at};
    const subject = subjectOf(event);
    // The lock comes first and says `running`; the audit journal knows better.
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

/** It let go of the lock and no audit journal has it: how it ended is not known here. */
function vanished(subject: string, at: number): RunLiveEvent {
  const runId = subject.slice('run '.length);
  return {kind: 'run', runId, action: '', title: '', operator: '', state: 'unknown', at};
}

// Looks at what events are made of: the jobs that slurmctld knows, the operation that holds the lock, the last ones that ended.

/** Until it is seen whether the queue is shorter again. */
const longQueueMs = 10 * 60_000;
/** slurmctld sends all of a long queue for each answer of squeue: it has other things to do. */
const restMs = 15_000;

/**
 * Looks at the queue; where it is too long for one answer, at the jobs that do not wait. Rejects where squeue did not answer, or even that was
 * cut: a part of them would end all the others. `now` in milliseconds.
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
      const what = 'there are more jobs than one answer of squeue holds: job events are not told';
      throw new HpchaError({code: 'parse', where: reader.host, what});
    }
    last = {at: now(), seen: queueOf(begun.stdout, false)};
    return last.seen;
  };
}

/** Operations of any console or page: each controller that took part has its lock and its line of the audit journal. */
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

/** One for each incident, as bad as it ever was, and what was found from the beginning without a cause. */
export function alarmingFindings({findings, incidents = []}: Judgement): readonly Finding[] {
  const status = findings.filter(({heads, follows}) => heads === undefined && follows === undefined);
  return [...incidents.filter(isAlarming).map(({cause, worst}) => ({...cause, level: worst})), ...status];
}

// What happens in a cluster, as web clients are told: jobs, runs and alerts.

/** A job came into another state; `was` is null for one that was not known before. */
export type JobEvent = {
  readonly kind: 'job';
  readonly job: string;
  readonly user: string;
  readonly name: string;
  /** Slurm's word: PENDING, RUNNING, COMPLETED, FAILED …; GONE: it left the queue between two looks, how is not known. */
  readonly state: string;
  readonly was: string | null;
  readonly at: number;
};

/** A finding was raised, changed its level, or is over. */
export type AlertEvent = {
  readonly kind: 'alert';
  readonly code: string;
  readonly where: string;
  /** null: it is over. */
  readonly level: FindingLevel | null;
  readonly was: FindingLevel | null;
  readonly what: string;
  readonly params: Params;
  readonly at: number;
};

/** An operation took the lock, or was written into the audit journal; from any console or page. */
export type RunLiveEvent = {
  readonly kind: 'run';
  readonly runId: string;
  readonly action: string;
  readonly title: Text;
  readonly operator: string;
  /** `running`, or how it ended: done, failed, unknown, cancelled. */
  readonly state: string;
  readonly at: number;
};

export type LiveEvent = JobEvent | AlertEvent | RunLiveEvent;
export type EventKind = LiveEvent['kind'];

/** What a client subscribes to. */
export const eventTopics = {jobs: 'job', runs: 'run', alerts: 'alert'} as const satisfies Readonly<
  Record<string, EventKind>
>;

/** Which thing an event is about: what was told last of each is kept beside the stream. */
function subjectOf(event: LiveEvent): string {
  switch (event.kind) {
    case 'job':
      return `job ${event.job}`;
    case 'alert':
      return `alert ${event.code}@${event.where}`;
    case 'run':
      return `run ${event.runId}`;
  }
}

/** Everybody gets alerts; of jobs and runs a `user` gets own jobs alone. */
export function mayReceive(event: LiveEvent, who: {readonly role: string; readonly unix: string | null}): boolean {
  if (who.role === 'operator' || who.role === 'admin' || event.kind === 'alert') return true;
  return event.kind === 'job' && who.unix !== null && event.user === who.unix;
}
