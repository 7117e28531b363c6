// What keeps jobs from being submitted or started although slurmctld works. The probe and the rules share these terms.

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';

export const defaultMaxJobCount = 10_000;
export const nearlyFullShare = 0.8;

/** Finished jobs also count towards MaxJobCount until MinJobAge has passed, but sdiag does not report them. */
export function countJobs({jobsByState}: Pick<SlurmClusterFacts, 'jobsByState'>): number {
  return Object.values(jobsByState).reduce((sum, count) => sum + count, 0);
}

export function countNodes(groups: readonly {readonly count: number}[]): number {
  return groups.reduce((sum, {count}) => sum + count, 0);
}

/** In a recording of an earlier version, `badNodes` can lack some of the nodes that are down. */
export function countUsableNodes({nodesTotal, nodesDown, badNodes}: SlurmClusterFacts): number {
  return nodesTotal - Math.max(nodesDown, countNodes(badNodes));
}

/** A node that does not respond counts as down instead. */
export function isDrained({state}: SlurmClusterFacts['badNodes'][number]): boolean {
  return /^(drain|drng|fail)/.test(state) && !state.includes('*');
}
