// Replaces the last saved generation on an operator's request: by an imported directory, by an older generation, or by
// an empty state.

import {leaseSeconds} from '../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../base/core/system-code.ts';
import type {ClusterAccess} from './cluster-access.ts';
import {HeldLease} from './lease/held-lease.ts';
import {lostJobsPut, nameSuccessor} from './lease/records.ts';
import {StateCapture} from './state/capture.ts';
import {droppedJobs} from './state/dropped-jobs.ts';
import {type Generation, generationFormat, newestFirst, packsOf} from './state/generation.ts';
import {type JobIdRange, jobIdRangeOf, laterNextId} from './state/job-ids.ts';
import {type JobFiles, keepLostJobs} from './state/lost-jobs.ts';

export type StateContent = Pick<Generation, 'savedAt' | 'nextJobId' | 'statePack' | 'jobPacks'>;

export const emptyState: StateContent = {savedAt: 0, nextJobId: 0, statePack: null, jobPacks: []};

const handoverSeconds = 90;

/** Reads a state directory in which no slurmctld works. Only a directory without any trace of a job counts as empty. */
export async function readStateDirectory({system, replicas}: ClusterAccess, directory: string): Promise<StateContent> {
  if ((await unlessMissing(system.files.stat(directory))) === null) return emptyState;
  if (!(await system.files.readdir(directory)).some((name) => /^(job_state|hash\.)/.test(name))) return emptyState;
  const captured = await new StateCapture(system, directory, (pack) => replicas.local.writePack(pack)).capture(true);
  if (captured === null) throw new Error(`${directory} changed while it was read: a slurmctld still uses it`);
  return captured;
}

/** Stops the active slurmctld, if there is one, and makes `content` the state from which the next one starts. */
export async function replaceHead(access: ClusterAccess, content: StateContent): Promise<void> {
  const {system, settings, etcd, replicas} = access;
  const withdraw = await nameSuccessor(etcd, `operator-${system.randomId()}`, handoverSeconds);
  try {
    const lease = await awaitLease(access);
    try {
      const head = lease.inheritedHead;
      const [newest] = newestFirst([...(head === null ? [] : [head]), ...(await replicas.generations())]);
      const jobIds = await readJobIdRange(access);
      const generation: Generation = {
        format: generationFormat,
        ...lease.holder,
        term: (newest?.term ?? 0) + 1,
        sequence: 0,
        savedAt: content.savedAt,
        // The IDs that were issued since the content was saved must not be issued again.
        nextJobId: laterNextId(content.nextJobId, newest?.nextJobId ?? 0, jobIds),
        isFinal: false,
        statePack: content.statePack,
        jobPacks: content.jobPacks,
        endedTerms: [],
      };
      await replicas.replicate(packsOf(generation));
      const dropped = await jobsToReport(access, newest, content, jobIds);
      const about = {cause: 'restore', host: settings.host, directory: replicas.local.lostJobsDirectory} as const;
      const report = await keepLostJobs(system, dropped, about);
      await lease.commit(generation, report === null ? [] : [lostJobsPut(generation.termId, report)]);
    } finally {
      await lease.release();
    }
  } finally {
    await withdraw();
  }
}

async function awaitLease({system, settings, etcd}: ClusterAccess): Promise<HeldLease> {
  const deadline = system.now() + handoverSeconds * 1000;
  while (system.now() < deadline) {
    const lease = await HeldLease.acquire(system, etcd, settings.host, leaseSeconds(settings.controllerTimeoutSeconds));
    if (lease !== null) return lease;
    await system.sleep(300);
  }
  throw new Error(`the active controller did not release the lease within ${handoverSeconds} s`);
}

async function readJobIdRange({system, settings}: ClusterAccess): Promise<JobIdRange> {
  // A witness has no slurm.conf.
  return jobIdRangeOf((await unlessMissing(system.files.readFile(settings.slurmConf, 'utf8'))) ?? '');
}

/** An empty state is only used on request, so the jobs that it drops are not reported. */
async function jobsToReport(
  {system, replicas}: ClusterAccess,
  replaced: Generation | undefined,
  content: StateContent,
  jobIds: JobIdRange,
): Promise<JobFiles> {
  if (replaced === undefined || content.statePack === null) return new Map();
  return droppedJobs(system, replaced, content, replicas.loadPack, jobIds);
}
