// What the portal shows for cancelled arrays, jobs without a time limit and the states of nodes.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import fc from 'fast-check';
import {expect, it, onTestFinished} from 'vitest';
import {activeJobsArgs, readActiveJobs} from '../../../src/engine/workload/active-jobs.ts';
import {endedJobsArgs, readEndedJobs} from '../../../src/engine/workload/ended-jobs.ts';
import {makeMark} from '../../../src/engine/workload/marked-rows.ts';
import {CachedEnded} from '../../../src/portal/jobs/ended-jobs-cache.ts';
import {nodeStateArgs, readNodeStates} from '../../../src/portal/jobs/nodes.ts';
import {listJobs} from '../../../src/portal/jobs/query-jobs.ts';

const mark = makeMark();

/** One row with the columns that these arguments request. */
function rowOf(args: readonly string[], values: Readonly<Record<string, string>>, end = mark): string {
  const format = args.find((each) => /^--format=/i.test(each))?.slice('--format='.length) ?? '';
  return `${format
    .split(',')
    .map((column) => `${values[column.split(':')[0] ?? ''] ?? ''}${end}`)
    .join('')}\n`;
}

const queued = (values: Record<string, string>) => readActiveJobs(rowOf(activeJobsArgs(mark, {}), values), mark);
const sacctArgs = (hasOutputs: boolean) => endedJobsArgs(mark, {days: 1, hasOutputs});

it('lists a cancelled array once, although squeue and sacct name it differently', async () => {
  const bin = mkdtempSync(`${tmpdir()}/hpcha-slurm-`);
  onTestFinished(() => rmSync(bin, {recursive: true}));
  const rows = ['7_[1-20]', '8_[3-9]', '8_1'].map((JobID) => rowOf(sacctArgs(true), {JobID, State: 'CANCELLED'}, '@'));
  const sacct = `for word; do case $word in --delimiter=*) mark=\${word#*=};; esac; done
printf '${rows.join('')}' | sed "s/@/$mark/g"`;
  writeFileSync(`${bin}/sacct`, `#!/bin/sh\n${sacct}\n`, {mode: 0o755});
  const jobs = [
    ...queued({JobArrayID: '7', State: 'CANCELLED'}),
    ...queued({JobArrayID: '8_2', State: 'RUNNING'}),
    ...queued({JobArrayID: '9', State: 'CANCELLED'}),
  ];
  const page = await listJobs(
    {phase: null, user: null, partition: null, name: null, days: 1, offset: 0, limit: 50},
    {
      run: {bin: `${bin}/`, account: {name: 'kim', home: '/', shell: '/bin/sh'}, signal: new AbortController().signal},
      kept: new CachedEnded(() => 0, {questions: 1, jobs: 10}),
      active: async () => ({jobs, isCut: false}),
    },
  );
  expect(page.jobs.map(({id}) => id).sort()).toEqual(['7_[1-20]', '8_1', '8_2', '8_[3-9]', '9']);
});

it.each([
  ['365-00:00:00', null],
  ['UNLIMITED', null],
  ['30-00:00:00', 30 * 86_400],
])('reads the time limit %s as %s', (limit, seconds) => {
  const ended = readEndedJobs(rowOf(sacctArgs(false), {State: 'COMPLETED', Timelimit: limit}), mark);
  const jobs = [...queued({State: 'RUNNING', TimeLimit: limit}), ...ended];
  expect(jobs.map(({timeLimitSeconds}) => timeLimitSeconds)).toEqual([seconds, seconds]);
});

it('lists a node of several partitions once, with any reason', () => {
  const property = fc.property(fc.stringMatching(/^[A-Z][\w|,: ]{0,30}\w$/), (reason) => {
    const drained = {NodeList: 'n1', StateLong: 'drained*', Reason: reason};
    const rows = [drained, {NodeList: 'n2', StateLong: 'idle', Reason: 'none'}, drained];
    expect(readNodeStates(rows.map((row) => rowOf(nodeStateArgs(mark), row)).join(''), mark)).toEqual([
      {name: 'n1', state: 'drained*', reason},
      {name: 'n2', state: 'idle', reason: null},
    ]);
  });
  fc.assert(property, {seed: 10});
});
