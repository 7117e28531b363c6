// `test` prints one line per test, and never claims more than was tested.

import {expect, it} from 'vitest';
import {asFinding, type Finding} from '../../src/base/core/finding.ts';
import type {RunEvent, StepResult} from '../../src/base/core/run-event.ts';
import {foldRunEvent, noProgress, type RunProgress} from '../../src/base/core/run-progress.ts';
import {resultsOf, testsText} from '../../src/terminal/cli/test.ts';

const note = (code: string, test: string): Finding =>
  asFinding({code, level: 'info', where: 'cluster', params: {test}});

/** The events of a finished run with one step per test. */
function ended(results: Readonly<Record<string, StepResult>>, notes: readonly Finding[]): RunProgress {
  const steps = Object.keys(results).map((test) => {
    const operation = {kind: 'verify', act: {via: 'exec', argv: ['true']}} as const;
    return {
      id: test,
      stage: `test-${test}-prove`,
      on: 'server1',
      title: test,
      operation,
      before: [],
      after: [],
      timeoutMs: 1,
    };
  });
  const words = {action: 'test', title: 'test', danger: 'safe', target: 'lab', mayLose: ''} as const;
  const plan = {...words, stages: [], steps, notes, decidedBy: {}};
  const run = {runId: 'r1', cluster: 'lab', actor: {user: 'root', console: 'here'}, planHash: 'h', pid: 1};
  const events: readonly RunEvent[] = [
    {seq: 1, at: 1, type: 'run-started', ...run, plan},
    ...Object.entries(results).map(([step, result], index): RunEvent => {
      return {seq: index + 2, at: 2, type: 'step-finished', step, result, tookMs: 1};
    }),
  ];
  return events.reduce(foldRunEvent, noProgress);
}

const progress = ended({redis: 'unchanged', web: 'unchanged', slurm: 'unknown'}, [
  note('TestWebPartly', 'web'),
  note('TestNotEnabled', 'backup'),
]);

it('names the parts of a passed test that were not tested', () => {
  expect(resultsOf(progress)).toEqual([
    {test: 'redis', result: 'passed', steps: 1, note: null},
    {test: 'web', result: 'passed', steps: 1, note: 'TestWebPartly'},
    {test: 'slurm', result: 'unknown', steps: 1, note: null},
    {test: 'backup', result: 'not run', steps: 0, note: 'TestNotEnabled'},
  ]);
});

it('prints its notes in the selected language', () => {
  expect(testsText(progress, 'en')).toMatch(/✔ web {9}passed\n {2}The web test signs in as a temporary user/);
  expect(testsText(progress, 'ko')).toMatch(/✔ web {9}passed\n {2}web 테스트는 .*테스트하지 않습니다/);
  expect(testsText(progress, 'en')).toMatch(/- backup {6}not run\n {2}The backup test was skipped/);
});
