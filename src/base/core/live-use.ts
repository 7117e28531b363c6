// Compares what was measured on the nodes with what jobs have requested, and with what the nodes have.

import type {Job} from './job.ts';
import type {Instant} from './reading.ts';
import {bytesOf} from './slurm/values.ts';
import {expandHostlist} from './slurm-hostlist.ts';
import type {JobUse, SlurmNode, Use} from './workload.ts';

/** `gpuPercent` is the sum over the GPUs, and null if the node reports none. */
type Measured = {readonly cpus: number; readonly memoryBytes: number; readonly gpuPercent: number | null};

/** `jobs` is keyed by the raw job ID. */
export type NodeSample = {readonly at: Instant; readonly node: Measured; readonly jobs: ReadonlyMap<string, Measured>};

export type Resources = {readonly cpus: number; readonly memoryBytes: number; readonly gpus: number};

/** Parses the output of programs/slurm/node-use.pl. Returns null if it lacks the node's line. */
export function parseNodeSample(output: string, at: Instant): NodeSample | null {
  const jobs = new Map<string, Measured>();
  let node: Measured | undefined;
  for (const [, id, cpus, bytes, gpu] of output.matchAll(/^(?:node|job (\d+)) (\d+\.\d+) (\d+) (\d+|-)$/gm)) {
    const measured = {cpus: Number(cpus), memoryBytes: Number(bytes), gpuPercent: gpu === '-' ? null : Number(gpu)};
    if (id === undefined) node = measured;
    else jobs.set(id, measured);
  }
  return node === undefined ? null : {at, node, jobs};
}

function useOf({cpus, memoryBytes, gpuPercent}: Measured, whole: Resources): Use {
  const percent = (part: number | null, total: number): number | null =>
    part === null || total === 0 ? null : Math.round((100 * part) / total);
  return {
    cpus: Number(cpus.toFixed(2)),
    memoryBytes,
    cpuPercent: percent(cpus, whole.cpus),
    memoryPercent: percent(memoryBytes, whole.memoryBytes),
    gpuPercent: percent(gpuPercent, 100 * whole.gpus),
  };
}

export function nodeUse({cpus, memoryMiB, gpus}: SlurmNode, sample: NodeSample | undefined): Use | null {
  const whole = {cpus: cpus.total, memoryBytes: memoryMiB.total * 2 ** 20, gpus: gpus.total};
  return sample === undefined ? null : useOf(sample.node, whole);
}

/** Null unless every node of the job was measured while the job ran, because a part would look like waste. */
export function jobUse(
  job: Job,
  samples: ReadonlyMap<string, NodeSample>,
  {cluster, now}: {readonly cluster: Resources; readonly now: Instant},
): JobUse | null {
  if (job.state !== 'RUNNING') return null;
  const startedAt = now - (job.elapsedSeconds ?? 0) * 1000;
  let sum: Measured = {cpus: 0, memoryBytes: 0, gpuPercent: 0};
  for (const name of expandHostlist(job.nodeList ?? '')) {
    const sample = samples.get(name);
    if (sample === undefined || (sample.at < startedAt && !sample.jobs.has(job.rawId))) return null;
    const {cpus = 0, memoryBytes = 0, gpuPercent = 0} = sample.jobs.get(job.rawId) ?? {};
    const hasGpus = sum.gpuPercent !== null && sample.node.gpuPercent !== null;
    sum = {
      cpus: sum.cpus + cpus,
      memoryBytes: sum.memoryBytes + memoryBytes,
      gpuPercent: hasGpus ? (sum.gpuPercent ?? 0) + (gpuPercent ?? 0) : null,
    };
  }
  const held = {cpus: job.cpus ?? 0, memoryBytes: bytesOf(job.memory ?? '') ?? 0, gpus: job.gpus};
  const used = {...sum, gpus: sum.gpuPercent === null ? held.gpus : sum.gpuPercent / 100};
  const shares = (['cpus', 'memoryBytes', 'gpus'] as const)
    .filter((name) => cluster[name] > 0)
    .map((name) => (100 * Math.max(0, held[name] - used[name])) / cluster[name]);
  const waste = shares.reduce((total, share) => total + share / shares.length, 0);
  return {...useOf(sum, held), wastePercent: Number(waste.toPrecision(3))};
}
