// Keeps `rotate` from beginning with a file that lacks a host, which would keep the old value and be cut off.

import {withoutField} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {ActionContext} from '../action.ts';
import {droppedHostBlockers} from '../outdated-file/refusals.ts';
import {planRotate, type RotateInput} from './plan.ts';

export function planRotateOnAllHosts(context: ActionContext<RotateInput>): PlanResult {
  const result = planRotate(context);
  if (result.kind !== 'plan' || result.plan.decidedBy['isResumed'] === true) return result;
  const findings = droppedHostBlockers(context).map((finding) => withoutField(finding, 'overridable'));
  return findings.length === 0 ? result : {kind: 'refusal', findings};
}
