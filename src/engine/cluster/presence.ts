// Decides from its peers' evidence whether an unreachable controller is down, still up, or in an unknown state.

import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Vote} from './peer-votes.ts';
import {galeraVotes, glusterVotes, pingVotes, slurmVotes} from './peer-votes.ts';
import {redisVotes} from './redis-votes.ts';
import type {Observed} from './service-hosts.ts';

export type Presence =
  /** The controller is reachable, or was not probed. */
  | 'reached'
  /** Unreachable, and its peers confirm it. Without fencing, powered off and isolated cannot be distinguished. */
  | 'lost'
  /** Unreachable from here, but its peers communicate with it: only the management path is broken. */
  | 'alive'
  /** Unreachable, and the peers give no clear evidence. */
  | 'unwitnessed';

export type PeerEvidence = {readonly presence: Presence; readonly votes: readonly Vote[]};

/**
 * A peer's `up` vote that precedes our first failed connection by more than this describes the time before the
 * outage. The first failure counts, not the latest, because we retry more often than we probe the peers.
 */
const maxVoteLeadMs = 1_500;

/**
 * One recent vote from a quick source (Galera membership, Redis replication, slurmctld's ping) proves that the
 * controller is up, whatever the others report: unreachable is not down. Gluster's `connected` lags a power loss by
 * tens of seconds, so it counts only if fewer than two services report the controller as down.
 */
export function presenceFromPeers(given: Observed, host: HostName): PeerEvidence {
  const reach = readingOf(given.snapshot, 'reach', host);
  if (reach.kind !== 'lost') return {presence: 'reached', votes: []};
  const all = [
    ...pingVotes(given, host),
    ...galeraVotes(given, host),
    ...redisVotes(given, host),
    ...slurmVotes(given, host),
    ...glusterVotes(given, host),
  ];
  const outageFrom = (reach.since ?? reach.at) - maxVoteLeadMs;
  const votes = all.filter((vote) => vote.state === 'down' || vote.at >= outageFrom);
  const presence = presenceOf(all, outageFrom);
  // A host that rejects our login is running, even if every peer has lost it.
  const rejectedLogin = reach.error.code === 'auth' || reach.error.code === 'host-key';
  return {presence: presence === 'lost' && rejectedLogin ? 'unwitnessed' : presence, votes};
}

/** An `up` vote from before the outage proves nothing, but it prevents `lost` until that peer is probed again. */
function presenceOf(votes: readonly Vote[], outageFrom: Instant): Presence {
  const servicesReportingDown = new Set(votes.filter((vote) => vote.state === 'down').map((vote) => vote.service));
  const upVotes = votes.filter((vote) => vote.state === 'up' && (vote.isQuick || servicesReportingDown.size < 2));
  if (upVotes.some((vote) => vote.at >= outageFrom)) return 'alive';
  return upVotes.length === 0 && servicesReportingDown.size > 0 ? 'lost' : 'unwitnessed';
}
