// Calculates from the accounting what finished jobs have used of their CPUs and memory.

import {parseUsage, usageColumns} from '../../../base/core/slurm/job-usage.ts';
import {splitRows} from '../../../base/core/slurm/rows.ts';
import {phaseOf, stateOf, tresValue} from '../../../base/core/slurm/values.ts';

const columns = [...usageColumns, 'State', 'ElapsedRaw'] as const;

export type Efficiency = {
  readonly cpuSeconds: number;
  readonly allocatedCpuSeconds: number;
  /** Of an array, the task that came nearest to its request. Null if Slurm has not measured the memory. */
  readonly memory: {readonly peakBytes: number; readonly requestedBytes: number} | null;
};

export function efficiencyArgs(jobs: readonly string[]): readonly string[] {
  return ['--noheader', '--parsable2', '--allusers', `--jobs=${jobs.join()}`, `--format=${columns.join()}`];
}

/** By the ID of each job, task and whole array. One whose end the accounting does not have yet is left out. */
export function parseEfficiencies(output: string): ReadonlyMap<string, Efficiency> {
  const result = new Map<string, Efficiency>();
  const unfinished = new Set<string>();
  for (const [id, lines] of Map.groupBy(output.split('\n'), (line) => /^[^.|]*/.exec(line)?.[0] ?? '')) {
    const text = lines.join('\n');
    const rows = splitRows(text, columns);
    const job = rows.find(({JobID}) => JobID === id);
    if (job === undefined) continue;
    const {cpuSeconds, memoryBytes, requestedMemoryBytes} = parseUsage(text);
    const own: Efficiency = {
      cpuSeconds: cpuSeconds ?? 0,
      allocatedCpuSeconds: Number(tresValue(job.AllocTRES, 'cpu')) * Number(job.ElapsedRaw) || 0,
      memory:
        memoryBytes && requestedMemoryBytes ? {peakBytes: memoryBytes, requestedBytes: requestedMemoryBytes} : null,
    };
    for (const key of new Set([id, id.replace(/[_+].*/, '')])) {
      result.set(key, combine(result.get(key) ?? nothing, own));
      if (rows.some(({State}) => phaseOf(stateOf(State)) !== 'ended')) unfinished.add(key);
    }
  }
  for (const key of unfinished) result.delete(key);
  return result;
}

const nothing: Efficiency = {cpuSeconds: 0, allocatedCpuSeconds: 0, memory: null};

function combine(a: Efficiency, b: Efficiency): Efficiency {
  const share = ({memory}: Efficiency): number => (memory === null ? 0 : memory.peakBytes / memory.requestedBytes);
  return {
    cpuSeconds: a.cpuSeconds + b.cpuSeconds,
    allocatedCpuSeconds: a.allocatedCpuSeconds + b.allocatedCpuSeconds,
    memory: (share(a) > share(b) ? a : b).memory,
  };
}
