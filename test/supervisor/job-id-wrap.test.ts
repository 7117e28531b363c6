// Slurm continues with FirstJobId when its job IDs reach MaxJobId, so a newer job can have a lower ID.

import {readdirSync, readFileSync, utimesSync} from 'node:fs';
import {join} from 'node:path';
import {expect, test} from 'vitest';
import {readControlRecords, readLostJobs} from '../../src/controller/supervisor/lease/records.ts';
import {emptyState, replaceHead} from '../../src/controller/supervisor/replace-head.ts';
import {settleTails} from '../../src/controller/supervisor/store/follow-head.ts';
import {beginTerm, jobDirectory, saveJobState, submit, threeHosts} from './support.ts';

/** The highest ID with Slurm's default MaxJobId. */
const lastId = 67_043_327;

/** Host a is active, and its next job gets the highest ID. */
async function beforeWrap() {
  const cluster = await threeHosts();
  await replaceHead(cluster.a, emptyState);
  const term = await beginTerm(cluster.a);
  submit(cluster.a.live, lastId - 1);
  saveJobState(cluster.a.live, lastId);
  await term.save();
  return {...cluster, term};
}

async function settleOldTails(host, etcd) {
  const tails = join(host.replicas.local.directory, 'tails');
  for (const name of readdirSync(tails)) utimesSync(join(tails, name), 0, 0);
  await settleTails(host, (await readControlRecords(etcd)).head);
}

test('the job with the highest ID counts as saved when job_state continues with a low ID', async () => {
  const {a, b, term} = await beforeWrap();
  submit(a.live, lastId);
  await term.save();
  saveJobState(a.live, 1);
  await term.save(true);
  expect(term.saver.unsavedSince).toBeNull();
  await term.lease.release();
  // The first ID is skipped, because a slurmctld that has not loaded job_state reports it too.
  expect((await beginTerm(b)).prepared.nextJobId).toBe(2);
});

test('the first job after the wrap has its whole script, although it was read while slurmctld wrote it', async () => {
  const {a, b, term, expireLeases} = await beforeWrap();
  submit(a.live, 1, '#!/bi');
  await term.save();
  submit(a.live, 1, '#!/bin/sh\ntrue\n');
  saveJobState(a.live, 2);
  await term.save();
  expireLeases();
  await beginTerm(b);
  expect(readFileSync(join(b.live, jobDirectory(1), 'script'), 'utf8')).toBe('#!/bin/sh\ntrue\n');
});

test('a successor finds the unsaved jobs on both sides of the wrap', async () => {
  const {a, b, term, expireLeases} = await beforeWrap();
  for (const id of [lastId, 1, 2]) submit(a.live, id);
  await term.save();
  expireLeases();
  const {prepared} = await beginTerm(b);
  expect(new Set(prepared.unsavedJobs.keys())).toEqual(new Set([lastId, 1, 2]));
  expect(prepared).toMatchObject({accountedUntil: 3, nextJobId: 10_000});
});

test('after a restore of a generation from before the wrap, the IDs since the wrap are not issued again', async () => {
  const {a, b, term, etcd} = await beforeWrap();
  const {head: older} = await readControlRecords(etcd);
  saveJobState(a.live, 50);
  await term.save(true);
  await term.lease.release();
  await replaceHead(a, older);
  expect((await beginTerm(b)).prepared.nextJobId).toBe(10_050);
});

test('a replaced holder reports the jobs that only it accepted, on both sides of the wrap', async () => {
  const {a, b, term, down, expireLeases, etcd} = await beforeWrap();
  expireLeases();
  down.add('a');
  await beginTerm(b);
  down.clear();
  for (const id of [lastId, 1]) submit(a.live, id);
  saveJobState(a.live, 2);
  await expect(term.save()).rejects.toThrow('the lease has expired');
  await settleOldTails(a, etcd);
  const [{report}] = await readLostJobs(etcd);
  expect(new Set(report.jobs.map(({id}) => id))).toEqual(new Set([lastId, 1]));
});

test('a job from before the wrap is not reported as lost when the new IDs approach its own', async () => {
  const {a, b, term, etcd} = await beforeWrap();
  saveJobState(a.live, lastId - 50);
  await term.save(true);
  await term.lease.release();
  await beginTerm(b);
  await settleOldTails(a, etcd);
  expect(await readLostJobs(etcd)).toEqual([]);
});

test("in a federation, the cluster's number in a job ID does not make the job look newer than job_state", async () => {
  const {a, b, term, expireLeases} = await beforeWrap();
  const federated = (id) => (3 << 26) + id;
  submit(a.live, federated(1));
  saveJobState(a.live, 2);
  await term.save();
  expect(term.saver.unsavedSince).toBeNull();
  submit(a.live, federated(2));
  await term.save();
  expireLeases();
  const {prepared} = await beginTerm(b);
  expect([...prepared.unsavedJobs.keys()]).toEqual([federated(2)]);
  expect(prepared.accountedUntil).toBe(3);
});
