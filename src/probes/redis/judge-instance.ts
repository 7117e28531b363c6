// Judges one Redis instance: whether it runs, responds, persists its data and has enough memory.

import {witnessOf} from '../../cluster/presence.ts';
import {
  dataInstance,
  type Info,
  isAddressOf,
  isStopped,
  linesOf,
  numberIn,
  peerWord,
  type RedisHost,
  roleOf,
  type SentinelView,
} from '../../cluster/redis.ts';
import type {RedisInstanceFacts} from '../../core/facts/services.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams, type Statement} from '../../core/finding.ts';
import {isRunning} from '../../core/service.ts';
import type {JudgeInput} from '../judge-kit.ts';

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
  given: Statement<'port'> & Pick<Finding, 'level'> & {readonly keys: readonly string[]},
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
  // A master that restarts without data also empties its replicas (docs/services.md#loss-windows).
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

const keysOfReplica = [
  'role',
  'master_host',
  'master_link_status',
  'master_link_down_since_seconds',
  'master_last_io_seconds_ago',
  'master_sync_in_progress',
  'slave_repl_offset',
  'slave_read_only',
] as const;

export function judgeReplication(input: JudgeInput, view: SentinelView): readonly Finding[] {
  const replicas = view.hosts.filter((host) => roleOf(host) === 'slave');
  return [...replicas.flatMap((host) => judgeReplica(input, view, host)), ...judgeMaster(input, view)];
}

function judgeReplica(input: JudgeInput, view: SentinelView, host: RedisHost): readonly Finding[] {
  const info = dataInstance(host)?.info;
  const found: Finding[] = [];
  const report = <Code extends FindingCode>(code: Code, level: Finding['level'], params: FindingParams<Code>): void => {
    found.push(replicaFinding(host, asFinding({code, level, where: host.host, params})));
  };
  if (info?.['master_link_status'] !== 'up') {
    const down = secondsDown(info);
    if (info?.['master_sync_in_progress'] === '1') report('RedisReplicaSyncing', 'warning', {});
    else report('RedisReplicaLinkDown', down !== null && down > 60 ? 'critical' : 'warning', {seconds: down ?? '?'});
  } else {
    const secondsSinceLastIo = numberIn(info, 'master_last_io_seconds_ago');
    if (secondsSinceLastIo === null || secondsSinceLastIo > 10)
      report('RedisReplicaSilent', 'warning', {seconds: secondsSinceLastIo ?? '?'});
    const lag = lagBytes(view, host);
    if (lag !== null && lag > input.config.thresholds.redis_lag_bytes)
      report('RedisReplicaLag', 'warning', {bytes: lag});
  }
  if (view.master !== null && !isAddressOf(view.master, info?.['master_host'])) {
    report('RedisReplicaOfAnother', 'warning', {follows: info?.['master_host'] ?? '?', master: view.master.host});
  }
  if (info?.['slave_read_only'] === '0') report('RedisReplicaWritable', 'warning', {});
  return found;
}

/** Redis reports -1 if there has been no link since it started. The link has then been down for its whole uptime. */
export function secondsDown(info: Info | null | undefined): number | null {
  const down = numberIn(info, 'master_link_down_since_seconds');
  return down !== null && down >= 0 ? down : numberIn(info, 'uptime_in_seconds');
}

function replicaFinding(host: RedisHost, given: Statement & Pick<Finding, 'level'>): Finding {
  return asFinding({
    ...given,
    where: host.host,
    service: 'redis',
    evidence: {
      command: 'INFO replication',
      raw: linesOf(dataInstance(host)?.info, keysOfReplica),
      ...(host.at === null ? {} : {at: host.at}),
    },
  });
}

/**
 * Returns how many bytes the replica is behind. The instances are not read at the same instant, so this takes the
 * smaller of two estimates: the master's own replica table, and the difference between the two offsets.
 */
export function lagBytes(view: SentinelView, host: RedisHost): number | null {
  const masterInfo = view.master === null ? null : dataInstance(view.master)?.info;
  const head = numberIn(masterInfo, 'master_repl_offset');
  const own = numberIn(dataInstance(host)?.info, 'slave_repl_offset');
  if (head === null || own === null) return null;
  const offsets = Object.entries(masterInfo ?? {})
    .filter(([key, value]) => /^slave\d+$/.test(key) && value.includes(`ip=${host.address},`))
    .map(([, value]) => Number(/offset=(\d+)/.exec(value)?.[1] ?? Number.NaN))
    .filter((offset) => Number.isFinite(offset));
  return Math.max(0, head - Math.max(own, ...offsets));
}

function judgeMaster(input: JudgeInput, view: SentinelView): readonly Finding[] {
  const {master} = view;
  if (master === null || view.hosts.length < 2) return [];
  const instance = dataInstance(master);
  const wanted = numberIn(instance?.config, 'min-replicas-to-write');
  const found: Finding[] = [];
  // INFO has this line only if both min-replicas-to-write and min-replicas-max-lag are above 0. Setting either to 0
  // disables the limit.
  const good = numberIn(instance?.info, 'min_slaves_good_slaves');
  if (wanted !== null && good !== null && good < wanted) {
    found.push(masterFinding(master, {code: 'RedisWritesRefused', level: 'critical', params: {good, wanted}}));
  } else if (
    view.goodReplicas.length === 0 &&
    !view.hosts.some((host) => isUnreadButReplicating(input, view, master, host))
  ) {
    found.push(masterFinding(master, {code: 'RedisNoReplica', level: 'critical', params: {}}));
  }
  if (wanted === 0 || (wanted !== null && good === null)) {
    found.push({...masterFinding(master, {code: 'RedisUnboundedLoss', level: 'warning', params: {}}), remedy: 'start'});
  }
  return found;
}

/** The lag up to which Redis counts a replica as good (the default of min-replicas-max-lag). */
const goodLagSeconds = 10;

/** Whether a replica that we cannot read is still online according to its master. Unreachable is not down. */
function isUnreadButReplicating(input: JudgeInput, view: SentinelView, master: RedisHost, host: RedisHost): boolean {
  if (roleOf(host) !== null || isStopped(host) || peerWord(view.opinions, host, 'data') === 'down') return false;
  if (witnessOf(input, host.host).presence === 'lost') return false;
  return Object.entries(dataInstance(master)?.info ?? {}).some(([key, value]) => {
    if (!/^slave\d+$/.test(key) || !value.includes(`ip=${host.address},`) || !value.includes('state=online'))
      return false;
    const lag = numberIn({lag: /lag=(\d+)/.exec(value)?.[1] ?? ''}, 'lag');
    return lag !== null && lag <= goodLagSeconds;
  });
}

function masterFinding(master: RedisHost, given: Statement & Pick<Finding, 'level'>): Finding {
  const info = dataInstance(master)?.info;
  const slaves = Object.keys(info ?? {}).filter((key) => /^slave\d+$/.test(key));
  return asFinding({
    ...given,
    where: master.host,
    service: 'redis',
    evidence: {
      command: 'INFO replication; CONFIG GET min-replicas-to-write',
      raw: linesOf(info, ['role', 'connected_slaves', 'min_slaves_good_slaves', 'master_repl_offset', ...slaves]),
      ...(master.at === null ? {} : {at: master.at}),
    },
  });
}
