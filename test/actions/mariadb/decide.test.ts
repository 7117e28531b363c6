// Tests how phase 2 decides to start Galera, row by row. A wrong bootstrap loses data.

import {describe, expect, it} from 'vitest';
import {decideGalera, type GaleraDecision} from '../../../src/actions/mariadb/deploy-decide.ts';
import type {GaleraFacts} from '../../../src/base/core/facts/galera.ts';
import type {GaleraEvidence} from '../../../src/engine/cluster/galera-bootstrap/evidence.ts';
import {historyA, historyB, rested, running, stopped, unit} from '../support/cluster.ts';

const zero = '00000000-0000-0000-0000-000000000000';

function nodes(...facts: readonly (GaleraFacts | 'bare' | 'unseen')[]): readonly GaleraEvidence[] {
  return facts.map((each, index) => {
    const host = `server${index + 1}`;
    if (each === 'bare') return {host, kind: 'bare'};
    return each === 'unseen' ? {host, kind: 'unseen', why: 'no answer'} : {host, kind: 'seen', facts: each};
  });
}

function decide(...facts: readonly (GaleraFacts | 'bare' | 'unseen')[]): GaleraDecision {
  return decideGalera(nodes(...facts), 'test');
}

function refusal(decision: GaleraDecision): string {
  if (decision.kind !== 'refuse') throw new Error(`not refused: ${JSON.stringify(decision)}`);
  return `${decision.row} ${decision.findings.map(({code, where}) => `${code}@${where}`).join(' ')}`;
}

describe('B1: if a Primary component exists, no node is bootstrapped', () => {
  it('has nothing to start when all are up', () => {
    expect(decide(running(), running(), running())).toEqual({
      kind: 'join',
      row: 'B1',
      primary: ['server1', 'server2', 'server3'],
      missing: [],
    });
  });

  it('joins the stopped and the new nodes to it', () => {
    expect(decide(running(), rested(41n, false), 'bare')).toMatchObject({
      kind: 'join',
      missing: ['server2', 'server3'],
    });
  });

  it('joins a stopped node even if it has safe_to_bootstrap', () => {
    expect(decide(rested(41n, true), running(), running())).toMatchObject({
      kind: 'join',
      primary: ['server2', 'server3'],
    });
  });

  it('does not start a stopped node that holds commits which the cluster lacks', () => {
    expect(refusal(decide(rested(9999n, true), running(), running()))).toBe('B3 GaleraAheadOfCluster@server1');
  });

  it('does not overwrite the databases of a standalone server by joining it', () => {
    const own = {...rested(-1n, false, zero), databases: ['payroll']};
    expect(refusal(decide(running(), running(), own))).toBe('B3 GaleraForeignData@server3');
  });

  it('lets a node rejoin after a failed state transfer, because its data is unusable', () => {
    expect(decide(running(), running(), rested(-1n, false, zero))).toMatchObject({kind: 'join', missing: ['server3']});
  });

  it('starts a server of no cluster and without databases as a new member', () => {
    const standalone = stopped({
      unit: unit('mariadb.service', 'active'),
      process: 'running',
      status: {},
      variables: {wsrep_on: 'OFF'},
    });
    expect(decide(running(), running(), standalone)).toMatchObject({kind: 'join', missing: ['server3']});
  });

  it('refuses to join a node with another state UUID', () => {
    expect(refusal(decide(running(), running(), rested(5n, false, historyB)))).toBe('B3 GaleraOtherHistory@server3');
  });

  it('refuses while a server is starting or is outside the component (B3)', () => {
    const joining = {...rested(-1n, false, zero), process: 'sst' as const, unit: unit('mariadb.service', 'activating')};
    expect(refusal(decide(running(), running(), joining))).toBe('B3 GaleraStartBusy@server3');
    const outside = running({wsrep_cluster_status: 'non-Primary'});
    expect(refusal(decide(running(), running(), outside))).toBe('B3 GaleraPartitionMinority@server3');
  });

  const votedOutAt = (wsrep_last_committed) =>
    running({wsrep_cluster_status: 'Disconnected', wsrep_local_state_comment: 'Inconsistent', wsrep_last_committed});

  it('does not advise waiting for a server that was voted out', () => {
    expect(decide(running(), running(), votedOutAt('-1')).findings).toMatchObject([
      {code: 'GaleraPartitionMinority', params: {status: 'Disconnected, Inconsistent'}, remedy: 'bootstrap-galera'},
    ]);
  });

  it('does not advise rebuilding a voted-out server that is ahead of the others', () => {
    const {findings} = decide(running(), running(), votedOutAt('999999'));
    expect(findings.map(({remedy}) => remedy)).toEqual([undefined]);
  });

  it('refuses a node whose grastate.dat cannot be read', () => {
    expect(refusal(decide(running(), stopped({grastate: 'malformed', datadir: 'data'})))).toBe(
      'B3 GaleraGrastateMalformed@server2',
    );
  });
});

describe('B2: two Primary components that accept writes', () => {
  it('are never resolved automatically', () => {
    expect(refusal(decide(running({}, historyA), running({}, historyB), running({}, historyB)))).toBe(
      'B2 GaleraStartSplitBrain@cluster',
    );
  });

  it('are detected by their members if both have the same state UUID', () => {
    const of = (...members: readonly string[]) => running({wsrep_incoming_addresses: members.join(',')});
    expect(refusal(decide(of('a:0'), of('b:0'), rested(5n, false)))).toBe('B2 GaleraStartSplitBrain@cluster');
    // A node is joining, and the existing member does not list it yet.
    expect(decide(of('a:0'), of('a:0', 'b:0'), rested(5n, false))).toMatchObject({kind: 'join'});
    expect(decide(of('a:0', 'AUTO'), of('b:0', 'AUTO'), rested(5n, false))).toMatchObject({kind: 'join'});
  });
});

