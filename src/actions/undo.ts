// Undo: the ways back that a run's own plan names, in reverse order, for exactly the steps that changed something.

import type {ActionInput} from '../core/action-form.ts';
import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../core/plan.ts';
import type {RunProgress} from '../core/run-event.ts';
import {t} from '../text/phrases.ts';
import type {ActionContext} from './action.ts';

/** Reach is all that is asked: what a step finds it looks at itself, every operation does. */
export const undoNeeds = ['reach'] as const;

/** Offered, never done by itself. Refuses where the run changed nothing that has a way back, or still goes on. */
export function planUndo(
  {input, overrides, config, runIsOver}: ActionContext<ActionInput>,
  progress: RunProgress | undefined,
): PlanResult {
  const run = String(input['run'] ?? '');
  const started = progress?.started ?? null;
  if (progress === undefined || started === null) return refused('UndoRunUnknown', run);
  const {plan, cluster} = started;
  // Runs of all clusters lie on one machine, and controllers are named alike: the ways back would be carried out here.
  if (cluster !== config.cluster.name) return refused('UndoRunElsewhere', run, {cluster, here: config.cluster.name});
  if (progress.finished === null && runIsOver !== true) return refused('UndoRunGoesOn', run);
  const undone = undoSteps(plan, progress);
  if (undone.length === 0) return refused('UndoNothing', run);
  const stages = undoStages(plan, undone);
  return {
    kind: 'plan',
    plan: {
      action: 'undo',
      title: t('undo run {run}: {title}', {run, title: plan.title}),
      danger: overrides.length > 0 ? 'destructive' : plan.danger,
      target: plan.danger === 'destructive' ? config.cluster.name : plan.target,
      stages,
      steps: undone,
      mayLose: t('The changes of that run. Steps to be undone: {count}. Its other steps cannot be undone.', {
        count: undone.length,
      }),
      notes: [],
      decidedBy: {run},
    },
  };
}

/**
 * Steps of the run that changed something and name how it is taken back, the last one first. In the one that still ran when its Runner
 * was lost the change is most likely made and only its checks were waited for; where it is not, the way back finds nothing to do.
 */
export function undoSteps(plan: Plan, progress: Pick<RunProgress, 'steps'>): readonly Step[] {
  return plan.steps
    .flatMap((step): readonly Step[] => {
      const state = progress.steps[step.id]?.state;
      if (step.undo === undefined || (state !== 'changed' && state !== 'running')) return [];
      const {undo: operation, undoAfter: after = [], ...rest} = step;
      return [
        {...rest, id: `undo-${step.id}`, title: t('undo: {title}', {title: step.title}), operation, before: [], after},
      ];
    })
    .reverse();
}

function undoStages(plan: Plan, steps: readonly Step[]): readonly Stage[] {
  const used = new Set(steps.map(({stage}) => stage));
  return plan.stages
    .filter(({id}) => used.has(id))
    .map(({id, title}): Stage => ({id, title: t('undo: {title}', {title}), mode: 'rolling'}))
    .reverse();
}

function refused<Code extends FindingCode>(
  code: Code,
  run: string,
  ...[more = {}]: FindingArgs<Code, 'run'>
): PlanResult {
  const finding: Finding = asFinding({code, level: 'critical', where: 'cluster', params: {run, ...more}});
  return {kind: 'refusal', findings: [finding]};
}
