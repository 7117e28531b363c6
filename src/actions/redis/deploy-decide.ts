// Chooses the master for phase 3 from the observed state. It refuses if a choice could put data at risk.

import {namedHost, redisHosts, sentinelView} from '../../cluster/redis.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {RedisInstanceFacts} from '../../core/facts/services.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {surveyOf} from '../platform.ts';

/** One controller's Redis as a planner needs it. */
export type Presence =
  | {readonly kind: 'bare'}
  /** It does not run, and there is data of an earlier life. */
  | {readonly kind: 'stopped'}
  | {readonly kind: 'running'; readonly instances: readonly RedisInstanceFacts[]}
  /** It runs and does not answer us, or could not be asked: nothing may be built on that. */
  | {readonly kind: 'unclear'; readonly why: Text};

export type Located = {readonly controller: ControllerConfig; readonly presence: Presence};

/** All Redis controllers in column order with what is there. */
export function presences(snapshot: Snapshot, config: ClusterConfig): readonly Located[] {
  return controllersOf(config, 'redis').map((controller) => ({
    controller,
    presence: presenceOf(snapshot, controller.hostname),
  }));
}

function presenceOf(snapshot: Snapshot, host: HostName): Presence {
  const reading = readingOf(snapshot, 'redis', host);
  const data = surveyOf(snapshot, host)?.redisData === true;
  if (reading.kind === 'lost') return {kind: 'unclear', why: reading.error.what};
  const facts = seenValue(reading);
  const instances = facts?.instances ?? [];
  const answering = instances.filter((instance) => instance.info !== null);
  const unresponsive = instances.find((instance) => instance.info === null && isUp(instance));
  if (unresponsive !== undefined)
    return {
      kind: 'unclear',
      why: t('port {port}: {why}', {port: unresponsive.port, why: unresponsive.error ?? t('no response')}),
    };
  if (answering.length > 0) return {kind: 'running', instances: answering};
  return data ? {kind: 'stopped'} : {kind: 'bare'};
}

function isUp(instance: RedisInstanceFacts): boolean {
  return instance.unit !== null && isRunning(instance.unit);
}

export type MasterChoice =
  | {readonly kind: 'master'; readonly host: HostName}
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]};

/**
 * Who is, or first becomes, the master (sentinel mode). Whoever the sentinels or the instances themselves say; of a stopped
 * cluster the first controller with data (its files, and the sentinels', decide when they start); of bare machines the first
 * controller. Two masters without sentinels that agree are never decided here (docs/services.md#redis-thresholds).
 */
export function chooseMaster(snapshot: Snapshot, config: ClusterConfig): MasterChoice {
  const found = presences(snapshot, config);
  const view = sentinelView(redisHosts({snapshot, config}));
  const elected = namedHost(view);
  if (elected !== undefined) return {kind: 'master', host: elected.host};
  const claimants = view.claimants.map(({host}) => host);
  const masters = found.filter(({controller}) => claimants.includes(controller.hostname));
  const followed = masters.filter(({presence}) => hasReplicas(presence));
  const [only] = followed.length > 0 ? followed : masters;
  if (only !== undefined && (followed.length === 1 || masters.length === 1)) {
    return {kind: 'master', host: only.controller.hostname};
  }
  if (masters.length > 1) return {kind: 'refusal', findings: masters.map(twoMasters)};
  const first = found.find(({presence}) => presence.kind !== 'bare') ?? found[0];
  return first === undefined ? {kind: 'refusal', findings: []} : {kind: 'master', host: first.controller.hostname};
}

function twoMasters({controller}: Located): Finding {
  return {
    code: 'RedisMasterUndecided',
    level: 'critical',
    where: controller.hostname,
    service: 'redis',
    params: {address: controller.ip_address},
    remedy: 'status',
  };
}

function hasReplicas(presence: Presence): boolean {
  if (presence.kind !== 'running') return false;
  return presence.instances.some(({info}) => Number(info?.['connected_slaves'] ?? '0') > 0);
}

/** Everything that forbids touching Redis: instances that do not answer us, and another mode than the configured one. */
export function redisRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return presences(snapshot, config).flatMap(({controller, presence}): readonly Finding[] => {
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
