// What the portal shows for cancelled arrays and for jobs without a time limit.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {expect, it, onTestFinished} from 'vitest';
import {readEndedJobs} from '../../../src/base/core/slurm/accounting.ts';
import {readQueue} from '../../../src/base/core/slurm/queue.ts';
import {CachedEnded} from '../../../src/portal/jobs/ended-jobs-cache.ts';
import {listJobs} from '../../../src/portal/jobs/query-jobs.ts';
import {type Values, withRows} from '../../support/slurm-runner.ts';

const queued = async (...rows: readonly Values[]) => (await readQueue(withRows(...rows), {})).jobs;

it('lists a cancelled array once, although squeue and sacct name it differently', async () => {
  const bin = mkdtempSync(`${tmpdir()}/hpcha-slurm-`);
  onTestFinished(() => rmSync(bin, {recursive: true}));
  const sacct = `for word; do case $word in --delimiter=*) mark=\${word#*=};; --format=*) format=\${word#*=},;; esac; done
for id in '7_[1-20]' '8_[3-9]' 8_1; do
  echo "$format" | sed -E "s/^JobID,/$id@/; s/,State,/,CANCELLED@/; s/[A-Za-z]*,/@/g; s/@/$mark/g"
done`;
  writeFileSync(`${bin}/sacct`, `#!/bin/sh\n${sacct}\n`, {mode: 0o755});
  const jobs = await queued(
    {JobArrayID: '7', State: 'CANCELLED'},
    {JobArrayID: '8_2', State: 'RUNNING'},
    {JobArrayID: '9', State: 'CANCELLED'},
  );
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
])('reads the time limit %s as %s', async (limit, seconds) => {
  const ended = await readEndedJobs(withRows({State: 'COMPLETED', Timelimit: limit}), {days: 1});
  const jobs = [...(await queued({State: 'RUNNING', TimeLimit: limit})), ...ended];
  expect(jobs.map(({timeLimitSeconds}) => timeLimitSeconds)).toEqual([seconds, seconds]);
});
