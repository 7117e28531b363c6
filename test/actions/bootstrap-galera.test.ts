// Tests the decision table of `bootstrap-galera` row by row, and what each plan shows before it is confirmed.

import {describe, expect, it} from 'vitest';
import {planBootstrap} from '../../src/actions/mariadb/bootstrap-galera.ts';
import type {GaleraFacts, GaleraRecoveryFacts} from '../../src/base/core/facts/galera.ts';
import type {Plan, PlanResult} from '../../src/base/core/plan.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {findingText} from '../../src/engine/findings/catalogue.ts';
import {
  bareSnapshot,
  codesOf,
  configOf,
  historyA,
  historyB,
  lost,
  notDeployed,
  planOf,
  rested,
  running,
  seen,
  stepTitles,
  stopped,
  unit,
  withReadings,
} from './support/cluster.ts';

const zero = '00000000-0000-0000-0000-000000000000';
const view = {id: '3 abc 7', members: ['a', 'b', 'c']};

type Node = {readonly facts: GaleraFacts | 'bare' | 'unseen'; readonly more?: Partial<GaleraRecoveryFacts>};

/** Only running servers respond to each other. */
function ask(
  nodes: readonly Node[],
  overrides: readonly string[] = [],
  config: ClusterConfig = configOf(nodes.length),
): PlanResult {
  const hosts = config.nodes.controllers.map(({hostname}) => hostname);
  const runs = (index: number) => {
    const facts = nodes[index]?.facts;
    return typeof facts === 'object' && facts.process === 'running';
  };
  const readings = nodes.map(({facts}, index) => {
    if (facts === 'bare') return [hosts[index], notDeployed] as const;
    return [hosts[index], facts === 'unseen' ? lost('no answer') : seen(facts)] as const;
  });
  const recovery = nodes.map(({facts, more}, index) => {
    if (facts === 'unseen') return [hosts[index], lost('no answer')] as const;
    const answers = Object.fromEntries(hosts.map((host, other) => [host, other === index ? null : runs(other)]));
    const none = {recovered: null, savedView: null, viewTried: null, lastOut: null, waited: null};
    return [hosts[index], seen({...none, ...more, answers: {...answers, ...more?.answers}})] as const;
  });
  const snapshot = withReadings(
    withReadings(bareSnapshot(config), 'mariadb', Object.fromEntries(readings)),
    'galeraRecovery',
    Object.fromEntries(recovery),
  );
  return planBootstrap({snapshot, config, input: {}, overrides});
}

const at = (seqno: bigint, safe = false, uuid = historyA): Node => ({facts: rested(seqno, safe, uuid)});
const crashed = (seqno?: bigint, more: Partial<GaleraRecoveryFacts> = {}): Node => ({
  facts: rested(-1n, false),
  more: {...(seqno === undefined ? {} : {recovered: {kind: 'position', uuid: historyA, seqno}}), ...more},
});
const up: Node = {facts: running()};
const unseen: Node = {facts: 'unseen'};
const lonely = (committed: bigint, size = 2, more: Partial<GaleraRecoveryFacts> = {}): Node => ({
  facts: running({
    wsrep_cluster_status: 'non-Primary',
    wsrep_cluster_size: String(size),
    wsrep_last_committed: String(committed),
    wsrep_incoming_addresses: '10.0.0.101:0,unspecified',
    wsrep_local_state_comment: 'Initialized',
  }),
  more: {waited: {component: `${size} 10.0.0.101:0,unspecified`, agoSeconds: 5}, ...more},
});

function evidenceOf(result: PlanResult): Plan {
  if (result.kind === 'needs-evidence') return result.plan;
  throw new Error(
    `no wish for evidence: ${JSON.stringify(result, (_, value) => (typeof value === 'bigint' ? String(value) : value))}`,
  );
}

