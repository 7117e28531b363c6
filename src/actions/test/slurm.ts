// The Slurm scenario of `test`: a job runs from every controller, and a job submitted on one is visible on all.

import {holdTestJob, runTestJob} from '../../base/core/test-job.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {emptyScenario, type Scenario, stage, testStep} from './scenario.ts';

/** Slurm is not tested if the configuration has no compute nodes. */
export function slurmScenario(config: ClusterConfig): Scenario {
  const hosts = controllersWith(config, 'slurm').map(({hostname}) => hostname);
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  if (hosts.length === 0 || partition === undefined || slurmNodes(config).length === 0) return emptyScenario;
  const {bin} = slurmPaths(config);
  const prove = stage('slurm', 'prove', t('submit a job on each controller and find it on all'));
  const run = stage('slurm', 'run', t('run a job from each controller'), 'rolling');
  const clean = stage('slurm', 'clean', t('cancel the held jobs'));
  const steps = hosts.flatMap((on) => {
    const job = `hpcha-test-${on}`;
    return [
      testStep(prove, {
        on,
        title: t('submit a held job on {host} and find it on every controller', {host: on}),
        argv: [...holdTestJob(config), `--job-name=${job}`, `--partition=${partition.name}`],
        after: [check('slurm-queue-has', {bin, job, hosts, present: true})],
      }),
      testStep(run, {
        on,
        title: t('run a job from {host} on a compute node', {host: on}),
        argv: runTestJob(config, partition.name),
        timeoutMs: 90_000,
      }),
      testStep(clean, {
        on,
        title: t('cancel the held job of {host}', {host: on}),
        argv: [`${bin}scancel`, `--name=${job}`],
        after: [check('slurm-queue-has', {bin, job, hosts, present: false})],
      }),
    ];
  });
  return {...emptyScenario, stages: [prove, run, clean], steps};
}
