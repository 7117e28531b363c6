// Step IDs and plan hashes depend on what a plan does, and never on its wording.

import {readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import {check, step} from '../../src/actions/step.ts';
import {withUniqueStepIds} from '../../src/actions/step-id.ts';
import {undoSteps} from '../../src/actions/undo.ts';
import {isRecord} from '../../src/base/core/json.ts';
import {Phrase} from '../../src/base/core/message.ts';
import type {Operation} from '../../src/base/core/operation.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import {isLarge, packPlan} from '../../src/base/core/plan-packing.ts';
import {parseAnyStored} from '../../src/base/text/stored.ts';
import {bareSnapshot, configOf, planOf} from './support/cluster.ts';
import {samplePlans} from './support/sample-plans.ts';

/** A deep copy in which every phrase, wherever it is, has another text. */
function reworded<T>(value: T): T {
  if (value instanceof Phrase) return new Phrase('reworded', '바뀐 문구') as T;
  if (Array.isArray(value)) return value.map(reworded) as T;
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, reworded(member)])) as T;
}

/** The plan as the step builder would have made it from those texts. */
function rebuiltWithOtherTexts(plan: Plan): Plan {
  const copy = reworded(plan);
  return withUniqueStepIds({...copy, steps: copy.steps.map(step)});
}

const idsOf = ({steps}: Plan): readonly string[] => steps.map(({id}) => id);

describe.each(Object.entries(samplePlans))('%s', (_, makePlan) => {
  it('has unique, short step IDs of the form stage/host/NAME, without secrets', async () => {
    const plan = await makePlan();
    expect(new Set(idsOf(plan)).size).toBe(plan.steps.length);
    for (const {id, stage, on} of plan.steps) {
      expect(id.split('/')).toEqual([stage, on, expect.stringMatching(/^[\w.@-]{1,72}(~\d+)?$/)]);
      expect(id).not.toMatch(/\bp-(admin|auth|slurm|redis)\b|in-the-safe/);
    }
  });

  it('keeps its step IDs and its hash when it is planned again or when all texts change', async () => {
    const plan = await makePlan();
    for (const other of [await makePlan(), rebuiltWithOtherTexts(plan)]) {
      expect(idsOf(other)).toEqual(idsOf(plan));
      expect(planHash(other)).toBe(planHash(plan));
    }
  });
});

describe('a packed plan', () => {
  const compute_nodes = Array.from({length: 200}, (_, n) => ({
    hostname: `n${n}`,
    ip_address: `10.1.0.${n + 1}`,
    cpus: 4,
    memory: 8000,
  }));
  const controllers = [1, 2, 3].map((n) => ({hostname: `server${n}`, ip_address: `10.0.0.10${n}`}));
  const config = configOf(3, {nodes: {controllers, compute_nodes}});
  const plan = planOf(planSetup({config, snapshot: bareSnapshot(config), input: allPhases, overrides: []}));

  it('keeps its hash and its number of models when all steps get the same title', () => {
    const other = rebuiltWithOtherTexts(plan);
    expect(isLarge(plan)).toBe(true);
    expect(planHash(other)).toBe(planHash(plan));
    expect(packPlan(other).packed?.models.length).toBe(packPlan(plan).packed?.models.length);
  });

  it('numbers a repeated ID, even if the two steps differ, and is otherwise left as it is', () => {
    const repeated = plan.steps.find(({on}) => on === 'n100') ?? expect.fail('no step on n100');
    const numbered = withUniqueStepIds({...plan, steps: [...plan.steps, {...repeated, timeoutMs: 1}]});
    expect(idsOf(numbered)).toEqual([...idsOf(plan), `${repeated.id}~2`]);
    expect(withUniqueStepIds(plan)).toBe(plan);
  });

  it('keeps its hash when every title names its host', () => {
    const steps = plan.steps.map((each) => ({...each, title: `on ${each.on}`}));
    expect(planHash({...plan, steps})).toBe(planHash(plan));
  });

  it('gets another hash when one step of one node changes, or two steps swap places', () => {
    const index = plan.steps.findIndex(({on}) => on === 'n100');
    const changed = plan.steps.map((each, at) => (at === index ? {...each, timeoutMs: 1} : each));
    const swapped = plan.steps.toSpliced(index, 2, ...plan.steps.slice(index, index + 2).toReversed());
    expect(new Set([plan.steps, changed, swapped].map((steps) => planHash({...plan, steps}))).size).toBe(3);
  });
});

describe('the name in a step ID', () => {
  const file = {kind: 'file', path: '/etc/hosts', mode: '0644', owner: 'root', group: 'root'} as const;
  const login = {kind: 'redis', port: 6379, look: {command: ['PING'], matches: 'PONG'}} as const;

  it.each<[string, Operation]>([
    ['write-etc-hosts', {...file, content: ['any content']}],
    ['enable-start-munge.service', {kind: 'unit', unit: 'munge.service', state: 'started', enabled: true}],
    ['run-hpcha-tidy-tmp', {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', 'rm "$1"', 'hpcha-tidy', '/tmp']}}],
    ['wait-galera-synced', {kind: 'verify', act: {via: 'exec', argv: ['true']}}],
    ['redis-6379-AUTH', {...login, commands: [['AUTH', {secret: 'redis.password'}]]}],
  ])('is %s', (name, operation) => {
    expect(step({stage: 's', on: 'a', title: 'any', operation, after: [check('galera-synced')]}).id).toBe(
      `s/a/${name}`,
    );
  });
});

it('undoes a step of a run log whose IDs were made from titles', () => {
  const journal = readFileSync(new URL('../compat/bilingual-journal.jsonl', import.meta.url), 'utf8');
  const {plan} = parseAnyStored(journal.split('\n')[0] ?? '') as {readonly plan: Plan};
  const undo: Operation = {kind: 'unit', unit: 'slurmd.service', state: 'started'};
  const [first = expect.fail('the sample has no step')] = plan.steps;
  const progress = {steps: {[first.id]: {state: 'changed'}}} as never;
  expect(undoSteps({...plan, steps: [{...first, undo}]}, progress)).toMatchObject([
    {id: `undo-${first.id}`, operation: undo},
  ]);
});