describe('B1: with a Primary component nothing is bootstrapped', () => {
  it('refuses on a healthy cluster', () => {
    expect(codesOf(ask([up, up, up]))).toEqual(['GaleraPrimaryExists@cluster']);
  });

  it('joins a stopped node, and states that no node is bootstrapped', () => {
    const plan = planOf(ask([up, up, at(7n)]));
    expect(plan).toMatchObject({danger: 'safe', decidedBy: {row: 'B1'}});
    expect(stepTitles(plan.steps)).toEqual([
      'remove leftovers of an aborted bootstrap',
      'list all members in wsrep_cluster_address',
      'start mariadb and join the cluster',
      'write a test row and read it on every node',
      'drop the test database',
    ]);
  });

  it('does not start a node that is ahead, has another state UUID, or would form a second cluster', () => {
    expect(codesOf(ask([up, up, at(900n, true)]))).toContain('GaleraAheadOfCluster@server3');
    expect(codesOf(ask([up, up, crashed(900n)]))).toContain('GaleraAheadOfCluster@server3');
    expect(codesOf(ask([up, up, at(7n, false, historyB)]))).toContain('GaleraOtherHistory@server3');
    const leftover = {...rested(7n, true), bootstrapLeftovers: ['/etc/mysql/conf.d/x.cnf: wsrep_new_cluster=ON']};
    expect(codesOf(ask([up, up, {facts: leftover}]))).toContain('GaleraBootstrapLeftover@server3');
  });

  it('joins a stopped node while a third controller is down, because a join cannot split the cluster', () => {
    const plan = planOf(ask([up, at(7n), unseen]));
    expect(plan.notes.map(({code, level, where}) => `${level} ${code}@${where}`)).toEqual([
      'warning GaleraUnseenWithPrimary@server3',
    ]);
    expect(plan.without).toBeUndefined();
  });

  it('requires confirmation that unread nodes are off if the lock has no majority without them', () => {
    const nodes = [up, at(7n), unseen, unseen];
    expect(codesOf(ask(nodes))).toEqual([
      'GaleraPrimaryExists@cluster',
      'GaleraUnseen@server3',
      'GaleraUnseen@server4',
    ]);
    expect(planOf(ask(nodes, ['GaleraUnseen:server3', 'GaleraUnseen:server4'])).without).toEqual([
      'server3',
      'server4',
    ]);
  });

  it('refuses while a controller is unreachable, and advises repairing the connection', () => {
    const result = ask([up, up, unseen], ['GaleraUnseen:server3', 'GaleraUnseenWithPrimary:server3']);
    expect(codesOf(result)).toEqual(['GaleraPrimaryExists@cluster', 'GaleraUnseenWithPrimary@server3']);
  });
});

describe('B1a: a server was voted out', () => {
  const votedOut = {
    facts: running({
      wsrep_cluster_status: 'Disconnected',
      wsrep_local_state: '5',
      wsrep_local_state_comment: 'Inconsistent',
      wsrep_last_committed: '-1',
    }),
  };

  it('restarts only that server, and says that its data is replaced', () => {
    const plan = planOf(ask([up, up, votedOut]));
    expect(plan).toMatchObject({danger: 'destructive', decidedBy: {row: 'B1a', on: 'server3'}});
    expect(String(plan.mayLose)).toContain('exists only on server3');
    expect(plan.steps.filter(({operation}) => operation.kind === 'unit')).toMatchObject([
      {on: 'server3', operation: {state: 'stopped'}},
      {on: 'server3', operation: {state: 'started'}},
    ]);
  });

  it('rebuilds two such servers from the one that remains', () => {
    const plan = planOf(ask([votedOut, up, votedOut]));
    expect(plan).toMatchObject({danger: 'destructive', decidedBy: {on: 'server1 server3', primary: 'server2'}});
    expect(String(plan.mayLose)).toContain('exists only on server1, server3');
    expect(plan.steps.filter(({on, operation}) => operation.kind === 'unit' && on === 'server2')).toEqual([]);
  });

  it('is refused while another server is stopped or unreachable', () => {
    for (const other of [at(7n), unseen])
      expect(codesOf(ask([up, other, votedOut]))).toContain('GaleraBootstrapBusy@server3');
  });
});

