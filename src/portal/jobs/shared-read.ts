// Shares one slow query among all callers, with a short cache and a background refresh.

/** Options of a read that all callers share. Its result is cached briefly and refreshed in the background. */
export type SharedReadOptions<T> = {
  readonly read: () => Promise<T>;
  /** A monotonic clock in milliseconds. */
  readonly now: () => number;
  /** After this time the result is still served, but refreshed in the background. */
  readonly freshMs: number;
  /** After this time the result is no longer served. */
  readonly usableMs: number;
};

/** The pause after a read is this multiple of its duration, to limit the load on Slurm. */
const pauseFactor = 4;
/** This caps the pause, because a read that waited for a slurmctld failover is not representative. */
const maxPauseMs = 10_000;

type Running<T> = {readonly begunAt: number; readonly answer: Promise<T>};

export class SharedRead<T> {
  readonly #options: SharedReadOptions<T>;
  #last: {readonly begunAt: number; readonly tookMs: number; readonly value: T} | undefined;
  #running: Running<T> | undefined;
  #next: Promise<T> | undefined;

  constructor(options: SharedReadOptions<T>) {
    this.#options = options;
  }

  /** Returns the result of a read that started at or after `notBefore`. Failures are not cached. */
  ask(notBefore = Number.NEGATIVE_INFINITY): Promise<T> {
    const last = this.#last;
    if (last !== undefined && last.begunAt >= notBefore) {
      const {freshMs, usableMs, now} = this.#options;
      const age = now() - last.begunAt;
      const rest = Math.min(last.tookMs * pauseFactor, maxPauseMs);
      if (age < Math.max(freshMs, rest)) return Promise.resolve(last.value);
      if (age < usableMs + rest) {
        // If the refresh fails, callers see the error once the cached result has expired.
        this.#begin().catch(() => undefined);
        return Promise.resolve(last.value);
      }
    }
    if (this.#running === undefined || this.#running.begunAt >= notBefore) return this.#begin();
    // The running read may predate the change, so all waiting callers share the next one.
    const {answer} = this.#running;
    this.#next ??= answer
      .catch(() => undefined)
      .then(() => {
        this.#next = undefined;
        return this.#begin();
      });
    return this.#next;
  }

  /** Starts a read, or joins the running one. */
  #begin(): Promise<T> {
    if (this.#running !== undefined) return this.#running.answer;
    const {read, now} = this.#options;
    const begunAt = now();
    const answer = read()
      .then((value) => {
        this.#last = {begunAt, tookMs: now() - begunAt, value};
        return value;
      })
      .finally(() => {
        this.#running = undefined;
      });
    this.#running = {begunAt, answer};
    return answer;
  }
}
