// The pool of connections from a web service to the user helper. Each connection belongs to one Unix account, serves
// one request at a time, and stays open for a while.

import {connect} from 'node:net';
import {availableParallelism} from 'node:os';
import {WebRefusal} from '../../app/web-refusal.ts';
import {BusyConnections} from './busy-connections.ts';
import {listensAt} from './socket-listening.ts';
import {Turns} from './turns.ts';
import {Wire} from './wire.ts';

/**
 * Starting a helper takes as long as twenty requests to a running one
 * (docs/development/web-services.md#acting-as-a-user).
 */
const keepIdleMs = 20_000;
/**
 * A helper exits after ten minutes, so that changed groups and locks take effect. That must not happen during a
 * request.
 */
const maxAgeMs = 8 * 60_000;
const maxConcurrent = 48;
const maxPerUser = 6;
/**
 * The limit per user for requests that take milliseconds. The second connection is for when the first one hangs. More
 * of them were only ever started because the host was slow, and made it slower.
 */
const maxActive = 2;
const maxWaiting = 200;
const waitMs = 5000;
const connectMs = 5000;
/** Starting a helper is CPU-bound, so more concurrent starts than CPUs only delay each other. */
const maxStarting = Math.min(8, Math.max(2, availableParallelism()));
const startWaitMs = 15_000;
/** After this time a start counts as finished, even if its first response is still waiting for a body. */
const maxStartMs = 5000;

export type PoolOptions = {
  readonly socketPath: string;
  readonly node: string;
  readonly now: () => number;
};

type Connection = {
  readonly wire: Wire;
  readonly unix: string;
  readonly madeAt: number;
  /** Called when the helper has responded, so that the next one may start. */
  readonly started: () => void;
  idleTimer: NodeJS.Timeout | undefined;
};

/** A connection held by a request. It must be given back, or dropped if its state is unknown. */
export type Lease = {
  readonly wire: Wire;
  /** Call when a response line has arrived. */
  readonly answered: () => void;
  readonly giveBack: () => void;
  readonly drop: () => void;
};

type User = {readonly unix: string; readonly transfers: boolean};

function busy(): WebRefusal {
  return new WebRefusal('helper-busy', {}, {retryAfterSeconds: 2});
}

function hasCapacity({unix, transfers}: User, inUse: readonly User[]): boolean {
  const own = inUse.filter((user) => user.unix === unix);
  const answering = own.filter((user) => !user.transfers).length;
  return inUse.length < maxConcurrent && own.length < maxPerUser && (transfers || answering < maxActive);
}