describe('B2: a split brain', () => {
  it('is never bootstrapped', () => {
    expect(codesOf(ask([up, {facts: running({}, historyB)}, up]))).toEqual(['GaleraBootstrapSplit@cluster']);
  });

  it('is detected even if both sides have the same state UUID, and no node joins either', () => {
    const alone = (address: string): Node => ({facts: running({wsrep_incoming_addresses: `${address}:0`})});
    expect(codesOf(ask([alone('10.0.0.101'), alone('10.0.0.102'), at(7n)]))).toEqual(['GaleraBootstrapSplit@cluster']);
  });
});

describe('B3: a server that is still starting', () => {
  it('is waited for', () => {
    const silent = {...running(), status: null, sqlError: 'timeout'};
    expect(codesOf(ask([{facts: silent}, at(9n, true), unseen]))).toEqual([
      'GaleraBootstrapBusy@server1',
      'GaleraUnseen@server3',
    ]);
    const starting = stopped({unit: unit('mariadb.service', 'activating')});
    expect(codesOf(ask([{facts: starting}, at(9n, true), at(9n)]))).toEqual(['GaleraBootstrapBusy@server1']);
  });

  it('is killed if it waits for a member that is off, so that the seqnos can decide', () => {
    const starting = {...rested(-1n, false), process: 'running' as const, unit: unit('mariadb.service', 'activating')};
    const waits: Node = {facts: starting, more: {savedView: view}};
    expect(codesOf(ask([waits, waits, unseen]))).toEqual(['GaleraUnseen@server3']);
    const plan = evidenceOf(ask([waits, waits, unseen], ['GaleraUnseen:server3']));
    expect(plan).toMatchObject({without: ['server3'], decidedBy: {row: 'B3', on: 'server1 server2'}});
    const [kill, recover] = ['kill mariadb, which is stuck starting', 'recover the seqno (galera_recovery)'];
    expect(stepTitles(plan.steps)).toEqual([kill, kill, recover, recover]);
    // All three may still find each other.
    expect(ask([waits, waits, waits]).kind).toBe('refusal');
    const receives = {...waits, facts: {...starting, process: 'sst' as const}};
    expect(ask([receives, waits, unseen], ['GaleraUnseen:server3']).kind).toBe('refusal');
  });
});

