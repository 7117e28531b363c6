// Which rows of the bootstrap table the controllers run without an operator, and what holds them back.

import {describe, expect, it} from 'vitest';
import {planAutomaticRecovery} from '../../../src/actions/mariadb/auto-recover.ts';
import {planBootstrap} from '../../../src/actions/mariadb/bootstrap-galera.ts';
import {recoverySteps} from '../../../src/actions/mariadb/deploy-recovery.ts';
import {withHeldStop} from '../../../src/actions/mariadb/held-stops.ts';
import {mariadbDrain} from '../../../src/actions/mariadb/leave.ts';
import {stopMariadb} from '../../../src/actions/mariadb/stop.ts';
import type {PastOperation} from '../../../src/base/core/past-operation.ts';
import {planAfterStart} from '../../../src/controller/galera-recovery/plan-after-start.ts';
import {zeroUuid} from '../../../src/engine/cluster/mariadb.ts';
import {codesOf, configOf, historyA, historyB, planOf, rested, running, stopped} from '../support/cluster.ts';
import {crashed, failed, marked, type Node, primary, sceneOf, unseen, waiting, withUnit} from './recovery-scene.ts';

const config = configOf();
const turnedOff = configOf(3, {database: {auto_recovery: false}});
const contextOf = (nodes: readonly Node[]) => ({snapshot: sceneOf(nodes, config), config, input: {}, overrides: []});
const ask = (nodes: readonly Node[], past: readonly PastOperation[] = []) =>
  planAutomaticRecovery({...contextOf(nodes), past});

const afterShutdown = [failed(8n), failed(9n, true), failed(7n)];
const stoppedByOperator: Node = {facts: rested(8n, false)};
const inMaintenance: Node = {facts: withUnit(rested(8n, false), 'inactive', 'masked-runtime')};
const withOtherUuid: Node = {facts: withUnit(rested(3n, false, historyB), 'failed')};
const nonPrimary: Node = {facts: running({wsrep_cluster_status: 'non-Primary'})};
const crashedWithView: Node = {...crashed(), recovery: {savedView: {id: 'abc', members: [...'abc']}}};

function run(action: string, result: string, secondsAgo: number): PastOperation {
  const at = sceneOf([], config).at - secondsAgo * 1000;
  return {
    runId: 'a1',
    action,
    title: '',
    at,
    result,
    stop: null,
    operator: 'kim@desk',
    touched: true,
    safe: false,
    settles: null,
  };
}