export class AsPool {
  readonly #options: PoolOptions;
  readonly #idle = new Map<string, Connection[]>();
  readonly #busy = new BusyConnections<Connection>();
  readonly #places = new Turns<User>({canStart: hasCapacity, maxWaiting, waitMs, busy});
  readonly #starts = new Turns<string>({
    canStart: (_unix, going) => going.length < maxStarting,
    maxWaiting,
    waitMs: startWaitMs,
    busy,
  });
  #total = 0;
  #closed = false;

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  /**
   * Waits briefly if too many requests are running, or if one of the user's connections will probably be free soon.
   * Connections that `transfers` a body are not waited for. Rejects with `helper-busy` or `helper-down`.
   */
  async lease(unix: string, signal: AbortSignal, transfers = false): Promise<Lease> {
    const leave = await this.#places.take({unix, transfers}, signal);
    const idle = this.#takeIdle(unix);
    const soon = idle === undefined ? this.#busy.wait(unix) : undefined;
    const free = soon === undefined ? idle : await soon;
    const letGo = transfers ? (): void => undefined : this.#busy.hold(unix);
    const end = (): void => {
      letGo();
      leave();
    };
    try {
      return this.#leaseOf(free ?? (await this.#start(unix, signal)), end);
    } catch (thrown) {
      end();
      throw thrown;
    }
  }

  /** Checks that the helper's socket is listening. Health checks are frequent, so this must not start a helper. */
  async check(): Promise<void> {
    const {socketPath, node} = this.#options;
    if (!(await listensAt(socketPath))) throw new WebRefusal('helper-down', {node}, {retryAfterSeconds: 3});
  }

  close(): void {
    this.#closed = true;
    this.#busy.close();
    for (const connections of this.#idle.values()) for (const connection of connections) this.#end(connection);
    this.#idle.clear();
  }

  /** `end` releases the user's slot. */
  #leaseOf(connection: Connection, end: () => void): Lease {
    let held = true;
    const settle = (act: () => void): void => {
      if (!held) return;
      held = false;
      connection.started();
      // Return the connection first, so that the request that gets the slot finds it.
      act();
      end();
    };
    return {
      wire: connection.wire,
      answered: connection.started,
      giveBack: () => settle(() => this.#keep(connection)),
      drop: () => settle(() => this.#end(connection)),
    };
  }

  #takeIdle(unix: string): Connection | undefined {
    const connections = this.#idle.get(unix) ?? [];
    for (let connection = connections.pop(); connection !== undefined; connection = connections.pop()) {
      clearTimeout(connection.idleTimer);
      if (!connection.wire.over && this.#options.now() - connection.madeAt < maxAgeMs) return connection;
      this.#end(connection);
    }
    return undefined;
  }

  #keep(connection: Connection): void {
    if (this.#closed || connection.wire.over || this.#options.now() - connection.madeAt >= maxAgeMs) {
      this.#end(connection);
      return;
    }
    if (this.#busy.offer(connection.unix, connection)) return;
    const connections = this.#idle.get(connection.unix) ?? [];
    connections.push(connection);
    this.#idle.set(connection.unix, connections);
    connection.idleTimer = setTimeout(() => {
      const at = connections.indexOf(connection);
      if (at >= 0) connections.splice(at, 1);
      if (connections.length === 0 && this.#idle.get(connection.unix) === connections)
        this.#idle.delete(connection.unix);
      this.#end(connection);
    }, keepIdleMs);
    connection.idleTimer.unref();
  }

  #end(connection: Connection): void {
    clearTimeout(connection.idleTimer);
    connection.wire.destroy();
    this.#total -= 1;
  }

  /** Opens a connection when a start slot is free, or reuses one of the user's that has become idle in the meantime. */
  async #start(unix: string, signal: AbortSignal): Promise<Connection> {
    const end = await this.#starts.take(unix, signal);
    const timer = setTimeout(end, maxStartMs);
    const started = (): void => {
      clearTimeout(timer);
      end();
    };
    const idle = this.#takeIdle(unix);
    if (idle !== undefined) {
      started();
      return idle;
    }
    try {
      if (this.#total >= maxConcurrent) this.#endOldestIdle();
      const wire = new Wire(await this.#open());
      this.#total += 1;
      return {wire, unix, madeAt: this.#options.now(), started, idleTimer: undefined};
    } catch (thrown) {
      started();
      throw thrown;
    }
  }

  /** Closes an idle connection to make room for an active user. */
  #endOldestIdle(): void {
    for (const [unix, connections] of this.#idle) {
      const connection = connections.shift();
      if (connections.length === 0) this.#idle.delete(unix);
      if (connection === undefined) continue;
      this.#end(connection);
      return;
    }
  }

  #open(): Promise<ReturnType<typeof connect>> {
    const {socketPath, node} = this.#options;
    return new Promise((resolve, reject) => {
      const socket = connect({path: socketPath});
      const fail = (cause: Error): void => {
        clearTimeout(timer);
        socket.destroy();
        reject(new WebRefusal('helper-down', {node}, {cause, retryAfterSeconds: 3}));
      };
      const timer = setTimeout(() => fail(new Error('the connection timed out')), connectMs);
      socket.once('error', fail);
      socket.once('connect', () => {
        clearTimeout(timer);
        socket.removeListener('error', fail);
        resolve(socket);
      });
    });
  }
}