describe('B4: servers that run without a Primary', () => {
  it('are made Primary in memory, on exactly one node, and none is restarted', () => {
    const plan = planOf(ask([lonely(9n), lonely(12n), at(5n)]));
    expect(plan).toMatchObject({danger: 'destructive', decidedBy: {row: 'B4', on: 'server2', seqno: '12'}});
    expect(plan.steps.filter(({title}) => String(title) === 'set pc.bootstrap').map(({on}) => on)).toEqual(['server2']);
    expect(plan.steps.some(({operation}) => operation.kind === 'unit' && operation.state === 'stopped')).toBe(false);
  });

  it('first waits for Galera to become Primary automatically', () => {
    const plan = evidenceOf(ask([lonely(9n, 2, {waited: null}), lonely(9n), at(5n)]));
    expect(plan).toMatchObject({danger: 'safe'});
    expect(stepTitles(plan.steps)).toContain('wait for Galera to become Primary');
  });

  it('waits again if the component has changed or the last wait is old', () => {
    const other = {component: '3 10.0.0.101:0', agoSeconds: 5};
    const old = {component: '2 10.0.0.101:0,unspecified', agoSeconds: 5000};
    expect(ask([lonely(9n, 2, {waited: other}), lonely(9n), at(5n)]).kind).toBe('needs-evidence');
    expect(ask([lonely(9n, 2, {waited: old}), lonely(9n), at(5n)]).kind).toBe('needs-evidence');
  });

  it('refuses servers that do not see each other, and names the unresponsive member', () => {
    expect(codesOf(ask([lonely(9n, 1), lonely(9n, 1), at(5n)]))).toEqual(['GaleraComponentsApart@cluster']);
    const deaf = lonely(9n, 2, {answers: {server2: false}});
    expect(codesOf(ask([deaf, lonely(9n), at(5n)]))).toEqual(['GaleraMemberDeaf@server1']);
  });

  it('refuses a component that includes an unread node', () => {
    expect(codesOf(ask([lonely(9n, 3), lonely(9n, 3), unseen], ['GaleraUnseen:server3']))).toEqual([
      'GaleraComponentsApart@cluster',
    ]);
  });

  it('stops them if a stopped node has a higher seqno, so that no commit is lost', () => {
    const nodes = [lonely(9n, 1), at(20n), at(20n, true)];
    const plan = evidenceOf(ask(nodes));
    expect(plan).toMatchObject({danger: 'disruptive', decidedBy: {row: 'B4', on: 'server1'}});
    expect(plan.steps.map(({on, title}) => `${on} ${title}`)).toEqual(['server1 stop mariadb']);
    expect(planOf(ask([at(9n), ...nodes.slice(1)])).decidedBy).toMatchObject({on: 'server3', seqno: '20'});
    // Nothing is stopped for a decision that is refused afterwards.
    expect(codesOf(ask([lonely(9n, 1), at(20n), unseen]))).toEqual(['GaleraUnseen@server3']);
  });

  it('recovers the seqno of a stopped node if it is unknown', () => {
    expect(stepTitles(evidenceOf(ask([lonely(9n), lonely(9n), crashed()])).steps)).toEqual([
      'recover the seqno (galera_recovery)',
    ]);
  });

  it('requires confirmation that an unread member is off, then stops the others for a new state UUID', () => {
    expect(codesOf(ask([lonely(9n), lonely(9n), unseen]))).toEqual(['GaleraUnseen@server3']);
    const plan = evidenceOf(ask([lonely(9n), lonely(9n), unseen], ['GaleraUnseen:server3']));
    expect(stepTitles(plan.steps)).toEqual(['stop mariadb', 'stop mariadb']);
    expect(plan.without).toEqual(['server3']);
  });
});

describe('an arbitrator', () => {
  it('counts as a member, so a recovery succeeds if it has already joined', () => {
    const config = configOf(3, {}, [{}, {}, {mariadb: false}]);
    const sizes = (result: PlanResult) =>
      planOf(result)
        .steps.flatMap(({after}) => after)
        .filter(({name}) => name === 'galera-size')
        .map(({args}) => args);
    const [two, one] = [2, 1].map((size) => ({size, arbitrators: 1}));
    const again = crashed(undefined, {savedView: view});
    expect(sizes(ask([lonely(9n, 3), lonely(9n, 3)], [], config))).toEqual([two, two]);
    expect(sizes(ask([at(9n, true), at(9n)], [], config))).toEqual([one]);
    // The arbitrator may have a new identity, so the plan does not wait for the saved view.
    expect(String(evidenceOf(ask([again, again], [], config)).title)).toMatch(/^recover the seqno/);
  });
});

