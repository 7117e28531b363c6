// Checks a drill's expectations while the fault is active: certain findings must appear, and certain actions must be
// refused. The actions are really planned, but never executed.

import type {DrillSpec} from '../../core/drill/drill.ts';
import type {Finding} from '../../core/finding.ts';
import {concat, type Text} from '../../core/message.ts';
import type {PlanResult} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps} from './drill-deps.ts';

type Asked = Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'ask'>};

/** What was not refused or not seen, as findings. */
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
 * A safe plan is as good as a refusal: beside a Primary component bootstrap-galera only starts what is missing, which joins
 * whatever its files claim (B1, docs/services.md#galera-bootstrap).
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
