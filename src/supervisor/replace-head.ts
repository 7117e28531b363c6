// Replaces the last saved generation on an operator's request: by an imported directory, by an older generation, or by
// an empty state.

import {randomUUID} from 'node:crypto';
import {readdir, stat} from 'node:fs/promises';
import {leaseSeconds} from '../core/slurm-lease.ts';
import type {ClusterAccess} from './cluster-access.ts';
import {unlessMissing} from './files.ts';
import {HeldLease} from './lease/held-lease.ts';
import {lostJobsPut, nameSuccessor} from './lease/records.ts';
import {errorText, log, pause} from './runtime.ts';
import {StateCapture} from './state/capture.ts';
import {type Generation, newestFirst, packsOf} from './state/generation.ts';
import {type JobFiles, keepLostJobs, readJobs} from './state/lost-jobs.ts';

export type StateContent = Pick<Generation, 'savedAt' | 'nextJobId' | 'statePack' | 'jobPacks'>;

export const emptyState: StateContent = {savedAt: 0, nextJobId: 0, statePack: null, jobPacks: []};

const handoverSeconds = 90;

/** Reads a state directory in which no slurmctld works. Only a directory without any trace of a job counts as empty. */
export async function readStateDirectory({replicas}: ClusterAccess, directory: string): Promise<StateContent> {
  if ((await unlessMissing(stat(directory))) === null) return emptyState;
  if (!(await readdir(directory)).some((name) => /^(job_state|hash\.)/.test(name))) return emptyState;
  const captured = await new StateCapture(directory, (pack) => replicas.local.writePack(pack)).capture(true);
  if (captured === null) throw new Error(`${directory} changed while it was read: a slurmctld still uses it`);
  return captured;
}

/** Stops the active slurmctld, if there is one, and makes `content` the state from which the next one starts. */
export async function replaceHead(access: ClusterAccess, content: StateContent): Promise<void> {
  const {settings, etcd, replicas} = access;
  const withdraw = await nameSuccessor(etcd, `operator-${randomUUID()}`, handoverSeconds);
  try {
    const lease = await awaitLease(access);
    try {
      const head = lease.inheritedHead;
      const [newest] = newestFirst([...(head === null ? [] : [head]), ...(await replicas.generations())]);
      const generation: Generation = {
        format: 1,
        ...lease.holder,
        term: (newest?.term ?? 0) + 1,
        sequence: 0,
        savedAt: content.savedAt,
        // The IDs that were issued since the content was saved must not be issued again.
        nextJobId: Math.max(content.nextJobId, newest?.nextJobId ?? 0),
        isFinal: false,
        statePack: content.statePack,
        jobPacks: content.jobPacks,
        endedTerms: [],
      };
      await replicas.replicate(packsOf(generation));
      const dropped = newest === undefined ? new Map() : await droppedJobs(access, newest, content);
      const about = {cause: 'restore', host: settings.host, directory: replicas.local.lostJobsDirectory} as const;
      const report = await keepLostJobs(dropped, about);
      await lease.commit(generation, report === null ? [] : [lostJobsPut(generation.termId, report)]);
    } finally {
      await lease.release();
    }
  } finally {
    await withdraw();
  }
}

async function awaitLease({settings, etcd}: ClusterAccess): Promise<HeldLease> {
  const deadline = performance.now() + handoverSeconds * 1000;
  while (performance.now() < deadline) {
    const lease = await HeldLease.acquire(etcd, settings.host, leaseSeconds(settings.controllerTimeoutSeconds));
    if (lease !== null) return lease;
    await pause(300);
  }
  throw new Error(`the active controller did not release the lease within ${handoverSeconds} s`);
}

/** The jobs that were submitted after the content was saved, as far as the replaced generation can still be read. */
async function droppedJobs({replicas}: ClusterAccess, replaced: Generation, content: StateContent): Promise<JobFiles> {
  const jobs: JobFiles[] = [];
  for (const id of content.statePack === null ? [] : replaced.jobPacks) {
    try {
      jobs.push(await readJobs([id], replicas.loadPack, (jobId) => jobId >= content.nextJobId));
    } catch (thrown) {
      log(`the list of dropped jobs is incomplete: ${errorText(thrown)}`);
    }
  }
  return new Map(jobs.flatMap((each) => [...each]));
}