describe('B5: a controller that cannot be read', () => {
  it('is assumed to be running and ahead, even if another node has safe_to_bootstrap', () => {
    expect(codesOf(ask([at(9n, true), at(8n), unseen]))).toEqual(['GaleraUnseen@server3']);
  });

  it('cannot be overridden while its database responds to a peer', () => {
    const hears = (node: Node): Node => ({...node, more: {answers: {server3: true}}});
    const result = ask(
      [hears(at(9n, true)), hears(at(8n)), unseen],
      ['GaleraUnseen:server3', 'GaleraUnseenAlive:server3'],
    );
    expect(codesOf(result)).toEqual(['GaleraUnseenAlive@server3']);
  });

  it('is excluded from the choice and from the lock once it is confirmed to be off', () => {
    const plan = planOf(ask([at(8n), at(9n, true), unseen], ['GaleraUnseen:server3']));
    expect(plan).toMatchObject({without: ['server3'], decidedBy: {row: 'B9', on: 'server2', attested: 'server3'}});
    expect(plan.notes.map(({code, level}) => `${level} ${code}`)).toEqual(['warning GaleraUnseen']);
  });

  it('requires a second override if the remaining nodes are not a majority', () => {
    const first = ask([at(9n, true), unseen, unseen], ['GaleraUnseen:server2', 'GaleraUnseen:server3']);
    expect(codesOf(first)).toEqual(['GaleraBelowMajority@cluster']);
    const all = ['GaleraUnseen:server2', 'GaleraUnseen:server3', 'GaleraBelowMajority'];
    expect(planOf(ask([at(9n, true), unseen, unseen], all)).decidedBy).toMatchObject({on: 'server1'});
  });

  it('is not overridden by a code without a host name, because another node may have failed since', () => {
    const four = [at(500n), at(490n), at(480n), unseen, unseen];
    expect(codesOf(ask(four, ['GaleraUnseen']))).toEqual(['GaleraUnseen@server4', 'GaleraUnseen@server5']);
    expect(codesOf(ask(four, ['GaleraUnseen:server5']))).toEqual(['GaleraUnseen@server4']);
  });

  it('is also excluded from the lock of evidence-only plans once it is confirmed to be off', () => {
    const all = ['GaleraUnseen:server2', 'GaleraUnseen:server3', 'GaleraBelowMajority'];
    expect(evidenceOf(ask([crashed(), unseen, unseen], all)).without).toEqual(['server2', 'server3']);
    const waits = evidenceOf(ask([lonely(9n, 1, {waited: null}), unseen, unseen], all));
    expect(waits).toMatchObject({without: ['server2', 'server3'], decidedBy: {row: 'B4'}});
  });

  it('must rejoin by SST once it is confirmed to be off, and the plan announces the new state UUID', () => {
    const plan = planOf(ask([crashed(90n), crashed(90n), unseen], ['GaleraUnseen:server3']));
    const forgets = plan.steps.filter(({title}) => String(title) === 'reset the state UUID in grastate.dat');
    expect(forgets.map(({on}) => on)).toEqual(['server1', 'server2']);
    // If the run is interrupted before server2 has joined, the next run joins it.
    const forgotten: Node = {facts: rested(-1n, false, zero)};
    const cluster: Node = {facts: running({}, historyB)};
    expect(String(planOf(ask([cluster, forgotten, unseen])).title)).toBe('join server2 to the running cluster');
    expect(stepTitles(plan.steps)).not.toContain('set safe_to_bootstrap in grastate.dat');
    const first = plan.steps.find(({title}) => String(title) === 'bootstrap the cluster from this node');
    expect(first?.after).toContainEqual({name: 'galera-new-history', args: {old: historyA}});
    expect(String(plan.mayLose)).toBe(
      'Commits after seqno 90 that may exist only on server3. The cluster gets a new state UUID, so every other node needs an SST. A node that returns later either receives an SST too or is reported as a split brain.',
    );
  });

  it('is reported together with all other blockers', () => {
    const foreign = {facts: {...rested(8n, false), configuredName: 'production'}};
    expect(codesOf(ask([at(9n, true), foreign, unseen]))).toEqual([
      'GaleraUnseen@server3',
      'GaleraOtherCluster@server2',
    ]);
  });
});

