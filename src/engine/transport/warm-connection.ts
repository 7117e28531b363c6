// Keeps one persistent connection to a service. It is opened on demand, shared by all callers, and discarded when it
// breaks or a request times out.

import type {Duplex} from 'node:stream';
import type {HpchaError} from '../../base/core/error.ts';
import {concat, type Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {bounded, waitFor} from './deadlines.ts';
import {lostError, timeoutError} from './errors.ts';

/** The timeout for SSH, the stream and the login together. */
const openMs = 12_000;

/** How long `close` waits for the server to hang up. One round trip is enough, unless the host has failed. */
const quitMs = 200;

export type OpenedClient<C> = {
  readonly client: C;
  readonly stream: Duplex;
  dispose(): void;
  /** Asks the server to close the connection. MariaDB logs a warning for one that is only dropped. */
  quit?(): void;
};

type Live<C> = OpenedClient<C> & {broken: boolean; readonly pending: Set<(error: HpchaError) => void>};

/** Sends one request and calls back once. */
export type Exchange<C, T> = (client: C, resolve: (value: T) => void, reject: (error: HpchaError) => void) => void;

export class WarmConnection<C> {
  readonly #where: string;
  readonly #name: string;
  readonly #openClient: (signal: AbortSignal) => Promise<OpenedClient<C>>;
  readonly #closing = new AbortController();
  #open: Promise<Live<C>> | undefined;
  /** The latest connection that was opened. It may have broken since. */
  #established: Live<C> | undefined;

  constructor(where: string, name: string, open: (signal: AbortSignal) => Promise<OpenedClient<C>>) {
    this.#where = where;
    this.#name = name;
    this.#openClient = open;
  }

  /**
   * Sends one request. If it times out, the connection is discarded, because the next request would queue behind it. If
   * the caller aborts, the request continues until its own deadline, so that other callers keep their connection.
   * Rejects with the exchange's error, `timeout`, `cancelled`, `unreachable`, or the error from connecting.
   */
  async use<T>(timeoutMs: number, signal: AbortSignal, exchange: Exchange<C, T>): Promise<T> {
    const live = await this.#live(signal);
    const onTimeout = (): HpchaError => timeoutError(this.#where, this.#name, timeoutMs);
    // The inner timer fires first, and discards the connection before another caller can use it.
    return bounded<T>({signal, timeoutMs: timeoutMs + 1000, where: this.#where, onTimeout}, (resolve, reject) => {
      const timer = setTimeout(() => {
        fail(onTimeout());
        this.#drop(live, t('another query timed out'));
      }, timeoutMs);
      const settled = (): void => {
        clearTimeout(timer);
        live.pending.delete(fail);
      };
      const fail = (error: HpchaError): void => {
        settled();
        reject(error);
      };
      live.pending.add(fail);
      exchange(
        live.client,
        (value) => {
          settled();
          resolve(value);
        },
        fail,
      );
      return () => undefined;
    });
  }

  /** Never rejects. */
  async close(): Promise<void> {
    const established = this.#established;
    const open = this.#open;
    this.#open = undefined;
    this.#closing.abort();
    if (established?.quit !== undefined && !established.broken && established.pending.size === 0) {
      const hungUp = serverHangsUp(established.stream);
      established.quit();
      await hungUp;
    }
    open?.then(
      (live) => this.#drop(live, t('closed by hpcha-tui')),
      () => undefined,
    );
  }

  async #live(signal: AbortSignal): Promise<Live<C>> {
    const open = this.#open ?? this.#start();
    const onTimeout = (): HpchaError =>
      timeoutError(this.#where, t('connecting to {name}', {name: this.#name}), openMs);
    const live = await waitFor({signal, timeoutMs: openMs, where: this.#where, onTimeout}, open);
    return live.broken ? this.#live(signal) : live;
  }

  /** The attempt is shared, so one caller's abort must not cancel it for the others. */
  #start(): Promise<Live<C>> {
    const open = this.#openClient(this.#closing.signal).then((opened) => this.#watch(opened));
    this.#open = open;
    open.catch(() => {
      if (this.#open === open) this.#open = undefined;
    });
    return open;
  }

  #watch(opened: OpenedClient<C>): Live<C> {
    const live: Live<C> = {...opened, broken: false, pending: new Set()};
    this.#established = live;
    const lose = (): void => this.#drop(live, t('closed by the server'));
    // An SSH channel emits `end` when the server disconnects, and `close` only after we have closed our side too.
    opened.stream.on('end', lose).on('close', lose);
    if (opened.stream.readableEnded || opened.stream.destroyed) lose();
    return live;
  }

  #drop(live: Live<C>, why: Text): void {
    if (live.broken) return;
    live.broken = true;
    this.#open = undefined;
    live.dispose();
    for (const fail of [...live.pending]) fail(lostError(this.#where, concat`${this.#name}: ${why}`));
  }
}

function serverHangsUp(stream: Duplex): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, quitMs);
    const done = (): void => {
      clearTimeout(timer);
      resolve();
    };
    stream.once('end', done).once('close', done);
  });
}
