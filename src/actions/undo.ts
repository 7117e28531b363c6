// Plans `undo`. It runs, in reverse order, the undo operations that a run's own plan recorded for the steps that
// changed something.

import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../base/core/finding.ts';
import type {Plan, PlanResult, Stage, Step} from '../base/core/plan.ts';
import type {RunProgress} from '../base/core/run-progress.ts';
import {t} from '../base/text/phrases.ts';
import type {ActionContext, InputOf} from './action.ts';

/** Only reachability is needed, because every operation checks the current state itself before it acts. */
export const undoNeeds = ['reach'] as const;

/**
 * Undo never runs automatically. It is refused if the run is still in progress, or changed nothing that can be undone.
 */
export function planUndo(
  {input, overrides, config, runIsOver}: ActionContext<InputOf<'undo'>>,
  progress: RunProgress | undefined,
): PlanResult {
  const {run} = input;
  const started = progress?.started ?? null;
  if (progress === undefined || started === null) return refused('UndoRunUnknown', run);
  const {plan, cluster} = started;
  // The runs of all clusters are stored together, and host names repeat between clusters. The undo would hit the wrong
  // hosts.
  if (cluster !== config.cluster.name) return refused('UndoRunElsewhere', run, {cluster, here: config.cluster.name});
  if (progress.finished === null && runIsOver !== true) return refused('UndoRunGoesOn', run);
  const steps = undoSteps(plan, progress);
  if (steps.length === 0) return refused('UndoNothing', run);
  const stages = undoStages(plan, steps);
  return {
    kind: 'plan',
    plan: {
      action: 'undo',
      title: t('undo run {run}: {title}', {run, title: plan.title}),
      danger: overrides.length > 0 ? 'destructive' : plan.danger,
      target: plan.danger === 'destructive' ? config.cluster.name : plan.target,
      stages,
      steps,
      mayLose: t('The changes of that run. Steps to be undone: {count}. Its other steps cannot be undone.', {
        count: steps.length,
      }),
      notes: [],
      decidedBy: {run},
    },
  };
}

/**
 * The steps that changed something and have an undo operation, last first. A step that was running when its Runner died
 * is included: it has most likely made its change, and otherwise its undo finds nothing to do.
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
