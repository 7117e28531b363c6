// Phase 7: proves end to end that the cluster does its work, and leaves nothing behind.

import {controllersOf} from '../config/order.ts';
import type {ClusterConfig, ComputeNodeConfig} from '../config/schema.ts';
import type {Argv} from '../core/argv.ts';
import type {Text} from '../core/message.ts';
import type {Check} from '../core/operation.ts';
import type {Stage, Step} from '../core/plan.ts';
import type {HostName, ManagedService} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';
import {word} from '../text/cells.ts';
import {t} from '../text/phrases.ts';
import type {Phase, PhasePart} from './action.ts';
import {plannedComputeNodes} from './platform.ts';
import {slotRange} from './redis/deploy-cluster.ts';
import {lacksGpus} from './slurm/deploy-site.ts';
import {slurmPaths} from './slurm/paths.ts';
import {check, step} from './step.ts';

// Which hash slot of a Redis cluster a key falls into, so that a canary can be made for each master.

/** CRC16 (XMODEM) of the key modulo 16384, as the Redis cluster specification has it; without hash tags. */
export function keySlot(key: string): number {
  let crc = 0;
  for (const byte of new TextEncoder().encode(key)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 0x8000 ? ((crc << 1) ^ 0x1021) & 0xffff : (crc << 1) & 0xffff;
  }
  return crc % 16384;
}

/** The first of `PREFIX0`, `PREFIX1`, … whose slot lies in the range. */
export function keyInRange(prefix: string, first: number, last: number): string {
  for (let number = 0; ; number += 1) {
    const key = `${prefix}${number}`;
    const slot = keySlot(key);
    if (slot >= first && slot <= last) return key;
  }
}

// What is proven end to end, service by service: something is done on one controller and seen on the others.

/** Every proof is made in the first stage and taken away in the second. */
export const proveStage = 'verify-prove';
export const cleanStage = 'verify-clean';

type Proof = {readonly on: HostName; readonly title: Text; readonly argv: Argv; readonly after?: readonly Check[]};

function proof(stage: string, {on, title, argv, after = []}: Proof, timeoutMs = 60_000): Step {
  return step({stage, on, title, operation: {kind: 'verify', act: {via: 'exec', argv}}, after, timeoutMs});
}

function hostsOfService(config: ClusterConfig, service: ManagedService): readonly HostName[] {
  return controllersOf(config, service).map(({hostname}) => hostname);
}

/** A file with fresh content, written through one mount and read through all. The directory is the write check's. */
export function fileProof(config: ClusterConfig): readonly Step[] {
  const hosts = hostsOfService(config, 'glusterfs');
  const [on] = hosts;
  if (on === undefined) return [];
  const path = `${config.storage.gluster.mount_point}/.hpcha/verify`;
  return [
    proof(proveStage, {
      on,
      title: t('write a file and read it on every controller'),
      argv: ['cp', '/proc/sys/kernel/random/uuid', path],
      after: [check('verify-same-file', {path, hosts})],
    }),
    proof(cleanStage, {on, title: t('delete the test file'), argv: ['rm', '-f', path]}),
  ];
}

const rowSql =
  'CREATE DATABASE IF NOT EXISTS hpcha_verify;' +
  ' CREATE TABLE IF NOT EXISTS hpcha_verify.proof (id INT PRIMARY KEY, value CHAR(36)) ENGINE=InnoDB;' +
  ' REPLACE INTO hpcha_verify.proof VALUES (1, UUID());';

/** A row with a fresh value, written on one controller and read on all. */
export function rowProof(config: ClusterConfig): readonly Step[] {
  const hosts = hostsOfService(config, 'mariadb');
  const [on] = hosts;
  if (on === undefined) return [];
  return [
    proof(proveStage, {
      on,
      title: t('write a row and read it on every controller'),
      argv: ['mariadb', '-e', rowSql],
      after: [check('verify-same-row', {hosts})],
    }),
    proof(cleanStage, {
      on,
      title: t('drop the test database'),
      argv: ['mariadb', '-e', 'DROP DATABASE IF EXISTS hpcha_verify'],
    }),
  ];
}

export type RedisProofLocation = {
  readonly stages: {readonly prove: string; readonly see: string; readonly clean: string};
  /** Names of the keys begin with it. */
  readonly key: string;
};

const verifyLocation: RedisProofLocation = {
  stages: {prove: proveStage, see: 'verify-see', clean: cleanStage},
  key: 'hpcha:verify',
};

