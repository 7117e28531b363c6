// Redis in sentinel mode: the master according to the sentinels and the instances, and the votes for a failover.

import type {SentinelFacts, SentinelPeerFacts} from '../../base/core/facts/redis.ts';
import {isRunning, majorityOf} from '../../base/core/service.ts';
import type {RedisHost} from './redis.ts';
import {dataInstance, hostAt, isAddressOf, numberIn, roleOf, sentinelOf} from './redis.ts';

export type SentinelReport = {
  readonly from: RedisHost;
  readonly sentinel: SentinelFacts;
  /** The address of the master according to this sentinel. */
  readonly address: string;
  readonly flags: readonly string[];
};

export type SentinelView = {
  readonly hosts: readonly RedisHost[];
  readonly reports: readonly SentinelReport[];
  /** The distinct masters that the sentinels report: one if they agree. */
  readonly named: readonly string[];
  /** The instances that report the master role. */
  readonly claimants: readonly RedisHost[];
  /** The master on which sentinels and instances agree, or the only claimant if no sentinel responds. */
  readonly master: RedisHost | null;
  /** Replicas of that master that would serve if promoted now. */
  readonly goodReplicas: readonly RedisHost[];
};

export function sentinelView(hosts: readonly RedisHost[]): SentinelView {
  const reports = hosts.flatMap(opinionOf);
  const named = [...new Set(reports.map((opinion) => opinion.address))];
  const claimants = hosts.filter((host) => roleOf(host) === 'master');
  const master = agreedMaster(hosts, named, claimants);
  return {
    hosts,
    reports: reports,
    named,
    claimants,
    master,
    goodReplicas: promotableReplicas(hosts, reports, master),
  };
}

function opinionOf(from: RedisHost): readonly SentinelReport[] {
  const sentinel = sentinelOf(from);
  const address = sentinel?.master?.['ip'];
  if (sentinel === null || sentinel.master === null || address === undefined) return [];
  return [{from, sentinel, address, flags: (sentinel.master['flags'] ?? '').split(',')}];
}

function agreedMaster(
  hosts: readonly RedisHost[],
  named: readonly string[],
  claimants: readonly RedisHost[],
): RedisHost | null {
  if (named.length > 1) return null;
  if (named.length === 0) return claimants.length === 1 ? (claimants[0] ?? null) : null;
  const host = hostAt(hosts, named[0]);
  return host !== undefined && claimants.includes(host) ? host : null;
}

function promotableReplicas(
  hosts: readonly RedisHost[],
  reports: readonly SentinelReport[],
  master: RedisHost | null,
): readonly RedisHost[] {
  if (master === null) return [];
  return hosts.filter((host) => {
    const info = dataInstance(host)?.info;
    return (
      roleOf(host) === 'slave' &&
      info?.['master_link_status'] === 'up' &&
      isAddressOf(master, info['master_host']) &&
      numberIn(info, 'slave_priority') !== 0 &&
      sentinelsReportOn(reports, host, 'data') !== 'down'
    );
  });
}

export function isDownFlagged(flags: readonly string[]): boolean {
  return flags.some((flag) => flag === 's_down' || flag === 'o_down');
}

/**
 * What the other controllers' sentinels report about this host's Redis instance (`data`), or about its instance and its
 * sentinel (`anything`). One positive report is enough for `up`.
 */
export function sentinelsReportOn(
  reports: readonly SentinelReport[],
  host: RedisHost,
  of: 'data' | 'anything',
): 'up' | 'down' | 'nothing' {
  const downFlags = reports
    .filter((opinion) => opinion.from.host !== host.host)
    .flatMap((opinion) => [
      ...entriesOf(host, opinion.sentinel.replicas).map((peer) => isDownFlagged(peer.flags)),
      ...(isAddressOf(host, opinion.address) ? [isDownFlagged(opinion.flags)] : []),
      ...(of === 'data' ? [] : entriesOf(host, opinion.sentinel.sentinels).map((peer) => isDownFlagged(peer.flags))),
    ]);
  if (downFlags.length === 0) return 'nothing';
  return downFlags.every((down) => down) ? 'down' : 'up';
}

function entriesOf(host: RedisHost, peers: readonly SentinelPeerFacts[] | null): readonly SentinelPeerFacts[] {
  return (peers ?? []).filter((peer) => isAddressOf(host, peer.ip));
}

/** Counts the sentinels that are running, know the master and are not in TILT mode. */
export function usableSentinels(view: SentinelView): number {
  return view.reports.filter((opinion) => isRunning(opinion.sentinel.unit) && opinion.sentinel.tilt !== true).length;
}

/** The largest number of sentinels that any of them knows. Majorities are counted over these, including failed ones. */
export function knownSentinels(view: SentinelView): number {
  const counts = view.reports.map((opinion) => (numberIn(opinion.sentinel.master, 'num-other-sentinels') ?? 0) + 1);
  return Math.max(view.hosts.length, ...counts);
}

/**
 * The votes that a failover needs: a majority of the known sentinels, and at least `quorum` (sentinelGetLeader in
 * Redis's sentinel.c).
 */
export function neededSentinels(view: SentinelView): number {
  const quorums = view.reports.map((opinion) => numberIn(opinion.sentinel.master, 'quorum') ?? 0);
  return Math.max(majorityOf(knownSentinels(view)), ...quorums);
}

export function namedHost(view: SentinelView): RedisHost | undefined {
  return view.named.length === 1 ? hostAt(view.hosts, view.named[0]) : undefined;
}

/** Whether this reply to `SENTINEL CKQUORUM` says that a failover is possible. A missing reply does not. */
export function confirmsQuorum(reply: string | null | undefined): boolean {
  return reply?.startsWith('OK') === true;
}
