// Judges replication in sentinel mode: each replica's link and lag, and whether the master has a usable replica.

import type {Finding, FindingCode, FindingParams, FindingStatement} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import type {Info, RedisHost} from '../../engine/cluster/redis.ts';
import {dataInstance, isAddressOf, isStopped, linesOf, numberIn, roleOf} from '../../engine/cluster/redis.ts';
import type {SentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {sentinelsReportOn} from '../../engine/cluster/redis-sentinel.ts';
import type {JudgeInput} from '../judge-types.ts';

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

function replicaFinding(host: RedisHost, given: FindingStatement & Pick<Finding, 'level'>): Finding {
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
  if (roleOf(host) !== null || isStopped(host) || sentinelsReportOn(view.reports, host, 'data') === 'down')
    return false;
  if (presenceFromPeers(input, host.host).presence === 'lost') return false;
  return Object.entries(dataInstance(master)?.info ?? {}).some(([key, value]) => {
    if (!/^slave\d+$/.test(key) || !value.includes(`ip=${host.address},`) || !value.includes('state=online'))
      return false;
    const lag = numberIn({lag: /lag=(\d+)/.exec(value)?.[1] ?? ''}, 'lag');
    return lag !== null && lag <= goodLagSeconds;
  });
}

function masterFinding(master: RedisHost, given: FindingStatement & Pick<Finding, 'level'>): Finding {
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
