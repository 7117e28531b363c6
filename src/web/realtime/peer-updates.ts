// Readings between controllers: what one offers of its own, numbered by change, and how a peer's are put into our snapshot.

import type {HpchaError} from '../../core/error.ts';
import {type Instant, type ReadError, type Reading, withLast} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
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
} from '../../core/snapshot.ts';
import {decodeValue, encodeValue} from '../../state/json-codec.ts';
import {t} from '../../text/phrases.ts';
import type {Notice} from '../alerts/notifier.ts';

export type OwnReadings = {readonly [P in PerHostProbe]?: Reading<PerHostFacts[P]>};
export type SharedReadings = {readonly [P in PerClusterProbe]?: Reading<PerClusterFacts[P]>};

export type PeerUpdate = {
  readonly node: HostName;
  /** Another one after every start: numbers of before mean nothing then. */
  readonly boot: string;
  /** Number of the newest change in here. */
  readonly revision: number;
  /** The offering controller's clock when it answered. */
  readonly now: Instant;
  /** How often its streams have told of a change; more than last time: look yourself. */
  readonly changes: number;
  readonly own: OwnReadings;
  readonly shared: SharedReadings;
  /** Which alerts were sent, by anybody. */
  readonly notices?: readonly Notice[];
};

/** Numbers every reading of one controller by when it changed. */
export class OfferedReadings {
  readonly #node: HostName;
  readonly #boot: string;
  readonly #changedAt = new Map<string, number>();
  #own: OwnReadings = {};
  #shared: SharedReadings = {};
  #revision = 0;

  constructor(node: HostName, boot: string) {
    this.#node = node;
    this.#boot = boot;
  }

  /** Takes the controller's own readings off a snapshot; of the shared ones only those that it asked for itself. */
  take(snapshot: Snapshot, asked: ReadonlySet<PerClusterProbe>): void {
    for (const id of polledProbes) {
      const reading = snapshot.hosts[id][this.#node];
      if (this.#isNew(id, this.#own[id], reading)) this.#own = {...this.#own, [id]: reading};
    }
    for (const id of clusterProbes) {
      const reading = snapshot.shared[id];
      if (asked.has(id) && this.#isNew(id, this.#shared[id], reading)) this.#shared = {...this.#shared, [id]: reading};
    }
  }

  /** What has changed after that revision of that boot; everything where the boot is another. */
  since(boot: string, revision: number, now: Instant, changes: number): PeerUpdate {
    const after = boot === this.#boot ? revision : -1;
    const isAfter = (id: string): boolean => (this.#changedAt.get(id) ?? -1) > after;
    let own: OwnReadings = {};
    for (const id of polledProbes) if (isAfter(id)) own = {...own, [id]: this.#own[id]};
    let shared: SharedReadings = {};
    for (const id of clusterProbes) if (isAfter(id)) shared = {...shared, [id]: this.#shared[id]};
    return {
      node: this.#node,
      boot: this.#boot,
      revision: this.#revision,
      now,
      changes,
      own,
      shared,
    };
  }

  /** Counts it where it is another one than before. */
  #isNew(id: string, known: Reading<unknown> | undefined, reading: Reading<unknown> | undefined): boolean {
    if (reading === undefined || known === reading) return false;
    this.#revision += 1;
    this.#changedAt.set(id, this.#revision);
    return true;
  }
}

export function encodeUpdate(update: PeerUpdate): string {
  return encodeValue(update);
}

/** Undefined where it is none. Its signature was checked before: who wrote it is this very program on a peer. */
export function decodeUpdate(text: string): PeerUpdate | undefined {
  try {
    const value = decodeValue(text);
    return isPeerUpdate(value) ? value : undefined;
  } catch {
    // No JSON: the same as no offer.
    return undefined;
  }
}

function isPeerUpdate(value: unknown): value is PeerUpdate {
  if (typeof value !== 'object' || value === null) return false;
  const one: Partial<Record<keyof PeerUpdate, unknown>> = value;
  const numbers = [one.revision, one.now, one.changes].every((each) => typeof each === 'number');
  const texts = [one.node, one.boot].every((each) => typeof each === 'string');
  return numbers && texts && isReadings(one.own) && isReadings(one.shared);
}

function isReadings(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every(
    (each: unknown) =>
      typeof each === 'object' && each !== null && ['none', 'seen', 'lost'].includes(String(Reflect.get(each, 'kind'))),
  );
}

// Puts a peer's readings into our snapshot: its times on our clock, its silence as lost readings, what is too old as lost too.

/** Longer than the slowest interval and timeout together: whoever has said nothing newer is not being asked any more. */
export const freshMs = 60_000;

export type Received = {readonly offer: PeerUpdate; readonly rttMs: number; readonly at: Instant};

/** `asked`: probes that are enabled on that controller; the others stay `none`. */
export function foldUpdate(snapshot: Snapshot, peer: HostName, {offer, rttMs, at}: Received): Snapshot {
  // The answer was written half a round trip ago.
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

/** That it answered once more is worth noting only now and then: it would make every second a change for every client. */
const reachNoteMs = 5_000;

/** The peer did not answer: everything it could tell is lost with the same reason, and keeps its last value for showing. */
export function foldSilence(
  snapshot: Snapshot,
  peer: HostName,
  error: HpchaError,
  at: Instant,
  asked: (id: PerHostProbe) => boolean,
): Snapshot {
  const {code, what, hint} = error;
  const why: ReadError = {code, what, ...(hint === undefined ? {} : {hint})};
  let folded = snapshot;
  for (const id of polledProbes) {
    if (!asked(id)) continue;
    folded = withHostReading(folded, id, peer, withLast({kind: 'lost', error: why, at}, readingOf(folded, id, peer)));
  }
  return folded;
}

/** Answers that were good once and have not been renewed are no answers: a probe that stopped must not look healthy for ever. */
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
  const error: ReadError = {code: 'timeout', what: t('it was last answered {age} s ago', {age})};
  return withLast({kind: 'lost', error, at: now}, reading);
}

/** That it answers us is our own observation; how far away it is too. Who it looks as is its own word. */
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

/** Two controllers may have asked for the same thing while they did not see each other: the newer answer counts. */
function withNewer<P extends PerClusterProbe>(
  snapshot: Snapshot,
  id: P,
  reading: Reading<PerClusterFacts[P]>,
): Snapshot {
  const known: Reading<PerClusterFacts[P]> = snapshot.shared[id];
  const isOlder = known.kind === 'seen' && reading.kind !== 'none' && reading.at <= known.at;
  // A peer's failure does not take away a fresh answer of somebody else; when that one gets old it is lost by its age.
  const isWorse = known.kind === 'seen' && reading.kind !== 'seen';
  return isOlder || isWorse ? snapshot : {...snapshot, shared: {...snapshot.shared, [id]: withLast(reading, known)}};
}
