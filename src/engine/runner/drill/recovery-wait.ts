// Waits until the cluster is healthy again after a drill's fault was undone, and reports what remains wrong.

import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import {toHpchaError} from '../../../base/core/error.ts';
import type {Finding} from '../../../base/core/finding.ts';
import {concat, joinTexts, type Text} from '../../../base/core/message.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {t} from '../../../base/text/phrases.ts';
import {findingPhrase} from '../../findings/catalogue.ts';
import {describeProblem, findingsNeedingOperator, isHealthy} from './cluster-health.ts';
import type {ClusterStatus, DrillDeps} from './drill-deps.ts';
import type {Impact} from './impact.ts';

/** The cluster counts as recovered after this many consecutive healthy status checks. */
const requiredHealthyChecks = 2;

export type Healed = {
  /** The drill time of the first of these healthy checks, or null if the cluster did not recover in time. */
  readonly greenAt: number | null;
  readonly findings: readonly Finding[];
};

/** Call it only after the canaries have stopped, because files that are being written look like pending heals. */
export async function waitUntilHealed(
  spec: DrillSpec,
  deps: DrillDeps,
  impact: Impact,
  now: () => number,
  signal: AbortSignal,
): Promise<Healed> {
  const until = now() + spec.waits.healMs;
  let healthy = 0;
  let first: number | null = null;
  let problem: Text = t('the cluster status could not be read');
  while (now() < until) {
    const at = now();
    const judged = await tryReadStatus(spec, deps, signal);
    if (judged === null) healthy = 0;
    else {
      impact.recordAfterRestore(judged);
      const left = findingsNeedingOperator(judged, deps);
      healthy = left.length > 0 || isHealthy(judged, deps) ? healthy + 1 : 0;
      first = healthy === 0 ? null : (first ?? at);
      if (healthy >= requiredHealthyChecks) return {greenAt: first, findings: operatorTaskFindings(spec, left)};
      problem = describeProblem(judged, deps);
    }
    await sleep(1_000, signal);
  }
  const params = {drill: spec.drill, seconds: Math.round(spec.waits.healMs / 1000), what: problem};
  return {greenAt: null, findings: [{code: 'DrillNotHealed', level: 'critical', where: spec.target, params}]};
}

function operatorTaskFindings({drill, target}: DrillSpec, left: readonly Finding[]): readonly Finding[] {
  if (left.length === 0) return [];
  const what = joinTexts(
    left.map((each) => concat`${each.code}: ${findingPhrase(each)}`),
    '; ',
  );
  return [{code: 'DrillLeftToDo', level: 'warning', where: target, params: {drill, what}}];
}

/** Returns null and reports the error if the status could not be read. */
async function tryReadStatus({drill}: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<ClusterStatus | null> {
  try {
    return await deps.support.read(signal);
  } catch (thrown) {
    if (signal.aborted) throw thrown;
    deps.progress(t('a status check failed: {why}', {why: toHpchaError(thrown, drill).text}));
    return null;
  }
}