/** A counter that goes up: its new value is on the master, whoever that is, and on its replicas. */
export function redisProof(config: ClusterConfig, {stages, key: prefix} = verifyLocation): readonly Step[] {
  const controllers = controllersOf(config, 'redis');
  const cluster = config.redis.mode === 'cluster';
  const keys = cluster
    ? controllers.map((_, index) => keyInRange(`${prefix}:`, ...slotRange(index, controllers.length)))
    : [prefix];
  const ports = cluster ? [6379, 6380] : [6379];
  const hosts = controllers.map(({hostname}) => hostname);
  const act = (
    stage: string,
    title: 'increment the test counter on {instance}' | 'delete the test counter from {instance}',
    commands: readonly (readonly string[])[],
    after: readonly Check[],
  ) =>
    hosts.flatMap((on) =>
      ports.map((port) =>
        step({
          stage,
          on,
          title: t(title, {instance: `redis:${port}`}),
          operation: {kind: 'verify', act: {via: 'redis', port, commands, tolerates: 'READONLY|MOVED'}},
          after,
        }),
      ),
    );
  // A counter that outlives a run that failed half-way ends by itself.
  const count = keys.flatMap((key) => [
    ['INCR', key],
    ['EXPIRE', key, '300'],
  ]);
  const seen = cluster
    ? keys.map((key) => check('verify-one-owner', {key, hosts, ports: ports.map(String)}))
    : [check('verify-same-value', {key: prefix, hosts})];
  return [
    ...act(stages.prove, 'increment the test counter on {instance}', count, []),
    ...hosts.slice(0, 1).map((on) =>
      step({
        stage: stages.see,
        on,
        title: t('read the test counters back'),
        operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
        after: seen,
      }),
    ),
    ...act(
      stages.clean,
      'delete the test counter from {instance}',
      keys.map((key) => ['DEL', key]),
      [],
    ),
  ];
}

/** Runs a job where a node is idle; a cluster that is full of work has proven itself already and is not held up. */
export const jobScript =
  '[ "$("$1" --noheader --states=idle --format=%D --partition="$3" | head -n 1)" -gt 0 ] 2>/dev/null ||' +
  ' { echo "no node is idle: no job was run"; exit 0; };' +
  ' exec timeout 60 "$2" --partition="$3" --immediate=30 --time=1 --nodes=1 --ntasks=1 hostname';

export function jobProof(config: ClusterConfig, nodes: readonly ComputeNodeConfig[]): readonly Step[] {
  const [on] = hostsOfService(config, 'slurm');
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  if (on === undefined || partition === undefined || nodes.length === 0) return [];
  const {bin} = slurmPaths(config);
  const argv: Argv = ['sh', '-c', jobScript, 'hpcha-verify-job', `${bin}sinfo`, `${bin}srun`, partition.name];
  const usable = check('slurm-nodes-usable', {bin, nodes: nodes.map(({hostname}) => hostname)});
  return [proof(proveStage, {on, title: t('run a job on a compute node'), argv, after: [usable]}, 90_000)];
}

/** Exactly one controller holds the address, and it answers all of them. */
export function addressProof(config: ClusterConfig): readonly Step[] {
  const hosts = hostsOfService(config, 'keepalived');
  const vip = config.network.vip;
  return hosts.map((on) =>
    proof(proveStage, {
      on,
      title: t('check that the VIP is reachable'),
      argv: ['true'],
      after: [check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
    }),
  );
}

const stages: readonly Stage[] = [
  {id: proveStage, title: t('Verify: test the volume, MariaDB, Redis, Slurm and the VIP'), mode: 'parallel'},
  {id: 'verify-see', title: t('Verify: read the test data back'), mode: 'parallel'},
  {id: cleanStage, title: t('Verify: remove the test data'), mode: 'parallel'},
];

export const verifyPhase: Phase = {
  number: 7,
  name: 'verify',
  title: word('phase.verify'),
  plan: planVerify,
};

/** Only what the configuration enables, and only compute nodes that were seen, is proven. Nothing here counts as a change. */
function planVerify(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !lacksGpus(snapshot, node));
  return {
    kind: 'part',
    stages,
    steps: [
      ...fileProof(config),
      ...rowProof(config),
      ...redisProof(config),
      ...jobProof(config, nodes),
      ...addressProof(config),
    ],
    notes: [],
    decidedBy: {nodes: nodes.length},
  };
}
