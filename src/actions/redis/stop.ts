// Redis's share of `stop`: stops the sentinels first, then the replicas, then the masters.

import {redisHosts, sentinelView} from '../../cluster/redis.ts';
import {controllersOf} from '../../config/order.ts';
import type {Stage} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {type StopInput, type StopPart, unitStops} from '../unit-steps.ts';

const sentinels: Stage = {id: 'stop-sentinels', title: t('stop the sentinels'), mode: 'parallel'};
const replicas: Stage = {id: 'stop-redis-replicas', title: t('stop the replicas'), mode: 'parallel'};
const masters: Stage = {id: 'stop-redis-masters', title: t('stop the masters'), mode: 'parallel'};

const server = 'redis-server.service';
const second = 'redis-server@6380.service';

export function stopRedis({snapshot, config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersOf(config, 'redis').map(({hostname}) => hostname);
  if (config.redis.mode === 'cluster') {
    return {
      stages: [masters],
      steps: [...unitStops({stage: masters, unit: second, hosts}), ...unitStops({stage: masters, unit: server, hosts})],
      blockers: [],
      decidedBy: {},
    };
  }
  const mastersNow = sentinelView(redisHosts({snapshot, config})).claimants.map(({host}) => host);
  return {
    stages: [sentinels, replicas, masters],
    steps: [
      ...unitStops({stage: sentinels, unit: 'redis-sentinel.service', hosts}),
      ...unitStops({stage: replicas, unit: server, hosts: hosts.filter((host) => !mastersNow.includes(host))}),
      ...unitStops({stage: masters, unit: server, hosts: mastersNow}),
    ],
    blockers: [],
    decidedBy: {redisMaster: mastersNow.join(' ')},
  };
}
