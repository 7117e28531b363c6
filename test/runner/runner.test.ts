// A run from lock to release: only one at a time, only the confirmed plan, and no secrets in the run log.

import {mkdtemp, readFile, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it, vi} from 'vitest';
import type {DrillSpec} from '../../src/base/core/drill/drill.ts';
import {HpchaError} from '../../src/base/core/error.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import type {RunEvent, RunEventOf} from '../../src/base/core/run-event.ts';
import type {DrillSupport} from '../../src/engine/runner/drill/drill-deps.ts';
import {requestCancel} from '../../src/engine/runner/record/cancel-request.ts';
import {makeRunDirectory, runDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {readMeta, runState} from '../../src/engine/runner/record/run-meta.ts';
import type {RunnerDeps} from '../../src/engine/runner/run-request.ts';
import {runRunner} from '../../src/engine/runner/runner.ts';
import {buildDrillSpec} from '../state/builders/drill.ts';
import {labConfig} from '../support/lab-config.ts';
import {FakeCluster, file, never, plan, stage, step} from './fake-cluster.ts';
import type {FakeHost} from './fake-host.ts';

let state: string;
const names = ['a', 'b', 'c'];

beforeEach(async () => {
  state = await mkdtemp(join(tmpdir(), 'hpcha-run-'));
});

afterEach(async () => {
  await rm(state, {recursive: true, force: true});
});

function onePlan(): Plan {
  return plan(
    [stage('s', 'parallel', {phase: 3})],
    names.map((on) => step(`conf.${on}`, on, file('/etc/x.conf', 'x\n'))),
  );
}

async function run(
  cluster: FakeCluster,
  wanted: Plan,
  more: Partial<Pick<RunnerDeps, 'replan' | 'drill'>> & {readonly id?: string; readonly signal?: AbortSignal} = {},
) {
  const runId = more.id ?? 'abc123';
  await makeRunDirectory(state, runId);
  const result = await runRunner(
    {
      ...{runId, state, cluster: 'test', plan: wanted, planHash: planHash(wanted), reason: 'because'},
      actor: {user: 'alice', console: 'admin'},
    },
    {
      transport: {connection: (host) => cluster.host(host).connection(), close: async () => undefined},
      checks: cluster.checks,
      secrets: cluster.secrets,
      clock: cluster.clock,
      controllers: names,
      replan: more.replan ?? (async () => ({kind: 'plan', plan: wanted})),
      ...(more.drill === undefined ? {} : {drill: more.drill}),
    },
    more.signal ?? never,
  );
  const text = await readFile(join(runDirectory(state, runId), 'journal.jsonl'), 'utf8');
  const events = text
    .trimEnd()
    .split('\n')
    .map((line): RunEvent => JSON.parse(line));
  const end = events.findLast((event): event is RunEventOf<'run-finished'> => event.type === 'run-finished');
  return {result, events, text, end};
}

describe('a run', () => {
  it('locks every controller, executes the plan, releases the lock and finishes its log', async () => {
    const cluster = new FakeCluster(...names);
    const {result, events, end} = await run(cluster, onePlan());
    expect(result).toBe('done');
    expect(end?.counts).toMatchObject({changed: 3, failed: 0});
    const types = events.map((event) => event.type).filter((type) => !type.startsWith('step') && type !== 'heartbeat');
    expect(types).toEqual([
      ...['run-started', 'lock-acquired', 'stage-started', 'stage-finished', 'lock-released', 'run-finished'],
    ]);
    for (const host of cluster.hosts.values()) expect([host.lock, host.epoch]).toEqual([null, 1]);
    const meta = await readMeta(state, 'abc123');
    expect(meta === null ? null : await runState(meta)).toBe('ended');
  });

  it('raises the epoch above the highest that any controller has seen', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('b').epoch = 41;
    const {events} = await run(cluster, onePlan());
    expect(events.find((event) => event.type === 'lock-acquired')).toMatchObject({epoch: 42, controllers: names});
    expect(names.map((name) => cluster.host(name).epoch)).toEqual([42, 42, 42]);
  });

  it('copies the log of each phase to every controller', async () => {
    const cluster = new FakeCluster(...names);
    await run(cluster, onePlan());
    for (const name of names) {
      expect(cluster.host(name).writes).toContain('hpcha-log /var/log/multihead_cluster phase3_redis.log');
      expect(cluster.host(name).stdins.join('\n')).toMatch(/a changed do conf\.a/);
    }
  });

  const noted = (events: readonly RunEvent[]) =>
    events.flatMap((event) => (event.type === 'note' ? [event.finding] : []));

  it('notes a controller that cannot store the phase log, and still succeeds', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('b').beforeWrite = (label) => {
      if (label.startsWith('hpcha-log ')) throw new HpchaError({code: 'unreachable', where: 'b', what: 'lost'});
    };
    const {result, events} = await run(cluster, onePlan());
    expect(result).toBe('done');
    expect(noted(events)).toEqual([
      {code: 'PhaseLogNotCopied', level: 'info', where: 'b', params: {log: 'phase3_redis.log'}},
    ]);
    expect(noted((await run(new FakeCluster(...names), onePlan(), {id: 'fed123'})).events)).toEqual([]);
  });

  it('warns about a controller that cannot store the audit entry, and still succeeds', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('c').beforeWrite = (label) => {
      if (label.startsWith('hpcha-audit ')) throw new HpchaError({code: 'timeout', where: 'c', what: 'the disk hangs'});
    };
    const {result, events} = await run(cluster, onePlan());
    expect(result).toBe('done');
    expect(noted(events)).toEqual([{code: 'AuditNotWritten', level: 'warning', where: 'cluster', params: {copy: 'c'}}]);
  });

  it('warns if the console cannot store the audit entry', async () => {
    await writeFile(join(state, 'audit'), 'a file where the folder should be');
    const {result, events} = await run(new FakeCluster(...names), onePlan());
    expect(result).toBe('done');
    expect(noted(events)).toMatchObject([{code: 'AuditNotWritten', level: 'warning', where: 'cluster'}]);
    expect(noted(events)[0]?.params['copy']?.toString()).toMatch(/^the console/);
  });
});

