// An array as one job, the cause of a failure, and the form's conflicts with a script.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {failureCause} from '../../src/base/core/slurm/failure-cause.ts';
import {findJob, readScript} from '../../src/base/core/slurm/jobs.ts';
import {readQueue} from '../../src/base/core/slurm/queue.ts';
import {conflictsOf} from '../../src/base/core/slurm/submit-form.ts';
import {requestedSeconds} from '../../src/base/core/slurm/values.ts';
import {compressTasks, parseJobId, tasksIn} from '../../src/base/core/slurm-job.ts';
import {fakeRunner, formatRows, type Values, withRows} from '../support/slurm-runner.ts';

const whole = {job: '7', part: {kind: 'whole'}, step: null} as const;
const seeded = {seed: 99};

/** `ended` is null while slurmdbd is down. */
function arrayOf(queued: readonly Values[], ended: readonly Values[] | null) {
  const slurm = fakeRunner((program, args) => {
    if (program === 'squeue') return formatRows(args, queued);
    return ended === null ? {exitCode: 1, stderr: 'Connection refused'} : formatRows(args, ended);
  });
  return findJob(slurm, whole);
}

it('counts every task once, and is completed only if all tasks are', async () => {
  const task = fc.record({
    State: fc.constantFrom('COMPLETED', 'FAILED', 'CANCELLED', 'RUNNING'),
    isQueued: fc.boolean(),
  });
  const property = fc.asyncProperty(fc.array(task, {minLength: 1}), async (tasks) => {
    const queued = tasks.flatMap(({State, isQueued}, n) =>
      isQueued || State === 'RUNNING' ? [{JobArrayID: `7_${n}`, State}] : [],
    );
    const job = await arrayOf(
      queued,
      tasks.map(({State}, n) => ({JobID: `7_${n}`, State})),
    );
    const states = job?.array?.outcomes.flatMap(({state, tasks: list}) =>
      tasksIn(list).map((n) => [n, state] as const),
    );
    expect(states?.toSorted(([a], [b]) => a - b)).toEqual(tasks.map(({State}, n) => [n, State]));
    expect(job?.state === 'COMPLETED').toBe(tasks.every(({State}) => State === 'COMPLETED'));
  });
  await fc.assert(property, seeded);
});

it('does not call an array completed while the accounting is down', async () => {
  const job = await arrayOf([{JobArrayID: '7_9', State: 'COMPLETED'}], null);
  expect(job).toMatchObject({state: 'UNKNOWN', exitCode: null, array: {isPartial: true}});
});

it('counts a list of pending tasks of any length, and abbreviates only its ID', async () => {
  const property = fc.asyncProperty(fc.uniqueArray(fc.nat(9999), {minLength: 1, maxLength: 60}), async (tasks) => {
    const row = {JobArrayID: `7_[${compressTasks(tasks)}%12]`, State: 'PENDING'};
    const [{id}] = (await readQueue(withRows(row), {})).jobs;
    expect([id.length < 70, parseJobId(id)?.job]).toEqual([true, '7']);
    expect((await arrayOf([row], []))?.array).toMatchObject({outcomes: [{count: tasks.length}], isPartial: false});
  });
  await fc.assert(property, seeded);
});

it('takes one script from the accounting, and does not call it missing while slurmdbd is down', async () => {
  const job = await arrayOf([], [{JobID: '7_[1-2]', State: 'CANCELLED'}]);
  const entry = (task: number) => `Batch Script for 7_${task}\n${'-'.repeat(80)}\n#!/bin/sh\ntrue\n\n`;
  const scriptWith = (response: object) =>
    job &&
    readScript(
      fakeRunner((program) => (program === 'sacct' ? response : {exitCode: 1})),
      job,
    );
  expect(await scriptWith({stdout: entry(1) + entry(2)})).toBe('#!/bin/sh\ntrue\n');
  await expect(scriptWith({exitCode: 1, stderr: 'Connection refused'})).rejects.toThrow('sacct failed');
});

it.each([
  ['OUT_OF_MEMORY', 0, 125, 'memory'],
  ['TIMEOUT', 0, 15, 'time'],
  ['NODE_FAIL', 1, null, 'node'],
  ['FAILED', 0, 53, 'output'],
  ['FAILED', 0, 9, 'killed'],
  ['FAILED', 137, null, 'killed'],
  ['FAILED', 127, null, 'not-found'],
  ['FAILED', 2, null, 'exit'],
  ['CANCELLED', 0, 15, null],
])('gives %s with exit code %s and signal %s the cause %s', (state, exitCode, signal, cause) => {
  expect(failureCause({state, exitCode, signal, hasRun: true})).toBe(cause);
});

it.each([
  ['5', 300],
  ['5:30', 330],
  ['1:00:01', 3601],
  ['1-2', 93_600],
  ['0-0:05', 300],
  ['00:00', 0],
  ['UNLIMITED', null],
])('reads the requested time %s as %s seconds', (limit, seconds) => {
  expect(requestedSeconds(limit)).toBe(seconds);
});

it.each([
  [{memory: '2GB'}, '--mem 2048', []],
  [{memory: '2G'}, '--mem-per-cpu=2G', ['--mem-per-cpu=2G']],
  [{name: 'a', tasks: ''}, '-Jb -n 4', ['--job-name=b']],
  [{tasks: '2', timeLimit: '5'}, '--ntasks-per-node=4 --time-min=1', []],
  [{partition: 'a'}, '--part b', ['--partition=b']],
])('finds between the fields %j and #SBATCH %s the conflicts %j', (fields, line, directives) => {
  expect(conflictsOf(fields, `#!/bin/sh\n#SBATCH ${line}\n`).map(({directive}) => directive)).toEqual(directives);
});
