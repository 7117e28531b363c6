// Plans `align-primary`, which moves the VIP and the active slurmctld to the same controller
// (docs/development/services.md#slurm-takeover).

import {joinTexts} from '../base/core/message.ts';
import type {Plan, PlanResult} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import type {ProbeId} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import type {ActionContext} from './action.ts';
import {vipView} from './keepalived/candidates.ts';
import {failoverNeeds, planFailover} from './keepalived/failover-vip.ts';
import {slurmControl} from './slurm/control.ts';
import {planTakeover, takeoverNeeds} from './slurm/takeover-slurm.ts';

/** Without `to`, the VIP moves to the active slurmctld, because that is the faster of the two switchovers. */
export type AlignInput = {readonly to?: HostName};

export const alignNeeds: readonly ProbeId[] = [...new Set([...failoverNeeds, ...takeoverNeeds])];

export function planAlign(context: ActionContext<AlignInput>): PlanResult {
  const {snapshot, config, input} = context;
  const {inControl} = slurmControl(snapshot, config);
  const owners = vipView(snapshot, config).owners.map(({host}) => host);
  const to = input.to ?? inControl;
  if (to !== undefined && owners.length === 1 && owners[0] === to && inControl === to) {
    return {kind: 'refusal', findings: [{code: 'AlignNothing', level: 'info', where: to, params: {}}]};
  }
  const target = to === undefined ? {} : {to};
  const results: PlanResult[] = [
    ...(to !== undefined && owners.length === 1 && owners[0] === to ? [] : [planFailover({...context, input: target})]),
    ...(to !== undefined && inControl === to ? [] : [planTakeover({...context, input: target})]),
  ];
  const refusals = results.flatMap((part) => (part.kind === 'refusal' ? part.findings : []));
  if (refusals.length > 0) return {kind: 'refusal', findings: refusals};
  const plans = results.flatMap((part) => (part.kind === 'plan' ? [part.plan] : []));
  return {kind: 'plan', plan: combinePlans(plans, to ?? '')};
}

function combinePlans(plans: readonly Plan[], to: HostName): Plan {
  return {
    action: 'align-primary',
    title: t('move the VIP and the active slurmctld to {host}', {host: to}),
    danger: 'disruptive',
    target: to,
    stages: plans.flatMap(({stages}) => stages),
    steps: plans.flatMap(({steps}) => steps),
    mayLose: joinTexts(
      plans.map(({mayLose}) => mayLose),
      ' ',
    ),
    notes: plans.flatMap(({notes}) => notes),
    decidedBy: Object.assign(
      {},
      ...plans.map(({action, decidedBy}) =>
        Object.fromEntries(Object.entries(decidedBy).map(([key, value]) => [`${action}.${key}`, value])),
      ),
    ),
  };
}
