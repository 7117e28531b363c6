// The catalogue of drills (docs/services.md#drill-classes): fault, class, whom it is about, what is expected. `drill list` prints it.

import {option, periodSeconds} from '../../cluster/galera-figures.ts';
import {vipOwners} from '../../cluster/keepalived.ts';
import {redisHosts, sentinelView} from '../../cluster/redis.ts';
import {clusterView} from '../../cluster/redis-cluster.ts';
import {slurmView} from '../../cluster/slurm.ts';
import {hasSlurmLease} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Predictions} from '../../core/drill/drill.ts';
import type {Text} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import {leaseSeconds} from '../../core/slurm-lease.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {accountingHosts} from '../slurm/paths.ts';
import {
  type DrillContext,
  type DrillDefinition,
  everyDatabase,
  fillDisk,
  freezeUnit,
  killBrick,
  killKeepalived,
  killSlurmctld,
  killUnit,
  partition,
  stopGlusterd,
  stopUnit,
  switchOver,
  trap,
} from './faults.ts';

const flag = '/run/hpcha/vrrp.maint';

/** Aims for the abrupt loss of a controller. */
const aims = ({config}: DrillContext): Predictions => ({
  keepalived: 1_000,
  mariadb: 3_000,
  redis: config.redis.mode === 'cluster' ? 8_000 : 4_000,
  glusterfs: 5_000,
  slurm: 15_000,
});

export function aimsOf(definition: DrillDefinition, context: DrillContext): Predictions {
  return definition.extra?.aims ?? (['D14'].includes(definition.id) ? aims(context) : {});
}

/** Nothing that the drill does not break may be interrupted. */
const nothing: Predictions = {keepalived: 0, mariadb: 0, glusterfs: 0, redis: 0, slurm: 0};

const slurm = (ms: number) => ({...nothing, slurm: ms});

