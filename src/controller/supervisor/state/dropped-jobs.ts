// Finds the jobs that leave the queue when one state replaces another.
//
// Jobs are compared by their files, because their IDs have no reliable order. IDs wrap at MaxJobId, and a rebuilt
// cluster issues the IDs of its backup again.

import {hash} from 'node:crypto';
import {errorText} from '../runtime.ts';
import type {System} from '../system/system.ts';
import type {Generation} from './generation.ts';
import {isIssuedSince, type JobIdRange} from './job-ids.ts';
import {type JobFiles, readJobs} from './lost-jobs.ts';
import type {StateFiles} from './pack.ts';
import type {LoadPack} from './unpack.ts';

type Queue = Pick<Generation, 'nextJobId' | 'jobPacks'>;

/** The list covers the packs of `replaced` that can still be read. Only one pack is in memory at a time. */
export async function droppedJobs(
  system: System,
  replaced: Queue,
  restored: Queue,
  loadPack: LoadPack,
  jobIds: JobIdRange,
): Promise<JobFiles> {
  const kept = await digestSavedJobs(system, restored, loadPack, jobIds);
  const dropped = new Map<number, StateFiles>();
  for (const pack of replaced.jobPacks) {
    try {
      for (const [id, files] of await readJobs(system, [pack], loadPack, () => true)) {
        // An earlier pack may have the job from a moment when slurmctld was still writing it.
        if (kept.get(id) === digestOf(files)) dropped.delete(id);
        else dropped.set(id, files);
      }
    } catch (thrown) {
      system.log(`the list of dropped jobs is incomplete: ${errorText(thrown)}`);
    }
  }
  return dropped;
}

/** A job that was submitted after job_state was written has its files, but is not in the queue. */
async function digestSavedJobs(
  system: System,
  {nextJobId, jobPacks}: Queue,
  loadPack: LoadPack,
  jobIds: JobIdRange,
): Promise<ReadonlyMap<number, string>> {
  const isSaved = (id: number): boolean => !isIssuedSince(id, nextJobId, jobIds);
  const digests = new Map<number, string>();
  for (const pack of jobPacks)
    for (const [id, files] of await readJobs(system, [pack], loadPack, isSaved)) digests.set(id, digestOf(files));
  return digests;
}

function digestOf(files: StateFiles): string {
  const lines = [...files].map(([name, content]) => `${name} ${hash('sha256', content)}`);
  return lines.toSorted().join('\n');
}
