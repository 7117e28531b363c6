// A plan fragment is a list of stages with their steps. Actions build their plans by concatenating fragments.

import {hostsAtOnce} from '../core/many.ts';
import type {Text} from '../core/message.ts';
import type {Plan, Stage} from '../core/plan.ts';
import type {StepSpec} from './step.ts';
import {step} from './step.ts';

export {act, everyTime} from './command-operations.ts'; // FORWARD
export {objection} from './common-findings.ts'; // FORWARD
export {hostnames} from './hostnames.ts'; // FORWARD

export {once} from './progress-markers.ts'; // FORWARD

export type Part = Pick<Plan, 'stages' | 'steps'>;

/** A fragment of one stage, or an empty fragment if there are no steps. The steps are reassigned to this stage. */
export function part(
  id: string,
  title: Text,
  steps: readonly Omit<StepSpec, 'stage'>[],
  more: Partial<Stage> = {},
): Part {
  return {
    stages: steps.length === 0 ? [] : [{id, title, mode: 'parallel', atOnce: hostsAtOnce, ...more}],
    steps: steps.map((each) => step({...each, stage: id})),
  };
}

export const noStages: Part = {stages: [], steps: []};

/** The stage of a step that is passed to `stageFragment`, which assigns the real one. */
export const unassignedStage = '';

/** Concatenates fragments: their stages run in the given order. */
export function inOrder(...parts: readonly Part[]): Part {
  return {stages: parts.flatMap(({stages}) => stages), steps: parts.flatMap(({steps}) => steps)};
}
