// The preflight check of a drill: the cooldown after the last drill has passed, and the cluster has been healthy for
// long enough. Leftovers of another drill count as unhealthy.

import type {DrillSpec} from '../../core/drill/drill.ts';
import {HpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import {t} from '../../text/phrases.ts';
import {isGreen, whatIsWrong} from './cluster-health.ts';
import {lastDrillAge} from './dead-man.ts';
import type {DrillDeps} from './drill-deps.ts';
import {pause} from './stream.ts';

/** The minimum number of seconds between two drills (docs/services.md#cooldowns). A lab has no users to protect. */
const cooldown = {real: 900, lab: 5} as const;
/** How much longer than `preflightMs` to wait for a healthy cluster. */
const patienceMs = 90_000;

/** Rejects with `refused` and the reason. */
export async function checkPreflight(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  await refuseTooSoon(spec, deps, signal);
  const begun = performance.now();
  let greenSince: number | null = null;
  for (;;) {
    const at = performance.now();
    const judged = await deps.support.read(signal);
    const green = isGreen(judged, deps);
    greenSince = green ? (greenSince ?? at) : null;
    if (greenSince !== null && performance.now() - greenSince >= spec.waits.preflightMs) return;
    const why = deps.stopRequested();
    if (why !== null) throw refused(spec, why);
    if (!green) deps.progress(t('waiting for the cluster to be healthy: {why}', {why: whatIsWrong(judged, deps)}));
    if (performance.now() - begun > spec.waits.preflightMs + patienceMs) {
      throw refused(spec, t('a drill needs a healthy cluster: {why}', {why: whatIsWrong(judged, deps)}));
    }
    await pause(Math.min(5_000, Math.max(500, spec.waits.preflightMs / 10)), signal);
  }
}

async function refuseTooSoon(spec: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<void> {
  const {config} = deps.support;
  const wait = config.lab ? cooldown.lab : cooldown.real;
  for (const {hostname} of config.nodes.controllers) {
    const age = await lastDrillAge(hostname, deps, signal);
    if (age === null || age >= wait) continue;
    const left = wait - age;
    if (config.lab) await pause(left * 1000, signal);
    else
      throw refused(
        spec,
        t('the last drill was {age} s ago (on {host}); wait {left} s more', {age, host: hostname, left}),
      );
  }
}

function refused(spec: DrillSpec, what: Text): HpchaError {
  return new HpchaError({code: 'refused', where: spec.drill, what, hint: t('no fault was injected')});
}