describe('the lock', () => {
  const held = {
    ...{opId: 'fff000', epoch: 7, action: 'bootstrap-galera', title: 't', operator: 'bob@desk', consoleHost: 'desk'},
    ...{startedAt: '2026-01-01T00:00:00.000Z', planHash: 'h', pid: 1, reason: 'power cut'},
  };

  it('refuses a second run and names the holder, its action, its start and its reason', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('a').lock = {id: held.opId, json: JSON.stringify(held)};
    const {result, end} = await run(cluster, onePlan());
    expect(result).toBe('failed');
    expect(end?.stop?.code).toBe('locked');
    expect(end?.stop?.what?.toString()).toMatch(/bob@desk: bootstrap-galera, run fff000.*2 min 13 s.*power cut/);
    expect(names.flatMap((name) => [...cluster.host(name).files.keys()])).toEqual([]);
  });

  it('is released again if another run holds it on a later controller', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('c').lock = {id: held.opId, json: JSON.stringify(held)};
    await run(cluster, onePlan());
    expect(names.map((name) => cluster.host(name).lock?.id ?? null)).toEqual([null, null, 'fff000']);
  });

  it('is requested from the first controller alone, and then from the others together', async () => {
    const cluster = new FakeCluster(...names);
    const requests = [];
    const lastAsked = Promise.withResolvers();
    for (const name of names) {
      cluster.host(name).beforeWrite = async (label) => {
        if (label !== 'hpcha-lock abc123') return;
        requests.push({name, firstIsLocked: cluster.host('a').lock !== null});
        if (name === 'b') await lastAsked.promise;
        if (name === 'c') lastAsked.resolve();
      };
    }
    expect((await run(cluster, onePlan())).result).toBe('done');
    expect(requests).toEqual(names.map((name) => ({name, firstIsLocked: name !== 'a'})));
  });

  it('is not requested from the others if the first controller that responds is locked', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('a').reachable = false;
    cluster.host('b').lock = {id: held.opId, json: JSON.stringify(held)};
    expect((await run(cluster, onePlan())).end?.stop?.code).toBe('locked');
    expect(cluster.host('c').writes).not.toContain('hpcha-lock abc123');
  });

  it('is refused where a controller that the plan changes cannot be reached', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('b').reachable = false;
    const {end} = await run(cluster, onePlan());
    expect(end?.stop).toMatchObject({code: 'unreachable'});
    expect(end?.stop?.what?.toString()).toContain('b:');
    expect(cluster.host('a').lock).toBeNull();
  });

  it('needs only a majority if the plan does not change the missing controller', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('c').reachable = false;
    const small = plan([stage('s')], [step('x', 'a', file('/x', 'x'))]);
    const {result, events} = await run(cluster, small);
    expect(result).toBe('done');
    expect(events.find((event) => event.type === 'lock-acquired')).toMatchObject({controllers: ['a', 'b']});
  });

  /** Carries out what touches only a, while c does that to whoever asks it for the lock. */
  async function withTrouble(trouble: (c: FakeHost) => void) {
    const cluster = new FakeCluster(...names);
    trouble(cluster.host('c'));
    const small = plan([stage('s')], [step('x', 'a', file('/x', 'x'))]);
    const done = await run(cluster, small);
    return {...done, locks: names.map((name) => cluster.host(name).lock)};
  }

  it('is also released on a controller whose response was lost', async () => {
    const {result, locks} = await withTrouble((c) => {
      c.afterWrite = (label) => {
        if (label === 'hpcha-lock abc123') throw new HpchaError({code: 'timeout', where: 'c', what: 'no answer'});
      };
    });
    expect(result).toBe('done');
    expect(locks).toEqual([null, null, null]);
  });

  it('is released if the run is stopped during the acquisition', async () => {
    const {result, locks} = await withTrouble((c) => {
      c.afterWrite = (label) => {
        if (label === 'hpcha-lock abc123') throw new HpchaError({code: 'cancelled', where: 'c', what: 'terminated'});
      };
    });
    expect(result).toBe('failed');
    expect(locks).toEqual([null, null, null]);
  });

  it('does not need a controller with a failing disk if the plan does not change it', async () => {
    for (const asked of ['hpcha-lock abc123', 'hpcha-lock-commit abc123 1']) {
      const {result, locks, events} = await withTrouble((c) => {
        c.beforeWrite = (label) => {
          if (label === asked) throw new HpchaError({code: 'command', where: 'c', what: 'Read-only file system'});
        };
      });
      expect(result).toBe('done');
      expect(locks).toEqual([null, null, null]);
      expect(events.find((event) => event.type === 'lock-acquired')).toMatchObject({controllers: ['a', 'b']});
      await rm(runDirectory(state, 'abc123'), {recursive: true});
    }
  });

  it('stops the run before its next step if another run has taken it', async () => {
    const cluster = new FakeCluster(...names);
    const a = cluster.host('a');
    a.beforeWrite = async (label) => {
      if (label !== 'write /1') return;
      for (const name of names) cluster.host(name).lock = {id: 'other', json: '{}'};
      // Long enough for the next sign of life.
      for (let turn = 0; turn < 200; turn += 1) await cluster.clock.sleep(100);
    };
    const two = plan([stage('s')], [step('1', 'a', file('/1', 'x')), step('2', 'a', file('/2', 'x'))]);
    const {result, end} = await run(cluster, two);
    expect(result).toBe('failed');
    expect(end?.stop).toMatchObject({code: 'locked'});
    expect(a.files.has('/2')).toBe(false);
  });

  /** While the first step is waited for, the console hears nothing of any controller for a minute; `meanwhile` is done there. */
  function cutOff(cluster: FakeCluster, meanwhile: (name: string) => void): void {
    let from = 0;
    cluster.check('synced', () => {
      from ||= cluster.clock.time;
      const cut = cluster.clock.time - from < 60_000;
      for (const name of names) {
        if (!cut && !cluster.host(name).reachable) meanwhile(name);
        cluster.host(name).reachable = !cut;
      }
      return cut ? 'unknown' : 'yes';
    });
  }
  const waits = step('1', 'a', file('/1', 'x'), {after: [{name: 'synced', args: {}}], timeoutMs: 900_000});

  it('skips the next step and the cleanup if another run took it while the console was cut off', async () => {
    const cluster = new FakeCluster(...names);
    cutOff(cluster, (name) => {
      cluster.host(name).lock = {id: 'other', json: '{}'};
    });
    const steps = [waits, step('2', 'b', file('/2', 'x')), {...step('3', 'b', file('/3', 'x')), stage: 'back'}];
    const stages = [stage('s', 'rolling'), stage('back', 'parallel', {when: 'always'})];
    const {result, end} = await run(cluster, plan(stages, steps));
    expect(result).toBe('failed');
    expect(end?.stop?.what?.toString()).toContain('another operation has taken the lock');
    expect([...cluster.host('b').files.keys()]).toEqual([]);
  });

  it('lets the run continue if it is still held when the console reconnects', async () => {
    const cluster = new FakeCluster(...names);
    cutOff(cluster, () => undefined);
    const {result, text} = await run(cluster, plan([stage('s', 'rolling')], [waits, step('2', 'b', file('/2', 'x'))]));
    expect(result).toBe('done');
    expect(text).toContain('waiting until a majority of the controllers confirms the lock');
  });

  it('stops the run but still allows its cleanup if no majority confirms it', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('a').afterWrite = (label) => {
      if (label !== 'write /1') return;
      for (const name of ['b', 'c']) cluster.host(name).reachable = false;
      cluster.clock.time += 60_000;
    };
    const steps = [1, 2, 3].map((id) => step(String(id), 'a', file(`/${id}`, 'x')));
    const stages = [stage('s', 'rolling'), stage('back', 'parallel', {when: 'always'})];
    const back = steps.map((each) => (each.id === '3' ? {...each, stage: 'back'} : each));
    const {result, end} = await run(cluster, plan(stages, back));
    expect(result).toBe('failed');
    expect(end?.stop?.what?.toString()).toContain(
      'too few controllers respond to confirm that this run still holds the lock',
    );
    expect([...cluster.host('a').files.keys()]).toEqual(['/1', '/3']);
  });
});

