// Maintains the WebSocket to the cluster. It pings a quiet connection, drops a dead one and reconnects with backoff.

import * as z from 'zod/mini';
import type {ClientMessage} from '../../../src/portal/realtime/client-message.ts';
import {callApi, renewSession} from '../api/call-api.ts';
import {withAccount} from '../api/session-account.ts';
import {initialView, type LiveView, quietMs, silenceMs, withFrame, withLink} from './live-view.ts';

export type LiveConnection = {
  readonly view: () => LiveView;
  readonly subscribe: (listener: () => void) => () => void;
  readonly close: () => void;
  /** Reconnects immediately. */
  readonly retry: () => void;
};

const firstPauseMs = 400;
const maxPauseMs = 8_000;
/** Only a connection that worked for this long resets the backoff. A greeting alone does not prove that it works. */
const stableMs = 10_000;

export function openLive(): LiveConnection {
  const kept = new ReconnectingSocket();
  return {
    view: () => kept.view,
    subscribe: (listener) => {
      kept.listeners.add(listener);
      return () => kept.listeners.delete(listener);
    },
    retry: () => void renewSession().finally(() => kept.retry()),
    close: () => kept.close(),
  };
}

class ReconnectingSocket {
  view = initialView(performance.now());
  readonly listeners = new Set<() => void>();
  #socket: WebSocket | null = null;
  /** When this socket was opened. Each socket gets the full timeout, however long earlier ones were silent. */
  #openedAt = 0;
  /** The connections that were dropped since the last stable one. */
  #failures = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #closed = false;
  readonly #watch = setInterval(() => this.#checkSilence(), 1000);

  constructor() {
    window.addEventListener('online', this.#online);
    this.#connect();
  }

  retry(): void {
    this.#drop();
    this.#connect();
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
    clearInterval(this.#watch);
    window.removeEventListener('online', this.#online);
    this.#forget();
  }

  /** Reconnects as soon as the network is back. */
  readonly #online = (): void => {
    if (this.view.link !== 'live') this.retry();
  };

  #set(next: LiveView): void {
    this.view = next;
    for (const listener of this.listeners) listener();
  }

  #forget(): void {
    const old = this.#socket;
    this.#socket = null;
    old?.close();
  }

  #drop(): void {
    this.#forget();
    if (this.#closed) return;
    this.#set(withLink(this.view, 'lost', performance.now()));
    const wasStable = (this.view.heardAt ?? 0) - this.#openedAt >= stableMs;
    if (wasStable) this.#failures = 0;
    const pause = Math.min(maxPauseMs, firstPauseMs * 2 ** this.#failures);
    this.#failures += 1;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#connect(), pause * (0.7 + Math.random() * 0.6));
  }

  #connect(): void {
    clearTimeout(this.#timer);
    if (this.#closed) return;
    this.#openedAt = performance.now();
    this.#set(withLink(this.view, 'connecting', this.#openedAt));
    const {protocol, host} = window.location;
    const opened = new WebSocket(`${protocol === 'https:' ? 'wss' : 'ws'}://${host}${withAccount('/ws')}`);
    this.#socket = opened;
    let heard = false;
    opened.onopen = () => sendMessage(opened, subscription(this.view));
    opened.onmessage = ({data}) => {
      if (this.#socket !== opened) return;
      heard = true;
      this.#onMessage(String(data));
    };
    opened.onclose = () => {
      if (this.#socket !== opened) return;
      this.#drop();
      // A socket closed before any frame may mean that the access token has expired. This request renews it, or ends
      // the session.
      if (!heard) void callApi({path: '/api/auth/me', schema: z.unknown()});
    };
  }

  #onMessage(text: string): void {
    try {
      const next = withFrame(this.view, text, performance.now());
      if (next.skippedEvent !== this.view.skippedEvent) console.warn('skipped an unreadable event', next.skippedEvent);
      this.#set(next);
    } catch (thrown) {
      // An invalid frame means that something was missed. A new connection starts with a full snapshot.
      console.warn('the live view begins anew', thrown);
      this.#drop();
    }
  }

  /** A controller that loses power never closes the socket. A ping makes the new VIP owner reset it. */
  #checkSilence(): void {
    if (this.#socket === null) return;
    const silent = performance.now() - Math.max(this.view.heardAt ?? 0, this.#openedAt);
    if (silent > silenceMs) this.#drop();
    else if (silent > quietMs && this.#socket.readyState === WebSocket.OPEN) sendMessage(this.#socket, {type: 'ping'});
  }
}

function sendMessage(socket: WebSocket, message: ClientMessage): void {
  socket.send(JSON.stringify(message));
}

/** Subscribes to all topics. The server filters out what the user may not see. */
function subscription({lastEvent}: LiveView): ClientMessage {
  const after = lastEvent === null ? {} : {after: lastEvent};
  return {type: 'subscribe', events: ['jobs', 'runs', 'alerts'], ...after};
}
