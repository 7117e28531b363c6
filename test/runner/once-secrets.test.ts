// One-time passwords are generated only for plans that refer to them, and shown only if the run applied them.

import {describe, expect, it} from 'vitest';
import {planResetPassword} from '../../src/actions/web/reset-web-password.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import type {RunEvent, StepResult} from '../../src/base/core/run-event.ts';
import {foldRunEvent, noProgress, type RunProgress} from '../../src/base/core/run-progress.ts';
import {Secret} from '../../src/base/core/secret.ts';
import {generateOneTimeSecrets} from '../../src/engine/runner/one-time-secrets.ts';
import {firstPasswordText} from '../../src/terminal/cli/run/first-password.ts';
import {bareSnapshot, configOf, planOf, seen, unit, withReadings} from '../actions/support/cluster.ts';

const config = configOf();
const web = {
  services: {},
  proxy: {unit: unit('nginx.service', 'active'), http: 200, latencyMs: 1, error: null},
  certificate: null,
};
const snapshot = withReadings(bareSnapshot(config), 'web', {server2: seen(web)});

function resetPlan(user = 'kim'): Plan {
  return planOf(planResetPassword({snapshot, config, input: {user}, overrides: []}));
}

function withSecret(name: string): Plan {
  const plan = resetPlan();
  const steps = plan.steps.map((step) =>
    step.operation.kind === 'exec' ? {...step, operation: {...step.operation, stdin: [{secret: name}]}} : step,
  );
  return {...plan, steps};
}

/** That plan's run, with its only step ended so. */
function runOf(plan: Plan, result: StepResult): RunProgress {
  const run = {runId: 'r1', cluster: 'lab', actor: {user: 'root', console: 'here'}, planHash: 'h', pid: 1};
  const events: readonly RunEvent[] = [
    {seq: 1, at: 1, type: 'run-started', ...run, plan},
    {seq: 2, at: 2, type: 'step-finished', step: plan.steps[0]?.id ?? '', result, tookMs: 1},
  ];
  return events.reduce(foldRunEvent, noProgress);
}

describe('one-time secrets', () => {
  it('are made for those that the plan refers to, and only those', () => {
    expect([...generateOneTimeSecrets(resetPlan()).keys()]).toEqual(['once.web_password']);
    expect([...generateOneTimeSecrets(withSecret('once.web_administrator')).keys()]).toEqual([
      'once.web_administrator',
    ]);
    expect(generateOneTimeSecrets(withSecret('redis.password')).size).toBe(0);
  });

  it('are four random groups of unambiguous characters', () => {
    const made = Array.from(
      {length: 200},
      () => generateOneTimeSecrets(resetPlan()).get('once.web_password')?.reveal() ?? '',
    );
    for (const password of made) {
      expect(password).toMatch(/^[a-zA-Z2-9]{5}(-[a-zA-Z2-9]{5}){3}$/);
      expect(password).not.toMatch(/[lIO01]/);
    }
    expect(new Set(made).size).toBe(200);
  });

  it('print as dots when they are serialised', () => {
    expect(JSON.stringify([...generateOneTimeSecrets(resetPlan()).values()])).toBe('["•••"]');
  });
});

describe('showing the password', () => {
  const once = new Map([['once.web_password', new Secret('aaaaa-bbbbb-ccccc-ddddd')]]);

  it('names the user and the password once, in either language, when the run has written it', () => {
    const progress = runOf(resetPlan('kim'), 'changed');
    expect(firstPasswordText(progress, once, 'en')).toBe(
      '\nThis one-time password must be changed at the next sign-in. It is not stored and is shown only once:\n' +
        '    name      kim\n    password  aaaaa-bbbbb-ccccc-ddddd\n',
    );
    expect(firstPasswordText(progress, once, 'ko')).toMatch(/한 번만 표시됩니다:\n {4}name {6}kim\n/);
  });

  it('calls the first administrator admin, whatever the run was about', () => {
    const first = new Map([['once.web_administrator', new Secret('x')]]);
    const text = firstPasswordText(runOf(withSecret('once.web_administrator'), 'changed'), first, 'en');
    expect(text).toMatch(/first portal administrator[\s\S]*name {6}admin\n {4}password {2}x\n$/);
  });

  it.each(['unchanged', 'failed', 'skipped'] as const)('says nothing where the step is %s', (result) => {
    expect(firstPasswordText(runOf(resetPlan(), result), once, 'en')).toBe('');
  });

  it('shows it with a warning if the outcome of the step is unknown', () => {
    const text = firstPasswordText(runOf(resetPlan(), 'unknown'), once, 'en');
    expect(text).toMatch(/The outcome of that step is unknown[\s\S]*aaaaa-bbbbb/);
  });

  it('says nothing of a password that this process does not know', () => {
    expect(firstPasswordText(runOf(resetPlan(), 'changed'), new Map(), 'en')).toBe('');
  });
});
