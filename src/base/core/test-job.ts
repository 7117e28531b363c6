// The commands with which `setup`, `test`, switchovers and drills submit their test jobs.

import {programText} from '../../assets.ts';
import {type Argv, script} from './argv.ts';
import {healthReasonPrefix} from './node-health.ts';
import {slurmBinDirectory} from './slurm-conf.ts';

type TestJobSettings = {
  readonly slurm: {readonly prefix?: string | undefined};
  readonly health?:
    | {readonly user?: string | undefined; readonly job_options?: readonly string[] | undefined}
    | undefined;
};

/** Submits a held job, and leaves it in the queue. The caller appends options of sbatch. */
export function holdTestJob(settings: TestJobSettings): Argv {
  return testJobCommand(settings, 'hold');
}

/** Submits a held job and cancels it. A refusal by the site's policy is printed, and is not a failure. */
export function acceptTestJob(settings: TestJobSettings): Argv {
  return testJobCommand(settings, 'accept');
}

/** Runs a job if a node is idle. A cluster that is busy, or that the operator has closed, is not delayed. */
export function runTestJob(settings: TestJobSettings, partition: string): Argv {
  return testJobCommand(settings, 'run', partition, healthReasonPrefix);
}

function testJobCommand({slurm, health = {}}: TestJobSettings, ...args: readonly string[]): Argv {
  const options = health.job_options ?? [];
  const user = health.user ?? (options.length > 0 ? 'root' : '');
  const program = programText('slurm/test-job.sh');
  return script('hpcha-test-job', program, slurmBinDirectory(slurm.prefix), user, options.join(' '), ...args);
}
