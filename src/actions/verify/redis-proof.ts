// The end-to-end test of Redis, shared by phase 7 and `test`.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Check} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import {slotRange} from '../redis/deploy-cluster.ts';
import {check, step} from '../step.ts';
import {cleanStage, proveStage} from './proofs.ts';
import {keyInRange} from './redis-key-slot.ts';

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
