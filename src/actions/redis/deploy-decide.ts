// Chooses the master for phase 3 from the observed state. It refuses if a choice could put data at risk.

import type {RedisInstanceFacts} from '../../base/core/facts/redis.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {redisHosts} from '../../engine/cluster/redis.ts';
import {namedHost, sentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';

/** The state of Redis on one controller. `bare` means that it does not run and has no data. */
export type Presence =
  | {readonly kind: 'bare'}
  /** Redis does not run, but has data from an earlier run. */
  | {readonly kind: 'stopped'}
  | {readonly kind: 'running'; readonly instances: readonly RedisInstanceFacts[]}
  /** Redis runs but is unresponsive, or could not be queried. No plan may rely on this controller. */
  | {readonly kind: 'unclear'; readonly why: Text};

export type ControllerPresence = {readonly controller: ControllerConfig; readonly presence: Presence};

/** The state of Redis on each of its controllers, in column order. */
export function redisPresences(snapshot: Snapshot, config: ClusterConfig): readonly ControllerPresence[] {
  return controllersWith(config, 'redis').map((controller) => ({
    controller,
    presence: presenceOf(snapshot, controller.hostname),
  }));
}

function presenceOf(snapshot: Snapshot, host: HostName): Presence {
  const reading = readingOf(snapshot, 'redis', host);
  const hasData = surveyOf(snapshot, host)?.redisData === true;
  if (reading.kind === 'lost') return {kind: 'unclear', why: reading.error.what};
  const facts = readingValue(reading);
  const instances = facts?.instances ?? [];
  const responsive = instances.filter((instance) => instance.info !== null);
  const unresponsive = instances.find((instance) => instance.info === null && isUp(instance));
  if (unresponsive !== undefined)
    return {
      kind: 'unclear',
      why: t('port {port}: {why}', {port: unresponsive.port, why: unresponsive.error ?? t('no response')}),
    };
  if (responsive.length > 0) return {kind: 'running', instances: responsive};
  return hasData ? {kind: 'stopped'} : {kind: 'bare'};
}

function isUp(instance: RedisInstanceFacts): boolean {
  return instance.unit !== null && isRunning(instance.unit);
}

export type MasterChoice =
  | {readonly kind: 'master'; readonly host: HostName}
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]};

/**
 * Chooses the master in Sentinel mode. If the sentinels or the instances name a master, it is that one. In a stopped
 * cluster it is the first controller with data, although the saved files of Redis and Sentinel decide when they start.
 * On fresh hosts it is the first controller. If several masters are equally plausible and the sentinels do not agree,
 * the plan is refused (docs/development/services.md#redis-thresholds).
 */
export function chooseMaster(snapshot: Snapshot, config: ClusterConfig): MasterChoice {
  const found = redisPresences(snapshot, config);
  const view = sentinelView(redisHosts({snapshot, config}));
  const elected = namedHost(view);
  if (elected !== undefined) return {kind: 'master', host: elected.host};
  const claimants = view.claimants.map(({host}) => host);
  const masters = found.filter(({controller}) => claimants.includes(controller.hostname));
  const mastersWithReplicas = masters.filter(({presence}) => hasReplicas(presence));
  const [only] = mastersWithReplicas.length > 0 ? mastersWithReplicas : masters;
  const isUnambiguous = mastersWithReplicas.length === 1 || masters.length === 1;
  if (only !== undefined && isUnambiguous) {
    return {kind: 'master', host: only.controller.hostname};
  }
  if (masters.length > 1) return {kind: 'refusal', findings: masters.map(undecidedMasterFinding)};
  const first = found.find(({presence}) => presence.kind !== 'bare') ?? found[0];
  return first === undefined ? {kind: 'refusal', findings: []} : {kind: 'master', host: first.controller.hostname};
}

function undecidedMasterFinding({controller}: ControllerPresence): Finding {
  return {
    code: 'RedisMasterUndecided',
    level: 'critical',
    where: controller.hostname,
    service: 'redis',
    params: {address: replicationAddress(controller)},
    remedy: 'status',
  };
}

function hasReplicas(presence: Presence): boolean {
  if (presence.kind !== 'running') return false;
  return presence.instances.some(({info}) => Number(info?.['connected_slaves'] ?? '0') > 0);
}

/** Phase 3 refuses if an instance is unresponsive, or runs in a different mode than the configured one. */
export function redisRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return redisPresences(snapshot, config).flatMap(({controller, presence}): readonly Finding[] => {
    const base = {level: 'critical', where: controller.hostname, service: 'redis'} as const;
    if (presence.kind === 'unclear')
      return [{...base, code: 'RedisUnclear', params: {why: presence.why}, remedy: 'status'}];
    if (presence.kind !== 'running') return [];
    const other = presence.instances.find(({info}) => modeOf(info) !== config.redis.mode);
    if (other === undefined) return [];
    return [{...base, code: 'RedisModeDiffers', params: {found: modeOf(other.info), wanted: config.redis.mode}}];
  });
}

function modeOf(info: Readonly<Record<string, string>> | null): 'cluster' | 'sentinel' {
  return info?.['redis_mode'] === 'cluster' || info?.['cluster_enabled'] === '1' ? 'cluster' : 'sentinel';
}
