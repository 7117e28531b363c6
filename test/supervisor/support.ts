// Three state stores on real directories, an etcd in memory, and a state directory that is written as slurmctld writes it.

import {linkSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {onTestFinished} from 'vitest';
import {prepareState} from '../../src/controller/supervisor/active/prepare-state.ts';
import {StateSaver} from '../../src/controller/supervisor/active/state-saver.ts';
import type {ClusterAccess} from '../../src/controller/supervisor/cluster-access.ts';
import type {Entry, Etcd} from '../../src/controller/supervisor/lease/etcd.ts';
import {HeldLease} from '../../src/controller/supervisor/lease/held-lease.ts';
import {jobIdRangeOf} from '../../src/controller/supervisor/state/job-ids.ts';
import {ReadyDirectory} from '../../src/controller/supervisor/state/ready-directory.ts';
import {LocalStore} from '../../src/controller/supervisor/store/local-store.ts';
import {Replicas} from '../../src/controller/supervisor/store/replicas.ts';
import {handleStoreRequest} from '../../src/controller/supervisor/store/server.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import type {HttpClient} from '../../src/controller/supervisor/system/system.ts';

/** Only root can give files away. */
export const slurmAccount =
  process.getuid() === 0 ? {uid: 4242, gid: 4243} : {uid: process.getuid(), gid: process.getgid()};

export function temporaryDirectory() {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-supervisor-'));
  onTestFinished(() => rmSync(directory, {recursive: true, force: true, maxRetries: 5}));
  return directory;
}

export function jobState(nextJobId: number, savedAt = 1_800_000_000 + nextJobId) {
  const numbers = Buffer.alloc(14);
  numbers.writeUInt16BE(0x2600);
  numbers.writeBigUInt64BE(BigInt(savedAt), 2);
  numbers.writeUInt32BE(nextJobId, 10);
  return Buffer.concat([Buffer.from('\0\0\0\x11PROTOCOL_VERSION\0'), numbers, Buffer.from(`jobs below ${nextJobId}`)]);
}

export function saveJobState(directory: string, nextJobId: number, savedAt?: number) {
  const path = join(directory, 'job_state');
  writeFileSync(`${path}.new`, jobState(nextJobId, savedAt));
  rmSync(`${path}.old`, {force: true});
  if (readdirSync(directory).includes('job_state')) linkSync(path, `${path}.old`);
  rmSync(path, {force: true});
  linkSync(`${path}.new`, path);
  rmSync(`${path}.new`);
}

export const jobDirectory = (id: number) => `hash.${id % 10}/job.${id}`;

export function submit(directory: string, id: number, script = `#!/bin/sh\necho ${id}\n`) {
  const job = join(directory, jobDirectory(id));
  mkdirSync(job, {recursive: true});
  writeFileSync(join(job, 'environment'), `\x02\0\0\0USER=지수\0SLURM_JOB_NAME=job ${id}\0`);
  writeFileSync(join(job, 'script'), script);
}

export function filesIn(directory: string) {
  return Object.fromEntries(
    readdirSync(directory, {recursive: true, withFileTypes: true})
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [path.slice(directory.length + 1), readFileSync(path, 'latin1')]),
  );
}

export function memoryEtcd() {
  const entries = new Map<string, Entry>();
  const leases = new Set<string>();
  let revision = 0;
  const faults = {losesNextResponse: false};
  const list = (prefix: string) => [...entries.values()].filter(({key}) => key.startsWith(prefix));
  const revoke = (id: string) => {
    leases.delete(id);
    for (const {key, leaseId} of entries.values()) if (leaseId === id) entries.delete(key);
  };
  const etcd: Etcd = {
    list: async (prefix) => list(prefix),
    async transact(conditions, puts, prefix) {
      const holds = conditions.every((each) =>
        'value' in each
          ? entries.get(each.key)?.value === each.value
          : (entries.get(each.key)?.revision ?? '0') === each.revision,
      );
      for (const {key, value, leaseId} of holds ? puts : [])
        entries.set(key, {key, value, leaseId: leaseId ?? null, revision: `${++revision}`});
      if (!faults.losesNextResponse) return list(prefix);
      faults.losesNextResponse = false;
      throw new Error('timed out');
    },
    remove: async (key) => void entries.delete(key),
    async grantLease() {
      leases.add(`${++revision}`);
      return `${revision}`;
    },
    // The holder of an expired lease stands for a dead host. It must not take the lease again in the background.
    renewLease: async (id) => leases.has(id) || Promise.reject(new Error('timed out')),
    revokeLease: async (id) => revoke(id),
  };
  const expireLeases = () => [...leases].map(revoke);
  return {etcd, faults, expireLeases};
}

/** A host in `down` neither sends nor receives anything between the stores. */
export async function threeHosts() {
  const {etcd, faults, expireLeases} = memoryEtcd();
  const names = ['a', 'b', 'c'];
  const root = temporaryDirectory();
  const down = new Set<string>();
  const stores = await Promise.all(names.map((name) => LocalStore.open(linux, join(root, name))));
  const [a, b, c] = names.map((host, index) => {
    const http: HttpClient = async ({address, method, path, body = ''}) => {
      if (down.has(address) || down.has(host)) throw new Error(`${address}: unreachable`);
      const served = {store: stores[names.indexOf(address)], vote: () => [address]};
      return handleStoreRequest(linux, served, {method, path, body: Buffer.from(body)});
    };
    const peers = names.filter((name) => name !== host);
    const access = {
      system: linux,
      settings: {host, controllerTimeoutSeconds: 8, slurmConf: '/dev/null'},
      etcd,
      replicas: new Replicas(linux, stores[index], http, peers),
    };
    return {
      ...(access as ClusterAccess),
      live: join(root, host, 'state'),
      ready: new ReadyDirectory(linux, join(root, host, 'ready'), async () => slurmAccount),
    };
  });
  return {a, b, c, down, etcd, faults, expireLeases};
}

export async function beginTerm(host, holdsMessages = false, owner = slurmAccount) {
  const lease = await HeldLease.acquire(linux, host.etcd, host.settings.host, 4);
  // Its renewals would otherwise go on during other tests of this worker.
  onTestFinished(() => lease.release());
  const prepared = await prepareState(
    linux,
    host.replicas,
    lease.inheritedHead,
    {directory: host.live, owner},
    jobIdRangeOf(''),
    host.ready,
  );
  const saver = new StateSaver(linux, host.replicas, lease, host.live, prepared, holdsMessages);
  await saver.beginTerm([]);
  return {lease, prepared, saver, save: (isFinal = false) => saver.save({thorough: true, isFinal})};
}
