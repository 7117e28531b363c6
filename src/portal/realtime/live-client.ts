// The state of one WebSocket client: its subscriptions, its position in the event stream, and backpressure.

import {compareIds, type StoredEvent} from './event-store.ts';
import {type EventKind, mayReceive} from './live-events.ts';
import type {StatusFrames} from './status-channel.ts';

export type ClientSink = {
  /** Sends one text frame. The same buffer may be shared by many clients. */
  send(frame: Buffer): void;
  /** The number of bytes queued but not yet sent. */
  buffered(): number;
  close(code: number, reason: string): void;
};

export type ClientIdentity = {readonly role: string; readonly unix: string | null};

export type LiveSource = {
  frames(): StatusFrames | undefined;
  /** Returns the events after this ID, from memory or Redis, or null if there is a gap. */
  resume(after: string): Promise<readonly StoredEvent[] | null>;
  lastId(): string;
};

/** Above this, nothing more is queued. The client gets a new snapshot once its queue has drained. */
export const highWater = 512 * 1024;
export const lowWater = 32 * 1024;
/** The follower had read nothing at the time of the greeting. Resuming from here would replay all retained events. */
const nothingRead = '0-0';
/** A Redis failover takes four to eight seconds. No gap is reported until this time has passed. */
export const resumeRetryMs = 30_000;
/** A client that stays behind for this long is disconnected. */
export const stalledMs = 30_000;

/** The other fields are used only by the page. */
type Hello = Readonly<Record<string, unknown>> & {readonly type: 'hello'; readonly last: string};

/** A resume request: the last event ID that the client has, and when the request was made. */
type ResumeRequest = {readonly after: string; readonly since: number};

export class LiveClient {
  readonly who: ClientIdentity;
  readonly #sink: ClientSink;
  readonly #source: LiveSource;
  /** The sequence number of the client's status, or 0 if it has none. */
  #seq = 0;
  #kinds: ReadonlySet<EventKind> = new Set();
  /** The newest event that was sent or skipped. It is undefined until the client subscribes. */
  #cursor: string | undefined;
  /** The newest event at the time of the greeting. The client's events start after it. */
  #greetedAt: string | undefined;
  #behindSince: number | undefined;
  /** Buffers new events while older ones are being fetched. It is undefined at other times. */
  #waiting: StoredEvent[] | undefined;
  /** A resume request that is waiting for Redis to recover. */
  #pendingResume: ResumeRequest | undefined;

  constructor(who: ClientIdentity, sink: ClientSink, source: LiveSource) {
    this.who = who;
    this.#sink = sink;
    this.#source = source;
  }

  get isBehind(): boolean {
    return this.#behindSince !== undefined;
  }

  /** `hello.last` is the newest event that the following snapshot already reflects. */
  begin(hello: Hello): void {
    this.#greetedAt = hello.last;
    this.#send(hello);
    this.snapshot();
  }

  pong(): void {
    this.#send({type: 'pong'});
  }

  snapshot(): void {
    const frames = this.#source.frames();
    if (frames === undefined) return;
    this.#seq = frames.seq;
    this.#sink.send(frames.snapshot());
  }

  /** Called with every new status. */
  status(frames: StatusFrames, now: number): void {
    if (this.#isFull(now) || frames.seq === this.#seq) return;
    const {delta} = frames;
    this.#sink.send(delta !== null && delta.from === this.#seq ? delta.frame : frames.snapshot());
    this.#seq = frames.seq;
  }

  /** Called with each batch of new events, unfiltered. */
  events(events: readonly StoredEvent[], now: number): void {
    if (this.#waiting !== undefined) this.#waiting.push(...events);
    else if (this.#cursor !== undefined && !this.#isFull(now)) this.#deliver(events);
  }

  /** Subscribes to these kinds of events, starting after `after` or, by default, after the greeting. */
  async subscribe(kinds: readonly EventKind[], after: string | undefined, now: number): Promise<void> {
    this.#kinds = new Set(kinds);
    const newest = this.#source.lastId();
    const greeted = this.#greetedAt === nothingRead ? newest : this.#greetedAt;
    const from = after ?? greeted ?? newest;
    this.#cursor = from;
    if (after !== undefined || from !== newest) await this.resume(from, now);
  }

  /** Sends every event after this ID, or else a gap frame and a snapshot. Events are never dropped silently. */
  async resume(after: string, now: number): Promise<void> {
    if (this.#kinds.size === 0) this.#kinds = new Set(['job', 'alert', 'run']);
    this.#cursor = after;
    this.#waiting ??= [];
    await this.#fetch({after, since: now}, now);
  }

  async #fetch(past: ResumeRequest, now: number): Promise<void> {
    this.#pendingResume = undefined;
    try {
      const events = await this.#source.resume(past.after);
      if (events === null) this.gap('the missed events are no longer stored');
      else if (!this.#isFull(now)) this.#deliver(events);
    } catch (thrown) {
      if (now - past.since < resumeRetryMs) {
        // Redis may be failing over. The request is retried later, and new events are held back until then.
        this.#pendingResume = past;
        return;
      }
      // Events may have been missed, so the client gets a gap frame.
      this.gap(`cannot fetch the missed events: ${thrown instanceof Error ? thrown.message : String(thrown)}`);
    }
    const since = this.#waiting ?? [];
    this.#waiting = undefined;
    if (!this.#isFull(now)) this.#deliver(since);
  }

  /** A client that has not subscribed cannot miss events. */
  gap(reason: string): void {
    if (this.#cursor === undefined) return;
    const last = this.#source.lastId();
    this.#cursor = last;
    this.#send({type: 'gap', reason, last});
    this.snapshot();
  }

  /** Called several times a second. Resynchronizes a client whose queue has drained, and disconnects a stalled one. */
  async tick(now: number): Promise<void> {
    if (this.#pendingResume !== undefined) await this.#fetch(this.#pendingResume, now);
    if (this.#behindSince === undefined) return;
    if (this.#sink.buffered() > lowWater) {
      if (now - this.#behindSince > stalledMs) this.#sink.close(1013, 'reads too slowly');
      return;
    }
    this.#behindSince = undefined;
    this.snapshot();
    if (this.#cursor !== undefined) await this.resume(this.#cursor, now);
  }

  #deliver(events: readonly StoredEvent[]): void {
    for (const stored of events) {
      const {id, event} = stored;
      if (this.#cursor !== undefined && compareIds(id, this.#cursor) <= 0) continue;
      this.#cursor = id;
      if (this.#kinds.has(event.kind) && mayReceive(event, this.who)) this.#sink.send(eventFrame(stored));
    }
  }

  #isFull(now: number): boolean {
    if (this.#behindSince !== undefined) return true;
    if (this.#sink.buffered() <= highWater) return false;
    this.#behindSince = now;
    return true;
  }

  #send(frame: object): void {
    this.#sink.send(Buffer.from(JSON.stringify(frame)));
  }
}

/** Each event is serialized once, however many clients receive it. */
const eventFrames = new WeakMap<StoredEvent, Buffer>();

function eventFrame(stored: StoredEvent): Buffer {
  const known = eventFrames.get(stored);
  if (known !== undefined) return known;
  const {id, event} = stored;
  const made = Buffer.from(JSON.stringify({type: 'event', id, event}));
  eventFrames.set(stored, made);
  return made;
}
