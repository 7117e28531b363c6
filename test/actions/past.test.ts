// Earlier runs block the next one during a cooldown or after an unacknowledged failure. An override needs the
// destructive confirmation.

import {describe, expect, it} from 'vitest';
import {planAcknowledge} from '../../src/actions/acknowledge.ts';
import {planRestartGalera} from '../../src/actions/mariadb/restart-galera.ts';
import {pastRunBlockers, withPastRunBlockers} from '../../src/actions/past-runs.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import type {PastOperation} from '../../src/base/core/past-operation.ts';
import type {Plan, PlanResult} from '../../src/base/core/plan.ts';
import {toPastOperation} from '../../src/engine/runner/audit/past-operations.ts';
import {bareSnapshot, codesOf, configOf, planOf, running, seen, withReadings} from './support/cluster.ts';

const config = configOf(3, {slurm: {db_password: 'x', controller_timeout: 10}});
const lab = {...config, lab: true};
const now = 10_000_000;

function op(over: Partial<PastOperation> = {}): PastOperation {
  return {
    runId: 'aaaa01',
    action: 'switch-redis',
    title: 'move the Redis master',
    at: now - 3_600_000,
    result: 'done',
    stop: null,
    operator: 'alice@admin',
    touched: true,
    safe: false,
    settles: null,
    ...over,
  };
}

function codes(action: string, past: readonly PastOperation[], input: ActionInput = {}, of = config) {
  return pastRunBlockers({action, input, config: of, past, now}).map(({code}) => code);
}

describe('an unsuccessful run', () => {
  const failed = op({result: 'failed', stop: 'no answer'});

  it.each(['failed', 'unknown', 'cancelled'])(
    'that ended as %s blocks its class until it is acknowledged',
    (result) => {
      expect(codes('switch-redis', [op({result})])).toEqual(['OperationUnresolved']);
    },
  );

  it('is reported with its ID, operator, result and reason', () => {
    const [finding] = pastRunBlockers({action: 'switch-redis', input: {}, config, past: [failed], now});
    expect(finding).toMatchObject({
      overridable: true,
      params: {run: 'aaaa01', operator: 'alice@admin', result: 'failed', why: 'no answer'},
    });
  });

  it('is resolved by an acknowledgement, an undo, or a later successful run of its class', () => {
    const word = op({runId: 'bbbb01', action: 'acknowledge', at: now - 1000, touched: false, settles: 'aaaa01'});
    expect(codes('switch-redis', [failed, word])).toEqual([]);
    expect(codes('switch-redis', [failed, {...word, action: 'undo'}])).toEqual([]);
    expect(codes('switch-redis', [failed, op({runId: 'cccc01', at: now - 60_000})])).toEqual([]);
    const repaired = op({runId: 'dddd01', action: 'repair-vip'});
    expect(codes('failover-vip', [op({...failed, action: 'failover-vip'}), {...repaired, at: now - 1}])).toEqual([]);
  });

  it('is not resolved by an acknowledgement of another run, or by one that failed', () => {
    const word = op({runId: 'bbbb01', action: 'acknowledge', touched: false, settles: 'ffff01'});
    expect(codes('switch-redis', [failed, word])).toEqual(['OperationUnresolved']);
    expect(codes('switch-redis', [failed, {...word, settles: 'aaaa01', result: 'failed'}])).toHaveLength(1);
  });

  it('blocks neither other classes nor rollbacks', () => {
    for (const action of ['failover-vip', 'phases', 'stop', 'undo', 'acknowledge'])
      expect(codes(action, [failed])).toEqual([]);
    const moved = op({action: 'failover-vip', result: 'failed'});
    expect(codes('repair-vip', [moved])).toEqual([]);
    expect(codes('align-primary', [moved])).toEqual(['OperationUnresolved']);
    const left = op({action: 'maintenance', result: 'unknown'});
    expect(codes('maintenance', [left], {mode: 'off'})).toEqual([]);
    expect(codes('maintenance', [left], {mode: 'on'})).toEqual(['OperationUnresolved']);
  });

  it('blocks nothing if it changed nothing or only collected evidence', () => {
    expect(codes('switch-redis', [op({...failed, touched: false})])).toEqual([]);
    expect(codes('bootstrap-galera', [op({action: 'bootstrap-galera', result: 'failed', safe: true})])).toEqual([]);
  });

  it('of a drill blocks the next drill, except in a lab', () => {
    const drill = op({action: 'drill', result: 'failed'});
    expect(codes('drill', [drill])).toEqual(['OperationUnresolved']);
    expect(codes('drill', [drill], {}, lab)).toEqual([]);
  });
});

describe('the cooldown', () => {
  const ago = (action: string, seconds: number): PastOperation => op({action, at: now - seconds * 1000});

  it('does not block bootstrap-galera after its own run that stopped the servers', () => {
    expect(codes('bootstrap-galera', [ago('bootstrap-galera', 1)])).toEqual([]);
  });

  it('is the documented one for each class', () => {
    for (const [action, seconds] of [
      ['switch-redis', 10],
      ['takeover-slurm', 20],
      ['resolve-split-brain', 600],
      ['restart-galera', 60],
    ] as const) {
      expect(codes(action, [ago(action, seconds - 1)]), action).toEqual(['OperationJustNow']);
      expect(codes(action, [ago(action, seconds)]), action).toEqual([]);
    }
  });

  it('allows bootstrap-galera after resolve-split-brain', () => {
    expect(codes('bootstrap-galera', [ago('resolve-split-brain', 5)])).toEqual([]);
  });

  it('is shorter in a lab, and is not extended by a clock that is ahead of ours', () => {
    expect(codes('bootstrap-galera', [ago('bootstrap-galera', 4)], {}, lab)).toEqual([]);
    const [finding] = pastRunBlockers({
      action: 'restart-galera',
      input: {},
      config,
      past: [ago('restart-galera', -500)],
      now,
    });
    expect(finding?.params).toMatchObject({ago: 0, left: 60});
  });
});

