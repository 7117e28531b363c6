// Reads a setting from the running slurmctld.

import type {SlurmRunner} from './runner.ts';

/**
 * The exit code alone is no failure: it is that of a final ping, which with the lease goes only to the first
 * controller, even if another one is active.
 */
export async function readSetting(slurm: SlurmRunner, name: 'PrivateData' | 'NEXT_JOB_ID'): Promise<string> {
  const output = await slurm.attempt('scontrol', ['show', 'config']);
  const value = new RegExp(`^${name}\\s*=\\s*(\\S+)`, 'm').exec(output.stdout)?.[1];
  if (value !== undefined) return value;
  throw output.exitCode === 0 ? slurm.unreadable('scontrol') : slurm.failure('scontrol', output);
}
