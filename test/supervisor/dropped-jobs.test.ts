// A restore reports the jobs that leave the queue. Their IDs need not be higher than those of the restored state.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, test} from 'vitest';
import {readControlRecords, readLostJobs} from '../../src/controller/supervisor/lease/records.ts';
import {emptyState, readStateDirectory, replaceHead} from '../../src/controller/supervisor/replace-head.ts';
import {beginTerm, saveJobState, submit, temporaryDirectory, threeHosts} from './support.ts';

/** The highest ID with Slurm's default MaxJobId. */
const lastId = 67_043_327;

async function serving() {
  const {a, etcd, expireLeases} = await threeHosts();
  await replaceHead(a, emptyState);
  const term = await beginTerm(a);
  return {
    a,
    /** Queues the jobs, and resolves to the generation that has them. */
    async saveWith(ids, nextJobId) {
      for (const id of ids) submit(a.live, id);
      saveJobState(a.live, nextJobId);
      await term.save();
      return (await readControlRecords(etcd)).head;
    },
    /** Resolves to the IDs of the jobs that are reported as dropped. */
    async restore(content) {
      expireLeases();
      await replaceHead(a, content);
      return (await readLostJobs(etcd)).flatMap(({report}) => report.jobs.map(({id}) => id));
    },
  };
}

test('a restore from before a wrap of the job IDs reports the jobs on both sides of it', async () => {
  const {saveWith, restore} = await serving();
  const older = await saveWith([lastId - 1], lastId);
  await saveWith([lastId, 1, 2], 3);
  expect(await restore(older)).toEqual([1, 2, lastId]);
});

test('a restore does not report a job from before the wrap that the restored state has too', async () => {
  const {saveWith, restore} = await serving();
  const older = await saveWith([lastId, 1], 2);
  await saveWith([2], 3);
  expect(await restore(older)).toEqual([2]);
});

test('a backup that is restored to a rebuilt cluster reports its new jobs, also one with a reused ID', async () => {
  const {a, saveWith, restore} = await serving();
  await saveWith([1, 2], 3);
  const backup = temporaryDirectory();
  submit(backup, 2, '#!/bin/sh\necho another job\n');
  submit(backup, 4999);
  saveJobState(backup, 5000);

  expect(await restore(await readStateDirectory(a, backup))).toEqual([1, 2]);
  expect(readFileSync(join(a.replicas.local.lostJobsDirectory, '2/script'), 'utf8')).toBe('#!/bin/sh\necho 2\n');
});

test('a job that was first read while slurmctld wrote it is compared by its whole script', async () => {
  const {a, saveWith, restore} = await serving();
  submit(a.live, 3, '#!/bi');
  await saveWith([1, 2], 3);
  await saveWith([3], 4);
  const backup = temporaryDirectory();
  for (const id of [1, 2, 3]) submit(backup, id);
  saveJobState(backup, 4);

  expect(await restore(await readStateDirectory(a, backup))).toEqual([]);
});
