// Waits until the cluster is healthy again after a drill's fault was undone, and reports what remains wrong.

import type {DrillSpec} from '../../core/drill/drill.ts';
import {toHpchaError} from '../../core/error.ts';
import type {Finding} from '../../core/finding.ts';
import {concat, joinTexts, type Text} from '../../core/message.ts';
import {findingPhrase} from '../../text/findings.ts';
import {t} from '../../text/phrases.ts';
import {isGreen, leftToOperator, whatIsWrong} from './cluster-health.ts';
import type {DrillDeps, Judged} from './drill-deps.ts';
import type {Impact} from './impact.ts';
import {pause} from './stream.ts';

/** The cluster counts as recovered after this many consecutive healthy status checks. */
const greenReads = 2;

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
  let green = 0;
  let first: number | null = null;
  let wrong: Text = t('the cluster status could not be read');
  while (now() < until) {
    const at = now();
    const judged = await readOrNull(spec, deps, signal);
    if (judged === null) green = 0;
    else {
      impact.lookedAfterRestore(judged);
      const left = leftToOperator(judged, deps);
      green = left.length > 0 || isGreen(judged, deps) ? green + 1 : 0;
      first = green === 0 ? null : (first ?? at);
      if (green >= greenReads) return {greenAt: first, findings: leftToDo(spec, left)};
      wrong = whatIsWrong(judged, deps);
    }
    await pause(1_000, signal);
  }
  const params = {drill: spec.drill, seconds: Math.round(spec.waits.healMs / 1000), what: wrong};
  return {greenAt: null, findings: [{code: 'DrillNotHealed', level: 'critical', where: spec.target, params}]};
}

function leftToDo({drill, target}: DrillSpec, left: readonly Finding[]): readonly Finding[] {
  if (left.length === 0) return [];
  const what = joinTexts(
    left.map((each) => concat`${each.code}: ${findingPhrase(each)}`),
    '; ',
  );
  return [{code: 'DrillLeftToDo', level: 'warning', where: target, params: {drill, what}}];
}

/** Returns null and reports the error if the status could not be read. */
async function readOrNull({drill}: DrillSpec, deps: DrillDeps, signal: AbortSignal): Promise<Judged | null> {
  try {
    return await deps.support.read(signal);
  } catch (thrown) {
    if (signal.aborted) throw thrown;
    deps.progress(t('a status check failed: {why}', {why: toHpchaError(thrown, drill).text}));
    return null;
  }
}
