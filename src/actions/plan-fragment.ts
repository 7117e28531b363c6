// A plan fragment is a list of stages with their steps. Actions build their plans by concatenating fragments.

import {maxConcurrentHosts} from '../base/core/concurrency.ts';
import type {Text} from '../base/core/message.ts';
import type {Plan, Stage} from '../base/core/plan.ts';
import type {StepSpec} from './step.ts';
import {step} from './step.ts';

export type PlanFragment = Pick<Plan, 'stages' | 'steps'>;

/** A step to which `stageFragment` gives its stage. */
export type HostStep = Omit<StepSpec, 'stage'>;

/** A fragment of one stage, or an empty fragment if there are no steps. The steps are reassigned to this stage. */
export function stageFragment(
  id: string,
  title: Text,
  steps: readonly HostStep[],
  more: Partial<Stage> = {},
): PlanFragment {
  return {
    stages: steps.length === 0 ? [] : [{id, title, mode: 'parallel', atOnce: maxConcurrentHosts, ...more}],
    steps: steps.map((each) => step({...each, stage: id})),
  };
}

export const noStages: PlanFragment = {stages: [], steps: []};

/** The stage of a step that is passed to `stageFragment`, which assigns the real one. */
export const unassignedStage = '';

/** Concatenates fragments: their stages run in the given order. */
export function inSequence(...parts: readonly PlanFragment[]): PlanFragment {
  return {stages: parts.flatMap(({stages}) => stages), steps: parts.flatMap(({steps}) => steps)};
}