describe('the plan that was confirmed', () => {
  it('is not executed if planning again gives a different plan', async () => {
    const cluster = new FakeCluster(...names);
    const other = {...onePlan(), decidedBy: {'galera.primary': 'server2'}};
    const {result, end} = await run(cluster, onePlan(), {replan: async () => ({kind: 'plan', plan: other})});
    expect(result).toBe('failed');
    expect(end?.stop?.code).toBe('refused');
    expect(end?.stop?.what?.toString()).toContain('galera.primary: unknown → server2');
    expect(names.flatMap((name) => [...cluster.host(name).files.keys()])).toEqual([]);
    expect(names.map((name) => cluster.host(name).lock)).toEqual([null, null, null]);
  });

  it.each([
    {continues: true, refusals: 2, result: 'done'},
    {continues: true, refusals: Infinity, result: 'failed'},
    {continues: undefined, refusals: 1, result: 'failed'},
  ])('is $result after $refusals refusals if continues is $continues', async ({continues, refusals, result}) => {
    const wanted = {...onePlan(), continues};
    const finding = {code: 'ControllerUnseen', level: 'critical', where: 'a', params: {why: 'no response'}};
    let attempts = 0;
    const replan = async () =>
      attempts++ < refusals ? {kind: 'refusal', findings: [finding]} : {kind: 'plan', plan: wanted};
    expect((await run(new FakeCluster(...names), wanted, {replan})).result).toBe(result);
  });
});