describe('B3 and B4: servers that run without a Primary component', () => {
  it('refuses while a server runs and does not answer', () => {
    const silent = {...running(), status: null, sqlError: 'timeout'};
    expect(refusal(decide(silent, rested(5n, true)))).toBe('B3 GaleraStartBusy@server1');
  });

  it('refuses when it is not known whether a process runs', () => {
    expect(refusal(decide(stopped({process: 'unknown'}), 'bare', 'bare'))).toBe('B3 GaleraStartBusy@server1');
  });

  it('leaves non-Primary servers to bootstrap-galera', () => {
    const alone = running({wsrep_cluster_status: 'non-Primary'});
    expect(refusal(decide(alone, alone, rested(7n, false)))).toBe(
      'B4 GaleraStartNonPrimary@server1 GaleraStartNonPrimary@server2',
    );
  });
});

describe('B5: a controller that cannot be read may be running', () => {
  it('refuses the first bootstrap', () => {
    expect(refusal(decide('bare', 'bare', 'unseen'))).toBe('B5 GaleraStartUnseen@server3');
  });

  it('refuses a cold start although the flag is there', () => {
    expect(refusal(decide(rested(9n, true), rested(8n, false), 'unseen'))).toBe('B5 GaleraStartUnseen@server3');
  });
});

describe('B6: stopped servers with different state UUIDs', () => {
  it('refuses and names both', () => {
    expect(refusal(decide(rested(9n, true), rested(9n, false, historyB)))).toBe('B6 GaleraTwoHistories@cluster');
  });
});

describe('B6a: what would make every start a bootstrap', () => {
  it('refuses a setting in a file', () => {
    const leftover = stopped({bootstrapLeftovers: ['/etc/mysql/conf.d/x.cnf: wsrep_new_cluster=ON']});
    expect(refusal(decide(leftover, 'bare', 'bare'))).toBe('B6a GaleraBootstrapLeftover@server1');
  });

  it('continues if only the runtime flag is left, which a step removes', () => {
    expect(decide(stopped({bootstrapLeftovers: ['/run/mariadb-wsrep-new-cluster']}), 'bare')).toMatchObject({
      row: 'B7',
    });
  });

  it('refuses a server of another cluster', () => {
    const other = {...rested(5n, true), configuredName: 'production'};
    expect(refusal(decide(other, 'bare', 'bare'))).toContain('GaleraOtherCluster@server1');
  });
});

describe('B7: the first bootstrap', () => {
  it('happens on the first controller if no node has data', () => {
    expect(decide('bare', stopped(), stopped({datadir: 'absent', databases: null}))).toEqual({
      kind: 'first-bootstrap',
      row: 'B7',
      on: 'server1',
    });
  });

  it('never overwrites databases of a server that was in no cluster', () => {
    const foreign = stopped({datadir: 'data', databases: ['shop', 'wiki']});
    const decision = decide('bare', foreign, 'bare');
    expect(refusal(decision)).toBe('B7 GaleraForeignData@server2');
    expect(decision).toMatchObject({findings: [{params: {databases: 'shop, wiki'}}]});
  });

  it('does not happen if any node has cluster data', () => {
    expect(refusal(decide('bare', rested(-1n, false), 'bare'))).toBe('B10 GaleraNoSafeNode@cluster');
  });
});

describe('B8 to B13: all nodes are stopped and some have data', () => {
  it('B8: refuses two nodes that both claim to have left last', () => {
    expect(refusal(decide(rested(9n, true), rested(9n, true), rested(8n, false)))).toBe(
      'B8 GaleraSeveralSafeFlags@cluster',
    );
  });

  it('B9: starts the node that stopped last if no other node is ahead', () => {
    expect(decide(rested(8n, false), rested(9n, true), rested(9n, false))).toEqual({
      kind: 'cold-start',
      row: 'B9',
      on: 'server2',
    });
  });

  it('B9: an empty new controller cannot be ahead', () => {
    expect(decide(rested(9n, true), rested(9n, false), 'bare')).toMatchObject({row: 'B9', on: 'server1'});
  });

  it('B9: refuses a stale flag if another node is ahead', () => {
    expect(refusal(decide(rested(6n, true), rested(9n, false), rested(6n, false)))).toBe(
      'B9 GaleraStaleSafeFlag@server2',
    );
  });

  it('B9: compares seqnos of any size exactly', () => {
    const huge = 9007199254740993n;
    expect(refusal(decide(rested(huge, true), rested(huge + 1n, false)))).toBe('B9 GaleraStaleSafeFlag@server2');
  });

  it('B9: refuses while a seqno is unknown', () => {
    expect(refusal(decide(rested(9n, true), rested(-1n, false)))).toBe('B9 GaleraPositionUnknown@server2');
    expect(refusal(decide(rested(-1n, true), rested(5n, false)))).toContain('GaleraPositionUnknown@server1');
  });

  it('B9: ignores the flag of a node without a state UUID', () => {
    expect(refusal(decide(rested(-1n, true, zero), rested(5n, false)))).toBe('B10 GaleraNoSafeNode@cluster');
  });

  it('B10 to B13: requires the seqnos to be recovered after all nodes have crashed', () => {
    const decision = decide(rested(-1n, false), rested(-1n, false), rested(-1n, false));
    expect(refusal(decision)).toBe('B10 GaleraNoSafeNode@cluster');
    expect(decision).toMatchObject({findings: [{remedy: 'bootstrap-galera'}]});
  });
});
