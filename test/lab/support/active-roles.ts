// Puts all active roles on one controller, so that its failure is the worst case.

import {acted} from './acts.ts';
import {statusOf} from './cli.ts';

/** Moves slurmctld and the Redis master to the owner of the VIP, and resolves to that controller. */
export async function gatherActiveRoles(config: string) {
  const {status} = await statusOf(config);
  const [owner] = status.vip.owners;
  if (status.services['slurm']?.facts?.['inControl'] !== owner)
    await acted(config, owner, 'takeover-slurm', '--to', owner);
  if (status.services['redis']?.facts?.['master'] !== owner) await acted(config, owner, 'switch-redis', '--to', owner);
  return owner;
}
