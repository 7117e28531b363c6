// Snapshots of a deployed cluster, for plans that change its members or its release.

import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import {bareSnapshot, configOf, gluster, lost, running, seen, survey, withReadings} from './cluster.ts';
import {healthy} from './healthy.ts';

export const configWith = (count: number, more = {}) =>
  configOf(count, {storage: {gluster: {brick_path: '/brick', volume_name: 'data_volume'}}, ...more});

/** Three controllers are in service, and a fourth is not installed yet. `found` overrides their surveys. */
export function servingCluster(found = {}, jobsByState = {}): Snapshot {
  const bare = bareSnapshot(configWith(4));
  const {hosts, shared} = healthy();
  const glusterVolumes = [{name: 'data_volume', type: 'Replicate', replica: 3, bricks: []}];
  const {controllers, compute_nodes} = configWith(3).nodes;
  const surveys = [...controllers, ...compute_nodes].map((each) => [
    each.hostname,
    seen(survey(each.ip_address, {brick: 'volume', glusterVolumes, ...found})),
  ]);
  let snapshot: Snapshot = {
    ...bare,
    jobCount: {count: 0},
    shared: {...shared, slurmCluster: seen({jobsByState, badNodes: []} as never)},
  };
  for (const probe of ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const)
    snapshot = withReadings(snapshot, probe, hosts[probe]);
  return withReadings(snapshot, 'survey', Object.fromEntries(surveys));
}

export function withThirdDead(connected = false): Snapshot {
  let snapshot = servingCluster();
  for (const probe of ['reach', 'survey', 'glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const)
    snapshot = withReadings(snapshot, probe, {server3: lost('off')});
  snapshot = withReadings(snapshot, 'mariadb', {server1: seen(running({wsrep_cluster_size: '2'}))});
  return withReadings(snapshot, 'glusterfs', {
    server1: seen({...gluster(), peers: [{uuid: 'c', hostname: 'server3', connected, state: ''}]}),
  });
}
