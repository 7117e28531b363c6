// Combines the rows of an array's tasks into one job.

import type {ArrayOutcome, Job} from '../job.ts';
import {compressTasks, expandTasks, parseJobId} from '../slurm-job.ts';
import {isFailure} from './failure-cause.ts';

const maxShownListLength = 64;

/** The list of pending tasks can have thousands of characters, so the ID abbreviates it as squeue does. */
export function arrayFields(printedId: string): Pick<Job, 'id' | 'taskList'> {
  const start = printedId.indexOf('_') + 1;
  if (start === 0) return {id: printedId, taskList: null};
  const taskList = printedId.slice(start);
  if (taskList.length <= maxShownListLength) return {id: printedId, taskList};
  return {id: `${printedId.slice(0, start + maxShownListLength - 4).replace(/%.*|\.+$/, '')}...]`, taskList};
}

export function arrayIdOf({id, taskList}: Job): string | null {
  return taskList === null ? null : id.slice(0, id.indexOf('_'));
}

/**
 * Returns null without a row of a task. A later row replaces an earlier one of the same task. `lacksTasks` means that
 * the accounting was not read, so the result of an array without a failed task is unknown.
 */
export function summarizeArray(rows: readonly Job[], lacksTasks: boolean): Job | null {
  const byTask = new Map<number, Job>();
  let isPartial = lacksTasks;
  for (const row of rows) {
    const part = row.taskList === null ? undefined : parseJobId(`1_${row.taskList}`)?.part;
    if (part?.kind === 'task') byTask.set(part.task, row);
    if (part?.kind !== 'tasks') continue;
    for (const task of expandTasks(part.ranges)) byTask.set(task, row);
    isPartial ||= part.isCut;
  }
  const jobs = [...new Set(byTask.values())];
  const inPhase = Map.groupBy(jobs, ({phase}) => phase);
  const current = inPhase.get('running') ?? inPhase.get('waiting') ?? jobs;
  const [first] = current;
  if (first === undefined) return null;
  const id = arrayIdOf(first) ?? first.id;
  const state = first.phase === 'ended' ? resultOf(jobs, isPartial) : first.state;
  const times = (of: readonly Job[], key: 'submittedAt' | 'startedAt' | 'endedAt') =>
    of.flatMap((job) => job[key] ?? []).sort();
  return {
    ...first,
    ...{id, rawId: id, taskList: null, state, nodeList: null, signal: null, stdout: null, stderr: null},
    reason: inPhase.get('waiting')?.[0]?.reason ?? null,
    elapsedSeconds: current.reduce((longest, {elapsedSeconds}) => Math.max(longest, elapsedSeconds ?? 0), 0),
    submittedAt: times(jobs, 'submittedAt')[0] ?? null,
    startedAt: times(first.phase === 'waiting' ? current : jobs, 'startedAt')[0] ?? null,
    endedAt: first.phase === 'ended' ? (times(jobs, 'endedAt').at(-1) ?? null) : null,
    exitCode: state === 'COMPLETED' ? 0 : null,
    array: {outcomes: outcomesOf(byTask), isPartial},
  };
}

function resultOf(jobs: readonly Job[], isPartial: boolean): string {
  if (jobs.some(({state}) => isFailure(state))) return 'FAILED';
  return jobs.find(({state}) => state !== 'COMPLETED')?.state ?? (isPartial ? 'UNKNOWN' : 'COMPLETED');
}

/** Failures come first. */
function outcomesOf(byTask: ReadonlyMap<number, Job>): ArrayOutcome[] {
  const groups = new Map<string, {readonly job: Job; readonly tasks: number[]}>();
  for (const [task, job] of byTask) {
    const key = `${isFailure(job.state) ? 0 : 1} ${job.state} ${job.exitCode} ${job.signal} ${job.nodeList === null}`;
    const group = groups.get(key) ?? {job, tasks: []};
    groups.set(key, group);
    group.tasks.push(task);
  }
  return [...groups]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, {job, tasks}]) => {
      const {state, phase, exitCode, signal} = job;
      return {
        state,
        phase,
        exitCode,
        signal,
        hasRun: job.nodeList !== null,
        count: tasks.length,
        tasks: compressTasks(tasks),
      };
    });
}
