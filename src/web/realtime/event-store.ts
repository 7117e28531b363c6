// Where events are kept between controllers: one bounded Redis Stream, what was told last of each subject, and who may write.

import {programText} from '../../assets.ts';
import {withConstants} from '../../core/argv.ts';
import {type HpchaError, toHpchaError} from '../../core/error.ts';
import {storedJson} from '../../core/json.ts';
import type {WebRedis} from '../redis.ts';
import type {Known, LiveEvent, Reported} from './derive-events.ts';

export type StoredEvent = {readonly id: string; readonly event: LiveEvent};

export type EventStore = {
  /** Takes the lease, or keeps it where it is ours already; false: another holds it. */
  hold(holder: string): Promise<boolean>;
  /** What was told last of each subject; `isFirst`: nothing was ever told. */
  known(): Promise<{readonly known: Known; readonly isFirst: boolean}>;
  /** Writes events and what is known together, in order; false: the lease is not ours any more, and nothing was written. */
  tell(holder: string, reported: readonly Reported[]): Promise<boolean>;
  /** Id of the newest entry; `0-0` for an empty stream. */
  lastId(): Promise<string>;
  /**
   * At most `count` events after that id, oldest first; null where they cannot be told without a gap: the entry itself is gone,
   * trimmed or lost with a master of Redis.
   */
  after(id: string, count: number): Promise<readonly StoredEvent[] | null>;
};

/** Negative where the left one is older. Ids are `milliseconds-number` (Redis manual, Streams). */
export function compareIds(left: string, right: string): number {
  const [leftMs = 0, leftNumber = 0] = left.split('-').map(Number);
  const [rightMs = 0, rightNumber = 0] = right.split('-').map(Number);
  return leftMs - rightMs || leftNumber - rightNumber;
}

export function isEventId(text: string): boolean {
  return /^\d{1,15}-\d{1,10}$/.test(text);
}

// The event store in Redis: three keys with a common tag, written by one script that looks at the lease first.

/** The tag puts them into one slot: cluster mode runs no script over two. */
const streamKey = 'hpcha:web:{events}:stream';
const leaseKey = 'hpcha:web:{events}:lease';
const knownKey = 'hpcha:web:{events}:known';
/** Marks that somebody has watched before; no subject has this form. */
const beganField = 'began';

const leaseMs = 5_000;
export const streamLength = 10_000;
/** A script blocks Redis while it runs: thousands of jobs are told in several. */
const mostAtOnce = 200;

const holdScript = programText('web/hold-events.lua');

/** ARGV: holder, lease, length of the stream, then triples: subject, known ('' forgets it), event ('' tells nothing). */
const addEventsScript = withConstants(programText('web/add-events.lua'), {beganField});

/** All methods reject while Redis does not answer; nobody may take that for "no events". */
export function redisEventStore(redis: WebRedis): EventStore {
  return {
    hold: async (holder) => (await redis.eval(holdScript, 1, leaseKey, holder, String(leaseMs))) === 1,
    async known() {
      const all = await redis.hgetall(knownKey);
      const {[beganField]: began, ...subjects} = all;
      return {known: new Map(Object.entries(subjects)), isFirst: began === undefined};
    },
    async tell(holder, reported) {
      for (let from = 0; from === 0 || from < reported.length; from += mostAtOnce) {
        const words = reported
          .slice(from, from + mostAtOnce)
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
      // Nothing had been written when this one looked: a stream that was trimmed since does not hold all of it any more.
      if (id === '0-0')
        return rows.length > 0 && (await redis.xlen(streamKey)) >= streamLength ? null : rows.map(stored);
      return rows[0]?.[0] === id ? rows.slice(1).map(stored) : null;
    },
  };
}

/** Written by this program alone. */
function stored([id, fields]: readonly [string, readonly string[]]): StoredEvent {
  const event: LiveEvent = JSON.parse(fields[1] ?? 'null');
  return {id, event};
}

// Follows the stream of events for all clients of this controller, and answers what came after an event that a client saw elsewhere.

export type EventFollowerDeps = {
  readonly store: EventStore;
  readonly onEvents: (events: readonly StoredEvent[]) => void;
  /** The stream no longer has where we were: events may be missing. */
  readonly onGap: (reason: string) => void;
  readonly onTrouble: (error: HpchaError | null) => void;
};

const roundMs = 250;
const mostFollowedAtOnce = 500;
/** Kept in memory for clients that fell behind by a little: no question to Redis for each of them. */
const retainedEvents = 2_000;
/** Whoever was away for longer than this many events is better off with a whole snapshot. */
const mostResumed = 5_000;

export type EventFollower = {
  /** Id of the newest event that was heard; `0-0`: none yet. */
  lastId(): string;
  /** Events after that id, oldest first; null: they cannot be told without a gap. Rejects while Redis does not answer. */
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
  /** The event before the first kept one: whoever has it lacks nothing that is kept. */
  #base = '';
  #troubled = false;
  cursor: string | undefined;

  constructor(deps: EventFollowerDeps) {
    this.#deps = deps;
  }

  /** True: there is more to read at once. */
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
    const events = await this.#deps.store.after(after, mostResumed);
    return events === null || events.length >= mostResumed ? null : events;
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
    const events = await store.after(this.cursor, mostFollowedAtOnce);
    if (events === null) {
      const last = await store.lastId();
      this.cursor = last;
      this.#base = last;
      this.#kept = [];
      onGap('the stream of events no longer holds what was read last');
      return false;
    }
    if (events.length === 0) return false;
    this.#keep(events);
    this.cursor = events.at(-1)?.id ?? this.cursor;
    onEvents(events);
    return events.length >= mostFollowedAtOnce;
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
