// Limits the number of concurrent requests and queues the rest.

export type TurnsOptions<Who> = {
  /** Whether one more may start, given those that are already running. */
  readonly canStart: (who: Who, going: readonly Who[]) => boolean;
  readonly maxWaiting: number;
  readonly waitMs: number;
  /** The error for a caller that waited too long, or that found the queue full. */
  readonly busy: () => Error;
};

type WaitingTurn<Who> = {readonly who: Who; readonly go: () => void};

/** A queue with a custom admission rule. A waiter that cannot start yet does not block those behind it that can. */
export class Turns<Who> {
  readonly #options: TurnsOptions<Who>;
  readonly #running: Who[] = [];
  readonly #waiting: WaitingTurn<Who>[] = [];

  constructor(options: TurnsOptions<Who>) {
    this.#options = options;
  }

  /** Resolves to an idempotent function that releases the turn. Rejects with `busy`. */
  async take(who: Who, signal: AbortSignal): Promise<() => void> {
    const {canStart, maxWaiting, busy} = this.#options;
    if (canStart(who, this.#running)) this.#running.push(who);
    else if (signal.aborted || this.#waiting.length >= maxWaiting) throw busy();
    else await this.#wait(who, signal);
    let ended = false;
    return () => {
      if (ended) return;
      ended = true;
      this.#running.splice(this.#running.indexOf(who), 1);
      this.#letGo();
    };
  }

  #letGo(): void {
    for (const {who, go} of [...this.#waiting]) if (this.#options.canStart(who, this.#running)) go();
  }

  #wait(who: Who, signal: AbortSignal): Promise<void> {
    const {promise, resolve, reject} = Promise.withResolvers<void>();
    const leave = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', giveUp);
      this.#waiting.splice(this.#waiting.indexOf(waiting), 1);
    };
    const giveUp = (): void => {
      leave();
      reject(this.#options.busy());
    };
    const go = (): void => {
      leave();
      // Take the turn synchronously, not when the promise resolves, so that no other caller can get in between.
      this.#running.push(who);
      resolve();
    };
    const waiting = {who, go};
    const timer = setTimeout(giveUp, this.#options.waitMs);
    signal.addEventListener('abort', giveUp, {once: true});
    this.#waiting.push(waiting);
    return promise;
  }
}
