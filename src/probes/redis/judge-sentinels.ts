// Judges the sentinels: whether they run, respond, know each other and have a quorum, and what they report as down
// (docs/development/services.md#redis-thresholds).

import type {SentinelFacts} from '../../base/core/facts/redis.ts';
import type {Evidence, Finding, FindingStatement} from '../../base/core/finding.ts';
import {amendFinding, asFinding} from '../../base/core/finding.ts';
import {isRunning} from '../../base/core/service.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import type {RedisHost} from '../../engine/cluster/redis.ts';
import {nameOf, numberIn, sentinelOf} from '../../engine/cluster/redis.ts';
import type {SentinelView} from '../../engine/cluster/redis-sentinel.ts';
import {confirmsQuorum, isDownFlagged, neededSentinels} from '../../engine/cluster/redis-sentinel.ts';
import type {JudgeInput} from '../judge-types.ts';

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
    ({host, reading}) => reading.kind === 'lost' && presenceFromPeers(input, host).presence !== 'lost',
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
    const params = {state: sentinel.unit.active};
    return [
      amendFinding(sentinelFinding(host, {code: 'RedisSentinelDown', level: 'warning', params, evidence}), {
        remedy: 'start',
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
  if (confirmsQuorum(answer)) return [];
  const evidence = {command: 'SENTINEL CKQUORUM', raw: answer};
  return [sentinelFinding(host, {code: 'RedisNoQuorum', level: 'critical', params: {answer}, evidence})];
}

/**
 * A permanently removed sentinel still counts in every majority until SENTINEL RESET
 * (docs/development/services.md#redis-sentinels).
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
    amendFinding(sentinelFinding(host, {code: 'RedisSentinelLayout', level: 'warning', params, evidence}), {
      remedy: 'start',
    }),
  ];
}

function judgeTilt(host: RedisHost, sentinel: SentinelFacts): readonly Finding[] {
  if (sentinel.tilt !== true) return [];
  const evidence = {command: 'INFO sentinel', raw: 'sentinel_tilt:1'};
  return [sentinelFinding(host, {code: 'RedisSentinelTilt', level: 'warning', params: {}, evidence})];
}

/** `o_down` means that a quorum considers the master down, and `s_down` that only this sentinel does. */
function judgeMasterFlags(view: SentinelView): readonly Finding[] {
  const flagged = view.reports.filter((opinion) => isDownFlagged(opinion.flags));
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
  given: FindingStatement & Pick<Finding, 'level'> & {readonly evidence: Evidence},
): Finding {
  const at = host.at === null ? {} : {at: host.at};
  return asFinding({...given, where: host.host, service: 'redis', evidence: {...given.evidence, ...at}});
}
