// Keeps repeated probes from adding to the load of a controller that already responds slowly.

/** A probe of a controller that is not overloaded takes less than this. */
const normalMs = 250;
/** A recovery is noticed at most this much later. */
const longestRestMs = 5000;

/** The time for which a probe that took `tookMs` should not be repeated. */
export function restAfterProbeMs(tookMs: number): number {
  return Math.min(longestRestMs, 2 * Math.max(0, tookMs - normalMs));
}
