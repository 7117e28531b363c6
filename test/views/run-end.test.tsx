// The page of a run that did not come to its end: what is true now can be read on the smallest usual screen.

import {describe, expect, it} from 'vitest';
import type {RunEvent, StepResult} from '../../src/base/core/run-event.ts';
import {summarizeRun} from '../../src/engine/runner/run-account.ts';
import type {ConsoleEvent} from '../../src/terminal/state/console-event.ts';
import {type ConsoleState, topLayer} from '../../src/terminal/state/console-state.ts';
import {eventOfPress} from '../../src/views/key-event.ts';
import {makeStyle} from '../../src/views/kit/style.ts';
import {startOfTest} from '../state/builders/judgement.ts';
import {after, buildPlan, buildState} from '../state/builders/state.ts';
import {drawFrame} from './frame.tsx';
import {command} from './screens.ts';

const plan = buildPlan('safe', 40);
const saw = `exit 1: mkdir /data/brick: no space left on device\n${'a line of its output\n'.repeat(12)}`;
const counts = {changed: 1, unchanged: 0, failed: 2, unknown: 0, skipped: 37};
const bad = plan.steps.slice(1, 3).map((step) => ({step, result: 'failed' as const, saw}));
const results = new Map<string, StepResult>([['step-0', 'changed']]);
const account = summarizeRun(
  plan,
  {result: 'failed', counts, bad, results, stoppedBy: null},
  new Map([
    ['server1', []],
    ['server2', null],
    ['server3', ['mariadb.service', 'redis-server.service']],
  ]),
);

const told = (event: RunEvent): ConsoleEvent => ({type: 'run-event', runId: '7f3a', event});
const at = startOfTest;
const who = {user: 'root', console: 'c1'};
const begun: readonly ConsoleEvent[] = [
  command('runs'),
  command('open', ['run:7f3a']),
  told({type: 'run-started', at, seq: 0, runId: '7f3a', cluster: 'c', actor: who, planHash: 'x', plan, pid: 1}),
  ...bad.flatMap(({step, result}, index) => [
    told({type: 'step-started', at, seq: 2 * index + 1, step: step.id}),
    told({type: 'step-finished', at, seq: 2 * index + 2, step: step.id, result, tookMs: 9, saw}),
  ]),
];
const ended = (more: object): ConsoleEvent =>
  told({type: 'run-finished', at, seq: 99, result: 'failed', counts, tookMs: 20, ...more});

const small = (events: readonly ConsoleEvent[]): ConsoleState => buildState({columns: 80, rows: 24, events});
const textOf = (state: ConsoleState): string => drawFrame(state).lines.join('\n');
const press = (state: ConsoleState, text: string): ConsoleState => {
  const style = makeStyle({theme: 'dark', glyphs: 'unicode', language: 'en'});
  const event = eventOfPress(state, {name: text, text, alone: true}, style, at);
  return event === null ? state : after(state, [event]);
};

describe('a run that failed', () => {
  it('first shows what failed, and the current state', () => {
    const shown = textOf(small([...begun, ended({account})]));
    expect(shown).toMatch(/server2: write galera.cnf part 1\n +exit 1: mkdir/);
    expect(shown).toMatch(/server2 does not respond, so its state is unknown/);
    expect(shown).toMatch(/server3: restart pending/);
    expect(shown).toMatch(/nothing was rolled back/);
    expect(shown.match(/no space left/g)).toHaveLength(2);
  });

  it('says where that stands to whoever was reading its steps, and opens a step that failed', () => {
    const reading = small([...begun, command('bottom', ['step:step-0', 'step:step-39']), ended({account})]);
    expect(textOf(reading)).toMatch(/press g to see the failed steps and the current state/);
    const top = press(reading, 'g');
    expect(textOf(top)).toMatch(/nothing was rolled back/);
    expect(topLayer(after(top, [command('open', ['bad:step-1'])]))).toMatchObject({kind: 'step', step: 'step-1'});
  });

  it('shows why it did not start', () => {
    const stop = {code: 'locked', what: 'the cluster is locked by kim@c2', hint: 'wait for its end'};
    expect(textOf(small([...begun.slice(0, 3), ended({stop})]))).toMatch(/locked by kim@c2\n +do: wait for its end/);
  });
});
