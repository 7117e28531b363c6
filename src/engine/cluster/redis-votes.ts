// Evidence about an unreachable controller from Redis replication, the cluster bus and the sentinels.

import type {RedisInstanceFacts, SentinelFacts} from '../../base/core/facts/redis.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {controllersWith} from '../config/hosts.ts';
import {replicationAddress} from '../config/networks.ts';
import type {ControllerConfig} from '../config/schema.ts';
import type {Vote} from './peer-votes.ts';
import type {Observed} from './service-hosts.ts';

/**
 * A replica acknowledges once a second, so this much delay means a failure
 * (docs/development/services.md#redis-thresholds).
 */
const unresponsiveSeconds = 3;

export function redisVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersWith(given.config, 'redis');
  const subject = members.find((member) => member.hostname === host);
  if (subject === undefined) return [];
  return members.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'redis', peer.hostname);
    if (reading.kind !== 'seen') return [];
    return [
      ...reading.value.instances.flatMap((instance) => instanceOpinions(instance, subject)),
      ...sentinelOpinions(reading.value.sentinel, subject),
    ].map((opinion): Vote => ({by: peer.hostname, service: 'redis', at: reading.at, ...opinion}));
  });
}

type Opinion = Pick<Vote, 'state' | 'isQuick' | 'evidence'>;

function instanceOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  return [
    ...replicaOpinions(instance, subject),
    ...masterOpinions(instance, subject),
    ...busOpinions(instance, subject),
  ];
}

function isSubject(name: string | undefined, subject: ControllerConfig): boolean {
  return name === replicationAddress(subject) || name === subject.hostname;
}

/** What a master reports about its replicas: `slave0:ip=…,port=…,state=online,offset=…,lag=…`. */
function replicaOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  if (instance.info?.['role'] !== 'master') return [];
  return Object.entries(instance.info)
    .filter(([key]) => /^slave\d+$/.test(key))
    .flatMap(([key, value]): readonly Opinion[] => {
      const fields = new Map(value.split(',').map((pair) => splitPair(pair)));
      if (!isSubject(fields.get('ip'), subject)) return [];
      const lag = Number(fields.get('lag'));
      const state =
        fields.get('state') === 'online' && Number.isFinite(lag) && lag < unresponsiveSeconds ? 'up' : 'down';
      return [{state, isQuick: true, evidence: `${key}:${value}`}];
    });
}

function splitPair(pair: string): readonly [string, string] {
  const cut = pair.indexOf('=');
  return cut < 0 ? [pair, ''] : [pair.slice(0, cut), pair.slice(cut + 1)];
}

/** What a replica reports about its master. */
function masterOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  const info = instance.info;
  if (info === null || info['role'] !== 'slave' || !isSubject(info['master_host'], subject)) return [];
  const idleSeconds = Number(info['master_last_io_seconds_ago']);
  const up = info['master_link_status'] === 'up';
  // A master pings its replicas every 10 s by default, so only a broken link is a sure sign of absence.
  if (up && !(idleSeconds >= 0 && idleSeconds < unresponsiveSeconds)) return [];
  return [
    {state: up ? 'up' : 'down', isQuick: true, evidence: `master_link_status:${info['master_link_status'] ?? ''}`},
  ];
}

/** On the cluster bus, `fail` needs a majority of masters. `connected` may lag behind a failure by node_timeout. */
function busOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  return (instance.clusterNodes ?? [])
    .filter((node) => isSubject(node.ip, subject))
    .flatMap((node): readonly Opinion[] => {
      const failed = node.flags.includes('fail');
      if (!failed && (node.flags.includes('fail?') || node.linkState !== 'connected')) return [];
      const evidence = `${node.ip}:${node.port} ${node.flags.join(',')} ${node.linkState}`;
      return [{state: failed ? 'down' : 'up', isQuick: failed, evidence}];
    });
}

/** Sentinels ping each other and every instance once a second, and set `s_down` after down-after-milliseconds. */
function sentinelOpinions(sentinel: SentinelFacts | null, subject: ControllerConfig): readonly Opinion[] {
  const {ip, flags, 'last-ok-ping-reply': ping} = sentinel?.master ?? {};
  const master = {
    ip: ip ?? '',
    flags: (flags ?? '').split(','),
    lastOkPingMs: ping === undefined ? null : Number(ping),
  };
  return [master, ...(sentinel?.sentinels ?? []), ...(sentinel?.replicas ?? [])]
    .filter((peer) => isSubject(peer.ip, subject))
    .flatMap((peer): readonly Opinion[] => {
      const down = peer.flags.some((flag) => flag === 's_down' || flag === 'o_down');
      if (!down && !(peer.lastOkPingMs !== null && peer.lastOkPingMs < unresponsiveSeconds * 1000)) return [];
      return [{state: down ? 'down' : 'up', isQuick: true, evidence: `${peer.ip} ${peer.flags.join(',')}`}];
    });
}
