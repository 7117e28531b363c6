// Undrains the compute nodes that slurmctld drained with the reason "Duplicate jobid".
//
// A job that starts just before a failover is still pending in the saved state. If the next slurmctld launches it on
// the same node, slurmd refuses, and slurmctld drains the node (agent.c). The node is healthy, and it forgets the job
// when slurmctld requeues or cancels it. The job can wait for hours before that launch, so this applies in every term.

import {log} from '../runtime.ts';
import type {Slurmctld} from './slurmctld.ts';

export async function undrainAfterDuplicateLaunch(daemon: Pick<Slurmctld, 'drainedNodes' | 'undrain'>): Promise<void> {
  // An operator's drain replaces this user and reason, so it stays. The health check leaves Slurm's reason as it is,
  // and drains a faulty node at its next run.
  const hostlists = (await daemon.drainedNodes()).match(/(?<=^slurm\|)[^|\s]+(?=\|Duplicate jobid$)/gm);
  if (hostlists === null) return;
  const nodes = hostlists.join(',');
  await daemon.undrain(nodes);
  log(`undrained ${nodes}, which Slurm had drained with the reason "Duplicate jobid"`);
}
