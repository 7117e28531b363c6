// Computes the cluster's fault tolerance: how many more controllers may fail abruptly now
// (docs/development/services.md#fault-tolerance).

import type {ServiceId} from '../base/core/service.ts';
import {essentialServices, majorityOf} from '../base/core/service.ts';
import type {ServiceVerdict} from '../base/core/verdict.ts';

/**
 * Returns the lowest fault tolerance among the deployed services. Returns null if none is deployed or the tolerance of
 * any deployed service is unknown, because the minimum of the others could overstate it.
 */
export function clusterTolerance(services: Readonly<Record<ServiceId, ServiceVerdict>>): number | null {
  const deployed = essentialServices.map((id) => services[id]).filter((verdict) => verdict.level !== 'none');
  let least: number | null = null;
  for (const {tolerance} of deployed) {
    if (tolerance === null) return null;
    least = least === null ? tolerance : Math.min(least, tolerance);
  }
  return least;
}

/** Returns how many of `all` votes exceed a majority, or 0 if there is no majority. */
export function votesAboveMajority(good: number, all: number): number {
  return Math.max(0, good - majorityOf(all));
}
