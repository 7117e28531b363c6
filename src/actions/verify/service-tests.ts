// End-to-end tests of the volume, MariaDB, Slurm and the VIP: something is done on one controller and observed on the
// others.

import type {Argv} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import {runTestJob} from '../../base/core/test-job.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../../engine/config/schema.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {nodesUsableTimeoutMs} from '../slurm/ping-interval.ts';
import {check, step} from '../step.ts';

/** The first stage creates the test data, and the second removes it. */
export const proveStage = 'verify-prove';
export const cleanStage = 'verify-clean';

type TestCommand = {
  readonly on: HostName;
  readonly title: Text;
  readonly argv: Argv;
  readonly after?: readonly Check[];
};

function testStep(stage: string, {on, title, argv, after = []}: TestCommand, timeoutMs = 60_000): Step {
  return step({stage, on, title, operation: {kind: 'verify', act: {via: 'exec', argv}}, after, timeoutMs});
}

function hostsOfService(config: ClusterConfig, service: ManagedService): readonly HostName[] {
  return controllersWith(config, service).map(({hostname}) => hostname);
}

/**
 * Writes a file with random content through one mount, and reads it through all. The write check has created the
 * directory.
 */
export function volumeTestSteps(config: ClusterConfig): readonly Step[] {
  const hosts = hostsOfService(config, 'glusterfs');
  const [on] = hosts;
  if (on === undefined) return [];
  const path = `${config.storage.gluster.mount_point}/.hpcha/verify`;
  return [
    testStep(proveStage, {
      on,
      title: t('write a file and read it on every controller'),
      argv: ['cp', '/proc/sys/kernel/random/uuid', path],
      after: [check('verify-same-file', {path, hosts})],
    }),
    testStep(cleanStage, {on, title: t('delete the test file'), argv: ['rm', '-f', path]}),
  ];
}

const rowSql =
  'CREATE DATABASE IF NOT EXISTS hpcha_verify;' +
  ' CREATE TABLE IF NOT EXISTS hpcha_verify.proof (id INT PRIMARY KEY, value CHAR(36)) ENGINE=InnoDB;' +
  ' REPLACE INTO hpcha_verify.proof VALUES (1, UUID());';

/** Writes a row with a random value on one controller, and reads it on all. */
export function databaseTestSteps(config: ClusterConfig): readonly Step[] {
  const hosts = hostsOfService(config, 'mariadb');
  const [on] = hosts;
  if (on === undefined) return [];
  return [
    testStep(proveStage, {
      on,
      title: t('write a row and read it on every controller'),
      argv: ['mariadb', '-e', rowSql],
      after: [check('verify-same-row', {hosts})],
    }),
    testStep(cleanStage, {
      on,
      title: t('drop the test database'),
      argv: ['mariadb', '-e', 'DROP DATABASE IF EXISTS hpcha_verify'],
    }),
  ];
}

export function jobTestSteps(config: ClusterConfig, nodes: readonly ComputeNodeConfig[]): readonly Step[] {
  const [on] = hostsOfService(config, 'slurm');
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  if (on === undefined || partition === undefined || nodes.length === 0) return [];
  const {bin} = slurmPaths(config);
  const argv = runTestJob(config, partition.name);
  const usable = check('slurm-nodes-usable', {bin, nodes: nodes.map(({hostname}) => hostname)});
  return [
    testStep(
      proveStage,
      {on, title: t('run a job on a compute node'), argv, after: [usable]},
      nodesUsableTimeoutMs(config),
    ),
  ];
}

/** The query needs the Slurm commands, slurm.conf, the munge key and the network path, as a user's `sbatch` does. */
export function loginTestSteps(config: ClusterConfig, loginNodes: readonly ComputeNodeConfig[]): readonly Step[] {
  if (hostsOfService(config, 'slurm').length === 0) return [];
  const argv: Argv = [`${slurmPaths(config).bin}sinfo`, '--summarize'];
  return loginNodes.map(({hostname: on}) =>
    testStep(proveStage, {on, title: t('query Slurm from the login node'), argv}),
  );
}

/** Checks that exactly one controller holds the VIP, and that every controller can reach it. */
export function vipTestSteps(config: ClusterConfig): readonly Step[] {
  const hosts = hostsOfService(config, 'keepalived');
  const vip = config.network.vip;
  return hosts.map((on) =>
    testStep(proveStage, {
      on,
      title: t('check that the VIP is reachable'),
      argv: ['true'],
      after: [check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
    }),
  );
}