describe('secrets', () => {
  const secretPlan = plan(
    [stage('s', 'parallel', {phase: 3})],
    names.map((on) =>
      step(`conf.${on}`, on, {
        ...{kind: 'file', path: '/etc/redis.conf', mode: '0600', owner: 'redis', group: 'redis'},
        content: ['requirepass ', {secret: 'redis.password'}, '\nauth ', {secret: 'generated.vrrp'}, '\n'],
      }),
    ),
  );

  it('generated once are the same on all controllers, mode 0600, and adopted by the next run', async () => {
    const cluster = new FakeCluster(...names);
    await run(cluster, secretPlan);
    const kept = names.map((name) => cluster.host(name).files.get('/etc/hpcha/secrets/vrrp'));
    expect(new Set(kept.map((found) => found?.content)).size).toBe(1);
    expect(kept[0]?.content.length).toBeGreaterThan(40);
    expect(kept.every((found) => found?.mode === '0600' && found.owner === 'root')).toBe(true);
    const again = await run(cluster, secretPlan, {id: 'abc124'});
    expect(again.end?.counts).toMatchObject({changed: 0, unchanged: 3});
  });

  it('are copied to a returning controller that lacks them, not generated again', async () => {
    const cluster = new FakeCluster(...names);
    await run(cluster, secretPlan);
    const before = cluster.host('a').files.get('/etc/hpcha/secrets/vrrp')?.content;
    cluster.host('c').files.delete('/etc/hpcha/secrets/vrrp');
    await run(cluster, secretPlan, {id: 'abc124'});
    expect(cluster.host('c').files.get('/etc/hpcha/secrets/vrrp')?.content).toBe(before);
  });

  it('that differ between controllers stop the run before anything is changed', async () => {
    const cluster = new FakeCluster(...names);
    for (const name of ['a', 'b']) {
      const content = `value-of-${name}`;
      cluster.host(name).files.set('/etc/hpcha/secrets/vrrp', {content, mode: '0600', owner: 'root', group: 'root'});
    }
    const {result, end} = await run(cluster, secretPlan);
    expect(result).toBe('failed');
    expect(end?.stop?.what?.toString()).toContain('generated.vrrp differs between the controllers');
    expect(cluster.host('a').files.has('/etc/redis.conf')).toBe(false);
  });

  it('never appear in the run log, even if a command prints them', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('a').beforeWrite = (label) => {
      if (!label.includes('/etc/redis.conf')) return;
      const generated = cluster.host('a').files.get('/etc/hpcha/secrets/vrrp')?.content ?? '';
      throw new HpchaError({code: 'command', where: 'a', what: `syntax error near hunter2-secret and ${generated}`});
    };
    const {text} = await run(cluster, secretPlan);
    const generated = cluster.host('b').files.get('/etc/hpcha/secrets/vrrp')?.content ?? 'missing';
    expect(text).toContain('syntax error near ••• and •••');
    expect(text).not.toContain('hunter2-secret');
    expect(text).not.toContain(generated);
    for (const host of cluster.hosts.values()) {
      expect(host.writes.join('\n')).not.toContain('hunter2-secret');
      expect(host.stdins.join('\n')).not.toContain('hunter2-secret');
    }
  });
});

