// A total outage while one controller is in maintenance: the others recover, and its server stays stopped.

import {expect, test} from 'vitest';
import {planAutomaticRecovery} from '../../../src/actions/mariadb/auto-recover.ts';
import {planBootstrap} from '../../../src/actions/mariadb/bootstrap-galera.ts';
import {codesOf, configOf, planOf, rested} from '../support/cluster.ts';
import {crashed, failed, marked, type Node, sceneOf, waiting, withUnit} from './recovery-scene.ts';

const config = configOf();
const contextOf = (nodes: readonly Node[]) => ({snapshot: sceneOf(nodes, config), config, input: {}, overrides: []});
const masked = (seqno: bigint): Node => ({facts: withUnit(rested(seqno, false), 'inactive', 'masked-runtime')});
const inMaintenance = (seqno: bigint): Node => marked(masked(seqno), {isInMaintenance: true});

test.each([
  ['automatically', planAutomaticRecovery],
  ['by bootstrap-galera', planBootstrap],
])('the others are bootstrapped %s, and its server is neither started nor held', (_, plan) => {
  const {steps, decidedBy} = planOf(plan(contextOf([failed(8n), inMaintenance(3n), failed(9n, true)])));
  expect(decidedBy).toMatchObject({on: 'server3'});
  const unmasked = steps.filter(({operation}) => operation.masked === false);
  expect(unmasked.map(({on}) => on)).toEqual(['server3', 'server1']);
  expect(steps.filter(({stage, on}) => stage === 'galera-intent' && on === 'server2')).toEqual([]);
});

test.each([
  ['have crashed', crashed(), crashed(), 'B11'],
  ['wait with different views', waiting('ac', 70), waiting('abc', 70), 'B3'],
])('the recovery begins if the others %s', (_, first, third, row) => {
  const {plan} = planAutomaticRecovery(contextOf([first, inMaintenance(3n), third]));
  expect(plan.decidedBy).toMatchObject({row});
  expect(plan.steps.map(({on}) => on)).not.toContain('server2');
});

test.each([
  ['has the highest seqno', inMaintenance(10n)],
  ['has an unknown seqno', inMaintenance(-1n)],
  ['was masked by something else', masked(3n)],
])('an operator is needed if its server %s', (_, second) => {
  expect(codesOf(planAutomaticRecovery(contextOf([failed(8n), second, failed(9n)])))).toEqual([
    'GaleraStoppedOnPurpose@server2',
  ]);
});

test('a second candidate is still refused after a failed bootstrap', () => {
  const [first, third] = [failed(8n), failed(9n)].map((node) => marked(node, {candidate: 'server1'}));
  expect(codesOf(planAutomaticRecovery(contextOf([first, inMaintenance(3n), third])))).toEqual([
    'GaleraSecondCandidate@server3',
  ]);
});
