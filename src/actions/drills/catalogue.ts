// The catalogue of drills (docs/development/services.md#drill-classes): the fault, class, target and expected downtime
// of each. `drill list` prints it.

import type {Predictions} from '../../base/core/drill/drill.ts';
import {t} from '../../base/text/phrases.ts';
import {addressesOf} from '../../engine/config/hosts.ts';
import type {DrillContext, DrillDefinition} from './definition.ts';
import {fillDisk, freezeUnit, killUnit, partition, stopUnit} from './faults.ts';
import {
  galeraViewChangeMs,
  predictControllerFailure,
  redisFailoverMs,
  slowestRedisClusterFailoverMs,
  slurmFailoverMs,
  vipFailoverMs,
} from './predictions.ts';
import {
  falseSafeToBootstrap,
  killAllDatabases,
  killBrick,
  killKeepalived,
  killSlurmctld,
  stopGlusterd,
  switchOver,
} from './service-faults.ts';

const vrrpMaintenanceFlag = '/run/hpcha/vrrp.maint';

/** The downtime targets for the sudden failure of a controller, in milliseconds. */
const powerLossTargets = ({config}: DrillContext): Predictions => ({
  keepalived: 1_000,
  mariadb: 3_000,
  redis: config.redis.mode === 'cluster' ? slowestRedisClusterFailoverMs(config) : 4_000,
  glusterfs: 5_000,
  slurm: 15_000,
});

export function downtimeTargets(definition: DrillDefinition, context: DrillContext): Predictions {
  return definition.extra?.aims ?? (['D14'].includes(definition.id) ? powerLossTargets(context) : {});
}

/** A service that the drill does not break must have no downtime. */
const noDowntime: Predictions = {keepalived: 0, mariadb: 0, glusterfs: 0, redis: 0, slurm: 0};

const slurmDowntime = (ms: number) => ({...noDowntime, slurm: ms});

