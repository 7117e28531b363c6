// Sums the free CPUs and GPUs of each partition.

import * as z from 'zod';
import type {Share, SlurmNode} from '../../base/core/workload.ts';

const amountSchema = z.object({free: z.number(), total: z.number()});
type Amount = z.output<typeof amountSchema>;

export const freeResourcesSchema = z.object({
  name: z.string(),
  up: z.boolean(),
  cpus: amountSchema,
  gpus: amountSchema,
});
export type FreeResources = z.output<typeof freeResourcesSchema>;

/**
 * The states in which a node accepts jobs, with the suffixes for power saving (`~#%!`) and for completing or planned
 * jobs (`+-`). sinfo's own count of idle CPUs also includes reserved, failing and unresponsive nodes.
 */
const acceptsJobs = /^(idle|mixed|allocated|completing|planned)[~#%!+-]?$/;

/** sinfo does not add up GRES, so the sums are made from the nodes. Nothing is free in a partition that is not up. */
export function freeResourcesOf(
  {name, up}: Pick<FreeResources, 'name' | 'up'>,
  allNodes: readonly SlurmNode[],
): FreeResources {
  const nodes = allNodes.filter(({partitions}) => partitions.includes(name));
  const usable = up ? nodes.filter(({state}) => acceptsJobs.test(state)) : [];
  const sum = (share: (node: SlurmNode) => Share): Amount => ({
    free: usable.map(share).reduce((all, {used, total}) => all + Math.max(0, total - used), 0),
    total: nodes.reduce((all, node) => all + share(node).total, 0),
  });
  return {name, up, cpus: sum(({cpus}) => cpus), gpus: sum(({gpus}) => gpus)};
}
