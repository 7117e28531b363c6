// Limits how many hosts are contacted concurrently, so that clusters with thousands of nodes remain workable.

import pMap from 'p-map';

/** High enough to hide network latency, and low enough for sshd on a jump host and for one CPU's SSH handshakes. */
export const maxConcurrentHosts = 32;

/**
 * Starts the work in the order of the items and returns the results in that order. The first error rejects the result
 * immediately and unwrapped. Work that is already running continues, but no further item is started.
 */
export function mapConcurrently<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
  concurrency = maxConcurrentHosts,
): Promise<R[]> {
  return pMap(items, (item) => work(item), {concurrency});
}
