// Stages are inserted into the plan of `setup` at named points, and a point that is missing is an error.

import {expect, it} from 'vitest';
import {extendSetup, extensionPoints} from '../../src/actions/extension-points.ts';
import {type PlanFragment, stageFragment} from '../../src/actions/plan-fragment.ts';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {bareSnapshot, configOf, planOf} from './support/cluster.ts';
import {lifecyclePlans} from './support/sample-plans.ts';

const added = stageFragment('added', 'added', [
  {on: 'server1', title: 'added', operation: {kind: 'package', names: ['x']}},
]);
const stageIds = ({stages}: PlanFragment): readonly string[] => stages.map(({id}) => id);

function setupOf(config: ClusterConfig): PlanFragment {
  return planOf(planSetup({config, snapshot: bareSnapshot(config), input: allPhases, overrides: []}));
}

it('names only stages that `setup` really has', async () => {
  const plans = [lifecyclePlans['node add'](), await lifecyclePlans.adopt()];
  const anchors = Object.values(extensionPoints).flatMap((point) => point.flatMap(({stages}) => [...stages]));
  expect(anchors.filter((id) => !plans.flatMap(stageIds).includes(id))).toEqual([]);
});

it('inserts the stages directly before the point', () => {
  const config = configOf();
  const extended = extendSetup(setupOf(config), config, {beforeMunge: added});
  expect(stageIds(extended).join(' ')).toContain('slurm-ground added slurm-munge');
  expect(extended.steps).toContain(added.steps[0]);
});

it('throws if the service is enabled and its stage was renamed, even if a later anchor exists', () => {
  const config = configOf();
  const {stages, steps} = setupOf(config);
  const renamed = {steps, stages: stages.map((stage) => ({...stage, id: stage.id.replace('slurm-state', 'other')}))};
  expect(() => extendSetup(renamed, config, {beforeClientsStart: added})).toThrow(
    'cannot insert added: the plan has no stage slurm-state-stop or slurm-state',
  );
});

it('uses the next anchor, or the end of the plan, if the service is disabled', () => {
  const config = configOf(3, {}, Array(3).fill({slurm: false}));
  const setup = setupOf(config);
  expect(stageIds(extendSetup(setup, config, {beforeClientsStart: added})).join(' ')).toContain('added vip-files');
  expect(stageIds(extendSetup(setup, config, {beforeSlurmState: added})).at(-1)).toBe('added');
});