describe('the automatic recovery runs', () => {
  it.each<[string, readonly Node[], object]>([
    ['a bootstrap from the last node out after an orderly shutdown', afterShutdown, {row: 'B9', on: 'server2'}],
    ['the recovery of unknown positions', [crashed(), crashed(), failed(7n)], {row: 'B11', on: 'server1 server2'}],
    ['a bootstrap from the furthest node', [crashed(5n), crashed(6n), crashed(7n)], {row: 'B12', on: 'server3'}],
    [
      'a stop of servers that wait with different saved views',
      [waiting('abc', 70), waiting('bc', 45), waiting('bc', 20)],
      {row: 'B3'},
    ],
    ['the join of a server that has failed', [primary, primary, failed(7n)], {row: 'B1'}],
  ])('%s, with the steps of bootstrap-galera', (_name, nodes, decidedBy) => {
    const [automatic, manual] = [ask(nodes), planBootstrap(contextOf(nodes))];
    if (automatic.kind === 'refusal' || manual.kind === 'refusal') throw new Error('refused');
    expect(automatic.plan).toMatchObject({action: 'auto-recover-galera', decidedBy});
    expect(automatic.plan.steps.filter(({stage}) => stage !== 'galera-intent')).toEqual(
      manual.plan.steps.map(withHeldStop),
    );
  });

  it.each([
    ['all wait with different views', [waiting('abc', 70), waiting('bc', 45), waiting('bc', 20)], [1, 2, 3]],
    ['all have waited with one view', [waiting('abc', 70), waiting('abc', 70), waiting('abc', 70)], [1, 2, 3]],
    ['one has crashed', [waiting('abc', 70), waiting('abc', 70), crashed()], [1, 2, 3]],
    ['one has stopped cleanly', [waiting('abc', 70), waiting('abc', 70), failed(7n)], [1, 2]],
    ['one has another state UUID', [waiting('abc', 70), waiting('abc', 70), withOtherUuid], []],
    ['one answers SQL', [waiting('abc', 70), waiting('abc', 70), nonPrimary], []],
    ['the saved view can be restored', [waiting('abc', 70), waiting('abc', 70), crashedWithView], []],
  ])('the kill and the recovery of unknown seqnos in one plan: %s', (_name, nodes, recovered) => {
    const result = ask(nodes);
    if (result.kind === 'refusal') throw new Error('refused');
    const {stages, steps} = result.plan;
    expect(steps.filter(({stage}) => stage === 'galera-recover').map(({on}) => on)).toEqual(
      recovered.map((number) => `server${number}`),
    );
    expect(stages.slice(0, 2).map(({id}) => id)).toEqual(['galera-intent', 'galera-idle']);
  });

  it('a join that leaves out the controller in maintenance', () => {
    expect(planOf(ask([primary, inMaintenance, failed(7n)])).steps.map(({on}) => on)).not.toContain('server2');
  });

  it('a bootstrap only after it has recorded the candidate on every database controller', () => {
    const {stages, steps} = planOf(ask(afterShutdown));
    expect(stages[0]?.id).toBe('galera-intent');
    expect(steps.filter(({stage}) => stage === 'galera-intent').map(({on}) => on)).toEqual([
      'server1',
      'server2',
      'server3',
    ]);
  });

  it('the same candidate again after an interruption, although the others are still masked', () => {
    const nodes = [inMaintenance, failed(9n, true), inMaintenance].map((node) =>
      marked(node, {isHeld: true, candidate: 'server2'}),
    );
    expect(planOf(ask(nodes)).decidedBy).toMatchObject({on: 'server2'});
  });

  it('another candidate once the recorded one has started', () => {
    const nodes = [
      failed(8n),
      marked(failed(9n, true), {candidate: 'server1'}),
      marked(failed(7n), {candidate: 'server1'}),
    ];
    expect(planOf(ask(nodes)).decidedBy).toMatchObject({on: 'server2'});
  });
});

describe('an attempt of the automatic recovery', () => {
  async function attempt(nodesAfter) {
    let now = 0;
    const clock = {
      monotonicMs: () => now,
      sleep: async (ms) => {
        now += ms;
      },
    };
    const result = await planAfterStart(async () => ask(nodesAfter(now / 1000)), clock);
    return {result, seconds: now / 1000};
  }

  it('plans the recovery as soon as the last server has had its time', async () => {
    const {result, seconds} = await attempt((age) => [waiting('abc', 70), waiting('bc', 45), waiting('bc', age)]);
    expect([result.kind, seconds]).toEqual(['needs-evidence', 15]);
  });

  it('ends after a minute if a server keeps restarting', async () => {
    const {result, seconds} = await attempt(() => [waiting('abc', 70), waiting('bc', 45), waiting('bc', 2)]);
    expect([codesOf(result), seconds]).toEqual([['GaleraStillStarting@cluster'], 60]);
  });

  it('ends at once if there is another obstacle too', async () => {
    const {result, seconds} = await attempt(() => [waiting('abc', 70), waiting('bc', 2), stoppedByOperator]);
    expect([codesOf(result), seconds]).toEqual([['GaleraStoppedOnPurpose@server3', 'GaleraStillStarting@cluster'], 0]);
  });
});

