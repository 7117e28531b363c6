// Reads the CPU time and the memory that a job has used.

import type {Job} from '../job.ts';
import type {JobUsage} from '../workload.ts';
import {recordedId} from './jobs.ts';
import {splitRows} from './rows.ts';
import {type SlurmOptions, type SlurmRunner, stdoutOf} from './runner.ts';
import {bytesOf, cpuSecondsOf, tresValue} from './values.ts';

/** sstat has only the first two. TotalCPU is exact, but 0 until the step has finished. */
export const usageColumns = ['JobID', 'TRESUsageInTot', 'AllocTRES', 'TotalCPU'] as const;

/** sstat reports the running steps, and sacct those that have finished. */
export async function readJobUsage(
  slurm: SlurmRunner,
  job: Job,
  {hasAccounting, ...options}: SlurmOptions & {readonly hasAccounting: boolean},
): Promise<JobUsage> {
  const read = (program: 'sacct' | 'sstat', ...args: readonly string[]) =>
    stdoutOf(slurm, program, ['--noheader', '--parsable2', ...args], options);
  const id = job.array === undefined ? recordedId(job) : job.id;
  const [finished, running] = await Promise.all([
    hasAccounting ? read('sacct', `--jobs=${id}`, `--format=${usageColumns.join(',')}`) : '',
    job.phase === 'running' ? read('sstat', `--jobs=${job.rawId}`, '--allsteps', '--format=JobID,TRESUsageInTot') : '',
  ]);
  // One task has the raw ID of its array, for which sstat prints the steps of all tasks.
  const isOwn = (line: string): boolean =>
    job.taskList === null || [job.rawId, job.id].includes(line.split('.')[0] ?? '');
  return parseUsage([finished, ...running.split('\n').filter(isOwn)].join('\n'));
}

export function parseUsage(output: string): JobUsage {
  const rows = splitRows(output, usageColumns);
  const steps = rows.filter(({JobID}) => JobID.includes('.'));
  const cpuTimes = steps.flatMap(
    (step) => (cpuSecondsOf(step.TotalCPU) || cpuSecondsOf(tresValue(step.TRESUsageInTot, 'cpu'))) ?? [],
  );
  const highest = (name: string): number | null => {
    const values = steps.flatMap((step) => bytesOf(tresValue(step.TRESUsageInTot, name)) ?? []);
    return values.length === 0 ? null : values.reduce((most, value) => Math.max(most, value));
  };
  const allocated = rows.find(({JobID}) => !JobID.includes('.'))?.AllocTRES ?? '';
  return {
    cpuSeconds: cpuTimes.length === 0 ? null : cpuTimes.reduce((sum, seconds) => sum + seconds),
    memoryBytes: highest('mem'),
    requestedMemoryBytes: bytesOf(tresValue(allocated, 'mem')),
    gpus: Number(tresValue(allocated, 'gres/gpu')) || 0,
    gpuPercent: highest('gres/gpuutil'),
  };
}
