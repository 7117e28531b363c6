// Finds the nodes and partitions on which jobs fail within seconds, and tells that from mistakes in the jobs.

import type {Job} from './queue.ts';
import {distinctUsers, largestGroups, type Trouble} from './trouble.ts';

const quickSeconds = 10;
const minFailures = 3;
/** Two people can be debugging at the same time. */
const minUsers = 3;

export function failsQuickly({state, startedAt, endedAt}: Job): boolean {
  return (state === 'FAILED' || state === 'BOOT_FAIL') && endedAt - startedAt <= quickSeconds;
}

function hasWorked({state, startedAt, endedAt}: Job, now: number): boolean {
  if (state === 'COMPLETED') return true;
  return state !== 'PENDING' && Math.min(endedAt || now, now) - startedAt > quickSeconds;
}

export function failingJobs(jobs: readonly Job[], now: number): readonly Trouble[] {
  const worked = jobs.filter((job) => hasWorked(job, now));
  const failed = jobs.filter(failsQuickly);
  /** The failures at each place since the last job that worked there. */
  const streaks = (placeOf: (job: Job) => string): readonly Job[][] => {
    const lastStart = new Map<string, number>();
    for (const job of worked) lastStart.set(placeOf(job), Math.max(job.startedAt, lastStart.get(placeOf(job)) ?? 0));
    const since = failed.filter((job) => job.startedAt > (lastStart.get(placeOf(job)) ?? 0));
    return largestGroups(since, (job) => `${placeOf(job)} ${job.status}`).filter(({length}) => length >= minFailures);
  };
  const isShared = (streak: readonly Job[]): boolean => distinctUsers(streak).length >= minUsers;
  const ofPartition = streaks(({partition}) => partition).find(
    (streak) => isShared(streak) && new Set(streak.map(({node}) => node)).size > 1,
  );
  const ofNodes = streaks(({node}) => node).filter(
    (streak) =>
      streak.some((job) => !ofPartition?.includes(job)) && (isShared(streak) || worksElsewhere(streak, worked)),
  );
  return [
    ...(ofPartition === undefined ? [] : [troubleOf(ofPartition, {kind: 'partition'})]),
    ...ofNodes.map((streak) => troubleOf(streak, {kind: 'node', place: streak[0]?.node ?? ''})),
  ];
}

/** Whether the same program ran elsewhere between its failures. Before or after them, it may have been edited. */
function worksElsewhere(streak: readonly Job[], worked: readonly Job[]): boolean {
  const identity = ({user, program}: Job): string => `${user} ${program}`;
  const named = streak.filter(({program}) => program !== '');
  return largestGroups(named, identity).some((failures) => {
    const starts = failures.map(({startedAt}) => startedAt).sort((a, b) => a - b);
    const [first = 0, last = 0] = [starts[0], starts.at(-1)];
    const isControl = (job: Job): boolean =>
      failures[0] !== undefined &&
      identity(job) === identity(failures[0]) &&
      job.startedAt >= first &&
      job.startedAt <= last;
    return failures.length >= minFailures && worked.filter(isControl).length >= minFailures;
  });
}

function troubleOf(streak: readonly Job[], where: Pick<Trouble, 'kind' | 'place'>): Trouble {
  const {id = '', partition = '', reason = '', status = 0} = streak.at(-1) ?? {};
  const exitCode = `${status >> 8}:${status & 0x7f}`;
  const detail = `${streak.length} x ${reason}, ExitCode=${exitCode} Partition=${partition} JobId=${id}`;
  return {check: 'launches', ...where, users: distinctUsers(streak), detail};
}
