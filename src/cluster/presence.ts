// What the peers of an unreachable controller say of it: gone, still there, or nothing; and each of their votes.

import {controllersOf} from '../config/order.ts';
import type {ControllerConfig} from '../config/schema.ts';
import type {RedisInstanceFacts, SentinelFacts} from '../core/facts/services.ts';
import type {Text} from '../core/message.ts';
import type {Instant} from '../core/reading.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';
import {arbitratorOf, incomingHosts, inPrimary, namelessMembers} from './mariadb.ts';
import type {Observed} from './service-hosts.ts';

// One peer's word about an unreachable controller.

export type Vote = {
  /** The controller that says so. */
  readonly by: HostName;
  readonly service: ServiceId;
  readonly says: 'there' | 'gone';
  /** The detector behind it notices a death within seconds; a slow one may still say `there` long after. */
  readonly quick: boolean;
  readonly at: Instant;
  /** What it was read from, for the evidence. */
  readonly saw: Text;
};

// What the peers' pings say of an unreachable controller: its network answers, or is silent for everybody.

/** Asked while our own attempt was under way, so an answer is as fresh as that attempt, whenever the snapshot was closed. */
export function pingVotes(given: Observed, host: HostName): readonly Vote[] {
  return given.config.nodes.controllers.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'reach', peer.hostname);
    const answered = reading.kind === 'seen' ? reading.value.hears?.[host] : undefined;
    if (answered === undefined) return [];
    const saw = answered ? `ping ${host}: reply` : `ping ${host}: no reply`;
    return [
      {by: peer.hostname, service: 'host', says: answered ? 'there' : 'gone', quick: true, at: given.snapshot.at, saw},
    ];
  });
}

// What Galera's Primary members say of an unreachable controller: group communication notices a death within seconds.

export function galeraVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersOf(given.config, 'mariadb');
  const arbitrator = arbitratorOf(given.config);
  const subject = [...members, arbitrator].find((member) => member?.hostname === host);
  if (subject === undefined) return [];
  return members.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'mariadb', peer.hostname);
    if (reading.kind !== 'seen' || reading.value.status === null || !inPrimary(reading.value.status)) return [];
    // An arbitrator tells no address: only that it is missing can be known.
    if (subject === arbitrator && namelessMembers(reading.value.status) > 0) return [];
    const incoming = incomingHosts(reading.value.status);
    const there = incoming.includes(subject.ip_address) || incoming.includes(subject.hostname);
    // A member that has not told its address yet (`AUTO`) may be the one in question: then its absence proves nothing.
    if (!there && (reading.value.status['wsrep_incoming_addresses'] ?? '').includes('AUTO')) return [];
    return [
      {
        by: peer.hostname,
        service: 'mariadb',
        says: there ? 'there' : 'gone',
        quick: true,
        at: reading.at,
        saw: `wsrep_incoming_addresses ${incoming.join(',')}`,
      },
    ];
  });
}

// What Redis says of an unreachable controller: replication acknowledgements and link states, both within seconds.

/** A replica acknowledges once a second; this many seconds of silence are a loss (docs/services.md#redis-thresholds). */
const unresponsiveSeconds = 3;

export function redisVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersOf(given.config, 'redis');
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

type Opinion = Pick<Vote, 'says' | 'quick' | 'saw'>;

function instanceOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  return [
    ...replicaOpinions(instance, subject),
    ...masterOpinions(instance, subject),
    ...busOpinions(instance, subject),
  ];
}

function isSubject(name: string | undefined, subject: ControllerConfig): boolean {
  return name === subject.ip_address || name === subject.hostname;
}

/** A master's word about its replicas: `slave0:ip=…,port=…,state=online,offset=…,lag=…`. */
function replicaOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  if (instance.info?.['role'] !== 'master') return [];
  return Object.entries(instance.info)
    .filter(([key]) => /^slave\d+$/.test(key))
    .flatMap(([key, value]): readonly Opinion[] => {
      const fields = new Map(value.split(',').map((pair) => splitPair(pair)));
      if (!isSubject(fields.get('ip'), subject)) return [];
      const lag = Number(fields.get('lag'));
      const claims =
        fields.get('state') === 'online' && Number.isFinite(lag) && lag < unresponsiveSeconds ? 'there' : 'gone';
      return [{says: claims, quick: true, saw: `${key}:${value}`}];
    });
}

function splitPair(pair: string): readonly [string, string] {
  const cut = pair.indexOf('=');
  return cut < 0 ? [pair, ''] : [pair.slice(0, cut), pair.slice(cut + 1)];
}

/** A replica's word about its master. */
function masterOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  const info = instance.info;
  if (info === null || info['role'] !== 'slave' || !isSubject(info['master_host'], subject)) return [];
  const idleSeconds = Number(info['master_last_io_seconds_ago']);
  const up = info['master_link_status'] === 'up';
  // A master pings its replicas every 10 s by default, so only a broken link is a sure sign of absence.
  if (up && !(idleSeconds >= 0 && idleSeconds < unresponsiveSeconds)) return [];
  return [{says: up ? 'there' : 'gone', quick: true, saw: `master_link_status:${info['master_link_status'] ?? ''}`}];
}

