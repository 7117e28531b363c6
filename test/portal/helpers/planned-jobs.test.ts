// The plans for jobs that an operator must not be offered.

import {expect, it} from 'vitest';
import {planJobs} from '../../../src/actions/slurm/jobs.ts';
import {plannedJobs} from '../../../src/portal/helpers/operations/planned-jobs.ts';

it('refuses a plan for a job that is no longer in the queue', async () => {
  const emptyQueue = {
    installation: 'test',
    attempt: async () => ({exitCode: 0, stdout: '', stderr: '', truncated: false}),
    failure: () => new Error('failed'),
    unreadable: () => new Error('unreadable'),
  };
  await expect(plannedJobs(emptyQueue, ['12'], 'cancel')).rejects.toThrow('job 12: finished or unknown');
});

it.each(['0', '0:00', '0-0'])('refuses the time limit %s, which would kill the job', (time) => {
  const context = {input: {job: '12', mode: 'limit', time}} as Parameters<typeof planJobs>[0];
  expect(() => planJobs(context)).toThrow('would kill the job');
});
