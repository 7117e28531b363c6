// Predicts whether a Galera server would rejoin by IST or by SST.

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import type {HostName} from '../../base/core/service.ts';
import {committedSeqno, parseSeqno} from './galera-seqno.ts';
import {inPrimary} from './mariadb.ts';

export type ReturnForecast =
  /** The node is a member. `kept` is the number of commits that its gcache can still send by IST. */
  | {readonly kind: 'member'; readonly kept: bigint}
  | {readonly kind: 'transfer'}
  | {readonly kind: 'ist'; readonly missed: bigint; readonly donors: readonly HostName[]}
  | {readonly kind: 'sst'; readonly why: 'other-history' | 'too-far' | 'no-position'}
  /** No Primary member was read, so there is nothing to compare with. */
  | {readonly kind: 'unknown'};

export type ForecastHost = {
  readonly host: HostName;
  /** The latest facts, which may be from before the node became unreachable. The forecast is then an estimate. */
  readonly facts: GaleraFacts;
  /** Whether the facts are current. Only such a node can be a donor. */
  readonly now: boolean;
};

type Donor = {readonly host: HostName; readonly uuid: string; readonly committed: bigint; readonly downTo: bigint};

/**
 * A donor's gcache holds the commits from `wsrep_local_cached_downto` onwards. A joiner whose next commit is among them
 * gets an IST, and any other joiner an SST. A crashed server has seqno -1 in grastate.dat until its position is
 * recovered.
 */
export function forecastReturn(subject: ForecastHost, all: readonly ForecastHost[]): ReturnForecast {
  const {status, process} = subject.facts;
  if (process === 'sst') return {kind: 'transfer'};
  if (subject.now && inPrimary(status)) {
    const own = donorOf(subject);
    return own === undefined ? {kind: 'unknown'} : {kind: 'member', kept: own.committed - own.downTo + 1n};
  }
  const donors = all.flatMap((one) => (one.now && one.host !== subject.host ? (donorOf(one) ?? []) : []));
  const [first] = donors;
  if (first === undefined) return {kind: 'unknown'};
  const position = positionOf(subject.facts);
  if (position === undefined) return {kind: 'sst', why: 'no-position'};
  if (position.uuid !== first.uuid) return {kind: 'sst', why: 'other-history'};
  const capable = donors.filter((donor) => donor.downTo <= position.seqno + 1n);
  if (capable.length === 0) return {kind: 'sst', why: 'too-far'};
  const newest = donors.reduce((most, {committed}) => (committed > most ? committed : most), 0n);
  const missed = newest > position.seqno ? newest - position.seqno : 0n;
  return {kind: 'ist', missed, donors: capable.map(({host}) => host)};
}

function donorOf({host, facts}: ForecastHost): Donor | undefined {
  const {status} = facts;
  if (status === null || !inPrimary(status)) return undefined;
  const committed = committedSeqno(status);
  // An empty gcache reports 2^64-1, which correctly makes that server unable to provide any IST.
  const downTo = parseSeqno(status['wsrep_local_cached_downto']);
  const uuid = status['wsrep_cluster_state_uuid'];
  if (committed === undefined || downTo === undefined || uuid === undefined) return undefined;
  return {host, uuid, committed, downTo};
}

/** The position from the running server, or else from the grastate.dat of a clean shutdown. */
function positionOf({status, grastate}: GaleraFacts): {readonly uuid: string; readonly seqno: bigint} | undefined {
  const committed = committedSeqno(status);
  const uuid = status?.['wsrep_local_state_uuid'] ?? status?.['wsrep_cluster_state_uuid'];
  if (committed !== undefined && uuid !== undefined) return {uuid, seqno: committed};
  if (grastate === null || grastate === 'malformed' || grastate.seqno < 0n) return undefined;
  return {uuid: grastate.uuid, seqno: grastate.seqno};
}
