// What deployment, monitoring and plans share about Slurm on two controllers without a witness
// (docs/slurm-failover.md#two-controllers).

const runtimeDirectory = 'hpcha-slurmctld';

export const manualFailover = {
  /** The main process of slurmctld.service. It becomes slurmctld only on the controller that the state names. */
  program: '/usr/local/lib/hpcha/slurmctld-if-named',
  runtimeDirectory,
  /** It contains one of `manualRoles`, and exists only while that program or its slurmctld runs. */
  roleFile: `/run/${runtimeDirectory}/role`,
} as const;

/**
 * `active`: the state names this controller, and slurmctld was started. `standby`: it names the other one. `waiting`:
 * the state cannot be read or written, or the other controller still runs a slurmctld.
 */
export const manualRoles = ['active', 'standby', 'waiting'] as const;
export type ManualRole = (typeof manualRoles)[number];
