// Lets a request wait briefly for a busy helper connection instead of starting a new helper.

/**
 * How long to wait for a connection that is in use. Starting a helper takes about 400 ms of CPU time
 * (docs/development/web-services.md#acting-as-a-user), and more on a busy host: for the six requests of one page, six
 * new helpers were slower than one helper for all six. A connection that has been held for longer than this is not
 * waited for.
 */
const soonMs = 1500;

type Waiting<Connection> = {readonly unix: string; readonly take: (connection: Connection | undefined) => void};

/** Tracks since when each user's connections have been in use, and which requests are waiting for one. */
export class BusyConnections<Connection> {
  readonly #heldSince = new Map<string, Set<{readonly at: number}>>();
  readonly #waiting: Waiting<Connection>[] = [];

  /** Marks a connection of that user as in use or being opened, until the returned function is called. */
  hold(unix: string): () => void {
    const mark = {at: performance.now()};
    const marks = this.#heldSince.get(unix) ?? new Set();
    this.#heldSince.set(unix, marks.add(mark));
    return () => {
      marks.delete(mark);
      if (marks.size === 0 && this.#heldSince.get(unix) === marks) this.#heldSince.delete(unix);
    };
  }

  /**
   * Resolves to a connection that is released soon, or to undefined on timeout. Returns no promise if none is expected.
   */
  wait(unix: string): Promise<Connection | undefined> | undefined {
    const now = performance.now();
    const isSoon = [...(this.#heldSince.get(unix) ?? [])].some(({at}) => now - at < soonMs);
    if (!isSoon) return undefined;
    return new Promise((resolve) => {
      const take = (connection: Connection | undefined): void => {
        clearTimeout(timer);
        const at = this.#waiting.indexOf(waiting);
        if (at >= 0) this.#waiting.splice(at, 1);
        resolve(connection);
      };
      const waiting = {unix, take};
      const timer = setTimeout(() => take(undefined), soonMs);
      this.#waiting.push(waiting);
    });
  }

  /** Returns true if a waiting request of that user took the connection. */
  offer(unix: string, connection: Connection): boolean {
    const first = this.#waiting.find((one) => one.unix === unix);
    first?.take(connection);
    return first !== undefined;
  }

  /** Resolves all waiting requests with undefined. */
  close(): void {
    for (const {take} of [...this.#waiting]) take(undefined);
  }
}