describe('a drill that stops the cluster', () => {
  afterEach(() => {
    vi.useRealTimers();
  });

  it('restarts it with secrets that only the recovery plan refers to', async () => {
    vi.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date']});
    const cluster = new FakeCluster(...names);
    const key = {mode: '0600', owner: 'root', group: 'root', content: 'k'.repeat(64)};
    for (const name of names) cluster.host(name).files.set('/etc/hpcha/secrets/munge', key);
    const munge = {...key, kind: 'file', path: '/etc/munge/munge.key', content: [{secret: 'generated.munge'}]} as const;
    const start = plan([stage('s')], [step('munge', 'a', munge)]);
    const spec: DrillSpec = {
      ...{...buildDrillSpec(), target: 'a', vantage: null, streams: [], injections: [], mustRefuse: []},
      recover: ['start'],
    };
    const config = labConfig();
    const controllers = config.nodes.controllers.map((each, index) => ({...each, hostname: names[index] ?? ''}));
    const drill: DrillSupport = {
      ...{
        config: {...config, nodes: {...config.nodes, controllers}},
        power: null,
        program: () => ({path: null, why: 'none'}),
      },
      read: async () => ({level: 'ok', findings: []}),
      ask: async () => ({kind: 'plan', plan: start}),
    };
    let isDone = false;
    const running = run(cluster, plan([stage('s')], [step('d', 'a', {kind: 'drill', spec})]), {drill}).finally(() => {
      isDone = true;
    });
    while (!isDone) await vi.advanceTimersByTimeAsync(250);
    expect((await running).result).toBe('done');
    expect(cluster.host('a').files.get('/etc/munge/munge.key')?.content).toBe(key.content);
  });
});

describe('a run that stops', () => {
  it('on request ends as cancelled, with a summary of the current state', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('a').afterWrite = () => undefined;
    cluster.host('a').beforeWrite = async (label) => {
      if (label !== 'write /1') return;
      await requestCancel(state, 'abc123', 'carol@desk');
      for (let turn = 0; turn < 50; turn += 1) await cluster.clock.sleep(100);
      await new Promise((resolve) => setTimeout(resolve, 50));
      for (let turn = 0; turn < 50; turn += 1) await cluster.clock.sleep(100);
    };
    const two = plan([stage('s')], [step('1', 'a', file('/1', 'x')), step('2', 'a', file('/2', 'x'))]);
    const {result, events, end} = await run(cluster, two);
    expect(result).toBe('cancelled');
    expect(events.find((event) => event.type === 'cancel-requested')).toMatchObject({by: 'carol@desk'});
    expect(end?.account?.toString()).toContain('cancelled by carol@desk');
    expect(end?.account?.toString()).toContain('steps: 1 changed');
    expect(cluster.host('a').files.has('/2')).toBe(false);
    expect(cluster.host('a').lock).toBeNull();
  });

  it('because of a failure names the host, the step, the error and the pending restarts', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('b').marks.add('mariadb');
    cluster.host('b').beforeWrite = (label) => {
      if (label === 'write /etc/x.conf') throw new HpchaError({code: 'command', where: 'b', what: 'no space left'});
    };
    const {result, end} = await run(cluster, onePlan());
    expect(result).toBe('failed');
    expect(end?.account?.toString()).toMatch(/b: do conf\.b: failed: no space left/);
    expect(end?.account?.toString()).toMatch(/b: restart pending.*mariadb/);
  });

  it('because a controller became unreachable says that its state is unknown', async () => {
    const cluster = new FakeCluster(...names);
    cluster.host('c').beforeWrite = (label) => {
      if (label === 'write /etc/x.conf') cluster.host('c').reachable = false;
    };
    const {result, end} = await run(cluster, onePlan());
    expect(result).toBe('unknown');
    expect(end?.account?.toString()).toContain('c does not respond, so its state is unknown');
  });
});
