// What a new term starts from, and what a replaced one can still change. slurmctld is played by writing its files.

import {mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, test} from 'vitest';
import {HeldLease} from '../../src/controller/supervisor/lease/held-lease.ts';
import {nameSuccessor, readControlRecords, readLostJobs} from '../../src/controller/supervisor/lease/records.ts';
import {emptyState, readStateDirectory, replaceHead} from '../../src/controller/supervisor/replace-head.ts';
import {DamagedStateError} from '../../src/controller/supervisor/state/damage.ts';
import {replicateHead, settleTails} from '../../src/controller/supervisor/store/follow-head.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {beginTerm, filesIn, saveJobState, submit, temporaryDirectory, threeHosts} from './support.ts';

/** Host a is active and has saved the jobs 1 and 2. */
async function serving() {
  const cluster = await threeHosts();
  await replaceHead(cluster.a, emptyState);
  const term = await beginTerm(cluster.a);
  for (const id of [1, 2]) submit(cluster.a.live, id);
  saveJobState(cluster.a.live, 3);
  await term.save();
  const head = async () => (await readControlRecords(cluster.etcd)).head;
  await Promise.all([cluster.a, cluster.b, cluster.c].map(async (host) => replicateHead(host, await head())));
  return {...cluster, term, head};
}

const scriptsIn = (directory: string) =>
  Object.keys(filesIn(directory))
    .filter((path) => path.endsWith('script'))
    .sort();

test('a held lease cannot be taken', async () => {
  const {b} = await serving();
  expect(await HeldLease.acquire(linux, b.etcd, 'b', 4)).toBeNull();
});

test('a new cluster has nothing to save until slurmctld first writes job_state', async () => {
  const {a, etcd} = await threeHosts();
  await replaceHead(a, emptyState);
  const term = await beginTerm(a);
  writeFileSync(join(a.live, 'clustername'), 'lab');
  await term.save();
  expect((await readControlRecords(etcd)).head).toMatchObject({term: 2, statePack: null});
});

test('after an orderly stop the successor has all jobs and skips no job ID', async () => {
  const {b, term} = await serving();
  await term.save(true);
  await term.lease.release();
  expect((await beginTerm(b)).prepared).toMatchObject({nextJobId: 3, unsavedJobs: new Map()});
  expect(scriptsIn(b.live)).toEqual(['hash.1/job.1/script', 'hash.2/job.2/script']);
});

test('an orderly stop whose last save failed counts as a crash, so its job IDs are skipped', async () => {
  const {a, b, term} = await serving();
  submit(a.live, 3);
  await term.save(true);
  await term.lease.release();
  expect((await beginTerm(b)).prepared.nextJobId).toBe(10_003);
});

test('after a power failure the successor finds the unsaved job, and two failures in a row skip two ranges of IDs', async () => {
  const {a, b, c, term, down, expireLeases} = await serving();
  submit(a.live, 3);
  await term.save();
  down.add('a');
  expireLeases();
  const {prepared} = await beginTerm(b);
  expect([...prepared.unsavedJobs.keys()]).toEqual([3]);
  expect(prepared.nextJobId).toBe(10_003);
  expireLeases();
  expect((await beginTerm(c)).prepared.nextJobId).toBe(20_003);
});

test('a holder that wakes after it was replaced changes nothing, and reports the job that only it accepted', async () => {
  const {a, b, term, down, expireLeases, head, etcd} = await serving();
  expireLeases();
  down.add('a');
  await beginTerm(b);
  const successors = await head();
  down.clear();
  submit(a.live, 3);
  saveJobState(a.live, 4);
  await expect(term.save()).rejects.toThrow('the lease has expired');
  expect(await head()).toEqual(successors);

  const tails = join(a.replicas.local.directory, 'tails');
  for (const name of readdirSync(tails)) utimesSync(join(tails, name), 0, 0);
  await settleTails(a, successors);
  const [{report}] = await readLostJobs(etcd);
  expect(report).toMatchObject({cause: 'failover', host: 'a', count: 1, jobs: [{id: 3, user: '지수', name: 'job 3'}]});
  expect(readFileSync(`${report.directory}/3/script`, 'utf8')).toContain('echo 3');
  expect(await a.replicas.local.tails()).toEqual([]);
});

test('the tail of a replaced holder is kept until its supervisor stands by again', async () => {
  const {a, b, expireLeases, head} = await serving();
  expireLeases();
  await beginTerm(b);
  const tails = join(a.replicas.local.directory, 'tails');
  for (const name of readdirSync(tails)) utimesSync(join(tails, name), 0, 0);
  const settleAs = async (role) => {
    const readFile = async (path) => (path.endsWith('supervisor.json') ? JSON.stringify({role}) : '');
    await settleTails({...a, system: {...linux, files: {...linux.files, readFile}}}, await head());
    return readdirSync(tails).length;
  };
  expect([await settleAs('stopping'), await settleAs('standby')]).toEqual([1, 0]);
});

test('a holder whose lease was dropped goes on saving if no other term has begun', async () => {
  const {a, b, term, expireLeases, head} = await serving();
  expireLeases();
  saveJobState(a.live, 7);
  await term.save();
  expect(await head()).toMatchObject({host: 'a', nextJobId: 7});
  expect(await HeldLease.acquire(linux, b.etcd, 'b', 4)).toBeNull();
});

