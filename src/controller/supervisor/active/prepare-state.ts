// Builds the state directory from which a new term starts.
//
// Invariant: slurmctld starts only in a directory that this process made from the verified packs of the last saved
// generation, or from a newer tail of the same term. Whatever an earlier term left on this host is never used.

import {unlessMissing} from '../../../base/core/system-code.ts';
import {errorText} from '../runtime.ts';
import {withoutWaitingMarks} from '../state/accounting-index.ts';
import {type Generation, generationName} from '../state/generation.ts';
import {idAfter, isIssuedSince, type JobIdRange, skipJobIds} from '../state/job-ids.ts';
import type {JobPack} from '../state/job-packs.ts';
import {jobIdOf, readJobStateHeader, withNextJobId} from '../state/job-state.ts';
import {type JobFiles, readJobs} from '../state/lost-jobs.ts';
import type {ReadyDirectory} from '../state/ready-directory.ts';
import {type Target, unpackGeneration} from '../state/unpack.ts';
import type {Replicas} from '../store/replicas.ts';
import type {System} from '../system/system.ts';

export type PreparedState = {
  readonly source: Generation;
  readonly jobPacks: readonly JobPack[];
  readonly jobIds: JobIdRange;
  /** What slurmctld must report once it has read job_state; null on a cluster that has no state yet. */
  readonly nextJobId: number | null;
  /** Jobs that were submitted after job_state was written. slurmctld deletes their directories when it starts. */
  readonly unsavedJobs: JobFiles;
  readonly accountedUntil: number;
};

export async function prepareState(
  system: System,
  replicas: Replicas,
  head: Generation,
  target: Target,
  jobIds: JobIdRange,
  ready: ReadyDirectory,
): Promise<PreparedState> {
  await retireState(system, target.directory);
  const tail = await replicas.newestTail(head);
  if (tail !== undefined) {
    try {
      return await prepareFrom(system, replicas, tail, target, jobIds, ready);
    } catch (thrown) {
      system.log(`generation ${generationName(tail)} was never committed and is incomplete: ${errorText(thrown)}`);
      await system.files.rm(target.directory, {recursive: true, force: true});
    }
  }
  return prepareFrom(system, replicas, head, target, jobIds, ready);
}

/** Keeps the directory as `*.previous` for diagnosis, so that a slurmctld started by hand cannot find it. */
export async function retireState(system: System, directory: string): Promise<void> {
  if ((await unlessMissing(system.files.stat(directory))) === null) return;
  await system.files.rm(`${directory}.previous`, {recursive: true, force: true});
  await system.files.rename(directory, `${directory}.previous`);
}

/** The job directories of a former term can have gigabytes, and the packs have them too. */
export async function deleteRetiredJobs(system: System, directory: string): Promise<void> {
  const names = (await unlessMissing(system.files.readdir(`${directory}.previous`))) ?? [];
  for (const name of names.filter((each) => each.startsWith('hash.')))
    await system.files.rm(`${directory}.previous/${name}`, {recursive: true, force: true});
}

async function prepareFrom(
  system: System,
  replicas: Replicas,
  source: Generation,
  target: Target,
  jobIds: JobIdRange,
  ready: ReadyDirectory,
): Promise<PreparedState> {
  const {directory} = target;
  const present = await ready.moveTo(target, source);
  const jobPacks = await unpackGeneration(system, source, replicas.loadPack, target, present);
  if (source.statePack === null)
    return {source, jobPacks, jobIds, nextJobId: null, unsavedJobs: new Map(), accountedUntil: 0};

  const jobState = await system.files.readFile(`${directory}/job_state`);
  const saved = readJobStateHeader(jobState).nextJobId;
  const unused = source.isFinal ? saved : skipJobIds(source.nextJobId, jobIds);
  // A slurmctld without a state reports the first ID too, so that one would not prove that job_state was loaded.
  const nextJobId = Math.max(unused, jobIds.first + 1);
  const batchJobs = new Set(jobPacks.flatMap(({jobs}) => jobs.flatMap((job) => jobIdOf(job) ?? [])));
  const cleared = withoutWaitingMarks(jobState, batchJobs);
  if (cleared.jobs.length > 0) system.log(`jobs whose accounting index is requested again: ${cleared.jobs.join(', ')}`);
  await system.files.writeFile(`${directory}/job_state`, withNextJobId(cleared.content, nextJobId));

  // Where the generation's own next ID is higher than that of job_state, the jobs in between have been reported
  // already.
  const isUnsaved = (id: number): boolean => isIssuedSince(id, source.nextJobId, jobIds);
  const packs = jobPacks.filter(({jobs}) => jobs.some((job) => isUnsaved(jobIdOf(job) ?? -1))).map(({id}) => id);
  // slurmctld writes the script last. A job without one is left to its own controller, which may have all of it.
  const found = await readJobs(system, packs, replicas.loadPack, isUnsaved);
  const unsavedJobs = new Map([...found].filter(([, files]) => (files.get('script')?.length ?? 0) > 0));
  const accountedUntil = idAfter([...unsavedJobs.keys()], source.nextJobId, jobIds);
  return {source, jobPacks, jobIds, nextJobId, unsavedJobs, accountedUntil};
}
