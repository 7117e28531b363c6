// Plans `acknowledge`, which records that an operator has reviewed a failed run. This unblocks its class of operations.

import {asFinding, type FindingCode, type FindingParams} from '../base/core/finding.ts';
import {endedUnsuccessfully, isAcknowledgedOrUndone} from '../base/core/past-operation.ts';
import type {PlanResult} from '../base/core/plan.ts';
import {phraseOf, t} from '../base/text/phrases.ts';
import type {ActionContext, InputOf} from './action.ts';

export const acknowledgeNeeds = ['reach'] as const;

/**
 * The plan has no steps. Its effect is the audit entry, with operator and reason, that every run writes on every
 * controller.
 */
export function planAcknowledge({input, past = []}: ActionContext<InputOf<'acknowledge'>>): PlanResult {
  const prefix = input.run;
  const matches = past.filter(({runId}) => prefix !== '' && runId.startsWith(prefix));
  const [run] = matches;
  if (run === undefined || matches.length > 1) {
    const open = past
      .filter((each) => endedUnsuccessfully(each) && !isAcknowledgedOrUndone(each, past))
      .map(({runId}) => runId);
    return refused('AcknowledgeUnknown', {run: prefix, open: open.join(', ') || t('none')});
  }
  if (!endedUnsuccessfully(run) || isAcknowledgedOrUndone(run, past))
    return refused('AcknowledgeNothing', {run: run.runId});
  return {
    kind: 'plan',
    plan: {
      action: 'acknowledge',
      title: t('acknowledge run {run}: {title} ({result})', {
        run: run.runId,
        title: run.title,
        result: phraseOf(run.result),
      }),
      danger: 'disruptive',
      target: run.action,
      stages: [],
      steps: [],
      mayLose: t('Nothing. {action} is allowed again, and will start from the state that this run left behind.', {
        action: run.action,
      }),
      notes: [],
      decidedBy: {acknowledges: run.runId},
    },
  };
}

function refused<Code extends FindingCode>(code: Code, params: FindingParams<Code>): PlanResult {
  return {kind: 'refusal', findings: [asFinding({code, level: 'critical', where: 'cluster', params})]};
}
