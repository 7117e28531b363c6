// Reads a setting from the running slurmctld.

import type {SlurmRunner} from './runner.ts';

type SettingName = 'PrivateData' | 'NEXT_JOB_ID';

/** Takes the output of `scontrol show config`. */
export function settingIn(output: string, name: SettingName): string | undefined {
  return new RegExp(`^${name}\\s*=\\s*(\\S+)`, 'm').exec(output)?.[1];
}

/**
 * The exit code alone is no failure: it is that of a final ping, which with the lease goes only to the first
 * controller, even if another one is active.
 */
export async function readSetting(slurm: SlurmRunner, name: SettingName): Promise<string> {
  const output = await slurm.attempt('scontrol', ['show', 'config']);
  const value = settingIn(output.stdout, name);
  if (value !== undefined) return value;
  throw output.exitCode === 0 ? slurm.unreadable('scontrol') : slurm.failure('scontrol', output);
}
