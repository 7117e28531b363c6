// Delays the plan of an automatic recovery until the servers have finished starting.

import type {PlanResult} from '../../base/core/plan.ts';
import {startWindowSeconds} from '../../engine/cluster/galera-bootstrap/starting.ts';
import type {Clock} from '../../engine/runner/clock.ts';

const pollMs = 1_000;

/**
 * Plans again while the only obstacle is a server that has just started. Leaving that to the next attempt would add the
 * watch's pause and a program start on every controller, which takes up to 40 s on busy hosts.
 */
export async function planAfterStart(plan: () => Promise<PlanResult>, clock: Clock): Promise<PlanResult> {
  const deadline = clock.monotonicMs() + startWindowSeconds * 1000;
  for (;;) {
    const result = await plan();
    if (!isWaitingForStart(result) || clock.monotonicMs() >= deadline) return result;
    await clock.sleep(pollMs, new AbortController().signal);
  }
}

function isWaitingForStart(result: PlanResult): boolean {
  return result.kind === 'refusal' && result.findings.every(({code}) => code === 'GaleraStillStarting');
}
