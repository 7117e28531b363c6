// Keeps the number of concurrent commands on one connection below sshd's MaxSessions. Waiting commands start in order.

import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases.ts';
import {bounded} from './deadlines.ts';
import {seconds} from './errors.ts';

/** Two below sshd's default MaxSessions of 10, which leaves room for an administrator's multiplexed session. */
export const maxChannels = 8;

export class ChannelSlots {
  readonly #where: string;
  readonly #waiting: (() => void)[] = [];
  #free: number;

  constructor(where: string, slots: number = maxChannels) {
    this.#where = where;
    this.#free = slots;
  }

  /** Resolves to an idempotent function that releases the slot. Rejects with `timeout` or `cancelled`. */
  async take(timeoutMs: number, signal: AbortSignal): Promise<() => void> {
    await bounded<void>({signal, timeoutMs, where: this.#where, onTimeout: () => this.#tooBusy(timeoutMs)}, (resolve) =>
      this.#queue(resolve),
    );
    let held = true;
    return () => {
      if (!held) return;
      held = false;
      this.#release();
    };
  }

  #queue(resolve: () => void): () => void {
    if (this.#free > 0) {
      this.#free -= 1;
      resolve();
      return () => undefined;
    }
    this.#waiting.push(resolve);
    return () => {
      const index = this.#waiting.indexOf(resolve);
      if (index >= 0) this.#waiting.splice(index, 1);
    };
  }

  #release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#free += 1;
    else next();
  }

  #tooBusy(ms: number): HpchaError {
    return new HpchaError({
      code: 'timeout',
      where: this.#where,
      what: t('{count} commands are already running on this host, and none finished within {time}', {
        count: maxChannels,
        time: seconds(ms),
      }),
    });
  }
}
