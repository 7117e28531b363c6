// Redis's share of `stop`: stops the sentinels first, then the replicas, then the masters.

import type {Stage} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import {redisHosts} from '../../engine/cluster/redis.ts';
import {sentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ActionContext} from '../action.ts';
import type {StopInput, StopPart} from '../stop-part.ts';
import {stopUnitSteps} from '../unit-steps.ts';

const sentinelsStage: Stage = {id: 'stop-sentinels', title: t('stop the sentinels'), mode: 'parallel'};
const replicasStage: Stage = {id: 'stop-redis-replicas', title: t('stop the replicas'), mode: 'parallel'};
const mastersStage: Stage = {id: 'stop-redis-masters', title: t('stop the masters'), mode: 'parallel'};

const firstUnit = 'redis-server.service';
const secondUnit = 'redis-server@6380.service';

export function stopRedis({snapshot, config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersWith(config, 'redis').map(({hostname}) => hostname);
  if (config.redis.mode === 'cluster') {
    return {
      stages: [mastersStage],
      steps: [
        ...stopUnitSteps({stage: mastersStage, unit: secondUnit, hosts}),
        ...stopUnitSteps({stage: mastersStage, unit: firstUnit, hosts}),
      ],
      blockers: [],
      decidedBy: {},
    };
  }
  const currentMasters = sentinelView(redisHosts({snapshot, config})).claimants.map(({host}) => host);
  return {
    stages: [sentinelsStage, replicasStage, mastersStage],
    steps: [
      ...stopUnitSteps({stage: sentinelsStage, unit: 'redis-sentinel.service', hosts}),
      ...stopUnitSteps({
        stage: replicasStage,
        unit: firstUnit,
        hosts: hosts.filter((host) => !currentMasters.includes(host)),
      }),
      ...stopUnitSteps({stage: mastersStage, unit: firstUnit, hosts: currentMasters}),
    ],
    blockers: [],
    decidedBy: {redisMaster: currentMasters.join(' ')},
  };
}
