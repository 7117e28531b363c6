// After a start of slurmctld, only the allocation of an srun that has ended is cancelled.

import {expect, test} from 'vitest';
import {releaseAbandonedAllocations} from '../../src/controller/supervisor/active/abandoned-allocations.ts';

const now = 1_800_000_000;
const idle = {batch: 0, state: 'RUNNING', reason: 'None', start: now - 5, line: 'srun -n1 hostname', steps: () => ''};

async function cancelledOf(change: object): Promise<string[]> {
  const job = {...idle, ...change};
  const cancelled: string[] = [];
  let check = 0;
  const outputOf = (program: string, args: string[]) => {
    if (program === 'scancel') cancelled.push(...args);
    if (program === 'sacct') return job.line;
    if (args.includes('--steps')) return job.steps(check);
    return cancelled.length > 0 ? '' : `13|${job.batch}|${job.state}|${job.reason}|${job.start}|`;
  };
  const system = {
    run: async (program, args) => ({stdout: outputOf(program, args)}),
    sleep: async () => void check++,
    wallClock: () => now * 1000,
    log: () => undefined,
  };
  await releaseAbandonedAllocations(system, {bin: '', slurmConf: ''}, new AbortController().signal);
  return cancelled;
}

test.each([
  ['has no step', {}],
  ['has only the step that contains ssh sessions', {steps: () => '13.extern\n130.0'}],
  ['was called by its path', {line: '/usr/local/slurm/bin/srun true'}],
])('an srun that %s is cancelled', async (_, job) => {
  expect(await cancelledOf(job)).toEqual(['13']);
});

test.each([
  ['a batch job', {batch: 1}],
  ['an salloc between two commands', {line: 'salloc -J "x\nsrun y"'}],
  ['a job that accounting does not know', {line: ''}],
  ['an srun whose step runs', {steps: () => '13.0'}],
  ['an srun that is never idle twice in a row', {steps: (check) => (check % 2 === 0 ? '13.0' : '')}],
  ['a component of a heterogeneous job', {steps: () => '12+1.0'}],
  ['an srun whose nodes boot', {state: 'CONFIGURING'}],
  ['an srun whose prolog runs', {reason: 'Prolog'}],
  ['an srun that began after this slurmctld', {start: now + 1}],
])('%s is kept', async (_, job) => {
  expect(await cancelledOf(job)).toEqual([]);
});
