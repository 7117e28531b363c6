// Merges peers' readings into the local snapshot, and marks missing or stale ones as lost.

import type {HpchaError} from '../../base/core/error.ts';
import {type Instant, type ReadError, type Reading, withLastGoodValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {
  clusterProbes,
  type PerClusterFacts,
  type PerClusterProbe,
  type PerHostFacts,
  type PerHostProbe,
  polledProbes,
  readingOf,
  type Snapshot,
  withHostReading,
} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {OwnReadings, PeerUpdate, SharedReadings} from './peer-updates.ts';

/** A reading older than this is stale. It exceeds the longest probe interval plus its timeout. */
export const freshMs = 60_000;

export type Received = {readonly offer: PeerUpdate; readonly rttMs: number; readonly at: Instant};

/** Merges a peer's readings into the snapshot and converts their times to the local clock. */
export function foldUpdate(snapshot: Snapshot, peer: HostName, {offer, rttMs, at}: Received): Snapshot {
  // The response was written half a round trip ago.
  const shift = at - rttMs / 2 - offer.now;
  let folded = snapshot;
  for (const id of polledProbes) {
    folded = withOwn(folded, id, peer, offer.own, shift);
  }
  for (const id of clusterProbes) {
    folded = withShared(folded, id, offer.shared, shift);
  }
  return withReach(snapshot, folded, peer, rttMs, at);
}

function withOwn<P extends PerHostProbe>(
  snapshot: Snapshot,
  id: P,
  peer: HostName,
  own: OwnReadings,
  shift: number,
): Snapshot {
  const given: Reading<PerHostFacts[P]> | undefined = own[id];
  return given === undefined ? snapshot : withHostReading(snapshot, id, peer, shifted(given, shift));
}

function withShared<P extends PerClusterProbe>(
  snapshot: Snapshot,
  id: P,
  shared: SharedReadings,
  shift: number,
): Snapshot {
  const given: Reading<PerClusterFacts[P]> | undefined = shared[id];
  return given === undefined ? snapshot : withNewer(snapshot, id, shifted(given, shift));
}

/** Reachability is recorded only this often, because otherwise every client would get an update every second. */
const reachNoteMs = 5_000;

/** Marks all readings of an unresponsive peer as lost, keeping their last values for display. */
export function foldUnresponsive(
  snapshot: Snapshot,
  peer: HostName,
  error: HpchaError,
  at: Instant,
  requested: (id: PerHostProbe) => boolean,
): Snapshot {
  const {code, what, hint} = error;
  const why: ReadError = {code, what, ...(hint === undefined ? {} : {hint})};
  let folded = snapshot;
  for (const id of polledProbes) {
    if (!requested(id)) continue;
    folded = withHostReading(
      folded,
      id,
      peer,
      withLastGoodValue({kind: 'lost', error: why, at}, readingOf(folded, id, peer)),
    );
  }
  return folded;
}

/** Marks stale readings as lost, so that a probe that has stopped does not appear healthy forever. */
export function ageOut(snapshot: Snapshot, now: Instant): Snapshot {
  let aged = snapshot;
  for (const id of polledProbes) {
    for (const host of Object.keys(snapshot.hosts[id])) aged = withAged(aged, id, host, now);
  }
  for (const id of clusterProbes) {
    const reading: Reading<unknown> = snapshot.shared[id];
    if (isStale(reading, now)) aged = {...aged, shared: {...aged.shared, [id]: outdated(reading, now)}};
  }
  return aged;
}

function withAged(snapshot: Snapshot, id: PerHostProbe, host: HostName, now: Instant): Snapshot {
  const reading = readingOf(snapshot, id, host);
  return isStale(reading, now) ? withHostReading(snapshot, id, host, outdated(reading, now)) : snapshot;
}

function isStale(reading: Reading<unknown>, now: Instant): boolean {
  return reading.kind === 'seen' && now - reading.at > freshMs;
}

function outdated<T>(reading: Reading<T>, now: Instant): Reading<T> {
  const age = reading.kind === 'seen' ? Math.round((now - reading.at) / 1000) : 0;
  const error: ReadError = {code: 'timeout', what: t('last response {age} s ago', {age})};
  return withLastGoodValue({kind: 'lost', error, at: now}, reading);
}

/** Reachability and round-trip time are measured locally. The account name comes from the peer. */
function withReach(before: Snapshot, snapshot: Snapshot, peer: HostName, rttMs: number, at: Instant): Snapshot {
  const reach = readingOf(snapshot, 'reach', peer);
  const known = readingOf(before, 'reach', peer);
  if (reach.kind !== 'seen' || (known.kind === 'seen' && at - known.at < reachNoteMs)) return snapshot;
  return withHostReading(snapshot, 'reach', peer, {...reach, value: {...reach.value, rttMs}, at});
}

function shifted<T>(reading: Reading<T>, ms: number): Reading<T> {
  switch (reading.kind) {
    case 'none':
      return reading;
    case 'seen':
      return {...reading, at: reading.at + ms};
    case 'lost': {
      const {last, since} = reading;
      const began = since === undefined ? {} : {since: since + ms};
      return {
        ...reading,
        ...began,
        at: reading.at + ms,
        ...(last === undefined ? {} : {last: {...last, at: last.at + ms}}),
      };
    }
  }
}

/** Two controllers may have run the same probe during a partition. The newer reading wins. */
function withNewer<P extends PerClusterProbe>(
  snapshot: Snapshot,
  id: P,
  reading: Reading<PerClusterFacts[P]>,
): Snapshot {
  const known: Reading<PerClusterFacts[P]> = snapshot.shared[id];
  const isOlder = known.kind === 'seen' && reading.kind !== 'none' && reading.at <= known.at;
  // A peer's failure does not replace a fresh reading from another controller. That reading expires by age.
  const isWorse = known.kind === 'seen' && reading.kind !== 'seen';
  return isOlder || isWorse
    ? snapshot
    : {...snapshot, shared: {...snapshot.shared, [id]: withLastGoodValue(reading, known)}};
}
