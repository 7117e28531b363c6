// What the peers of an unreachable controller say of it: gone, still there, or nothing; and each of their votes.

import type {Instant} from '../core/reading.ts';
import type {HostName} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';
import type {Vote} from './peer-votes.ts';
import {galeraVotes, glusterVotes, pingVotes, slurmVotes} from './peer-votes.ts';
import {redisVotes} from './redis-votes.ts';
import type {Observed} from './service-hosts.ts';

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

export {galeraVotes} from './peer-votes.ts'; // FORWARD
