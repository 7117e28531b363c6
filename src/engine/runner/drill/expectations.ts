// Checks a drill's expectations while the fault is active: certain findings must appear, and certain actions must be
// refused. The actions are really planned, but never executed.

import type {DrillSpec} from '../../../base/core/drill/drill.ts';
import type {Finding} from '../../../base/core/finding.ts';
import {concat, type Text} from '../../../base/core/message.ts';
import type {PlanResult} from '../../../base/core/plan.ts';
import {t} from '../../../base/text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';

type ExpectationDeps = Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'ask'>};

/** Returns a finding for each action that was not refused and each expected finding that did not appear. */
export async function checkExpectations(
  {mustRefuse, mustSee, drill, target}: DrillSpec,
  seen: readonly {readonly code: string}[],
  deps: ExpectationDeps,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const found: Finding[] = [];
  for (const action of mustRefuse) {
    const result = await deps.support.ask(action, signal);
    deps.progress(concat`${action}: ${describePlanResult(result)}`);
    if (isHarmless(result)) continue;
    found.push({code: 'DrillNotRefused', level: 'critical', where: target, params: {drill, action}});
  }
  for (const code of mustSee) {
    if (seen.some((each) => each.code === code)) continue;
    found.push({code: 'DrillNotSeen', level: 'warning', where: target, params: {drill, code}});
  }
  return found;
}

/**
 * A safe plan counts as a refusal. If a Primary component exists, bootstrap-galera only starts the missing nodes, which
 * join it regardless of their state files (B1, docs/development/services.md#galera-bootstrap).
 */
function isHarmless(result: PlanResult): boolean {
  return result.kind === 'refusal' || result.plan.danger === 'safe';
}

function describePlanResult(result: PlanResult): Text {
  if (result.kind === 'refusal') return `refused: ${result.findings.map(({code}) => code).join(', ')}`;
  return isHarmless(result)
    ? t('only a safe plan: {title}', {title: result.plan.title})
    : t('NOT refused: {title}', {title: result.plan.title});
}