export const drills: readonly DrillDefinition[] = [
  {
    id: 'D01',
    class: 'P',
    title: t('planned switchover of the VIP'),
    target: 'vipOwner',
    fault: () => ({
      inject: `set -e\necho injecting\necho 1 > ${vrrpMaintenanceFlag}`,
      restore: `echo 0 > ${vrrpMaintenanceFlag}`,
    }),
    predict: () => ({...noDowntime, keepalived: 1_000}),
  },
  {
    id: 'D02',
    class: 'W',
    title: t('switchover of the Redis master and of slurmctld'),
    target: 'redisMaster',
    fault: switchOver,
    predict: ({roles, target}) => ({...noDowntime, redis: 3_000, slurm: roles.slurmControl === target ? 15_000 : 0}),
  },
  {
    id: 'D03',
    class: 'W',
    title: t('keepalived killed on the VIP owner'),
    target: 'vipOwner',
    fault: killKeepalived,
    predict: ({config, target}) => ({...noDowntime, keepalived: vipFailoverMs(config, target)}),
    lasts: 12,
  },
  {
    id: 'D04',
    class: 'P',
    title: t('mariadbd killed on a node that is not the writer'),
    target: 'bystander',
    fault: () => killUnit('mariadb'),
    predict: ({snapshot}) => ({...noDowntime, mariadb: galeraViewChangeMs(snapshot)}),
  },
  {
    id: 'D05',
    class: 'W',
    title: t('mariadbd stopped on the VIP owner'),
    target: 'vipOwner',
    fault: () => stopUnit('mariadb'),
    // vrrp-check needs three failures, two seconds apart. Until then the VIP points to a node without a database.
    predict: ({config, target}) => ({...noDowntime, keepalived: vipFailoverMs(config, target), mariadb: 10_000}),
    lasts: 15,
  },
  {
    id: 'D06',
    class: 'W',
    title: t('active slurmctld killed'),
    target: 'slurmControl',
    fault: killSlurmctld,
    predict: ({config}) => slurmDowntime(slurmFailoverMs(config)),
  },
  {
    id: 'D07',
    class: 'P',
    title: t('active slurmdbd stopped'),
    target: 'slurmdbd',
    fault: () => stopUnit('slurmdbd'),
    predict: () => noDowntime,
    lasts: 20,
  },
  {
    id: 'D08',
    class: 'W',
    title: t('Redis master killed'),
    target: 'redisMaster',
    fault: () => killUnit('redis-server'),
    predict: ({config}) => ({...noDowntime, redis: redisFailoverMs(config)}),
  },
  {
    id: 'D09',
    class: 'L',
    title: t('Redis master frozen'),
    target: 'redisMaster',
    fault: () => freezeUnit('redis-server'),
    predict: ({config}) => ({...noDowntime, redis: redisFailoverMs(config)}),
  },
  {
    id: 'D10',
    class: 'W',
    title: t('one brick process killed'),
    target: 'bystander',
    fault: killBrick,
    predict: () => ({...noDowntime, glusterfs: 500}),
  },
  {
    id: 'D11',
    class: 'P',
    title: t('glusterd stopped on one controller'),
    target: 'bystander',
    fault: stopGlusterd,
    predict: () => noDowntime,
  },
  {
    id: 'D12',
    class: 'W',
    title: t('one controller partitioned from the others'),
    target: 'bystander',
    fault: ({config, target}) => {
      const peers = config.nodes.controllers.filter(({hostname}) => hostname !== target);
      return partition(addressesOf(peers));
    },
    predict: ({config, snapshot, roles, target}) => predictControllerFailure(config, snapshot, roles, target),
  },
  {
    id: 'D14',
    class: 'L',
    title: t('one controller powered off'),
    target: 'vipOwner',
    predict: ({config, snapshot, roles, target}) => predictControllerFailure(config, snapshot, roles, target),
    lasts: 10,
  },
  {
    id: 'D16',
    class: 'L',
    title: t('disk full on a database node'),
    target: 'bystander',
    fault: () => fillDisk('/var/lib/mysql', 1),
    predict: ({snapshot}) => ({...noDowntime, mariadb: galeraViewChangeMs(snapshot)}),
    lasts: 15,
  },
  {
    id: 'D19',
    class: 'L',
    title: t('clean full stop and cold start'),
    target: 'vipOwner',
    injections: () => ({injections: [], restore: ''}),
    predict: () => ({}),
    extra: {recover: ['stop', 'start']},
    without: ['file', 'job'],
  },
  {
    id: 'D20',
    class: 'L',
    title: t('every mariadbd killed within a second'),
    target: 'vipOwner',
    injections: killAllDatabases,
    predict: () => ({}),
    extra: {recover: ['bootstrap-galera']},
  },
  {
    id: 'D21',
    class: 'L',
    title: t('stopped node wrongly marked safe_to_bootstrap'),
    target: 'bystander',
    fault: falseSafeToBootstrap,
    predict: ({snapshot}) => ({...noDowntime, mariadb: galeraViewChangeMs(snapshot)}),
    extra: {mustRefuse: ['bootstrap-galera']},
  },
  {
    id: 'D23',
    class: 'W',
    title: t('mariadbd frozen on the VIP owner'),
    target: 'vipOwner',
    fault: () => freezeUnit('mariadb'),
    // The view change comes first. Then vrrp-check needs three failures of up to three seconds each, two seconds apart.
    predict: ({config, target, snapshot}) => ({
      ...noDowntime,
      keepalived: vipFailoverMs(config, target),
      mariadb: Math.max(20_000, galeraViewChangeMs(snapshot)),
    }),
    lasts: 25,
  },
];

export function drillById(id: string): DrillDefinition | undefined {
  return drills.find((drill) => drill.id === id.toUpperCase());
}

export const drillIds: readonly string[] = drills.map(({id}) => id);
