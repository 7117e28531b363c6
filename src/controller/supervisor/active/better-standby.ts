// Finds a standby that reaches more compute nodes than this controller does.
//
// The lease proves only that this controller reaches the other controllers. If it cannot reach the compute nodes,
// slurmctld sets them DOWN after SlurmdTimeout and kills their jobs. Slurm marks them as not responding two rounds of
// pings before that, which leaves time for a switchover. Every switchover increases the number of reachable nodes, so
// slurmctld cannot move back and forth while the network stays the same.

import {splitRows} from '../../../base/core/slurm/rows.ts';
import type {Standby} from '../cluster-access.ts';
import type {FindUnreachable} from '../slurmd-reach.ts';
import type {Slurmctld} from './slurmctld.ts';

export type Successor = {readonly host: string; readonly reason: string};

/** All nodes are contacted only if a sample of this size shows a difference between the controllers. */
const sampleSize = 64;

/** Takes lines of `ADDRESS|STATE`. A node that is down, drained or powered down has no job to lose. */
export function nodesInService(sinfoOutput: string): readonly string[] {
  const rows = splitRows(sinfoOutput, ['address', 'state']);
  const inService = rows.filter(({state}) => /^(alloc|mix|comp|drng|idle)[*+$@-]?$/.test(state));
  return [...new Set(inService.map(({address}) => address))];
}

/** Neighbouring nodes tend to share a switch, so the sample spans the whole list. */
function sampleOf(addresses: readonly string[]): readonly string[] {
  const stride = Math.ceil(addresses.length / sampleSize);
  return addresses.filter((_, index) => index % stride === 0);
}

/** Returns the check for one term. It rejects if it found no successor and could not query every standby. */
export function createStandbyComparison(
  daemon: Pick<Slurmctld, 'nodeStates'>,
  unreachableFromHere: FindUnreachable,
  standbys: readonly Standby[],
): () => Promise<Successor | null> {
  async function compare({host, findUnreachable}: Standby, lost: readonly string[]): Promise<Successor | null> {
    const isLostThereToo = (await findUnreachable(lost)).length === lost.length;
    if (isLostThereToo) return null;
    const nodes = nodesInService(await daemon.nodeStates('all'));
    const there = nodes.length - (await findUnreachable(nodes)).length;
    // This controller tests last, because the standby also reaches a node that has just returned.
    const here = nodes.length - (await unreachableFromHere(nodes)).length;
    const reason = `${host} reaches ${there} of ${nodes.length} compute nodes, and this controller reaches ${here}`;
    return there > here ? {host, reason} : null;
  }

  // A new slurmctld loads old response times, so it may set a node DOWN after one failed ping. The first check
  // therefore does not wait for Slurm's mark.
  let suspects: 'all' | 'unresponsive' = 'all';
  return async () => {
    const lost = await unreachableFromHere(sampleOf(nodesInService(await daemon.nodeStates(suspects))));
    suspects = 'unresponsive';
    if (lost.length === 0) return null;
    const results = await Promise.allSettled(standbys.map((standby) => compare(standby, lost)));
    const [successor = null] = results.flatMap((result) => (result.status === 'fulfilled' ? (result.value ?? []) : []));
    const errors = results.flatMap((result): unknown[] => (result.status === 'rejected' ? [result.reason] : []));
    if (successor === null && errors.length > 0) throw new AggregateError(errors);
    return successor;
  };
}
