// Each owner is told of all their lost jobs, and of nobody else's.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {expect, onTestFinished, test} from 'vitest';
import {keepLostJobs} from '../../../src/controller/supervisor/state/lost-jobs.ts';
import {readLosses} from '../../../src/portal/jobs/lost-jobs-route.ts';

test('an owner whose job is not among the first of a report still finds it', async () => {
  const directory = mkdtempSync(`${tmpdir()}/hpcha-lost-`);
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const filesOf = (user: string) => new Map([['environment', Buffer.from(`\0\0\0\x01USER=${user}\0`)]]);
  const jobs = new Map(Array.from({length: 31}, (_, index) => [index + 1, filesOf(index < 30 ? 'alice' : 'bob')]));
  const system = {wallClock: () => 5000, files: {mkdir: async () => undefined, writeDurably: async () => undefined}};
  const report = await keepLostJobs(system, jobs, {cause: 'failover', host: 'a', directory});
  const path = `${directory}/store.json`;
  expect(await readLosses('bob', path)).toEqual([]);

  writeFileSync(path, JSON.stringify({lostJobs: [report, {...report, owners: undefined}]}));
  expect(await readLosses('bob', path)).toEqual([{at: 5, count: 1, ids: [31]}]);
  expect(await readLosses('alice', path)).toEqual([{at: 5, count: 30, ids: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}]);
  expect(await readLosses('carol', path)).toEqual([]);
  expect(await readLosses(null, path)).toEqual([]);
});

test('the jobs of the user checks are neither reported nor kept', async () => {
  const filesOf = (name: string) => new Map([['environment', Buffer.from(`\0\0\0\x01SLURM_JOB_NAME=${name}\0`)]]);
  const written = [];
  const files = {mkdir: async () => undefined, writeDurably: async (path) => void written.push(path)};
  const keep = (...names) =>
    keepLostJobs({wallClock: () => 5000, files}, new Map(names.map((name, index) => [index + 1, filesOf(name)])), {
      cause: 'restore',
      host: 'a',
      directory: '/lost',
    });
  expect(await keep('hpcha-probe')).toBeNull();
  expect(await keep('hpcha-probe', 'thesis')).toMatchObject({count: 1, jobs: [{id: 2, name: 'thesis'}]});
  expect(written).toEqual(['/lost/2/environment']);
});