test('a holder does not take a free lease again after another term has begun and ended', async () => {
  const {b, term, expireLeases, etcd} = await serving();
  expireLeases();
  await (await beginTerm(b)).lease.release();
  await expect(term.save()).rejects.toThrow('the lease has expired');
  expect(await readControlRecords(etcd)).toMatchObject({holder: null, head: {host: 'b'}});
});

test("withdrawing a request for a handover leaves another operator's later request", async () => {
  const {etcd} = await threeHosts();
  const withdraw = await nameSuccessor(etcd, 'b', 60);
  await nameSuccessor(etcd, 'c', 60);
  await withdraw();
  expect((await readControlRecords(etcd)).successor).toBe('c');
});

test('a job whose script had not been written yet is left to the report of its own controller', async () => {
  const {a, b, term, expireLeases} = await serving();
  submit(a.live, 3, '');
  await term.save();
  expireLeases();
  expect((await beginTerm(b)).prepared).toMatchObject({unsavedJobs: new Map(), accountedUntil: 3});
});

test('without a majority of stores nothing is committed, and a successor that reaches the host uses its last save', async () => {
  const {a, b, term, down, expireLeases, head} = await serving();
  down.add('b').add('c');
  submit(a.live, 3);
  saveJobState(a.live, 4);
  await expect(term.save(true)).rejects.toThrow('no majority');
  expect((await head()).nextJobId).toBe(3);
  down.clear();
  expireLeases();
  expect((await beginTerm(b)).prepared.nextJobId).toBe(4);
  expect(scriptsIn(b.live)).toHaveLength(3);
});

test('a host that missed the last save starts from it all the same, and not from its own older generation', async () => {
  const {a, c, term, down, expireLeases} = await serving();
  down.add('c');
  submit(a.live, 3);
  saveJobState(a.live, 4);
  await term.save();
  down.clear();
  down.add('a');
  expireLeases();
  await beginTerm(c);
  expect(scriptsIn(c.live)).toHaveLength(3);
});

test('a commit whose response was lost does not block the next one', async () => {
  const {a, term, faults, head} = await serving();
  faults.losesNextResponse = true;
  await expect(term.save()).rejects.toThrow('timed out');
  saveJobState(a.live, 7);
  await term.save();
  expect((await head()).nextJobId).toBe(7);
});

async function damageState(cluster, hosts) {
  const {statePack} = await cluster.head();
  for (const {replicas} of hosts) writeFileSync(join(replicas.local.directory, 'packs', statePack), 'damaged');
  cluster.expireLeases();
  return statePack;
}

test('a pack that is only out of reach is not called damaged', async () => {
  const cluster = await serving();
  await damageState(cluster, [cluster.b]);
  cluster.down.add('b');
  const failure = await beginTerm(cluster.b).catch((thrown) => thrown);
  expect(failure.message).toContain('unreachable');
  expect(failure).not.toBeInstanceOf(DamagedStateError);
});

test('a damaged pack is kept and replaced from a peer', async () => {
  const cluster = await serving();
  const id = await damageState(cluster, [cluster.b]);
  expect((await beginTerm(cluster.b)).prepared.nextJobId).toBe(10_003);
  expect(filesIn(join(cluster.b.replicas.local.directory, 'damaged'))).toEqual({[id]: 'damaged'});
});

test('a state that is damaged everywhere is replaced by an older one only on request, which reports the dropped jobs', async () => {
  const cluster = await serving();
  const {a, b, c, term, etcd} = cluster;
  submit(a.live, 3);
  await term.save();
  const older = await cluster.head();
  saveJobState(a.live, 4);
  await term.save();
  await Promise.all([b, c].map(async (host) => replicateHead(host, await cluster.head())));
  await damageState(cluster, [a, b, c]);
  await expect(beginTerm(b)).rejects.toThrow(DamagedStateError);
  cluster.expireLeases();
  await replaceHead(b, older);
  expect((await beginTerm(b)).prepared).toMatchObject({nextJobId: 10_004, unsavedJobs: new Map()});
  expect((await readLostJobs(etcd)).map(({report}) => report)).toMatchObject([{cause: 'restore', jobs: [{id: 3}]}]);
});

test('pruning keeps the packs of the head and of recent generations, and those that just arrived', async () => {
  const {a, b, term, head, expireLeases, down} = await serving();
  for (let id = 3; id < 15; id++) {
    saveJobState(a.live, id);
    await term.save();
    await replicateHead(b, await head());
  }
  const {local} = b.replicas;
  const before = await local.packIds();
  await local.prune(await head(), Date.now());
  expect(await local.packIds()).toEqual(before);
  await local.prune(await head(), Date.now() + 3_600_000);
  expect((await local.generations()).map(({nextJobId}) => nextJobId)).toEqual([14, 13, 12, 11, 10]);
  expect((await local.packIds()).size).toBe(6);
  expireLeases();
  down.add('a');
  await beginTerm(b);
  expect(scriptsIn(b.live)).toHaveLength(2);
});

test('a directory counts as an empty state only if it is absent or shows no trace of a job', async () => {
  const {a} = await threeHosts();
  const directory = temporaryDirectory();
  expect(await readStateDirectory(a, join(directory, 'absent'))).toBe(emptyState);
  writeFileSync(join(directory, 'clustername'), 'lab');
  expect(await readStateDirectory(a, directory)).toBe(emptyState);
  await expect(readStateDirectory(a, join(directory, 'clustername'))).rejects.toThrow('ENOTDIR');
  mkdirSync(join(directory, 'hash.1'));
  await expect(readStateDirectory(a, directory)).rejects.toThrow('has no job_state');
});
