// Builds the sinfo query for the free CPUs and GPUs of each partition, and parses its output.

import * as z from 'zod';
import {parseGpus} from '../../base/core/slurm-conf.ts';
import {cleanText} from '../../engine/transport/output.ts';
import {readMarkedRows} from '../../engine/workload/marked-rows.ts';
import {WebRefusal} from '../app/web-refusal.ts';

const amountSchema = z.object({free: z.number(), total: z.number()});
type Amount = z.output<typeof amountSchema>;

export const freeResourcesSchema = z.object({
  name: z.string(),
  up: z.boolean(),
  cpus: amountSchema,
  gpus: amountSchema,
});
export type FreeResources = z.output<typeof freeResourcesSchema>;

/** Slurm 20.11 to 25.11 have all of these. */
const columns = ['PartitionName', 'Available', 'StateLong', 'CPUsState', 'Gres', 'GresUsed'] as const;

/**
 * Asks for one row per node and partition, because sinfo does not add up GRES. Without `--all`, it would omit the
 * partitions that the service's own account may not use.
 */
export function freeResourcesArgs(mark: string): readonly string[] {
  return ['--noheader', '--all', '--Node', `--Format=${columns.map((column) => `${column}:${mark}`).join(',')}`];
}

/**
 * The states in which a node accepts jobs, with the suffixes for power saving (`~#%!`) and for completing or planned
 * jobs (`+-`). sinfo's own count of idle CPUs also includes reserved, failing and unresponsive nodes.
 */
const acceptsJobs = /^(idle|mixed|allocated|completing|planned)[~#%!+-]?$/;

/** Keeps sinfo's order of first appearance. Throws `slurm-unreadable`. */
export function readFreeResources(output: string, mark: string): readonly FreeResources[] {
  const partitions = new Map<string, FreeResources>();
  for (const row of readMarkedRows(output, {mark, columns: columns.length, command: 'sinfo'})) {
    const [name = '', available, state = '', cpuCounts = '', gres = '', gresUsed = ''] = row.map((word) =>
      cleanText(word.trim()),
    );
    const [, idleCpus, allCpus] = /^\d+\/(\d+)\/\d+\/(\d+)$/.exec(cpuCounts) ?? [];
    if (allCpus === undefined) throw new WebRefusal('slurm-unreadable', {command: 'sinfo'});
    const up = available === 'up';
    const add = (sum: Amount | undefined, unused: number, total: number): Amount => ({
      free: (sum?.free ?? 0) + (up && acceptsJobs.test(state) ? unused : 0),
      total: (sum?.total ?? 0) + total,
    });
    const known = partitions.get(name);
    const allGpus = countGpus(gres);
    partitions.set(name, {
      name,
      up,
      cpus: add(known?.cpus, Number(idleCpus), Number(allCpus)),
      gpus: add(known?.gpus, Math.max(0, allGpus - countGpus(gresUsed)), allGpus),
    });
  }
  return [...partitions.values()];
}

function countGpus(gres: string): number {
  return parseGpus(gres).reduce((sum, {count}) => sum + count, 0);
}
