// The readings that a controller offers to its peers, numbered by revision so that only changes are sent.

import type {Instant, Reading} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {
  clusterProbes,
  type PerClusterFacts,
  type PerClusterProbe,
  type PerHostFacts,
  type PerHostProbe,
  polledProbes,
  type Snapshot,
} from '../../base/core/snapshot.ts';
import {decodeValue, encodeValue} from '../../base/text/json-codec.ts';

export type OwnReadings = {readonly [P in PerHostProbe]?: Reading<PerHostFacts[P]>};
export type SharedReadings = {readonly [P in PerClusterProbe]?: Reading<PerClusterFacts[P]>};

export type PeerUpdate = {
  readonly node: HostName;
  /** Changes with every restart, which invalidates earlier revisions. */
  readonly boot: string;
  /** The newest revision included. */
  readonly revision: number;
  /** The sender's clock at the time of the response. */
  readonly now: Instant;
  /** How many changes the sender's watchers have seen. An increase makes the receiver probe early. */
  readonly changes: number;
  readonly own: OwnReadings;
  readonly shared: SharedReadings;
  /** The sender's replica of the alert outbox, which the notifier validates. */
  readonly outbox?: unknown;
};

/** Tracks the revision at which each of a controller's readings last changed. */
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

  /** Takes the local readings from a snapshot, and the cluster-wide readings of the probes that ran here. */
  take(snapshot: Snapshot, requested: ReadonlySet<PerClusterProbe>): void {
    for (const id of polledProbes) {
      const reading = snapshot.hosts[id][this.#node];
      if (this.#isNew(id, this.#own[id], reading)) this.#own = {...this.#own, [id]: reading};
    }
    for (const id of clusterProbes) {
      const reading = snapshot.shared[id];
      if (requested.has(id) && this.#isNew(id, this.#shared[id], reading))
        this.#shared = {...this.#shared, [id]: reading};
    }
  }

  /** Returns the changes after this revision, or everything if `boot` does not match. */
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

  /** Assigns a new revision if the reading has changed. */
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

/** Returns undefined for an invalid update. The signature has already proved that a peer wrote it. */
export function decodeUpdate(text: string): PeerUpdate | undefined {
  try {
    const value = decodeValue(text);
    return isPeerUpdate(value) ? value : undefined;
  } catch {
    // Invalid JSON counts as no update.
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
