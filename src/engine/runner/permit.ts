// The only place that creates a Permit. Code outside the Runner therefore cannot change a host.

import {Permit} from '../../base/core/permit.ts';

/** The capability to execute exactly one confirmed plan. */
export function makePermit(runId: string, planHash: string): Permit {
  return new Permit(runId, planHash);
}
