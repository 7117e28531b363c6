// Runaway jobs, from the output of sacct and squeue to the finding and the plan that closes them.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {planAcknowledgeLostJobs} from '../../../src/actions/slurm/lease/acknowledge-lost-jobs.ts';
import {judgeSlurm} from '../../../src/probes/slurm/judge.ts';
import {beginRunawayCheck} from '../../../src/probes/slurm/read-runaways.ts';
import {snapshotOf, transcriptOf} from '../../support/judged-scene.ts';
import {labConfig} from '../../support/lab-config.ts';

const config = labConfig();
const printed = (ids, submitted = '2027-01-09T12:00:00') => ({
  exitCode: 0,
  stdout: ids.map((id) => `${id}|${submitted}\n`).join(''),
  stderr: '',
});

async function scene(accounting, queue, config = labConfig(), states = 'RUNNING') {
  const transcript = transcriptOf('slurm', 'healthy');
  for (const {looks} of Object.values(transcript.hosts)) {
    looks[`sacct -n -P -a -X -D -s ${states} -o JobIDRaw,Submit`] = printed(accounting);
    looks['squeue -h -a -t all -o %A|%V'] = queue;
  }
  const snapshot = await snapshotOf('slurm', transcript, config);
  const {findings} = judgeSlurm({snapshot, config, history: []});
  return {snapshot, finding: findings.find(({code}) => ['SlurmRunawayJobs', 'SlurmJobsVanished'].includes(code))};
}

const refusalCodes = (snapshot) =>
  planAcknowledgeLostJobs({snapshot, config, input: {}, overrides: []}).findings.map(({code}) => code);

it('status names a job that runs only in the accounting, and acknowledge-lost-jobs closes it', async () => {
  const {snapshot, finding} = await scene([7, 8], printed([8, 9]));
  expect(finding).toMatchObject({level: 'info', params: {count: 1, jobs: '7'}, remedy: 'acknowledge-lost-jobs'});
  const {plan} = planAcknowledgeLostJobs({snapshot, config, input: {}, overrides: []});
  expect(plan.steps.map(({operation}) => operation.argv.join(' '))).toEqual(['sacctmgr --immediate show runawayjobs']);
});

it('without a lease, running and pending jobs that have left the queue are a warning', async () => {
  const two = {...config, nodes: {...config.nodes, controllers: config.nodes.controllers.slice(1)}};
  const {finding} = await scene([7, 8, 9], printed([8]), two, 'RUNNING,PENDING');
  expect(finding).toMatchObject({code: 'SlurmJobsVanished', level: 'warning', params: {count: 2, jobs: '7, 9'}});
});

it('a lost job is found although a later one has got its ID, but a resized job is not lost', async () => {
  expect((await scene([7], printed([7], '2027-01-09T12:00:01'))).finding).toMatchObject({params: {jobs: '7'}});
  expect((await scene([7], printed([7], '2027-01-09T11:00:00'))).finding).toBeUndefined();
});

it('if the queue could not be read, no job is called a runaway, and nobody is told that none is lost', async () => {
  const {snapshot, finding} = await scene([7], {error: {code: 'timeout', what: 'no response'}});
  expect(finding).toBeUndefined();
  expect(snapshot.shared.slurmCluster.kind).not.toBe('lost');
  expect(refusalCodes(snapshot)).toEqual(['SlurmQueueNotCompared']);
});

it('acknowledge-lost-jobs is refused where no job was lost', async () => {
  expect(refusalCodes((await scene([7], printed([7]))).snapshot)).toEqual(['SlurmNoLostJobs']);
});

async function compare(open, known, summary = {}, before = null) {
  const output = ({name}) => printed(name === 'slurm-open-records' ? open : known);
  const reader = {readAll: async (commands) => commands.map((command) => ({kind: 'output', output: output(command)}))};
  const finish = await beginRunawayCheck(reader, {config, before, now: 60_000}, AbortSignal.timeout(1000));
  return (await finish({jobsByState: {}, dbdQueue: 0, ...summary})).runaways;
}

it('nothing is compared while the end of a job may be queued, with a long queue, or soon after the last time', async () => {
  expect(await compare([7], [], {dbdQueue: 1})).toBeUndefined();
  expect(await compare([7], [], {jobsByState: {pending: 100_000}})).toBeUndefined();
  const runaways = {at: 0, count: 0, ids: []};
  expect(await compare([7], [], {}, {jobsByState: {}, runaways})).toBe(runaways);
});

it('counts exactly the open records that the queue lacks', async () => {
  const ids = fc.uniqueArray(fc.integer({min: 1, max: 60}));
  const property = fc.asyncProperty(ids, ids, async (open, known) => {
    expect((await compare(open, known)).count).toBe(open.filter((id) => !known.includes(id)).length);
  });
  await fc.assert(property, {seed: 1});
});
