// Tracks this controller's WebSocket clients and distributes the status and events to them.

import type {Judgement} from '../../base/core/verdict.ts';
import type {StoredEvent} from './event-store.ts';
import {type ClientIdentity, type ClientSink, LiveClient} from './live-client.ts';
import {StatusChannel, type StatusView} from './status-channel.ts';

export type HubSource = {
  resume(after: string): Promise<readonly StoredEvent[] | null>;
  lastId(): string;
};

/** The maximum number of WebSocket clients per controller. */
export const maxClients = 2_000;

export class LiveHub {
  readonly #channels: Readonly<Record<StatusView, StatusChannel>> = {
    full: new StatusChannel('full'),
    plain: new StatusChannel('plain'),
  };
  readonly #clients = new Set<LiveClient>();
  /**
   * Views that had no clients at the last assessment. They are built lazily, because most controllers have no clients
   * and assess several times a second.
   */
  readonly #unpublished = new Set<StatusView>();
  readonly #source: HubSource;
  readonly #now: () => number;
  judgement: Judgement | undefined;

  constructor(source: HubSource, now: () => number) {
    this.#source = source;
    this.#now = now;
  }

  get size(): number {
    return this.#clients.size;
  }

  get behind(): number {
    return [...this.#clients].filter((client) => client.isBehind).length;
  }

  /** Returns undefined if the client limit has been reached. */
  join(who: ClientIdentity, sink: ClientSink): LiveClient | undefined {
    if (this.#clients.size >= maxClients) return undefined;
    const channel = this.#channelOf(who);
    const client = new LiveClient(who, sink, {
      frames: () => channel.frames,
      resume: (after) => this.#source.resume(after),
      lastId: () => this.#source.lastId(),
    });
    this.#clients.add(client);
    return client;
  }

  leave(client: LiveClient): void {
    this.#clients.delete(client);
  }

  lastId(): string {
    return this.#source.lastId();
  }

  seqOf(who: ClientIdentity): number {
    return this.#channelOf(who).frames?.seq ?? 0;
  }

  statusOf(who: ClientIdentity): unknown {
    return this.#channelOf(who).status;
  }

  publish(judgement: Judgement): void {
    this.judgement = judgement;
    for (const view of ['full', 'plain'] as const) {
      const following = [...this.#clients].filter(({who}) => viewOf(who) === view);
      if (following.length === 0) this.#unpublished.add(view);
      const frames = following.length === 0 ? undefined : this.#channels[view].publish(judgement);
      if (frames !== undefined) for (const client of following) client.status(frames, this.#now());
    }
  }

  /** Brings the channel up to date if it had no clients. */
  #channelOf(who: ClientIdentity): StatusChannel {
    const view = viewOf(who);
    if (this.#unpublished.delete(view) && this.judgement !== undefined) this.#channels[view].publish(this.judgement);
    return this.#channels[view];
  }

  events(events: readonly StoredEvent[]): void {
    for (const client of this.#clients) client.events(events, this.#now());
  }

  gap(reason: string): void {
    for (const client of this.#clients) client.gap(reason);
  }

  /** Every client is ticked, because one that is not slow may still have a resume request waiting for Redis. */
  tick(): void {
    for (const client of this.#clients) void client.tick(this.#now());
  }
}

function viewOf({role}: ClientIdentity): StatusView {
  return role === 'operator' || role === 'admin' ? 'full' : 'plain';
}
