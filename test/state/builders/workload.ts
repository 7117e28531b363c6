// Builds jobs, nodes and the events that bring them onto the console's pages.

import type {Job} from '../../../src/base/core/job.ts';
import {phaseOf} from '../../../src/base/core/slurm/values.ts';
import type {JobDetail, SlurmNode, WorkloadData, WorkloadQuery} from '../../../src/base/core/workload.ts';
import type {TableTopic} from '../../../src/base/text/table-pages.ts';
import type {ConsoleEvent} from '../../../src/terminal/state/console-event.ts';
import {startOfTest} from './judgement.ts';

export function buildJob(id: string, state: string, more: Partial<Job> = {}): Job {
  const phase = phaseOf(state);
  const date = (minutesAgo: number) => new Date(startOfTest - minutesAgo * 60_000).toISOString();
  return {
    ...{id, name: 'relax', user: 'lee', account: 'physics', partition: 'normal', qos: 'normal', state, phase},
    reason: phase === 'waiting' ? 'Priority' : null,
    ...{nodes: 1, cpus: 4, memory: '8G', nodeList: phase === 'waiting' ? null : 'node0001', timeLimitSeconds: 7200},
    elapsedSeconds: phase === 'waiting' ? 0 : 1800,
    submittedAt: date(60),
    startedAt: phase === 'waiting' ? null : date(30),
    endedAt: phase === 'ended' ? date(0) : null,
    exitCode: phase === 'ended' ? Number(state === 'FAILED') : null,
    ...{signal: null, workDir: '/home/lee', stdout: '/home/lee/out', stderr: '/home/lee/out', comment: null},
    ...more,
  };
}

const training = {user: 'kim', name: '학습\nrun', nodeList: 'node[0003-0004]'};

export const someJobs: readonly Job[] = [
  buildJob('12', 'PENDING', {reason: 'QOSMaxJobsPerUserLimit'}),
  buildJob('7_[3-9%1]', 'PENDING', {...training, nodeList: null, reason: 'JobArrayTaskLimit'}),
  buildJob('7_2', 'RUNNING', training),
  buildJob('7_1', 'FAILED', training),
  buildJob('5', 'RUNNING', {cpus: 64}),
  buildJob('4', 'COMPLETED'),
];

export function buildNodes(count: number): readonly SlurmNode[] {
  return Array.from({length: count}, (_, index) => {
    const isDrained = index % 100 === 4;
    return {
      name: `node${String(index + 1).padStart(4, '0')}`,
      state: isDrained ? 'drained' : index % 100 === 7 ? 'down*' : (['allocated', 'mixed', 'idle'][index % 3] ?? ''),
      partitions: ['normal'],
      cpus: {used: [64, 16, 0][index % 3] ?? 0, total: 64},
      memoryMiB: {used: 65_536, total: 262_144},
      gpus: {used: 1, total: 4},
      load: 3.5,
      reason: isDrained ? 'hpcha health: /home is not mounted' : null,
      failedCheck: isDrained ? '/home is not mounted' : null,
    };
  });
}

export function buildDetail(job: Job): JobDetail {
  const file = (text: string) => ({isRead: true, text, isCut: false, host: 'server2'}) as const;
  const output = file(`${Array.from({length: 200}, (_, index) => `epoch ${index}`).join('\n')}\n  CUDA error\n`);
  return {
    job,
    usage: {isRead: true, cpuSeconds: 1800, memoryBytes: 2 * 2 ** 30, requestedMemoryBytes: 8 * 2 ** 30, gpus: 0},
    ...{script: file('#!/bin/sh\npython train.py\n'), stdout: output, stderr: output},
  };
}

const read = (query: WorkloadQuery, data: WorkloadData): ConsoleEvent => ({
  type: 'workload-read',
  query,
  data,
  at: startOfTest,
});

export const jobsRead = (jobs = someJobs, days: number | null = null) =>
  read({kind: 'jobs', days}, {kind: 'jobs', jobs});
export const nodesRead = (count: number) => read({kind: 'nodes'}, {kind: 'nodes', nodes: buildNodes(count)});
export const jobRead = (job: Job) => read({kind: 'job', id: job.id}, {kind: 'job', detail: buildDetail(job)});
export const tableRead = (topic: TableTopic) =>
  read(
    {kind: 'table', topic},
    {
      kind: 'table',
      table: {columns: [{key: 'Name'}, {key: 'Unused'}, {key: 'MaxWall'}], rows: [['short', '', '01:00:00']]},
    },
  );

export function readFailed(query: WorkloadQuery): ConsoleEvent {
  return {type: 'workload-failed', query, error: {code: 'command', what: 'Unable to contact slurm controller'}};
}
