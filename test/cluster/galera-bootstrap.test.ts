// The choice of the bootstrap node when state files are missing, damaged or wrong. It never has a lower seqno than
// another node.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {bootstrapSteps} from '../../src/actions/mariadb/bootstrap-steps.ts';
import type {GaleraFacts} from '../../src/base/core/facts/galera.ts';
import {
  type BootstrapCase,
  bootstrapCaseFromEvidence,
} from '../../src/engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {decideBootstrap} from '../../src/engine/cluster/galera-bootstrap/decide.ts';
import {zeroUuid} from '../../src/engine/cluster/mariadb.ts';
import {configOf, galera, uuidA, uuidB} from '../probes/support/readings.ts';

type Node = {readonly file: GaleraFacts['grastate']; readonly at?: number; readonly uuid?: string};
const crashed = {uuid: uuidA, seqno: -1n, safeToBootstrap: false};
const damaged = {...crashed, uuid: zeroUuid};
const stopped = (seqno: number, safeToBootstrap: boolean | null): Node => ({
  file: {uuid: uuidA, seqno: BigInt(seqno), safeToBootstrap},
});
const config = configOf();

function given(nodes: readonly Node[], overrides: readonly string[] = []): BootstrapCase {
  const evidence = nodes.map(({file}, index) => ({
    host: `server${index + 1}`,
    kind: 'seen' as const,
    facts: galera(config, null, {grastate: file, datadir: 'data', databases: ['acct']}),
  }));
  const recovery = nodes.map(({at, uuid = uuidA}, index) => [
    `server${index + 1}`,
    {
      recovered: at === undefined ? null : {kind: 'position', uuid, seqno: BigInt(at)},
      savedView: null,
      viewTried: null,
      lastOut: null,
      waited: null,
      answers: {},
    },
  ]);
  return {...bootstrapCaseFromEvidence(evidence, config.cluster.name, Object.fromEntries(recovery)), overrides};
}

it.each<[string, Node[], object, string[]?]>([
  [
    'a missing or malformed grastate.dat, or a zero UUID, needs a recovery first',
    [{file: null}, {file: 'malformed'}, {file: damaged}],
    {kind: 'recover', on: ['server1', 'server2', 'server3']},
  ],
  [
    'a node without grastate.dat bootstraps if its seqno is the highest',
    [stopped(5, true), {file: null, at: 6}],
    {kind: 'bootstrap', on: 'server2'},
  ],
  [
    'at equal seqnos, the node that has a grastate.dat bootstraps',
    [
      {file: 'malformed', at: 5},
      {file: crashed, at: 5},
    ],
    {on: 'server2'},
  ],
  [
    'data without a state UUID is not overwritten',
    [stopped(5, true), {file: null, at: -1, uuid: zeroUuid}],
    {findings: [{code: 'GaleraForeignData'}]},
  ],
  [
    'data with another state UUID is not overwritten',
    [stopped(5, true), {file: null, at: 1, uuid: uuidB}],
    {kind: 'refuse', row: 'B6'},
  ],
  [
    'a damaged node does not bootstrap if another has its seqno',
    [
      {file: damaged, at: 5},
      {file: null, at: 5},
    ],
    {on: 'server2'},
  ],
  ['ahead of all it takes a person', [{file: damaged, at: 6}, stopped(5, true)], {kind: 'refuse', row: 'B14'}],
  [
    'if an override lets a damaged node bootstrap, the data of the others is kept',
    [
      {file: damaged, at: 6},
      {file: damaged, at: 5},
    ],
    {on: 'server1', aside: ['server2'], others: [], isNewHistory: true},
    ['GaleraLeaderDamaged:server1'],
  ],
  [
    'a stale safe_to_bootstrap is ignored',
    [stopped(5, true), stopped(6, null)],
    {on: 'server2', accepted: [{code: 'GaleraFlagStale'}]},
  ],
  [
    'safe_to_bootstrap on several nodes is ignored',
    [stopped(5, true), stopped(6, true)],
    {on: 'server2', accepted: [{code: 'GaleraFlagsContradict'}]},
  ],
])('%s', (_name, nodes, wanted, overrides) => {
  expect(decideBootstrap(given(nodes, overrides))).toMatchObject(wanted);
});

it('writes a missing grastate.dat, and keeps the arbitrator stopped during the bootstrap', () => {
  const state = {...given([{file: null, at: 6}, stopped(5, false)]), arbitrator: 'server3'};
  const decision = decideBootstrap(state);
  const steps = decision.kind === 'bootstrap' ? bootstrapSteps(decision, state, config) : [];
  expect(steps.find(({stage}) => stage === 'bootstrap-flag')?.operation).toMatchObject({
    kind: 'file',
    content: [expect.stringContaining(uuidA)],
  });
  expect(steps.map(({title}) => title).join('|')).toMatch(
    /^stop garb.*bootstrap the cluster.*start mariadb and join the cluster\|start the arbitrator/,
  );
});

it('never bootstraps a node if another has or may have a higher seqno', () => {
  const at = fc.integer({min: 0, max: 3});
  const node = fc.oneof(
    fc
      .tuple(at, fc.constantFrom(true, false, null))
      .map(([seqno, flag]): Node => ({...stopped(seqno, flag), at: seqno})),
    fc.record(
      {
        file: fc.constantFrom<Node['file']>(null, 'malformed', crashed, damaged, {...crashed, safeToBootstrap: true}),
        at,
      },
      {requiredKeys: ['file']},
    ),
  );
  const holds = (nodes: readonly Node[]): void => {
    const decision = decideBootstrap(
      given(
        nodes,
        nodes.map((_node, index) => `GaleraLeaderDamaged:server${index + 1}`),
      ),
    );
    const furthest = Math.max(...nodes.map((each) => each.at ?? Number.NaN));
    expect(decision).toMatchObject(
      Number.isNaN(furthest) ? {kind: 'recover'} : {kind: 'bootstrap', seqno: BigInt(furthest)},
    );
  };
  fc.assert(fc.property(fc.array(node, {minLength: 1, maxLength: 5}), holds), {seed: 21, numRuns: 500});
});

it('does not join a node to a running cluster if its state UUID is unknown', () => {
  const evidence = [
    {
      host: 'server1',
      kind: 'seen' as const,
      facts: galera(config, {wsrep_cluster_status: 'Primary', wsrep_cluster_state_uuid: uuidA}),
    },
    ...given([stopped(5, false), {file: 'malformed'}]).seen.slice(1),
  ];
  const server2 = {
    recovered: {kind: 'error', why: 'damaged page'} as const,
    savedView: null,
    viewTried: null,
    lastOut: null,
    waited: null,
    answers: {},
  };
  expect(decideBootstrap(bootstrapCaseFromEvidence(evidence, config.cluster.name, {server2}))).toMatchObject({
    findings: [{code: 'GaleraPrimaryExists'}, {code: 'GaleraGrastateUnreadable'}],
  });
});
