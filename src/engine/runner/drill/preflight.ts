// The preflight check of a drill: the cooldown after the last drill has passed, and the cluster has been healthy for
// long enough. Leftovers of another drill count as unhealthy.

import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {t} from '../../../base/text/phrases.ts';
import {describeProblem, isHealthy} from './cluster-health.ts';
import {lastDrillAge} from './dead-man.ts';
import type {DrillDeps} from './drill-deps.ts';

/**
 * The minimum number of seconds between two drills (docs/development/services.md#cooldowns). A lab has no users to
 * protect.
 */
const cooldownSeconds = {real: 900, lab: 5} as const;
/** How much longer than `preflightMs` to wait for a healthy cluster. */
const healthWaitMs = 90_000;

/** Rejects with `refused` and the reason. */
export async function checkPreflight(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  await enforceCooldown(spec, deps, signal);
  const startedAt = performance.now();
  let healthySince: number | null = null;
  for (;;) {
    const at = performance.now();
    const judged = await deps.support.read(signal);
    const healthy = isHealthy(judged, deps);
    healthySince = healthy ? (healthySince ?? at) : null;
    if (healthySince !== null && performance.now() - healthySince >= spec.waits.preflightMs) return;
    const why = deps.stopRequested();
    if (why !== null) throw preflightError(spec, why);
    if (!healthy)
      deps.progress(t('waiting for the cluster to be healthy: {why}', {why: describeProblem(judged, deps)}));
    if (performance.now() - startedAt > spec.waits.preflightMs + healthWaitMs) {
      throw preflightError(spec, t('a drill needs a healthy cluster: {why}', {why: describeProblem(judged, deps)}));
    }
    await sleep(Math.min(5_000, Math.max(500, spec.waits.preflightMs / 10)), signal);
  }
}

async function enforceCooldown(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const {config} = deps.support;
  const wait = config.lab ? cooldownSeconds.lab : cooldownSeconds.real;
  for (const {hostname} of config.nodes.controllers) {
    const age = await lastDrillAge(hostname, deps, signal);
    if (age === null || age >= wait) continue;
    const left = wait - age;
    if (config.lab) await sleep(left * 1000, signal);
    else
      throw preflightError(
        spec,
        t('the last drill was {age} s ago (on {host}); wait {left} s more', {age, host: hostname, left}),
      );
  }
}

function preflightError(spec: DrillSpec, what: Text): HpchaError {
  return new HpchaError({code: 'refused', where: spec.drill, what, hint: t('no fault was injected')});
}
