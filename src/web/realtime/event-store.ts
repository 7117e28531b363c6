// Stores events in Redis for all controllers: a bounded stream, the last state of each subject, and the writer's lease.

import {programText} from '../../assets.ts';
import {withConstants} from '../../core/argv.ts';
import {type HpchaError, toHpchaError} from '../../core/error.ts';
import {storedJson} from '../../core/json.ts';
import type {WebRedis} from '../redis.ts';
import type {Known, LiveEvent, Reported} from './derive-events.ts';

export type StoredEvent = {readonly id: string; readonly event: LiveEvent};

export type EventStore = {
  /** Acquires or renews the lease. Resolves to false if another controller holds it. */
  hold(holder: string): Promise<boolean>;
  /** The last published state of each subject. `isFirst` is true if nothing has ever been published. */
  known(): Promise<{readonly known: Known; readonly isFirst: boolean}>;
  /**
   * Writes events and subject states atomically, in order. Resolves to false, writing nothing, if the lease was lost.
   */
  tell(holder: string, reported: readonly Reported[]): Promise<boolean>;
  /** The ID of the newest entry, or `0-0` for an empty stream. */
  lastId(): Promise<string>;
  /**
   * Returns up to `count` events after this ID, oldest first. Returns null if there may be a gap, because that entry
   * has been trimmed or lost in a Redis failover.
   */
  after(id: string, count: number): Promise<readonly StoredEvent[] | null>;
};

/** Negative if the left ID is older. IDs have the form `milliseconds-sequence` (Redis manual, Streams). */
export function compareIds(left: string, right: string): number {
  const [leftMs = 0, leftNumber = 0] = left.split('-').map(Number);
  const [rightMs = 0, rightNumber = 0] = right.split('-').map(Number);
  return leftMs - rightMs || leftNumber - rightNumber;
}

export function isEventId(text: string): boolean {
  return /^\d{1,15}-\d{1,10}$/.test(text);
}

/** The hash tag puts the keys into one slot, because a script cannot span slots in cluster mode. */
const streamKey = 'hpcha:web:{events}:stream';
const leaseKey = 'hpcha:web:{events}:lease';
const knownKey = 'hpcha:web:{events}:known';
/** Marks that events have been published before. No subject has this name. */
const beganField = 'began';

const leaseMs = 5_000;
export const streamLength = 10_000;
/** A script blocks Redis while it runs, so events are written in batches. */
const batchSize = 200;

const holdScript = programText('web/hold-events.lua');

/**
 * ARGV is the holder, the lease time and the stream length, followed by triples of subject, state and event. An empty
 * state removes the subject, and an empty event publishes nothing.
 */
const addEventsScript = withConstants(programText('web/add-events.lua'), {beganField});

/** All methods reject while Redis is unreachable. Callers must not treat that as "no events". */
export function redisEventStore(redis: WebRedis): EventStore {
  return {
    hold: async (holder) => (await redis.eval(holdScript, 1, leaseKey, holder, String(leaseMs))) === 1,
    async known() {
      const all = await redis.hgetall(knownKey);
      const {[beganField]: began, ...subjects} = all;
      return {known: new Map(Object.entries(subjects)), isFirst: began === undefined};
    },
    async tell(holder, reported) {
      for (let from = 0; from === 0 || from < reported.length; from += batchSize) {
        const words = reported
          .slice(from, from + batchSize)
          .flatMap(({subject, known, event}) => [subject, known ?? '', event === null ? '' : storedJson(event)]);
        const keys = [leaseKey, streamKey, knownKey];
        const head = [holder, String(leaseMs), String(streamLength)];
        if ((await redis.eval(addEventsScript, 3, ...keys, ...head, ...words)) !== 1) return false;
      }
      return true;
    },
    async lastId() {
      const [newest] = await redis.xrevrange(streamKey, '+', '-', 'COUNT', 1);
      return newest?.[0] ?? '0-0';
    },
    async after(id, count) {
      const rows = await redis.xrange(streamKey, id === '0-0' ? '-' : id, '+', 'COUNT', count + 1);
      // The stream was empty when the caller last read it. If it has been trimmed since, events are missing.
      if (id === '0-0')
        return rows.length > 0 && (await redis.xlen(streamKey)) >= streamLength ? null : rows.map(stored);
      return rows[0]?.[0] === id ? rows.slice(1).map(stored) : null;
    },
  };
}

