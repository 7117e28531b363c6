// Converts the timestamps of the observer on a controller to the Runner's monotonic clock.

import type {ObserverLine} from './observer-protocol.ts';

/**
 * Two monotonic clocks differ by a constant. A line cannot arrive before it was sent, so the minimum of (arrival −
 * sent) over all lines is that constant plus the lowest latency, which is at most a millisecond on one network. Wall
 * clocks are never compared.
 */
export class ClockMap {
  offset: number | null = null;

  convert({n, a, b, r, w}: ObserverLine, arrivedAt = performance.now()) {
    const difference = arrivedAt - b;
    this.offset = this.offset === null ? difference : Math.min(this.offset, difference);
    const shift = this.offset;
    return {seq: n, from: a + shift, to: b + shift, result: r, ...(w === undefined ? {} : {why: w})};
  }
}
