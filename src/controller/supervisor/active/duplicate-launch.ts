// Undrains the compute nodes that slurmctld drained because they refused a duplicate job ID.
//
// A job that starts just before a failover is still pending in the saved state. If the next slurmctld launches it on
// the same node, slurmd refuses, and slurmctld drains the node (agent.c). The node is healthy, and it forgets the job
// when slurmctld requeues or cancels it. The job can wait for hours before that launch, so this applies in every term.

import {splitRows} from '../../../base/core/slurm/rows.ts';
import {expandHostlist} from '../../../base/core/slurm-hostlist.ts';
import type {System} from '../system/system.ts';
import type {Slurmctld} from './slurmctld.ts';

type Daemon = Pick<Slurmctld, 'drainedNodes' | 'reportedOnlyDuplicates' | 'undrain'>;

export async function undrainAfterDuplicateLaunch(system: System, daemon: Daemon): Promise<void> {
  // An operator's drain replaces this user and reason, so it stays. The health check leaves Slurm's reason as it is,
  // and drains a faulty node at its next run.
  const groups = splitRows(await daemon.drainedNodes(), ['user', 'nodes', 'reason']);
  const drainedFor = (wanted: string): readonly string[] =>
    groups.flatMap(({user, nodes, reason}) => (user === 'slurm' && reason === wanted ? [nodes] : []));
  const nodes = [
    ...drainedFor('Duplicate jobid'),
    // Before Slurm 20.11.5, a job that cannot be requeued gives this reason, which real faults have too.
    ...drainedFor('batch job complete failure').flatMap(expandHostlist).filter(daemon.reportedOnlyDuplicates),
  ].join(',');
  if (nodes === '') return;
  await daemon.undrain(nodes);
  system.log(`undrained ${nodes}, which Slurm had drained for a duplicate job ID`);
}
