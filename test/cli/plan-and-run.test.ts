// A changing command prints one result, never prompts without showing the plan, and exits with 0 only on success.

import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it} from 'vitest';
import type {Plan, PlanResult} from '../../src/base/core/plan.ts';
import type {RunEvent} from '../../src/base/core/run-event.ts';
import {emptySnapshot} from '../../src/base/core/snapshot.ts';
import {makeRunDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {writeMeta} from '../../src/engine/runner/record/run-meta.ts';
import {attachRun} from '../../src/terminal/cli/run/follow-run.ts';
import type {Invocation} from '../../src/terminal/cli/run/invocation.ts';
import {planInSession, runPlan} from '../../src/terminal/cli/run/plan-and-run.ts';
import type {Session} from '../../src/terminal/cli/run/session.ts';
import {printPendingPackages} from '../../src/terminal/cli/upgrade-preview.ts';
import {configOf, withReadings} from '../actions/support/cluster.ts';
import {type FakeIo, fakeIo} from './fake-io.ts';

const plan: Plan = {
  action: 'bootstrap-galera',
  title: 'bootstrap test from server1 at 9',
  danger: 'destructive',
  target: 'test',
  stages: [],
  steps: [],
  mayLose: 'Commits after 9 that only server3 may hold.',
  notes: [],
  decidedBy: {},
};
const evidence: PlanResult = {kind: 'needs-evidence', plan, why: 'how far server1 came is not known'};

function invocation(json: boolean, yes: boolean): Invocation {
  const options = {config: [], json, color: false, verbose: false, watch: false, operate: false, lang: 'en'} as const;
  const request = {action: 'bootstrap-galera', input: {}, overrides: []};
  return {request, options: {...options, config: []}, flags: {dryRun: false, yes, overrides: []}, rolling: false};
}

/** Returns the results in order, and then repeats the last one. */
function sessionOf(io: FakeIo, ...answers: readonly PlanResult[]): Session {
  const left = [...answers];
  const answer = (): PlanResult => (left.length > 1 ? left.shift() : left[0]) ?? evidence;
  const transport = {
    connection: () => {
      throw new Error('nobody is asked');
    },
    close: async () => undefined,
  };
  return {
    io,
    transport,
    loaded: {path: 'c.yaml', config: configOf(3), secrets: new Map(), warnings: [], setupWarnings: []},
    answers: new Map(),
    plan: async () => ({answer: answer(), snapshot: emptySnapshot('test', 0), holders: []}),
  };
}

describe('evidence that an action asks for', () => {
  it.each([true, false])('never gives exit code 0 without a final plan, json %s', async (json) => {
    const io = fakeIo();
    let runs = 0;
    const run = async () => {
      runs += 1;
      return 0;
    };
    expect(await planInSession(sessionOf(io, evidence), invocation(json, true), run)).toBe(3);
    expect(runs).toBe(4);
    if (json) expect(JSON.parse(io.out())).toMatchObject({result: 'unknown', why: 'how far server1 came is not known'});
    else expect(io.err()).toContain('no plan could be made after collecting evidence 4 times');
  });

  it('is followed by the final plan, which decides the exit code', async () => {
    const session = sessionOf(fakeIo(), evidence, evidence, {kind: 'plan', plan});
    expect(await planInSession(session, invocation(true, true), async (_, {kind}) => (kind === 'plan' ? 1 : 0))).toBe(
      1,
    );
  });
});

it('the next part of an operation runs with the first plan that is not refused', async () => {
  const finding = {code: 'ControllerUnseen', level: 'critical', where: 'server1', params: {why: 'no response'}};
  const parts = [
    {kind: 'plan', plan: {...plan, continues: true}},
    {kind: 'plan', plan},
  ];
  const session = sessionOf(fakeIo(), ...parts, {kind: 'refusal', findings: [finding]});
  expect(await planInSession(session, invocation(false, true), async () => 0)).toBe(0);
});

it.each([
  {what: 'a later part is planned again', exitCodes: [0, 77, 77, 0, 77, 0]},
  {what: 'a later part is given up after five runs', exitCodes: [0, 77, 77, 77, 77, 77]},
  {what: 'the first part needs a new confirmation', exitCodes: [77]},
])('if the Runner finds that the cluster has changed, $what', async ({exitCodes}) => {
  const part = {kind: 'plan', plan: {...plan, continues: true}};
  const session = sessionOf(fakeIo(), part, part, part, part, {kind: 'plan', plan});
  const left = [...exitCodes];
  expect(await planInSession(session, invocation(false, true), async () => left.shift())).toBe(exitCodes.at(-1));
  expect(left).toEqual([]);
});

it('the preview of an upgrade prints the packages of the hosts before the plan', async () => {
  const io = fakeIo();
  const flags = {dryRun: true, yes: false, overrides: []};
  const preview = {...invocation(false, false), flags, planned: printPendingPackages};
  const inspector = {inspect: async () => ({exitCode: 0, stdout: 'Conf libc6 (2.36-9 Debian)\n', stderr: ''})};
  const session = {...sessionOf(io, {kind: 'plan', plan}), transport: {connection: () => ({inspector})}};
  await planInSession(session, preview, runPlan);
  expect(io.out()).toMatch(/^packages to upgrade.*server\[1-3\].*: libc6 2\.36-9.*bootstrap test from server1/s);
});

describe('the confirmation prompt', () => {
  it.each([true, false])('is preceded by the plan, json %s', async (json) => {
    const io = fakeIo({stdinIsTty: true, answers: ['power failure', 'no']});
    const asked = planInSession(sessionOf(io, {kind: 'plan', plan}), invocation(json, false), runPlan);
    await expect(asked).rejects.toThrow('the name does not match test; nothing was changed');
    expect(io.err()).toContain('Commits after 9 that only server3 may hold.');
    expect(io.out()).toBe('');
  });
});

describe('the run of a prelude, as JSON', () => {
  it.each([
    ['done', '', 0],
    ['failed', '"result":"failed"', 1],
  ] as const)('that is %s says %j', async (result, said, exitCode) => {
    const home = await mkdtemp(join(tmpdir(), 'hpcha-prelude-'));
    try {
      const io = fakeIo({env: {XDG_STATE_HOME: home}});
      await writeRun(join(home, 'hpcha'), result);
      const options = {json: true, verbose: false, language: 'en', cancelOnInterrupt: false} as const;
      expect(await attachRun(io, 'aaaa', {...options, prelude: true})).toBe(exitCode);
      expect(io.out()).toContain(said);
      expect(io.out() === '').toBe(said === '');
      await attachRun(io, 'aaaa', options);
      expect(io.out()).toContain(`"result":"${result}"`);
    } finally {
      await rm(home, {recursive: true, force: true});
    }
  });
});

async function writeRun(state: string, result: 'done' | 'failed'): Promise<void> {
  const directory = await makeRunDirectory(state, 'aaaa');
  const meta = {cluster: 'c', action: 'setup', title: 't', user: 'alice', console: 'admin', planHash: 'h'};
  await writeMeta(state, {runId: 'aaaa', startedAt: 1, pid: 1, pidStart: '', ...meta});
  const counts = {changed: 0, unchanged: 0, failed: 0, unknown: 0, skipped: 0};
  const end: RunEvent = {type: 'run-finished', at: 9, seq: 9, result, tookMs: 1, counts};
  await writeFile(join(directory, 'journal.jsonl'), `${JSON.stringify(end)}\n`);
}

describe('a refusal that concerns only a host whose login failed', () => {
  async function refuse(finding, {json = false, cause = 'unreachable'} = {}) {
    const io = fakeIo();
    const findings = [{level: 'critical', where: 'server3', params: {why: 'no route'}, ...finding}];
    const reach = {server3: {kind: 'lost', at: 0, error: {code: cause, what: 'no route'}}};
    const snapshot = withReadings(emptySnapshot('test', 0), 'reach', reach);
    const session = {
      ...sessionOf(io),
      plan: async () => ({answer: {kind: 'refusal', findings}, snapshot, holders: []}),
    };
    await expect(planInSession(session, invocation(json, true), runPlan)).rejects.toMatchObject({code: cause});
    return io.out() + io.err();
  }

  it.each([
    [{code: 'ControllerUnseen', overridable: true}, '--override ControllerUnseen:server3'],
    [{code: 'PowerNoShutdown'}, 'power off server3 --force'],
    [{code: 'MembersStillAlive'}, 'ss -K'],
  ])('says how to proceed without the host: %j', async (finding, words) => {
    expect(await refuse(finding)).toContain(words);
  });

  it('leaves the connection error as the only JSON result', async () => {
    expect(await refuse({code: 'ControllerUnseen'}, {json: true})).toBe('');
  });

  it('does not suggest giving up a host that only rejects our key', async () => {
    expect(await refuse({code: 'ControllerUnseen', overridable: true}, {cause: 'auth'})).toBe('');
  });
});
