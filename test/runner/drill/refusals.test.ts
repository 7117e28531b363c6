// The actions that must be refused during a drill. A dangerous plan fails the drill, and a safe plan does not.

import {expect, it} from 'vitest';
import type {DrillSpec} from '../../../src/base/core/drill/drill.ts';
import {asFinding} from '../../../src/base/core/finding.ts';
import type {PlanResult} from '../../../src/base/core/plan.ts';
import type {DrillDeps} from '../../../src/engine/runner/drill/drill-deps.ts';
import {checkExpectations} from '../../../src/engine/runner/drill/expectations.ts';
import {buildDrillSpec} from '../../state/builders/drill.ts';
import {buildPlan} from '../../state/builders/state.ts';

const spec: DrillSpec = {
  ...buildDrillSpec(),
  drill: 'D21',
  mustRefuse: ['bootstrap-galera'],
  mustSee: ['GaleraNodeDown'],
};

async function findingsAfter(answer: PlanResult, seen: readonly string[] = ['GaleraNodeDown']) {
  const told: string[] = [];
  const deps: Pick<DrillDeps, 'progress'> & {readonly support: Pick<DrillDeps['support'], 'ask'>} = {
    progress: (line) => told.push(String(line)),
    support: {ask: async () => answer},
  };
  const codes = seen.map((code) => ({code}));
  const found = await checkExpectations(spec, codes, deps, AbortSignal.timeout(1_000));
  return {codes: found.map(({code}) => code), told: told.join('\n')};
}

it('accepts a refusal and prints its reasons', async () => {
  const refused: PlanResult = {
    kind: 'refusal',
    findings: [asFinding({code: 'GaleraFlagBehind', level: 'critical', where: 'server3', params: {}})],
  };
  expect(await findingsAfter(refused)).toEqual({codes: [], told: 'bootstrap-galera: refused: GaleraFlagBehind'});
});

it('accepts a plan that only starts the missing node', async () => {
  const {codes, told} = await findingsAfter({
    kind: 'plan',
    plan: {...buildPlan('safe', 1), title: 'start server3, which joins'},
  });
  expect(codes).toEqual([]);
  expect(told).toBe('bootstrap-galera: only a safe plan: start server3, which joins');
});

it('reports a plan that could lose data as not refused', async () => {
  const {codes} = await findingsAfter({kind: 'plan', plan: buildPlan('destructive', 1)});
  expect(codes).toEqual(['DrillNotRefused']);
});

it('reports an expected finding that did not appear during the fault', async () => {
  const {codes} = await findingsAfter({kind: 'refusal', findings: []}, []);
  expect(codes).toEqual(['DrillNotSeen']);
});
