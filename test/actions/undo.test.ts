// `undo` reverses, last first, only the steps that changed something and have an undo operation. It refuses a run in
// progress.

import {describe, expect, it} from 'vitest';
import {planUndo} from '../../src/actions/undo.ts';
import type {Operation} from '../../src/base/core/operation.ts';
import type {Plan, PlanResult, Step} from '../../src/base/core/plan.ts';
import type {RunEvent, StepResult} from '../../src/base/core/run-event.ts';
import {foldRunEvent, noProgress, type RunProgress} from '../../src/base/core/run-progress.ts';
import {emptySnapshot} from '../../src/base/core/snapshot.ts';
import {buildPlan} from '../state/builders/state.ts';
import {configOf} from './support/cluster.ts';

const back: Operation = {kind: 'line', path: '/etc/x', match: '^x', line: 'x 0', append: false};

function planWithUndo(): Plan {
  const plan = buildPlan('disruptive', 6);
  return {...plan, steps: plan.steps.map((step, index): Step => (index % 2 === 0 ? {...step, undo: back} : step))};
}

function progressOf(plan: Plan, results: readonly StepResult[], ended = true, cluster = 'test'): RunProgress {
  const at = 1;
  const counts = {changed: 0, unchanged: 0, failed: 0, unknown: 0, skipped: 0};
  const events: readonly RunEvent[] = [
    {
      type: 'run-started',
      at,
      seq: 0,
      runId: '7f3a',
      cluster,
      actor: {user: 'root', console: 'c1'},
      planHash: 'x',
      plan,
      pid: 1,
    },
    ...results.map(
      (result, index): RunEvent => ({
        type: 'step-finished',
        at,
        seq: index + 1,
        step: `step-${index}`,
        result,
        tookMs: 1,
      }),
    ),
    ...(ended ? [{type: 'run-finished', at, seq: 99, result: 'done', counts, tookMs: 1} as const] : []),
  ];
  return events.reduce(foldRunEvent, noProgress);
}

function undo(progress: RunProgress | undefined, runIsOver = false): PlanResult {
  const cluster = configOf();
  const snapshot = emptySnapshot(cluster.cluster.name, 0);
  return planUndo({snapshot, config: cluster, input: {run: '7f3a'}, overrides: [], runIsOver}, progress);
}

describe('undo', () => {
  it('reverses only changed steps that have an undo operation, last first', () => {
    const progress = progressOf(planWithUndo(), ['changed', 'changed', 'unchanged', 'changed', 'changed', 'changed']);
    const result = undo(progress);
    if (result.kind !== 'plan') throw new Error(result.kind);
    expect(result.plan.steps.map(({id}) => id)).toEqual(['undo-step-4', 'undo-step-0']);
    expect(result.plan.steps.every(({operation}) => operation === back)).toBe(true);
    expect(result.plan.stages.map(({id}) => id)).toEqual(['restart', 'config']);
    expect(result.plan).toMatchObject({danger: 'disruptive', target: 'server2'});
  });

  it('includes the running step of a run whose Runner died', () => {
    const cut = progressOf(planWithUndo(), ['changed', 'changed'], false);
    const progress = foldRunEvent(cut, {type: 'step-started', at: 1, seq: 9, step: 'step-2'});
    const result = undo(progress, true);
    if (result.kind !== 'plan') throw new Error(result.kind);
    expect(result.plan.steps.map(({id}) => id)).toEqual(['undo-step-2', 'undo-step-0']);
  });

  it('refuses a run of another cluster with the same host names', () => {
    const result = undo(progressOf(planWithUndo(), ['changed'], true, 'other'));
    expect(result).toMatchObject({
      kind: 'refusal',
      findings: [{code: 'UndoRunElsewhere', params: {run: '7f3a', cluster: 'other', here: 'test'}}],
    });
  });

  it('refuses a run that is in progress, unknown, or has nothing to undo', () => {
    const plan = planWithUndo();
    const codes = [progressOf(plan, ['changed'], false), undefined, progressOf(plan, ['unchanged', 'changed'])].map(
      (progress) => {
        const result = undo(progress);
        return result.kind === 'refusal' ? result.findings[0]?.code : result.kind;
      },
    );
    expect(codes).toEqual(['UndoRunGoesOn', 'UndoRunUnknown', 'UndoNothing']);
  });
});
