// Lets the controllers take turns: the first acts immediately, and each further one only if the work is still not done.

import type {Instant} from '../../base/core/reading.ts';

/** Long enough for the peers to learn what a controller did in its turn. */
export const turnMs = 10_000;

/** Tracks how long each piece of work has been waiting without interruption. */
export class WaitingTimes {
  #since = new Map<string, Instant>();

  /** `waiting` is all the work that is waiting now. Returns the part that has waited for its `waitMs`. */
  due<Work extends {readonly id: string; readonly waitMs: number}>(waiting: readonly Work[], now: Instant): Work[] {
    this.#since = new Map(waiting.map(({id}) => [id, this.#since.get(id) ?? now]));
    return waiting.filter(({id, waitMs}) => now - (this.#since.get(id) ?? now) >= waitMs);
  }
}