describe('B6 and B6a: state UUIDs and settings that must be fixed first', () => {
  it('refuses different state UUIDs, allows no override, and shows both sides', () => {
    const result = ask([at(9n, true), at(8n, false, historyB), at(7n)], ['GaleraHistoriesApart']);
    expect(codesOf(result)).toEqual(['GaleraHistoriesApart@cluster']);
    expect(result.kind === 'refusal' && findingText(result.findings[0] ?? failing())).toContain(
      'server2: 0f0f0f0f seqno 8',
    );
  });

  it('detects a different state UUID that only galera_recovery reports', () => {
    const other: Node = {
      facts: rested(-1n, false, zero),
      more: {recovered: {kind: 'position', uuid: historyB, seqno: 3n}},
    };
    expect(codesOf(ask([at(9n, true), at(8n), other]))).toEqual(['GaleraHistoriesApart@cluster']);
  });

  it('refuses a bootstrap setting, another cluster, and an unreadable file', () => {
    const leftover = {...rested(9n, true), bootstrapLeftovers: ['/etc/mysql/conf.d/x.cnf: wsrep_new_cluster=ON']};
    const foreign = {...rested(8n, false), configuredName: 'production'};
    const torn = {...rested(7n, false), grastate: 'malformed' as const};
    const result = ask([{facts: leftover}, {facts: foreign}, {facts: torn}]);
    expect(codesOf(result)).toEqual(['GaleraBootstrapLeftover@server1', 'GaleraOtherCluster@server2']);
  });

  it('removes the runtime leftovers of an aborted bootstrap in a step of the plan', () => {
    const left = {...rested(9n, true), bootstrapLeftovers: ['/run/mariadb-wsrep-new-cluster']};
    expect(stepTitles(planOf(ask([{facts: left}, at(8n), at(8n)])).steps, 'server1')).toContain(
      'remove leftovers of an aborted bootstrap',
    );
  });
});

describe('B7: no node has data', () => {
  it('refers the operator to setup', () => {
    expect(codesOf(ask([{facts: stopped()}, {facts: 'bare'}, {facts: stopped()}]))).toEqual([
      'GaleraNothingToLead@cluster',
    ]);
  });
});

describe('B8: several nodes have safe_to_bootstrap', () => {
  it('ignores the flags and decides by seqno', () => {
    const nodes = [at(8n, true), at(9n, true), at(7n)];
    expect(planOf(ask(nodes))).toMatchObject({decidedBy: {on: 'server2'}, notes: [{code: 'GaleraFlagsContradict'}]});
    expect(planOf(ask(nodes, ['GaleraFlagsContradict'])).decidedBy).toMatchObject({on: 'server2'});
  });
});

describe('B9: one node has safe_to_bootstrap', () => {
  it('trusts the flag if no node is ahead, and states that nothing is lost', () => {
    const plan = planOf(ask([at(8n), at(9n, true), at(9n)]));
    expect(plan).toMatchObject({danger: 'destructive', decidedBy: {row: 'B9', on: 'server2', seqno: '9'}});
    expect(String(plan.mayLose)).toMatch(/^Nothing\./);
  });

  it('treats the flag as stale if another node is ahead, and explains why', () => {
    const plan = planOf(ask([at(6n, true), at(9n), at(6n)]));
    expect(plan).toMatchObject({decidedBy: {on: 'server2'}, notes: [{code: 'GaleraFlagStale', where: 'server2'}]});
    expect(plan.notes[0]?.params).toEqual({
      own: '9',
      candidate: 'server1',
      candidateAt: '6',
    });
  });

  it('with the override, bootstraps from the highest seqno and not from the stale flag', () => {
    expect(planOf(ask([at(6n, true), at(9n), at(6n)], ['GaleraFlagStale:server2'])).decidedBy).toMatchObject({
      on: 'server2',
    });
  });

  it('recovers an unknown seqno before it trusts the flag', () => {
    expect(evidenceOf(ask([at(9n, true), crashed(), at(8n)])).steps.map(({on}) => on)).toEqual(['server2']);
    expect(planOf(ask([at(9n, true), crashed(11n), at(8n)])).decidedBy).toMatchObject({on: 'server2'});
  });

  it('compares seqnos of any size exactly', () => {
    const huge = 9007199254740993n;
    expect(planOf(ask([at(huge, true), at(huge + 1n), at(1n)])).decidedBy).toMatchObject({on: 'server2'});
  });
});

