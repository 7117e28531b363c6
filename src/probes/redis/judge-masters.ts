// Judges which instance is the master in sentinel mode, from the views of both the sentinels and the instances.

import type {Finding, FindingStatement} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import type {RedisHost} from '../../engine/cluster/redis.ts';
import {
  dataInstance,
  isAddressOf,
  isStopped,
  linesOf,
  nameOf,
  numberIn,
  redisHosts,
  roleOf,
} from '../../engine/cluster/redis.ts';
import type {SentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {confirmsQuorum, namedHost, sentinelsReportOn, sentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {conditionDurationMs} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';

export function judgeMasters(input: JudgeInput, view: SentinelView): readonly Finding[] {
  if (view.hosts.every((host) => host.facts === null)) return [];
  if (view.named.length > 1) return judgeSplit(input, view);
  if (view.claimants.length > 1 && view.reports.length === 0) return [twoMasters(view)];
  return [...judgeStaleMasters(input, view), ...judgeMasterless(input, view)];
}

function judgeSplit(input: JudgeInput, view: SentinelView): readonly Finding[] {
  if (view.claimants.length > 1) return [twoMasters(view)];
  // Sentinels disagree briefly while a failover propagates. A lasting disagreement is a fault.
  const disagreementMs = conditionDurationMs(
    input,
    (earlier) => sentinelView(redisHosts({...input, snapshot: earlier})).named.length > 1,
  );
  return [
    clusterFinding(view, {
      code: 'RedisSentinelsDisagree',
      level: disagreementMs === null ? 'warning' : 'critical',
      params: {masters: view.named.map((address) => nameOf(view.hosts, address)).join(', ')},
    }),
  ];
}

function twoMasters(view: SentinelView): Finding {
  return clusterFinding(view, {
    code: 'RedisTwoMasters',
    level: 'critical',
    params: {masters: view.claimants.map((host) => host.host).join(', ')},
  });
}

/** Sentinels demote a stale master after four publish periods, and notice it by an INFO every 10 s (sentinel.c). */
const demotionMs = 10_000;

/** Finds instances that claim to be master while the sentinels agree on another. Their writes will be discarded. */
function judgeStaleMasters(input: JudgeInput, view: SentinelView): readonly Finding[] {
  const [named] = view.named;
  if (named === undefined || isElectedMasterDown(input, view)) return [];
  return view.claimants
    .filter((host) => !isAddressOf(host, named))
    .map((host): Finding => {
      const staleMs = conditionDurationMs(input, (earlier) => isStaleMaster(input, earlier, host.host));
      const overdue = staleMs !== null && staleMs >= Math.max(demotionMs, input.config.redis.sentinel.failover_timeout);
      return {
        code: 'RedisStaleMaster',
        level: overdue || acceptsWrites(host) ? 'critical' : 'warning',
        where: host.host,
        service: 'redis',
        params: {master: nameOf(view.hosts, named)},
        evidence: masterEvidence(view),
      };
    });
}

/**
 * Whether the sentinels' master is not serving: it has another role, is stopped, or sentinels or peers report it down.
 */
function isElectedMasterDown(input: JudgeInput, view: SentinelView): boolean {
  const named = namedHost(view);
  if (named === undefined) return false;
  const role = roleOf(named);
  if (role !== null) return role !== 'master';
  if (isStopped(named)) return true;
  // `s_down` is one sentinel's opinion and may be its own network problem. `o_down` is the decision of a quorum.
  const agreed = view.reports.some((opinion) => opinion.flags.includes('o_down'));
  return (
    agreed ||
    sentinelsReportOn(view.reports, named, 'data') === 'down' ||
    presenceFromPeers(input, named.host).presence === 'lost'
  );
}

function isStaleMaster(input: JudgeInput, earlier: JudgeInput['snapshot'], host: HostName): boolean {
  const view = sentinelView(redisHosts({...input, snapshot: earlier}));
  const [named] = view.named;
  return view.named.length === 1 && view.claimants.some((each) => each.host === host && !isAddressOf(each, named));
}

/**
 * Without `min-replicas-to-write`, a master that has lost its replicas keeps accepting writes that will be discarded.
 */
function acceptsWrites(host: RedisHost): boolean {
  const wanted = numberIn(dataInstance(host)?.config, 'min-replicas-to-write');
  // INFO has this line only if both min-replicas settings are enabled (see judge-replication.ts).
  const good = numberIn(dataInstance(host)?.info, 'min_slaves_good_slaves');
  return wanted === null || good === null || good >= wanted;
}

function judgeMasterless(input: JudgeInput, view: SentinelView): readonly Finding[] {
  if (view.master !== null) return [];
  const named = namedHost(view);
  if (named !== undefined) return isElectedMasterDown(input, view) ? [judgeElectedMasterDown(view, named)] : [];
  if (view.claimants.length > 0 || view.hosts.some((host) => mayBeAlive(input, view, host))) return [];
  const params = {named: view.named.join(', ') || '–'};
  return [clusterFinding(view, {code: 'RedisNoMaster', level: 'critical', params})];
}

/** Clients have no master between the failure of one and the sentinels' agreement on the next. */
function judgeElectedMasterDown(view: SentinelView, named: RedisHost): Finding {
  const promoted = view.claimants.map((host) => host.host).join(', ');
  // A former master also boots with that role. Without a quorum, no failover will confirm it.
  const canFailOver = view.reports.some(({sentinel}) => confirmsQuorum(sentinel.quorumCheck));
  if (promoted !== '' && canFailOver) {
    return clusterFinding(view, {
      code: 'RedisFailoverUnderWay',
      level: 'critical',
      params: {from: named.host, to: promoted},
    });
  }
  const code = named.facts === null ? 'RedisMasterLost' : 'RedisNoMaster';
  return clusterFinding(view, {code, level: 'critical', params: {named: named.host, master: named.host}});
}

/**
 * Whether the instance may still be serving: it was not read or did not respond, and no peer confirms that it is down.
 */
function mayBeAlive(input: JudgeInput, view: SentinelView, host: RedisHost): boolean {
  if (host.reading.kind === 'lost') return presenceFromPeers(input, host.host).presence !== 'lost';
  const unresponsive = dataInstance(host)?.info === null && !isStopped(host);
  return unresponsive && sentinelsReportOn(view.reports, host, 'data') !== 'down';
}

function clusterFinding(view: SentinelView, given: FindingStatement & Pick<Finding, 'level'>): Finding {
  return asFinding({...given, where: 'cluster', service: 'redis', evidence: masterEvidence(view)});
}

function masterEvidence(view: SentinelView): NonNullable<Finding['evidence']> {
  const sentinels = view.reports.map(
    (opinion) => `${opinion.from.host}: sentinel reports ${opinion.address} ${opinion.flags.join(',')}`,
  );
  const roles = view.hosts
    .filter((host) => roleOf(host) !== null)
    .map((host) => {
      const lines = linesOf(dataInstance(host)?.info, [
        'role',
        'master_host',
        'master_link_status',
        'connected_slaves',
      ]);
      return `${host.host}: ${lines.replaceAll('\n', ' ')}`;
    });
  return {command: 'SENTINEL MASTER; INFO replication', raw: [...sentinels, ...roles].join('\n')};
}