/** The cluster bus: `fail` is agreed on by a majority of masters; `connected` may outlive its peer by node_timeout. */
function busOpinions(instance: RedisInstanceFacts, subject: ControllerConfig): readonly Opinion[] {
  return (instance.clusterNodes ?? [])
    .filter((node) => isSubject(node.ip, subject))
    .flatMap((node): readonly Opinion[] => {
      const failed = node.flags.includes('fail');
      if (!failed && (node.flags.includes('fail?') || node.linkState !== 'connected')) return [];
      const saw = `${node.ip}:${node.port} ${node.flags.join(',')} ${node.linkState}`;
      return [{says: failed ? 'gone' : 'there', quick: failed, saw}];
    });
}

/** Sentinels ping each other and every instance once a second; `s_down` after down-after-milliseconds without an answer. */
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
      return [{says: down ? 'gone' : 'there', quick: true, saw: `${peer.ip} ${peer.flags.join(',')}`}];
    });
}

// What slurmctld's ping from the other controllers says of an unreachable one.

/** `UP` proves life; `DOWN` alone only says that slurmctld is silent, yet together with our own failure it is a witness. */
export function slurmVotes(given: Observed, host: HostName): readonly Vote[] {
  return controllersOf(given.config, 'slurm').flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'slurm', peer.hostname);
    if (reading.kind !== 'seen') return [];
    const entry = reading.value.ping?.find((each) => each.host === host);
    if (entry === undefined) return [];
    return [
      {
        by: peer.hostname,
        service: 'slurm',
        says: entry.up ? 'there' : 'gone',
        quick: true,
        at: reading.at,
        saw: `scontrol ping: ${host} ${entry.up ? 'UP' : 'DOWN'}`,
      },
    ];
  });
}

// What the Gluster pool says of an unreachable controller: `disconnected` is sure, `connected` may lag by tens of seconds.

export function glusterVotes(given: Observed, host: HostName): readonly Vote[] {
  const members = controllersOf(given.config, 'glusterfs');
  const subject = members.find((member) => member.hostname === host);
  if (subject === undefined) return [];
  return members.flatMap((peer): readonly Vote[] => {
    const reading = readingOf(given.snapshot, 'glusterfs', peer.hostname);
    if (reading.kind !== 'seen') return [];
    const entry = reading.value.peers.find((each) => each.hostname === host || each.hostname === subject.ip_address);
    if (entry === undefined) return [];
    return [
      {
        by: peer.hostname,
        service: 'glusterfs',
        says: entry.connected ? 'there' : 'gone',
        quick: false,
        at: reading.at,
        saw: `gluster pool list: ${entry.hostname} ${entry.connected ? 'connected' : 'disconnected'}`,
      },
    ];
  });
}

export type Presence =
  /** We reach it ourselves, or never asked. */
  | 'reached'
  /** Not reachable, and its peers confirm that it is gone: dead or cut off, which cannot be told apart without fencing. */
  | 'lost'
  /** Not reachable for us, but peers work with it: only the management path is broken. */
  | 'alive'
  /** Not reachable, and nobody can say anything. */
  | 'unwitnessed';

export type Witnessed = {readonly presence: Presence; readonly votes: readonly Vote[]};

/**
 * A peer's "still there" must not be older than our own first failure by more than this, or it tells of the time before. Not than
 * the latest one: we try again every few seconds, and ask the peers less often.
 */
const freshMs = 1_500;

/**
 * Judges an unreachable controller by its peers. One fresh and quick witness of life (Galera membership, Redis replication,
 * slurmctld's ping) outweighs everything: unreachable is not down. Gluster's `connected` lags by tens of seconds after a
 * power loss, so it only counts where fewer than two other detectors say that the controller is gone.
 */
export function witnessOf(given: Observed, host: HostName): Witnessed {
  const reach = readingOf(given.snapshot, 'reach', host);
  if (reach.kind !== 'lost') return {presence: 'reached', votes: []};
  const all = [
    ...pingVotes(given, host),
    ...galeraVotes(given, host),
    ...redisVotes(given, host),
    ...slurmVotes(given, host),
    ...glusterVotes(given, host),
  ];
  const outageFrom = (reach.since ?? reach.at) - freshMs;
  const votes = all.filter((vote) => vote.says === 'gone' || vote.at >= outageFrom);
  const presence = presenceOf(all, outageFrom);
  // A login that is refused is an answer: whoever gave it is not gone, even where every peer has lost it.
  const answered = reach.error.code === 'auth' || reach.error.code === 'host-key';
  return {presence: presence === 'lost' && answered ? 'unwitnessed' : presence, votes};
}

/** A "there" from before the outage proves no life, but until those peers are asked again nobody has confirmed a death. */
function presenceOf(votes: readonly Vote[], outageFrom: Instant): Presence {
  const gone = new Set(votes.filter((vote) => vote.says === 'gone').map((vote) => vote.service));
  const there = votes.filter((vote) => vote.says === 'there' && (vote.quick || gone.size < 2));
  if (there.some((vote) => vote.at >= outageFrom)) return 'alive';
  return there.length === 0 && gone.size > 0 ? 'lost' : 'unwitnessed';
}