describe('B10: all nodes have the same saved view', () => {
  const all = [
    crashed(undefined, {savedView: view}),
    crashed(undefined, {savedView: view}),
    crashed(undefined, {savedView: view}),
  ];

  it('are started together, and no file is edited', () => {
    const plan = planOf(ask(all));
    expect(plan).toMatchObject({danger: 'safe', decidedBy: {row: 'B10'}});
    expect(plan.steps.some(({operation}) => operation.kind === 'line')).toBe(false);
  });

  it('decides by seqno after one failed attempt', () => {
    const tried = all.map((node) => ({...node, more: {...node.more, viewTried: view.id}}));
    expect(evidenceOf(ask(tried)).steps).toHaveLength(3);
  });

  it('does not apply if a view differs or is missing, or if a node was not read', () => {
    const other = crashed(undefined, {savedView: {...view, id: '3 abc 8'}});
    expect(ask([...all.slice(1), other]).kind).toBe('needs-evidence');
    expect(ask([...all.slice(1), crashed()]).kind).toBe('needs-evidence');
    expect(codesOf(ask([...all.slice(1), unseen]))).toEqual(['GaleraUnseen@server3']);
  });
});

describe('B11 to B15: all nodes have crashed', () => {
  it('B11: recovers every unknown seqno while all nodes are stopped', () => {
    const plan = evidenceOf(ask([crashed(), crashed(), crashed(5n)]));
    expect(plan.steps.map(({on}) => on)).toEqual(['server1', 'server2']);
    for (const {before} of plan.steps) expect(before.map(({name}) => name)).toEqual(['galera-at-rest']);
  });

  it('B11: treats a failed recovery like an unread node, and discards its data if overridden', () => {
    const failed = crashed(undefined, {recovered: {kind: 'error', why: 'corrupt page'}});
    expect(codesOf(ask([crashed(7n), failed, crashed(6n)]))).toEqual(['GaleraRecoveryFailed@server2']);
    const plan = planOf(ask([crashed(7n), failed, crashed(6n)], ['GaleraRecoveryFailed:server2']));
    expect(plan.decidedBy).toMatchObject({on: 'server1'});
    expect(String(plan.mayLose)).toBe('Commits after seqno 7 that may exist only on server2.');
    // As the refusal announced, its data is moved aside and it receives an SST.
    const titles = plan.steps.filter(({stage}) => stage === 'bootstrap-join').map(({on, title}) => `${on} ${title}`);
    expect(titles.slice(1)).toEqual([
      'server2 move the data to /var/lib/hpcha-aside',
      'server2 start mariadb and join the cluster',
    ]);
  });

  it('B11: prefers the seqno of a clean stop to a recovered one', () => {
    const clean: Node = {facts: rested(9n, false), more: {recovered: {kind: 'position', uuid: historyA, seqno: 3n}}};
    expect(planOf(ask([clean, crashed(8n), crashed(8n)])).decidedBy).toMatchObject({on: 'server1', seqno: '9'});
  });

  it('B12: bootstraps from the highest seqno, and joins the others in seqno order', () => {
    const plan = planOf(ask([crashed(5n), crashed(9n), crashed(8n)]));
    expect(plan.decidedBy).toMatchObject({row: 'B12', on: 'server2', gap: '1'});
    expect(plan.steps.filter(({stage}) => stage === 'bootstrap-join').map(({on}) => on)).toEqual([
      'server3',
      'server1',
    ]);
  });

  it('B13: breaks a tie deterministically, by the recorded last node and then by column order', () => {
    expect(planOf(ask([crashed(9n), crashed(9n), crashed(9n)])).decidedBy).toMatchObject({row: 'B13', on: 'server1'});
    const recorded = crashed(9n, {lastOut: 'server3'});
    expect(planOf(ask([crashed(9n), crashed(9n), recorded])).decidedBy).toMatchObject({on: 'server3'});
  });

  it('never bootstraps from a node without a state UUID, even if it is flagged', () => {
    const empty = {
      facts: rested(-1n, true, zero),
      more: {recovered: {kind: 'position' as const, uuid: zero, seqno: -1n}},
    };
    expect(planOf(ask([empty, crashed(4n), crashed(3n)])).decidedBy).toMatchObject({on: 'server2'});
  });
});