describe('the automatic recovery does nothing', () => {
  const damaged: Node = {...crashed(9n), facts: withUnit(rested(-1n, false, zeroUuid), 'failed')};
  const votedOut: Node = {
    facts: running({wsrep_cluster_status: 'Disconnected', wsrep_local_state_comment: 'Inconsistent'}),
  };

  it.each<[string, readonly Node[], string]>([
    ['to a server that was voted out', [primary, primary, votedOut], 'GaleraRecoveryDeferred@cluster'],
    ['while a controller is unseen', [failed(8n), failed(9n, true), unseen], 'GaleraUnseen@server3'],
    ['after stop', [failed(8n), failed(9n, true), stoppedByOperator], 'GaleraStoppedOnPurpose@server3'],
    ['during maintenance', [inMaintenance, failed(9n, true), failed(7n)], 'GaleraStoppedOnPurpose@server1'],
    ['to a stopped server beside a Primary', [primary, primary, stoppedByOperator], 'GaleraStoppedOnPurpose@server3'],
    ['with two state UUIDs', [failed(8n), failed(9n), withOtherUuid], 'GaleraHistoriesApart@cluster'],
    ['where the furthest node is damaged', [damaged, failed(8n), failed(7n)], 'GaleraLeaderDamaged@server1'],
    [
      'where a data directory is empty',
      [failed(8n), failed(9n), {facts: withUnit(stopped(), 'failed')}],
      'GaleraPositionUnproven@server3',
    ],
    [
      'after another candidate has failed',
      afterShutdown.map((node) => marked(node, {candidate: 'server1'})),
      'GaleraSecondCandidate@server2',
    ],
    [
      'during an upgrade',
      [failed(8n), failed(9n), marked(failed(7n), {hasUnfinishedWork: true})],
      'GaleraRecoveryDeferred@cluster',
    ],
    [
      'while servers with one view may still meet',
      [waiting('abc', 40), waiting('abc', 30), waiting('abc', 20)],
      'GaleraStillStarting@cluster',
    ],
    [
      'just after the last server has started',
      [waiting('abc', 50), waiting('bc', 25), waiting('bc', 2)],
      'GaleraStillStarting@cluster',
    ],
  ])('%s', (_name, nodes, code) => {
    expect(codesOf(ask(nodes))).toEqual([code]);
  });

  it('when it is given an override', () => {
    const context = {...contextOf([failed(8n), failed(9n, true), unseen]), overrides: ['GaleraUnseen:server3']};
    expect(codesOf(planAutomaticRecovery(context))).toEqual(['GaleraUnseen@server3']);
  });

  it('when database.auto_recovery is false', () => {
    const result = planAutomaticRecovery({...contextOf(afterShutdown), config: turnedOff});
    expect(codesOf(result)).toEqual(['GaleraRecoveryDisabled@cluster']);
  });

  it('between the runs of an operator, or after one of them has failed', () => {
    expect(codesOf(ask(afterShutdown, [run('bootstrap-galera', 'done', 10)]))).toEqual([
      'GaleraRecoveryDeferred@cluster',
    ]);
    expect(codesOf(ask(afterShutdown, [run('bootstrap-galera', 'failed', 900)]))).toEqual([
      'OperationUnresolved@cluster',
    ]);
    expect(ask(afterShutdown, [run('bootstrap-galera', 'done', 61)]).kind).toBe('plan');
  });

  it('for a pause that doubles with each of its own failures', () => {
    const failure = (secondsAgo: number) => run('auto-recover-galera', 'failed', secondsAgo);
    expect(ask(afterShutdown, [failure(10)]).kind).toBe('refusal');
    expect(ask(afterShutdown, [failure(20)]).kind).toBe('plan');
    expect(ask(afterShutdown, [failure(60), failure(20)]).kind).toBe('refusal');
  });
});

describe('a server that has failed', () => {
  const context = contextOf([primary, primary, {facts: withUnit(rested(7n, false, historyA), 'failed')}]);
  const expected = {on: 'server3', title: 'prevent automatic recovery of mariadb'};

  it('is marked as stopped on purpose by stop', () => {
    expect(stopMariadb(context).steps.at(-1)).toMatchObject(expected);
  });

  it('is marked as stopped on purpose by maintenance on', () => {
    expect(mariadbDrain.leave?.steps('server3', config, context.snapshot).at(-1)).toMatchObject(expected);
  });
});

describe('phase 2', () => {
  const unitsOn = (host: string, given = config) =>
    recoverySteps(given).flatMap(({on, operation}) =>
      on === host && operation.kind === 'unit' ? `${operation.unit} ${operation.state}` : [],
    );

  it('lets a controller without a database take part in the lock, but not start a recovery', () => {
    expect(unitsOn('server3', configOf(3, {}, [{}, {}, {mariadb: false}]))).toEqual([
      'hpcha-galera-peer.socket started',
      'hpcha-galera-recovery.service stopped',
      'hpcha-galera-compare-copy.timer stopped',
      'hpcha-galera-compare.timer stopped',
    ]);
  });

  it('stops the recovery and closes its port when database.auto_recovery is false', () => {
    expect(unitsOn('server1', turnedOff)).toEqual([
      'hpcha-galera-recovery.service stopped',
      'hpcha-galera-peer.socket stopped',
      'hpcha-galera-compare-copy.timer stopped',
      'hpcha-galera-compare.timer stopped',
    ]);
  });
});
