// Keeps the scripts of jobs that Slurm acknowledged and no longer knows, and describes the jobs.

import {dirname} from 'node:path';
import type {LostJob, LostJobsReport} from '../../../base/core/facts/slurm-lease.ts';
import {probeJobName} from '../../../base/core/probe-user.ts';
import type {System} from '../system/system.ts';
import {jobIdOf} from './job-state.ts';
import {decodePack, type StateFiles} from './pack.ts';
import type {LoadPack} from './unpack.ts';

/** The files of each job, by their names in its directory. */
export type JobFiles = ReadonlyMap<number, StateFiles>;

const maxListedJobs = 20;
const maxListedOwners = 200;
const maxJobsPerOwner = 10;

export async function readJobs(
  system: System,
  packs: readonly string[],
  loadPack: LoadPack,
  isWanted: (jobId: number) => boolean,
): Promise<JobFiles> {
  const jobs = new Map<number, Map<string, Buffer>>();
  for (const id of packs) {
    for (const [path, content] of await decodePack(system, await loadPack(id))) {
      const jobId = jobIdOf(path);
      if (jobId === null || !isWanted(jobId)) continue;
      const name = path.slice(dirname(path).length + 1);
      jobs.set(jobId, (jobs.get(jobId) ?? new Map<string, Buffer>()).set(name, Buffer.from(content)));
    }
  }
  return jobs;
}

/** The environment file is a count of 4 bytes, and then strings that each end with a zero byte. */
export function describeJob(id: number, files: StateFiles): LostJob {
  const variables = files.get('environment')?.subarray(4).toString().split('\0') ?? [];
  const variable = (name: string): string | null =>
    variables
      .find((each) => each.startsWith(`${name}=`))
      ?.slice(name.length + 1, name.length + 41)
      .replaceAll(/\p{C}/gu, '?') ?? null;
  return {id, user: variable('USER') ?? variable('LOGNAME'), name: variable('SLURM_JOB_NAME')};
}

/** Writes each job to `directory/JOBID/`, except those of the user checks. Resolves to null if no job is left. */
export async function keepLostJobs(
  system: System,
  jobs: JobFiles,
  about: Pick<LostJobsReport, 'cause' | 'host' | 'directory'>,
): Promise<LostJobsReport | null> {
  const sorted = [...jobs]
    .filter(([id, files]) => describeJob(id, files).name !== probeJobName)
    .toSorted(([a], [b]) => a - b);
  if (sorted.length === 0) return null;
  for (const [id, files] of sorted) {
    await system.files.mkdir(`${about.directory}/${id}`, {recursive: true, mode: 0o700});
    await Promise.all(
      [...files].map(([name, content]) => system.files.writeDurably(`${about.directory}/${id}/${name}`, content)),
    );
  }
  const described = sorted.map(([id, files]) => describeJob(id, files));
  const owners = [...Map.groupBy(described, ({user}) => user)].flatMap(([user, own]) =>
    user === null ? [] : {user, count: own.length, ids: own.slice(0, maxJobsPerOwner).map(({id}) => id)},
  );
  return {
    ...about,
    at: Math.floor(system.wallClock() / 1000),
    count: sorted.length,
    jobs: described.slice(0, maxListedJobs),
    owners: owners.slice(0, maxListedOwners),
  };
}