describe('before every action', () => {
  const plan: Plan = {
    action: 'switch-redis',
    title: 'x',
    danger: 'disruptive',
    target: 'server2',
    stages: [],
    steps: [],
    mayLose: 'x',
    notes: [],
    decidedBy: {},
  };
  const asked = (overrides: readonly string[], past: readonly PastOperation[], answer: PlanResult) =>
    withPastRunBlockers(
      'switch-redis',
      () => answer,
    )({snapshot: {...bareSnapshot(config), at: now}, config, input: {}, overrides, past});
  const bad = op({result: 'failed'});

  it('blockers from earlier runs are listed with the action’s own', () => {
    const own = {code: 'RedisMastersApart', level: 'critical', where: 'cluster', params: {}} as const;
    const result = asked([], [bad], {kind: 'refusal', findings: [own]});
    expect(codesOf(result)).toEqual(['RedisMastersApart@cluster', 'OperationUnresolved@cluster']);
  });

  it('an override becomes a warning and requires the destructive confirmation', () => {
    expect(codesOf(asked([], [bad], {kind: 'plan', plan}))).toEqual(['OperationUnresolved@cluster']);
    const forced = planOf(asked(['OperationUnresolved'], [bad], {kind: 'plan', plan}));
    expect(forced).toMatchObject({danger: 'destructive', target: 'test'});
    expect(forced.notes.map(({code, level}) => `${level} ${code}`)).toEqual(['warning OperationUnresolved']);
  });

  it('an unnecessary override does not change the confirmation', () => {
    expect(planOf(asked(['OperationUnresolved'], [], {kind: 'plan', plan})).danger).toBe('disruptive');
  });

  it('an override of the action’s own blocker also requires the destructive confirmation', () => {
    const two = configOf(2);
    const synced = Object.fromEntries(
      ['server1', 'server2'].map((host) => [host, seen(running({wsrep_cluster_size: '2'}))]),
    );
    const snapshot = withReadings(bareSnapshot(two), 'mariadb', synced);
    const restart = withPastRunBlockers('restart-galera', planRestartGalera);
    const context = {snapshot, config: {...two, database: {...two.database, arbitrator: false}}, input: {}};
    expect(codesOf(restart({...context, overrides: []}))).toEqual(['GaleraRestartTooFew@cluster']);
    const forced = planOf(restart({...context, overrides: ['GaleraRestartTooFew']}));
    expect(forced).toMatchObject({danger: 'destructive', target: 'test'});
    expect(forced.notes.map(({code}) => code)).toEqual(['GaleraRestartTooFew']);
  });
});

describe('acknowledge', () => {
  const ask = (run: string, past: readonly PastOperation[]) =>
    planAcknowledge({snapshot: bareSnapshot(config), config, input: {run}, overrides: [], past});
  const bad = op({result: 'unknown'});

  it('has no steps, and only records the acknowledged run', () => {
    const plan = planOf(ask('aaaa', [bad]));
    expect(plan).toMatchObject({danger: 'disruptive', target: 'switch-redis', steps: []});
    expect(plan.decidedBy).toEqual({acknowledges: 'aaaa01'});
  });

  it('lists the unacknowledged runs if the given one is unknown', () => {
    const result = ask('ffff', [bad]);
    expect(result.kind === 'refusal' && result.findings[0]).toMatchObject({
      code: 'AcknowledgeUnknown',
      params: {open: 'aaaa01'},
    });
    expect(codesOf(ask('', [bad]))).toEqual(['AcknowledgeUnknown@cluster']);
  });

  it('is refused for a run that succeeded or is already acknowledged', () => {
    expect(codesOf(ask('aaaa01', [op()]))).toEqual(['AcknowledgeNothing@cluster']);
    const word = op({runId: 'bbbb01', action: 'acknowledge', settles: 'aaaa01'});
    expect(codesOf(ask('aaaa01', [bad, word]))).toEqual(['AcknowledgeNothing@cluster']);
  });
});

describe('an audit entry', () => {
  const line = {
    ...{schema: 1 as const, at: '2026-01-01T00:00:00.000Z', opId: 'a1', epoch: 1, cluster: 'test', operator: 'bob'},
    ...{reason: null, action: 'undo', title: 't', danger: 'safe', targets: [], planHash: 'h', decidedBy: {run: 'b2'}},
    ...{result: 'done', stop: null, counts: {changed: 0, skipped: 4}, tookMs: 1, saw: [], journal: 'j', copies: {}},
    ...{prev: 'p', hash: 'h'},
  };

  it('shows whether the run changed anything, whether it was safe, and which run it resolves', () => {
    expect(toPastOperation(line)).toMatchObject({runId: 'a1', touched: false, safe: true, settles: 'b2'});
    expect(toPastOperation({...line, counts: {failed: 1}, danger: 'unknown'})).toMatchObject({
      touched: true,
      safe: false,
    });
    expect(toPastOperation({...line, action: 'acknowledge', decidedBy: {acknowledges: 'c3'}}).settles).toBe('c3');
    expect(toPastOperation({...line, action: 'setup'}).settles).toBeNull();
  });
});
