// Checks a drill's expectations while the fault is active: certain findings must appear, and certain actions must be
// refused. The actions are really planned, but never executed.

import type {DrillSpec} from '../../core/drill/drill.ts';
import type {Finding} from '../../core/finding.ts';
import {concat, type Text} from '../../core/message.ts';
import type {PlanResult} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';

type Asked = Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'ask'>};

/** Returns a finding for each action that was not refused and each expected finding that did not appear. */
export async function checkRefusals(
  {mustRefuse, mustSee, drill, target}: DrillSpec,
  seen: readonly {readonly code: string}[],
  deps: Asked,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const found: Finding[] = [];
  for (const action of mustRefuse) {
    const answer = await deps.support.ask(action, signal);
    deps.progress(concat`${action}: ${answerText(answer)}`);
    if (isHarmless(answer)) continue;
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
 * join it regardless of their state files (B1, docs/services.md#galera-bootstrap).
 */
function isHarmless(answer: PlanResult): boolean {
  return answer.kind === 'refusal' || answer.plan.danger === 'safe';
}

function answerText(answer: PlanResult): Text {
  if (answer.kind === 'refusal') return `refused: ${answer.findings.map(({code}) => code).join(', ')}`;
  return isHarmless(answer)
    ? t('only a safe plan: {title}', {title: answer.plan.title})
    : t('NOT refused: {title}', {title: answer.plan.title});
}