/** Only this program writes the stream. */
function stored([id, fields]: readonly [string, readonly string[]]): StoredEvent {
  const event: LiveEvent = JSON.parse(fields[1] ?? 'null');
  return {id, event};
}

export type EventFollowerDeps = {
  readonly store: EventStore;
  readonly onEvents: (events: readonly StoredEvent[]) => void;
  /** Called when the stream no longer contains the last event read, so events may be missing. */
  readonly onGap: (reason: string) => void;
  readonly onTrouble: (error: HpchaError | null) => void;
};

const roundMs = 250;
const readBatchSize = 500;
/** Recent events are kept in memory, so that clients that fall slightly behind cause no Redis queries. */
const retainedEvents = 2_000;
/** A client that has missed more events than this gets a snapshot instead. */
const maxResumedEvents = 5_000;

export type EventFollower = {
  /** The ID of the newest event read, or `0-0` if there is none. */
  lastId(): string;
  /** Returns the events after this ID, oldest first, or null if there is a gap. Rejects while Redis is unreachable. */
  resume(after: string): Promise<readonly StoredEvent[] | null>;
  stop(): void;
};

export function startEventFollower(deps: EventFollowerDeps): EventFollower {
  const follower = new Follower(deps);
  let stopped = false;
  let timer: NodeJS.Timeout | undefined;
  const loop = async (): Promise<void> => {
    const more = await follower.round();
    if (!stopped) timer = setTimeout(() => void loop(), more ? 0 : roundMs);
  };
  void loop();
  return {
    lastId: () => follower.cursor ?? '0-0',
    resume: (after) => follower.resume(after),
    stop: () => {
      stopped = true;
      clearTimeout(timer);
    },
  };
}

class Follower {
  readonly #deps: EventFollowerDeps;
  #kept: StoredEvent[] = [];
  /** The ID of the event before the first retained one. */
  #base = '';
  #troubled = false;
  cursor: string | undefined;

  constructor(deps: EventFollowerDeps) {
    this.#deps = deps;
  }

  /** Resolves to true if more events are waiting. */
  async round(): Promise<boolean> {
    try {
      const more = await this.#read();
      this.#trouble(null);
      return more;
    } catch (thrown) {
      this.#trouble(toHpchaError(thrown, 'events'));
      return false;
    }
  }

  async resume(after: string): Promise<readonly StoredEvent[] | null> {
    const recent = this.#fromMemory(after);
    if (recent !== undefined) return recent;
    const events = await this.#deps.store.after(after, maxResumedEvents);
    return events === null || events.length >= maxResumedEvents ? null : events;
  }

  #fromMemory(after: string): readonly StoredEvent[] | undefined {
    if (after === this.#base) return [...this.#kept];
    const index = this.#kept.findIndex(({id}) => id === after);
    return index < 0 ? undefined : this.#kept.slice(index + 1);
  }

  async #read(): Promise<boolean> {
    const {store, onEvents, onGap} = this.#deps;
    if (this.cursor === undefined) {
      this.cursor = await store.lastId();
      this.#base = this.cursor;
      return false;
    }
    const events = await store.after(this.cursor, readBatchSize);
    if (events === null) {
      const last = await store.lastId();
      this.cursor = last;
      this.#base = last;
      this.#kept = [];
      onGap('the event stream no longer contains the last event read');
      return false;
    }
    if (events.length === 0) return false;
    this.#keep(events);
    this.cursor = events.at(-1)?.id ?? this.cursor;
    onEvents(events);
    return events.length >= readBatchSize;
  }

  #keep(events: readonly StoredEvent[]): void {
    this.#kept.push(...events);
    const gone = this.#kept.splice(0, Math.max(0, this.#kept.length - retainedEvents));
    this.#base = gone.at(-1)?.id ?? this.#base;
  }

  #trouble(error: HpchaError | null): void {
    if (this.#troubled === (error !== null)) return;
    this.#troubled = error !== null;
    this.#deps.onTrouble(error);
  }
}
