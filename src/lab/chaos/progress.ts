// Tells a slow recovery from one that has stalled.

import {USER_OPERATIONS} from './checks/verdict.ts';
import type {Operation} from './history.ts';

/**
 * The latest moment at which a kind of operation began to work on a host, or `since` if none has. Only the first
 * success of each counts, so a service that keeps failing and returning makes no progress.
 */
export function lastProgressAt(operations: readonly Operation[], since: number): number {
  const firstSuccesses = new Map<string, number>();
  for (const {host, kind, start, end, acknowledged} of operations) {
    if (!acknowledged || start < since || !USER_OPERATIONS.some((each) => each === kind)) continue;
    const key = `${host} ${kind}`;
    firstSuccesses.set(key, Math.min(end, firstSuccesses.get(key) ?? end));
  }
  return Math.max(since, ...firstSuccesses.values());
}
