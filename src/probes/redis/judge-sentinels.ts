// Judges the sentinels: whether they run, respond, know each other and have a quorum, and what they report as down
// (docs/services.md#redis-thresholds).

import {witnessOf} from '../../cluster/presence.ts';
import {
  dataInstance,
  isAddressOf,
  isDownFlagged,
  isStopped,
  linesOf,
  namedHost,
  nameOf,
  neededSentinels,
  numberIn,
  peerWord,
  type RedisHost,
  redisHosts,
  roleOf,
  type SentinelView,
  sentinelOf,
  sentinelView,
} from '../../cluster/redis.ts';
import type {SentinelFacts} from '../../core/facts/services.ts';
import {asFinding, type Evidence, type Finding, type Statement} from '../../core/finding.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {conditionDurationMs, type JudgeInput} from '../judge-kit.ts';

export function judgeMasters(input: JudgeInput, view: SentinelView): readonly Finding[] {
  if (view.hosts.every((host) => host.facts === null)) return [];
  if (view.named.length > 1) return judgeSplit(input, view);
  if (view.claimants.length > 1 && view.opinions.length === 0) return [twoMasters(view)];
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
  const agreed = view.opinions.some((opinion) => opinion.flags.includes('o_down'));
  return (
    agreed || peerWord(view.opinions, named, 'data') === 'down' || witnessOf(input, named.host).presence === 'lost'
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
  if (promoted !== '') {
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
  if (host.reading.kind === 'lost') return witnessOf(input, host.host).presence !== 'lost';
  const unresponsive = dataInstance(host)?.info === null && !isStopped(host);
  return unresponsive && peerWord(view.opinions, host, 'data') !== 'down';
}

function clusterFinding(view: SentinelView, given: Statement & Pick<Finding, 'level'>): Finding {
  return asFinding({...given, where: 'cluster', service: 'redis', evidence: masterEvidence(view)});
}

function masterEvidence(view: SentinelView): NonNullable<Finding['evidence']> {
  const sentinels = view.opinions.map(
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

export function judgeSentinels(input: JudgeInput, view: SentinelView): readonly Finding[] {
  const each = view.hosts.flatMap((host) => {
    const sentinel = sentinelOf(host);
    return sentinel === null ? [] : judgeSentinel(view, host, sentinel);
  });
  return [...each, ...judgeTooFew(input, view), ...judgeMasterFlags(view)];
}

/** A responding sentinel reports a missing quorum itself. If none responds, the states of their units show it. */
function judgeTooFew(input: JudgeInput, view: SentinelView): readonly Finding[] {
  const sentinels = view.hosts.flatMap((host) => sentinelOf(host) ?? []);
  const wasChecked = sentinels.some((sentinel) => sentinel.quorumCheck !== null);
  const mayRunUnseen = view.hosts.some(
    ({host, reading}) => reading.kind === 'lost' && witnessOf(input, host).presence !== 'lost',
  );
  const running = sentinels.filter(({unit}) => isRunning(unit)).length;
  if (sentinels.length === 0 || wasChecked || mayRunUnseen || running >= neededSentinels(view)) return [];
  const params = {running, all: view.hosts.length};
  return [{code: 'RedisSentinelsTooFew', level: 'critical', where: 'cluster', service: 'redis', params}];
}

function judgeSentinel(view: SentinelView, host: RedisHost, sentinel: SentinelFacts): readonly Finding[] {
  if (!isRunning(sentinel.unit)) {
    const raw = `ActiveState=${sentinel.unit.active} SubState=${sentinel.unit.sub}`;
    const evidence = {command: `systemctl show ${sentinel.unit.unit}`, raw};
    return [
      sentinelFinding(host, {
        code: 'RedisSentinelDown',
        level: 'warning',
        params: {state: sentinel.unit.active},
        evidence,
      }),
    ];
  }
  if (sentinel.master === null || sentinel.quorumCheck === null) {
    const params = {error: sentinel.error ?? ''};
    const evidence = {command: 'SENTINEL MASTER', raw: String(sentinel.error ?? '')};
    return [sentinelFinding(host, {code: 'RedisSentinelNotAnswering', level: 'unknown', params, evidence})];
  }
  return [
    ...judgeQuorum(host, sentinel.quorumCheck),
    ...judgeKnownSentinels(view, host, sentinel),
    ...judgeLayout(host, sentinel),
    ...judgeTilt(host, sentinel),
  ];
}

function judgeQuorum(host: RedisHost, answer: string): readonly Finding[] {
  if (answer.startsWith('OK')) return [];
  const evidence = {command: 'SENTINEL CKQUORUM', raw: answer};
  return [sentinelFinding(host, {code: 'RedisNoQuorum', level: 'critical', params: {answer}, evidence})];
}

/**
 * A permanently removed sentinel still counts in every majority until SENTINEL RESET
 * (docs/services.md#redis-sentinels).
 */
function judgeKnownSentinels(view: SentinelView, host: RedisHost, sentinel: SentinelFacts): readonly Finding[] {
  const others = numberIn(sentinel.master, 'num-other-sentinels');
  const expected = view.hosts.length - 1;
  if (others === null || others === expected) return [];
  const raw = (sentinel.sentinels ?? []).map((peer) => `${peer.ip}:${peer.port} ${peer.flags.join(',')}`).join('\n');
  return [
    sentinelFinding(host, {
      code: others > expected ? 'RedisStaleSentinels' : 'RedisSentinelsMissing',
      level: 'warning',
      params: {others, expected},
      evidence: {command: 'SENTINEL SENTINELS', raw},
    }),
  ];
}

/**
 * L11: with two sentinels or a quorum of one, a failure of the master's host can remove the majority (Redis Sentinel
 * documentation, example 1).
 */
function judgeLayout(host: RedisHost, sentinel: SentinelFacts): readonly Finding[] {
  const others = numberIn(sentinel.master, 'num-other-sentinels');
  const quorum = numberIn(sentinel.master, 'quorum');
  if (others === null || quorum === null || (others + 1 >= 3 && quorum >= 2)) return [];
  const params = {sentinels: others + 1, quorum};
  const raw = `num-other-sentinels ${others}\nquorum ${quorum}`;
  const evidence = {command: 'SENTINEL MASTER', raw};
  return [
    {...sentinelFinding(host, {code: 'RedisSentinelLayout', level: 'warning', params, evidence}), remedy: 'start'},
  ];
}

function judgeTilt(host: RedisHost, sentinel: SentinelFacts): readonly Finding[] {
  if (sentinel.tilt !== true) return [];
  const evidence = {command: 'INFO sentinel', raw: 'sentinel_tilt:1'};
  return [sentinelFinding(host, {code: 'RedisSentinelTilt', level: 'warning', params: {}, evidence})];
}

/** `o_down` means that a quorum considers the master down, and `s_down` that only this sentinel does. */
function judgeMasterFlags(view: SentinelView): readonly Finding[] {
  const flagged = view.opinions.filter((opinion) => isDownFlagged(opinion.flags));
  const [first] = flagged;
  if (first === undefined) return [];
  const agreed = flagged.some((opinion) => opinion.flags.includes('o_down'));
  const raw = flagged
    .map((opinion) => `${opinion.from.host}: ${opinion.address} ${opinion.flags.join(',')}`)
    .join('\n');
  return [
    {
      code: agreed ? 'RedisMasterDownAgreed' : 'RedisMasterSuspected',
      level: agreed ? 'critical' : 'warning',
      where: 'cluster',
      service: 'redis',
      params: {master: nameOf(view.hosts, first.address), by: flagged.map((opinion) => opinion.from.host).join(', ')},
      evidence: {command: 'SENTINEL MASTER', raw},
    },
  ];
}

function sentinelFinding(
  host: RedisHost,
  given: Statement & Pick<Finding, 'level'> & {readonly evidence: Evidence},
): Finding {
  const at = host.at === null ? {} : {at: host.at};
  return asFinding({...given, where: host.host, service: 'redis', evidence: {...given.evidence, ...at}});
}
