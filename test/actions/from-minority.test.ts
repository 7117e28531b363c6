// `node replace` after two of three controllers were reinstalled.

import {expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {leased} from '../support/slurm-lease.ts';
import {bareSnapshot, codesOf, lost, planOf, running, seen, withReadings} from './support/cluster.ts';
import {followUnits} from './support/follow-units.ts';
import {master, redis} from './support/healthy.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';

const config = configWith(3);
const withoutQuorum = (more = {}) =>
  leased({supervisor: {role: 'standby'}, store: {quorumError: 'timed out', votingHosts: []}, ...more}).hosts.slurm;

/** server3 remains, and its database was bootstrapped. */
function reinstalled() {
  let snapshot = withReadings(servingCluster(), 'slurm', withoutQuorum());
  for (const probe of ['survey', 'glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const) {
    const {server1, server2} = bareSnapshot(config).hosts[probe];
    snapshot = withReadings(snapshot, probe, {server1, server2});
  }
  return withReadings(snapshot, 'mariadb', {server3: seen(running({wsrep_cluster_size: '1'}))});
}

const promoted = withReadings(reinstalled(), 'redis', {server3: seen(redis(master, '10.0.0.103'))});
const replace = (snapshot, more = {}) =>
  plannerOf('node').plan({
    snapshot,
    config,
    input: {comes: 'server1,server2'},
    overrides: ['MembersMajorityLost'],
    ...more,
  });
const stagesOf = (snapshot) => planOf(replace(snapshot)).stages.map(({id}) => id);

it('needs the override', () => {
  for (const snapshot of [reinstalled(), promoted])
    expect(codesOf(replace(snapshot, {overrides: []}))).toEqual(['MembersMajorityLost@cluster']);
});

it('promotes the Redis replica before anything is installed', () => {
  expect(replace(reinstalled())).toMatchObject({kind: 'needs-evidence', plan: {steps: [{on: 'server3'}]}});
});

it('shrinks the volume before it grows, and restores the newest state before Slurm is initialized', () => {
  const order = [
    'members-shrink',
    'members-bricks',
    'members-etcd',
    'slurm-ground',
    'members-slurm-state',
    'slurm-state',
  ];
  expect(stagesOf(promoted).filter((id) => order.includes(id))).toEqual(order);
  const plan = planOf(replace(promoted));
  expect(plan.danger).toBe('destructive');
  expect(plan.steps.find(({stage}) => stage === 'members-slurm-state')?.operation.argv.at(-1)).toBe('3-10');
  expect(followUnits(plan).waitsInVain).toEqual([]);
});

it('does not discard etcd if the named hosts have the lease installed', () => {
  expect(stagesOf(withReadings(promoted, 'slurm', withoutQuorum()))).not.toContain('members-etcd');
});

it('discards nothing if the named hosts are healthy', () => {
  const stages = stagesOf(withReadings(servingCluster(), 'slurm', leased().hosts.slurm));
  expect(stages.filter((id) => /^members-(shrink|etcd|slurm-state)/.test(id))).toEqual([]);
});

it.each([
  ['a reinstalled host is not named', promoted, {input: {comes: 'server1'}}, 'MembersVolumeUnfit'],
  [
    'a named host is only unreachable',
    withReadings(promoted, 'survey', {server2: lost('off')}),
    {},
    'MembersVolumeUnfit',
  ],
  [
    'the saved states cannot be listed',
    withReadings(
      promoted,
      'slurm',
      withoutQuorum({on: {server3: {store: null}}, store: {head: null, generations: []}}),
    ),
    {},
    'MembersNotServing',
  ],
])('is refused if %s', (_name, snapshot, more, code) => {
  expect(codesOf(replace(snapshot, more))).toEqual([`${code}@cluster`]);
});

it('does not claim that the brick of an unreachable new host is in use', () => {
  const snapshot = withReadings(withThirdDead(), 'survey', {server4: lost('off')});
  const result = replace(snapshot, {config: configWith(4), input: {comes: 'server4', goes: 'server3'}});
  expect(codesOf(result)).toEqual(['ControllerUnseen@server4']);
});
