// The account that slurmctld runs as, and that owns its state.

import type {System} from './system/system.ts';

export type SlurmAccount = {readonly uid: number; readonly gid: number};

export async function readSlurmAccount(system: System): Promise<SlurmAccount> {
  const [, , uid, gid] = (await system.run('getent', ['passwd', 'slurm'])).stdout.split(':');
  return {uid: Number(uid), gid: Number(gid)};
}
