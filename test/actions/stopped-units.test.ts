// Plans are put together from parts that all see the cluster as it was before the run. No part may wait for a service
// that an earlier part has stopped.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {retryUnit} from '../../src/actions/slurm/paths.ts';
import {leased} from '../support/slurm-lease.ts';
import {planOf, withReadings} from './support/cluster.ts';
import {followUnits} from './support/follow-units.ts';
import {hosts} from './support/healthy.ts';
import {samplePlans} from './support/sample-plans.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

it.each(Object.entries(samplePlans))('%s waits for nothing that it has stopped', async (_name, makePlan) => {
  expect(followUnits(await makePlan()).waitsInVain).toEqual([]);
});

const twoBricks = {brick_path: '/brick', volume_name: 'data_volume', replica_count: 2, accept_replica_2: true};
const ofThree = configWith(3, {storage: {gluster: twoBricks}});

/** server1 runs the active slurmctld. server4 is a standby like server3, without a brick. */
function fourWithLease() {
  const {slurm} = leased({store: {votingHosts: [...hosts, 'server4']}}).hosts;
  let snapshot = withReadings(servingCluster(), 'slurm', slurm);
  for (const probe of ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const)
    snapshot = withReadings(snapshot, probe, {server4: snapshot.hosts[probe].server3});
  return snapshot;
}

describe.each([
  ['four controllers with the lease', fourWithLease(), configWith(4)],
  ['three controllers with the lease', withReadings(servingCluster(), 'slurm', leased().hosts.slurm), ofThree],
  ['three controllers without the lease', servingCluster(), ofThree],
])('of %s', (_name, snapshot, config) => {
  it.each(hosts)('node remove %s leaves the others running', (goes) => {
    const plan = planOf(plannerOf('node').plan({snapshot, config, input: {goes}, overrides: ['MembersTooFew']}));
    const {waitsInVain, stopped} = followUnits(plan);
    expect(waitsInVain).toEqual([]);
    // systemd starts the retry unit when slurmctld fails, and only two controllers run slurmdbd.
    const isNeeded = (unit) =>
      !unit.startsWith(goes) && !unit.endsWith(retryUnit) && unit !== 'server4 slurmdbd.service';
    expect(stopped.filter(isNeeded)).toEqual([]);
  });
});

describe.each(hosts)('with the lease on %s', (active) => {
  const {slurm} = leased({
    supervisor: {role: 'standby'},
    store: {leaseHolder: active},
    on: {[active]: {supervisor: {role: 'active'}}},
  }).hosts;
  const snapshot = withReadings(servingCluster(), 'slurm', slurm);

  it.each([
    ['upgrade', {}],
    ['upgrade', {to: '13', emptyQueue: true}],
    ['stop', {}],
    ['uninstall', {}],
    ...hosts.map((host) => ['maintenance', {host, mode: 'on'}]),
  ])('%s %o waits for nothing that it has stopped', (action, input) => {
    const plan = planOf(plannerOf(action).plan({snapshot, config: configWith(3), input, overrides: []}));
    expect(followUnits(plan).waitsInVain).toEqual([]);
  });
});
