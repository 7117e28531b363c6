// The end-to-end test of Redis, shared by phase 7 and `test`.

import type {Check} from '../../base/core/check.ts';
import type {Step} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {waitOnly} from '../command-operations.ts';
import {slotRange} from '../redis/cluster-create.ts';
import {check, step} from '../step.ts';
import {keyInRange} from './redis-key-slot.ts';
import {cleanStage, proveStage} from './service-tests.ts';

export type RedisTestOptions = {
  readonly stages: {readonly prove: string; readonly see: string; readonly clean: string};
  /** The prefix of the test keys. */
  readonly key: string;
};

const phaseOptions: RedisTestOptions = {
  stages: {prove: proveStage, see: 'verify-see', clean: cleanStage},
  key: 'hpcha:verify',
};

/** Increments a counter on the current master, and reads the new value there and on its replicas. */
export function redisTestSteps(config: ClusterConfig, {stages, key: prefix} = phaseOptions): readonly Step[] {
  const controllers = controllersWith(config, 'redis');
  const cluster = config.redis.mode === 'cluster';
  const keys = cluster
    ? controllers.map((_, index) => keyInRange(`${prefix}:`, ...slotRange(index, controllers.length)))
    : [prefix];
  const ports = cluster ? [6379, 6380] : [6379];
  const hosts = controllers.map(({hostname}) => hostname);
  const redisSteps = (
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
  // The counter expires, in case the run fails before its cleanup.
  const increments = keys.flatMap((key) => [
    ['INCR', key],
    ['EXPIRE', key, '300'],
  ]);
  const readBackChecks = cluster
    ? keys.map((key) => check('verify-one-owner', {key, hosts, ports: ports.map(String)}))
    : [check('verify-same-value', {key: prefix, hosts})];
  return [
    ...redisSteps(stages.prove, 'increment the test counter on {instance}', increments, []),
    ...hosts.slice(0, 1).map((on) =>
      step({
        stage: stages.see,
        on,
        title: t('read the test counters back'),
        operation: waitOnly,
        after: readBackChecks,
      }),
    ),
    ...redisSteps(
      stages.clean,
      'delete the test counter from {instance}',
      keys.map((key) => ['DEL', key]),
      [],
    ),
  ];
}
