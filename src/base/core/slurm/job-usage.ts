// Reads the CPU time and the memory that a job has used.

import type {JobUsage} from '../workload.ts';
import {splitRows} from './rows.ts';
import {type SlurmOptions, type SlurmRunner, stdoutOf} from './runner.ts';
import {bytesOf, cpuSecondsOf, tresValue} from './values.ts';

/** sstat has only the first two. TotalCPU is exact, but 0 until the step has finished. */
const columns = ['JobID', 'TRESUsageInTot', 'AllocTRES', 'TotalCPU'] as const;

/** sstat reports the running steps, and sacct those that have finished. */
export async function readJobUsage(
  slurm: SlurmRunner,
  job: string,
  {hasAccounting, isRunning, ...options}: SlurmOptions & {readonly hasAccounting: boolean; readonly isRunning: boolean},
): Promise<JobUsage> {
  const common = ['--noheader', '--parsable2', `--jobs=${job}`];
  const outputs = await Promise.all([
    hasAccounting ? stdoutOf(slurm, 'sacct', [...common, `--format=${columns.join(',')}`], options) : '',
    isRunning ? stdoutOf(slurm, 'sstat', [...common, '--allsteps', '--format=JobID,TRESUsageInTot'], options) : '',
  ]);
  return parseUsage(outputs.join('\n'));
}

export function parseUsage(output: string): JobUsage {
  const rows = splitRows(output, columns);
  const steps = rows.filter(({JobID}) => JobID.includes('.'));
  const cpuTimes = steps.flatMap(
    (step) => (cpuSecondsOf(step.TotalCPU) || cpuSecondsOf(tresValue(step.TRESUsageInTot, 'cpu'))) ?? [],
  );
  const peaks = steps.flatMap((step) => bytesOf(tresValue(step.TRESUsageInTot, 'mem')) ?? []);
  const allocated = rows.find(({JobID}) => !JobID.includes('.'))?.AllocTRES ?? '';
  return {
    cpuSeconds: cpuTimes.length === 0 ? null : cpuTimes.reduce((sum, seconds) => sum + seconds),
    memoryBytes: peaks.length === 0 ? null : peaks.reduce((most, bytes) => Math.max(most, bytes)),
    requestedMemoryBytes: bytesOf(tresValue(allocated, 'mem')),
    gpus: Number(tresValue(allocated, 'gres/gpu')) || 0,
  };
}
