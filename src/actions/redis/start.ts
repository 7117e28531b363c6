// Starts the Redis servers and sentinels for `start --degraded`.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {among, type StartContext, startUnit} from '../start-part.ts';

/** The sentinels start after all servers, so that a failover can choose the replica with the newest data. */
export function startRedis({config, hosts}: StartContext): PlanFragment {
  const members = among(hosts, controllersWith(config, 'redis'));
  const secondUnit = config.redis.mode === 'cluster' ? 'redis-server@6380.service' : 'redis-sentinel.service';
  return inSequence(
    ...['redis-server.service', secondUnit].map((unit, index) =>
      stageFragment(
        `start-redis-${index + 1}`,
        t('start {unit}', {unit}),
        members.map((on) => startUnit(on, unit)),
      ),
    ),
  );
}
