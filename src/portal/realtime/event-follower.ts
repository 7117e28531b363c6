// Follows the event stream for all clients of this controller, and replays the events that a client has missed.

import {type HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {EventStore, StoredEvent} from './event-store.ts';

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
  #retained: StoredEvent[] = [];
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
    if (after === this.#base) return [...this.#retained];
    const index = this.#retained.findIndex(({id}) => id === after);
    return index < 0 ? undefined : this.#retained.slice(index + 1);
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
      this.#retained = [];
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
    this.#retained.push(...events);
    const gone = this.#retained.splice(0, Math.max(0, this.#retained.length - retainedEvents));
    this.#base = gone.at(-1)?.id ?? this.#base;
  }

  #trouble(error: HpchaError | null): void {
    if (this.#troubled === (error !== null)) return;
    this.#troubled = error !== null;
    this.#deps.onTrouble(error);
  }
}
