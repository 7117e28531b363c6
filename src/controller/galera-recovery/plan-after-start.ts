// Delays the plan of an automatic recovery until the servers have finished starting.

import type {PlanResult} from '../../base/core/plan.ts';
import type {Clock} from '../../base/system/clock.ts';
import {retry} from '../../base/system/retry.ts';
import {startWindowSeconds} from '../../engine/cluster/galera-bootstrap/starting.ts';

const pollMs = 1_000;

/**
 * Plans again while the only obstacle is a server that has just started. Leaving that to the next attempt would add the
 * watch's pause and a program start on every controller, which takes up to 40 s on busy hosts.
 */
export function planAfterStart(plan: () => Promise<PlanResult>, clock: Clock): Promise<PlanResult> {
  const until = (result: PlanResult): boolean => !isWaitingForStart(result);
  return retry(() => plan(), {until, pauseMs: pollMs, timeoutMs: startWindowSeconds * 1000, clock});
}

function isWaitingForStart(result: PlanResult): boolean {
  return result.kind === 'refusal' && result.findings.every(({code}) => code === 'GaleraStillStarting');
}
