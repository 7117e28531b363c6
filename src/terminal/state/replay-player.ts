// Computes the state of the cluster at any time in a recording. It has no clock: the caller decides when to advance.

import type {Instant} from '../../base/core/reading.ts';
import type {RunEvent} from '../../base/core/run-event.ts';
import type {ConsoleEvent} from './console-event.ts';
import {type ConsoleState, initialState, type ReplayMark} from './console-state.ts';
import type {RecordingHead} from './recording.ts';
import {reduce} from './reduce.ts';
import {type ReplayWorld, worldOf} from './replay.ts';

export type RecordedEvent = {readonly at: Instant; readonly event: ConsoleEvent};
export type Recording = {readonly head: RecordingHead; readonly events: readonly RecordedEvent[]};

/**
 * A checkpoint is kept after this many events, so that seeking backwards does not replay from the start. Checkpoints
 * share their unchanged parts.
 */
const checkpointEvery = 64;

/** Only events from the cluster are replayed. The recorded key presses are not, so the viewer can navigate freely. */
const clusterEvents: ReadonlySet<ConsoleEvent['type']> = new Set(['judged', 'heard', 'tick', 'runs-listed', 'failed']);

export class ReplayPlayer {
  readonly recording: Recording;
  readonly #checkpoints: ConsoleState[];
  /** The events before this index have been applied. */
  #index = 0;
  #state: ConsoleState;

  constructor(recording: Recording) {
    this.recording = recording;
    const {at, summary, zoneOffsetMinutes} = recording.head;
    const size = {columns: 80, rows: 24};
    this.#state = initialState({summary, language: 'en', size, now: at, zoneOffsetMinutes, mode: 'watch-only'});
    this.#checkpoints = [this.#state];
  }

  get from(): Instant {
    return this.recording.head.at;
  }

  get until(): Instant {
    return Math.max(this.from, this.recording.events.at(-1)?.at ?? this.from);
  }

  /** Moves to that time. Returns whether the set of applied events changed. */
  seek(at: Instant): boolean {
    const index = indexAfter(this.recording.events, at);
    const moved = index !== this.#index;
    if (index < this.#index) {
      const checkpoint = Math.floor(index / checkpointEvery);
      this.#state = this.#checkpoints[checkpoint] ?? this.#state;
      this.#index = checkpoint * checkpointEvery;
    }
    while (this.#index < index) this.#step();
    return moved;
  }

  /** The time of the next or the previous change of health, VIP owner or controller, or null if there is none. */
  neighbour(at: Instant, direction: 1 | -1): Instant | null {
    const marks = this.marks();
    const found = direction > 0 ? marks.find((mark) => mark.at > at) : marks.findLast((mark) => mark.at < at);
    return found?.at ?? null;
  }

  world(): ReplayWorld {
    return worldOf(this.#state);
  }

  /** The events of a run up to the current position. */
  runEvents(runId: string): readonly RunEvent[] {
    return this.recording.events
      .slice(0, this.#index)
      .flatMap(({event}) => (event.type === 'run-event' && event.runId === runId ? [event.event] : []));
  }

  /** The times of the feed entries of the whole recording, oldest first. */
  marks(): readonly ReplayMark[] {
    this.#marks ??= this.#findMarks();
    return this.#marks;
  }

  #marks: readonly ReplayMark[] | undefined;

  #findMarks(): readonly ReplayMark[] {
    const whole = new ReplayPlayer(this.recording);
    whole.seek(whole.until);
    // The feed has the newest entry first, and is limited to `feedLimit` entries.
    return whole.#state.feed
      .filter(({kind}) => kind !== 'stream' && kind !== 'mode')
      .map(({at, level}) => ({at: Math.min(Math.max(at, this.from), this.until), level}))
      .reverse();
  }

  #step(): void {
    const recorded = this.recording.events[this.#index];
    this.#index += 1;
    if (recorded !== undefined && clusterEvents.has(recorded.event.type)) {
      this.#state = {...reduce(this.#state, recorded.event).state, now: recorded.at};
    }
    if (this.#index % checkpointEvery === 0) this.#checkpoints[this.#index / checkpointEvery] = this.#state;
  }
}

/** The number of events up to and including that time. */
function indexAfter(events: readonly RecordedEvent[], at: Instant): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((events[middle]?.at ?? 0) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}