describe('a bootstrap', () => {
  const plan = planOf(ask([crashed(5n), crashed(9n), crashed(8n)]));
  const stageOf = (title: string) =>
    plan.stages.findIndex(({id}) => plan.steps.some((step) => step.stage === id && String(step.title) === title));

  it('masks all other nodes before it changes the bootstrap node, and edits only one line', () => {
    expect(stageOf('stop and mask mariadb')).toBeLessThan(stageOf('set safe_to_bootstrap in grastate.dat'));
    expect(stageOf('back up grastate.dat and gvwstate.dat')).toBeLessThan(
      stageOf('set safe_to_bootstrap in grastate.dat'),
    );
    const edits = plan.steps.filter(({operation}) => 'path' in operation && operation.path.includes('grastate'));
    expect(edits.map(({on, operation}) => [on, operation.kind === 'line' ? operation.line : ''])).toEqual([
      ['server2', 'safe_to_bootstrap: 1'],
    ]);
  });

  it('checks again that all nodes are stopped, and verifies the UUID and seqno by SQL', () => {
    const first = plan.steps.find(({title}) => String(title) === 'bootstrap the cluster from this node');
    expect(first?.before.map(({name, on}) => `${name}@${on ?? first.on}`)).toEqual([
      'galera-at-rest@server1',
      'galera-at-rest@server3',
      'galera-at-rest@server2',
      'galera-safe-flag@server2',
    ]);
    expect(first?.after).toContainEqual({name: 'galera-reached', args: {uuid: historyA, seqno: '9'}});
  });

  it('joins the other nodes one at a time, and bootstraps only one', () => {
    expect(plan.stages.find(({id}) => id === 'bootstrap-join')?.mode).toBe('rolling');
    expect(plan.steps.filter(({title}) => String(title) === 'bootstrap the cluster from this node')).toHaveLength(1);
  });

  it('changes its hash when a seqno, a flag or the reachability of a node changes', () => {
    const again = planOf(ask([crashed(5n), crashed(9n), crashed(8n)]));
    const moved = planOf(ask([crashed(5n), crashed(10n), crashed(8n)]));
    const flagged = planOf(ask([crashed(5n), at(9n, true), crashed(8n)]));
    expect(planHash(again)).toBe(planHash(plan));
    expect(planHash(moved)).not.toBe(planHash(plan));
    expect(planHash(flagged)).not.toBe(planHash(plan));
  });

  it('shows the UUID, seqno, flag, recovered position and reachability of every node', () => {
    const result = ask([at(6n, true), crashed(9n), unseen]);
    expect(result.kind === 'refusal' && result.evidence).toEqual({
      head: ['', 'node', 'server', 'uuid', 'seqno', 'safe flag', 'recovered', 'probe'],
      rows: [
        ['', 'server1', 'inactive', 'd612cea9', '6', 'yes', '-', 'read'],
        ['', 'server2', 'inactive', 'd612cea9', '-1', 'no', 'd612cea9:9', 'read'],
        ['', 'server3', '?', '?', '?', '?', '?', 'NOT READ: no answer'],
      ],
    });
  });
});

function failing(): never {
  throw new Error('no finding');
}
