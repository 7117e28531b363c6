// After a restart of MariaDB on all controllers, the automatic recovery does not wait out the servers' start timeout.

import {expect, it} from 'vitest';
import {planAutomaticRecovery} from '../../../src/actions/mariadb/auto-recover.ts';
import {codesOf, configOf, running} from '../support/cluster.ts';
import {failed, type Node, sceneOf, waiting} from './recovery-scene.ts';

const ask = (nodes: readonly Node[], config = configOf()) =>
  planAutomaticRecovery({snapshot: sceneOf(nodes, config), config, input: {}, overrides: []});

const answers = {server1: true, server2: true, server3: true};
const notListening = {answers: {...answers, server3: false}};

function restarted(facts = {}, recovery = {}): Node {
  const node = waiting('', 2);
  return {facts: {...node.facts, ...facts}, recovery: {...node.recovery, answers, ...recovery}};
}

it.each([
  ['all of them wait', [restarted(), restarted(), restarted()], 'server1 server2 server3'],
  ['one has already given up', [restarted(), failed(7n), restarted()], 'server1 server3'],
])('servers without a saved view are killed immediately if %s', (_name, nodes, on) => {
  expect(ask(nodes).plan?.decidedBy).toMatchObject({row: 'B3', on});
});

it.each([
  ['is bootstrapping', restarted({bootstrapLeftovers: ['/run/mariadb-wsrep-new-cluster']})],
  ['has an empty member list', restarted({configuredAddress: 'gcomm://'})],
  ['has just found a component', restarted({gvwstate: 'present'})],
  ['restores its own view', restarted({}, {savedView: {id: 'c', members: ['c']}})],
  ['answers SQL', {facts: running({wsrep_cluster_status: 'non-Primary'})}],
])('no server is killed while one %s', (_name, third) => {
  expect(codesOf(ask([restarted(), restarted(), third]))).toEqual(['GaleraStillStarting@cluster']);
});

it('no server is killed while one is still in its crash recovery', () => {
  const nodes = [1, 2, 3].map(() => restarted({}, notListening));
  expect(codesOf(ask(nodes))).toEqual(['GaleraStillStarting@cluster']);
});

it('no server is killed if an arbitrator may have kept the Primary component', () => {
  const two = configOf(3, {}, [{}, {}, {mariadb: false}]);
  expect(codesOf(ask([restarted(), restarted()], two))).toEqual(['GaleraStillStarting@cluster']);
});
