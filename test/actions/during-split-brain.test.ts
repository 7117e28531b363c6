// Operations that treat the Galera servers as one cluster are refused during a split-brain, before any change.

import {describe, expect, it} from 'vitest';
import {drainEffects} from '../../src/actions/drain-effects.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import {historyA, historyB, planOf, rested, running, seen, withReadings} from './support/cluster.ts';
import {configWithAllSecrets as config, planRotation, withRunningUnits} from './support/rotating-cluster.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

const poweredOn = {bmc: {state: 'unconfigured'}, sshError: null};
const power = {
  hosts: {server1: poweredOn, server2: poweredOn, server3: poweredOn, node001: poweredOn},
  jobs: {count: 0},
};

function member(addresses: string[], uuid = historyA) {
  return seen(
    running({wsrep_cluster_size: String(addresses.length), wsrep_incoming_addresses: addresses.join()}, uuid),
  );
}

const splitBrain = {code: 'GaleraStartSplitBrain', level: 'critical', remedy: 'resolve-split-brain'};

describe.each([
  ['different state UUIDs', historyB],
  ['one state UUID', historyA],
])('with two Primary components and %s', (_, uuid) => {
  const [first, second, third] = config.nodes.controllers.map(({ip_address}) => `${ip_address}:3306`);
  const sides = {server1: member([first, second]), server2: member([first, second]), server3: member([third], uuid)};
  const snapshot = {...withReadings(withRunningUnits(), 'mariadb', sides), power};
  const ask = (action, input, given = config) =>
    plannerOf(action).plan({snapshot, config: given, input, overrides: []});

  it.each([
    ['stop', {}],
    ['stop', {service: 'mariadb'}],
    ['power', {state: 'off', all: true}],
    ['uninstall', {}],
    ['maintenance', {host: 'server1', mode: 'on'}],
    ['maintenance', {host: 'server3', mode: 'on'}],
    ['upgrade', {}],
    ['upgrade', {to: '13', emptyQueue: true}],
    ['restart-galera', {}],
    ['compare-galera', {}],
    ['restore', {from: '20261218T023000Z', host: 'server1'}],
    ['restore', {service: 'mariadb'}],
    ['rotate', {secret: 'database'}],
    ['rotate', {secret: 'monitor'}],
    ['rotate', {secret: 'second-factor'}],
    ['phases', {from: 0, to: 7}],
  ])('%s %j is refused and names resolve-split-brain', (action, input) => {
    expect(ask(action, input)).toMatchObject({kind: 'refusal', findings: [splitBrain]});
  });

  it('node add is refused', () => {
    expect(ask('node', {comes: 'server4'}, configWith(4))).toMatchObject({kind: 'refusal', findings: [splitBrain]});
  });

  it('an interrupted rotation of the database passwords is not resumed', () => {
    const unfinished = withReadings(servingCluster({underWay: ['rotate_database']}), 'mariadb', sides);
    expect(planRotation('database', unfinished)).toMatchObject({kind: 'refusal', findings: [splitBrain]});
  });

  it('maintenance off warns, and does not let the database server join either side', () => {
    const returning = withReadings(snapshot, 'mariadb', {server1: seen(rested(5n, false)), server2: member([second])});
    const input = {host: 'server1', mode: 'off'};
    const {steps, notes} = planOf(plannerOf('maintenance').plan({snapshot: returning, config, input, overrides: []}));
    expect(steps.filter(({stage}) => stage === 'return-mariadb').map(({title}) => title)).toEqual(['unmask mariadb']);
    expect(notes).toContainEqual(
      expect.objectContaining({...splitBrain, code: 'ReturnDuringSplitBrain', level: 'warning', where: 'server1'}),
    );
  });

  it('can-stop reports the split-brain instead of the quorum of one side', () => {
    const effects = drainEffects(snapshot, config, 'server3');
    expect(effects.filter(({service}) => service === 'mariadb')).toMatchObject([splitBrain]);
  });

  it.each([
    ['stop', {service: 'slurm'}],
    ['stop', {service: 'web'}],
    ['backup', {}],
    ['rotate', {secret: 'munge'}],
  ])('%s %j remains possible', (action, input) => {
    expect(ask(action, input).kind).toBe('plan');
  });
});