export const drills: readonly DrillDefinition[] = [
  {
    id: 'D01',
    class: 'P',
    title: t('planned switchover of the VIP'),
    target: 'vipOwner',
    fault: () => ({inject: `set -e\necho injecting\necho 1 > ${flag}`, restore: `echo 0 > ${flag}`}),
    predict: () => ({...nothing, keepalived: 1_000}),
  },
  {
    id: 'D02',
    class: 'W',
    title: t('switchover of the Redis master and of slurmctld'),
    target: 'redisMaster',
    fault: switchOver,
    predict: ({roles, target}) => ({...nothing, redis: 3_000, slurm: roles.slurmControl === target ? 15_000 : 0}),
  },
  {
    id: 'D03',
    class: 'W',
    title: t('keepalived killed on the VIP owner'),
    target: 'vipOwner',
    fault: killKeepalived,
    predict: ({config, target}) => ({...nothing, keepalived: vipTakeover(config, target)}),
    lasts: 12,
  },
  {
    id: 'D04',
    class: 'P',
    title: t('mariadbd killed on a node that is not the writer'),
    target: 'bystander',
    fault: () => killUnit('mariadb'),
    predict: ({snapshot}) => ({...nothing, mariadb: galeraSuspect(snapshot)}),
  },
  {
    id: 'D05',
    class: 'W',
    title: t('mariadbd stopped on the VIP owner'),
    target: 'vipOwner',
    fault: () => stopUnit('mariadb'),
    // vrrp-check: three failures, two seconds apart; meanwhile the address points at a node without a database.
    predict: ({config, target}) => ({...nothing, keepalived: vipTakeover(config, target), mariadb: 10_000}),
    lasts: 15,
  },
  {
    id: 'D06',
    class: 'W',
    title: t('active slurmctld killed'),
    target: 'slurmControl',
    fault: killSlurmctld,
    predict: ({config}) => slurm(slurmTakeover(config)),
  },
  {
    id: 'D07',
    class: 'P',
    title: t('active slurmdbd stopped'),
    target: 'slurmdbd',
    fault: () => stopUnit('slurmdbd'),
    predict: () => nothing,
    lasts: 20,
  },
  {
    id: 'D08',
    class: 'W',
    title: t('Redis master killed'),
    target: 'redisMaster',
    fault: () => killUnit('redis-server'),
    predict: ({config}) => ({...nothing, redis: redisFailover(config)}),
  },
  {
    id: 'D09',
    class: 'L',
    title: t('Redis master frozen'),
    target: 'redisMaster',
    fault: () => freezeUnit('redis-server'),
    predict: ({config}) => ({...nothing, redis: redisFailover(config)}),
  },
  {
    id: 'D10',
    class: 'W',
    title: t('one brick process killed'),
    target: 'bystander',
    fault: killBrick,
    predict: () => ({...nothing, glusterfs: 500}),
  },
  {
    id: 'D11',
    class: 'P',
    title: t('glusterd stopped on one controller'),
    target: 'bystander',
    fault: stopGlusterd,
    predict: () => nothing,
  },
  {
    id: 'D12',
    class: 'W',
    title: t('one controller partitioned from the others'),
    target: 'bystander',
    fault: ({config, target}) => {
      const peers = config.nodes.controllers.filter(({hostname}) => hostname !== target);
      return partition(peers.map(({ip_address}) => ip_address));
    },
    predict: ({config, snapshot, roles, target}) => predictLoss(config, snapshot, roles, target),
  },
  {
    id: 'D14',
    class: 'L',
    title: t('one controller powered off'),
    target: 'vipOwner',
    predict: ({config, snapshot, roles, target}) => predictLoss(config, snapshot, roles, target),
    lasts: 10,
  },
  {
    id: 'D16',
    class: 'L',
    title: t('disk full on a database node'),
    target: 'bystander',
    fault: () => fillDisk('/var/lib/mysql', 1),
    predict: ({snapshot}) => ({...nothing, mariadb: galeraSuspect(snapshot)}),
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
    injections: everyDatabase,
    predict: () => ({}),
    extra: {recover: ['bootstrap-galera']},
  },
  {
    id: 'D21',
    class: 'L',
    title: t('stopped node wrongly marked safe_to_bootstrap'),
    target: 'bystander',
    fault: trap,
    predict: ({snapshot}) => ({...nothing, mariadb: galeraSuspect(snapshot)}),
    extra: {mustRefuse: ['bootstrap-galera']},
  },
  {
    id: 'D23',
    class: 'W',
    title: t('mariadbd frozen on the VIP owner'),
    target: 'vipOwner',
    fault: () => freezeUnit('mariadb'),
    // The view change, then vrrp-check: three failures of up to three seconds each, two seconds apart.
    predict: ({config, target, snapshot}) => ({
      ...nothing,
      keepalived: vipTakeover(config, target),
      mariadb: Math.max(20_000, galeraSuspect(snapshot)),
    }),
    lasts: 25,
  },
];

export function drillById(id: string): DrillDefinition | undefined {
  return drills.find((drill) => drill.id === id.toUpperCase());
}

export const drillIds: readonly string[] = drills.map(({id}) => id);

// Who does what now, and how long a recovery from its loss will take by what is configured.

/** null: nobody, several, or it could not be seen. */
export type Roles = {
  readonly vipOwner: HostName | null;
  readonly redisMaster: HostName | null;
  readonly slurmControl: HostName | null;
  readonly slurmdbd: HostName | null;
};

/** The roles as people name them, the same in both languages. */
export const roleNames: Readonly<Record<keyof Roles, Text>> = {
  vipOwner: 'VIP',
  redisMaster: t('Redis master'),
  slurmControl: 'slurmctld',
  slurmdbd: 'slurmdbd',
};

export function rolesOf(snapshot: Snapshot, config: ClusterConfig): Roles {
  const observed = {snapshot, config};
  const masters = redisMasters(snapshot, config);
  const dbds = accountingHosts(config).map(({hostname}) => hostname);
  return {
    vipOwner: only(vipOwners(observed)),
    // In cluster mode every controller has a master: the first is as good as any.
    redisMaster: config.redis.mode === 'cluster' ? (masters[0] ?? null) : only(masters),
    slurmControl: slurmView(observed).inControl?.host ?? null,
    slurmdbd: dbds.find((host) => isRunning(seenValue(readingOf(snapshot, 'slurm', host))?.slurmdbd)) ?? null,
  };
}

