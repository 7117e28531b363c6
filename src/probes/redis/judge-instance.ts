// Judges one Redis instance: whether it runs, responds, persists its data and has enough memory.

import type {RedisInstanceFacts} from '../../base/core/facts/redis.ts';
import type {Finding, FindingStatement} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import {isRunning} from '../../base/core/service.ts';
import type {RedisHost} from '../../engine/cluster/redis.ts';
import {linesOf, numberIn} from '../../engine/cluster/redis.ts';

/** Returns the findings about one instance. `before` is its reading in the previous snapshot, used for rates. */
export function judgeInstance(
  host: RedisHost,
  instance: RedisInstanceFacts,
  before: RedisInstanceFacts | null,
): readonly Finding[] {
  const unresponsive = judgeUnresponsive(host, instance);
  if (unresponsive !== null) return [unresponsive];
  return [...judgePersistence(host, instance), ...judgeMemory(host, instance, before), ...judgeLoading(host, instance)];
}

/**
 * A stopped unit is a known state. A running instance that does not respond is unknown until peers confirm its failure.
 */
function judgeUnresponsive(host: RedisHost, instance: RedisInstanceFacts): Finding | null {
  const {unit, info, port} = instance;
  if (info !== null) return null;
  const running = unit === null || isRunning(unit);
  return {
    code: running ? 'RedisNotAnswering' : 'RedisNodeDown',
    level: running ? 'unknown' : 'warning',
    where: host.host,
    service: 'redis',
    params: {port, unit: unit?.unit ?? '', state: unit?.active ?? '', error: instance.error ?? ''},
    evidence: {
      command: running ? `INFO on port ${port}` : `systemctl show ${unit?.unit ?? ''}`,
      raw: running ? String(instance.error ?? '') : `ActiveState=${unit?.active ?? ''} SubState=${unit?.sub ?? ''}`,
      ...(host.at === null ? {} : {at: host.at}),
    },
    remedy: 'start',
  };
}

function instanceFinding(
  host: RedisHost,
  instance: RedisInstanceFacts,
  given: FindingStatement<'port'> & Pick<Finding, 'level'> & {readonly keys: readonly string[]},
): Finding {
  return asFinding({
    code: given.code,
    level: given.level,
    where: host.host,
    service: 'redis',
    params: {port: instance.port, ...given.params},
    evidence: {
      command: `INFO on port ${instance.port}`,
      raw: linesOf(instance.info, given.keys),
      ...(host.at === null ? {} : {at: host.at}),
    },
  });
}

function judgePersistence(host: RedisHost, instance: RedisInstanceFacts): readonly Finding[] {
  const {info, config} = instance;
  const found: Finding[] = [];
  if (info?.['aof_enabled'] === '1' && (info['aof_last_write_status'] ?? 'ok') !== 'ok') {
    found.push(
      instanceFinding(host, instance, {
        code: 'RedisAofFailing',
        level: 'critical',
        params: {},
        keys: ['aof_last_write_status'],
      }),
    );
  }
  if ((info?.['rdb_last_bgsave_status'] ?? 'ok') !== 'ok') {
    // By default Redis refuses writes after a failed save. A setting that could not be read counts as the default.
    const refusesWrites =
      (config?.['stop-writes-on-bgsave-error'] ?? 'yes') === 'yes' && (config?.['save'] ?? '3600 1') !== '';
    const level = refusesWrites ? 'critical' : 'warning';
    found.push(
      instanceFinding(host, instance, {code: 'RedisSaveFailing', level, params: {}, keys: ['rdb_last_bgsave_status']}),
    );
  }
  if ((info?.['aof_last_bgrewrite_status'] ?? 'ok') !== 'ok') {
    found.push(
      instanceFinding(host, instance, {
        code: 'RedisAofRewriteFailing',
        level: 'warning',
        params: {},
        keys: ['aof_last_bgrewrite_status'],
      }),
    );
  }
  // A master that restarts without data also empties its replicas (docs/development/services.md#loss-windows).
  if (config !== null && config['appendonly'] === 'no' && config['save'] === '') {
    found.push(
      instanceFinding(host, instance, {
        code: 'RedisNoPersistence',
        level: 'warning',
        params: {},
        keys: ['aof_enabled'],
      }),
    );
  }
  return found;
}

function judgeMemory(
  host: RedisHost,
  instance: RedisInstanceFacts,
  before: RedisInstanceFacts | null,
): readonly Finding[] {
  const found: Finding[] = [];
  const used = numberIn(instance.info, 'used_memory');
  const limit = numberIn(instance.info, 'maxmemory');
  if (used !== null && limit !== null && limit > 0 && used / limit > 0.8) {
    found.push(
      instanceFinding(host, instance, {
        code: 'RedisMemoryHigh',
        level: used / limit > 0.95 ? 'critical' : 'warning',
        params: {percent: Math.round((used / limit) * 100)},
        keys: ['used_memory', 'maxmemory', 'maxmemory_policy'],
      }),
    );
  }
  // L12: sessions and locks are silently evicted when memory runs out. noeviction refuses the write instead.
  const policy = instance.config?.['maxmemory-policy'] ?? instance.info?.['maxmemory_policy'] ?? '';
  if (/^(allkeys|volatile)-/.test(policy)) {
    const params = {policy};
    const given = {code: 'RedisMayEvict', level: 'warning', params, keys: ['maxmemory_policy']} as const;
    found.push({...instanceFinding(host, instance, given), remedy: 'start'});
  }
  const evicted = numberIn(instance.info, 'evicted_keys');
  const evictedBefore = numberIn(before?.info, 'evicted_keys');
  if (evicted !== null && evictedBefore !== null && evicted > evictedBefore) {
    const params = {count: evicted - evictedBefore};
    found.push(
      instanceFinding(host, instance, {code: 'RedisEvicting', level: 'warning', params, keys: ['evicted_keys']}),
    );
  }
  return found;
}

function judgeLoading(host: RedisHost, instance: RedisInstanceFacts): readonly Finding[] {
  const {info} = instance;
  if (info?.['loading'] !== '1' && info?.['async_loading'] !== '1') return [];
  return [
    instanceFinding(host, instance, {
      code: 'RedisLoading',
      level: 'warning',
      params: {},
      keys: ['loading', 'async_loading'],
    }),
  ];
}
