// Fills the queue of the reference slurmctld on a lab with held jobs.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Lab} from '../../src/lab/handle.ts';
import {offerPackages} from '../../test/long/support/offer-packages.ts';
import {runOnHost} from '../run-on-host.ts';

/** `variables` select the slurmctld. `jobs` includes those that Slurm knows already, also if they have just ended. */
export type FillQueue = (variables: string, jobs: number, environmentBytes?: number) => Promise<unknown>;

export async function queueFiller(lab: Lab, host: string): Promise<FillQueue> {
  await offerPackages(lab, [host], ['libslurm-perl']);
  await runOnHost(lab, host, 'apt-get install -y --no-install-recommends libslurm-perl', {timeoutMs: 300_000});
  const input = readFileSync(join(import.meta.dirname, 'queue-jobs.pl'), 'utf8');
  return (variables, jobs, environmentBytes = 0) => {
    const known = `$(${variables} squeue -h -t all -o %i | wc -l)`;
    const command = `${variables} perl - ${known} ${jobs - 1} ${environmentBytes}`;
    return runOnHost(lab, host, command, {input, timeoutMs: 3_600_000});
  };
}