/** Controllers whose loss is the loss of a master: one with sentinels, each of a cluster's (its second instance may be one too). */
function redisMasters(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const hosts = redisHosts({snapshot, config});
  if (config.redis.mode === 'sentinel') return sentinelView(hosts).claimants.map(({host}) => host);
  const masters = clusterView(hosts).masters.flatMap(({host, alive}) => (host === null || !alive ? [] : [host]));
  return hosts.map(({host}) => host).filter((host) => masters.includes(host));
}

function only(hosts: readonly HostName[]): HostName | null {
  return hosts.length === 1 ? (hosts[0] ?? null) : null;
}

// Predicts recovery times from what is configured, before anything is broken (docs/services.md#failover-times).

/** Milliseconds a component takes to notice and to act when its part on `target` vanishes; 0 where the target has no part. */
export function predictLoss(config: ClusterConfig, snapshot: Snapshot, roles: Roles, target: HostName): Predictions {
  const mastersLost = roles.redisMaster === target || redisMasters(snapshot, config).includes(target);
  return {
    keepalived: roles.vipOwner === target ? vipTakeover(config, target) : 0,
    mariadb: galeraSuspect(snapshot),
    glusterfs: glusterPing(config, snapshot),
    redis: mastersLost ? redisFailover(config) : 0,
    // Its state is on the volume: while that waits for a lost brick, no submission is acknowledged (seen by D12).
    slurm: roles.slurmControl === target ? slurmTakeover(config) : glusterPing(config, snapshot),
  };
}

/** VRRPv3: three adverts missed, and the skew of the best remaining priority. */
export function vipTakeover(config: ClusterConfig, owner: HostName): number {
  const advert = config.network.advert_interval * 1000;
  const backups = config.nodes.controllers.filter(({hostname, services}) => services.keepalived && hostname !== owner);
  const best = Math.max(...backups.map(({priority}) => priority), 1);
  return Math.round(3 * advert + ((256 - best) / 256) * advert);
}

/**
 * What the running nodes say of evs.suspect_timeout; 1.5 s, as phase 2 writes it, where none says. A killed mariadbd takes as long
 * as a lost controller: measured, its closed sockets do not shorten it (docs/decisions/0015).
 */
export function galeraSuspect(snapshot: Snapshot): number {
  for (const reading of Object.values(snapshot.hosts.mariadb)) {
    const options = seenValue(reading)?.variables?.['wsrep_provider_options'] ?? '';
    const seconds = periodSeconds(option(options, 'evs.suspect_timeout') ?? '');
    // The view change takes a join round and one check interval more.
    if (seconds !== null) return Math.round(seconds * 1000 + 1_000);
  }
  return 2_500;
}

function glusterPing(config: ClusterConfig, snapshot: Snapshot): number {
  const volume = seenValue(snapshot.shared.glusterVolume)?.volume ?? null;
  const seconds = Number(volume?.options['network.ping-timeout'] ?? Number.NaN);
  const timeout = Number.isFinite(seconds) ? seconds : config.storage.gluster.ping_timeout;
  // The timer looks once a second.
  return timeout * 1000 + 1_000;
}

/** Down, agreed, elected, promoted: 1 to 2 s beyond the time-out on an idle network. */
function redisFailover(config: ClusterConfig): number {
  const detect =
    config.redis.mode === 'sentinel' ? config.redis.sentinel.down_after : config.redis.cluster.node_timeout;
  return detect + 1_500;
}

/** Under the lease: its expiry, an election in etcd and the start. Else the time-out, the standby's ping period and reading the state. */
function slurmTakeover(config: ClusterConfig): number {
  const timeout = config.slurm.controller_timeout;
  return (hasSlurmLease(config) ? leaseSeconds(timeout) : timeout) * 1000 + 4_000;
}
