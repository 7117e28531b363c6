// Redis in Cluster mode, on recorded clusters: which masters move, the effect of a failure, and maintenance.

import {describe, expect, it} from 'vitest';
import {drainEffects} from '../../src/actions/drain-effects.ts';
import {planMaintenance} from '../../src/actions/maintenance.ts';
import {afterSwaps, type ControllerNode, swapsToSpread} from '../../src/actions/redis/cluster-swaps.ts';
import {planSwitchRedis} from '../../src/actions/redis/switch-redis.ts';
import type {RedisClusterNodeFacts} from '../../src/base/core/facts/redis.ts';
import {lossOf, mastersOf, servingNodes} from '../../src/engine/cluster/redis-cluster.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {type RecordedCluster, recordedCluster} from '../support/recorded-cluster.ts';
import {codesOf, lost, planOf, withReadings} from './support/cluster.ts';

const scene = (redis: string): Promise<RecordedCluster> => recordedCluster({mode: 'cluster', redis});

function move({snapshot, config}: RecordedCluster, to?: string) {
  return planSwitchRedis({snapshot, config, input: to === undefined ? {} : {to}, overrides: []});
}

function effects({snapshot, config}: RecordedCluster, host: string) {
  const found = drainEffects(snapshot, config, host).filter(({service}) => service === 'redis');
  return found.map(({level, code}) => `${level} ${code}`);
}

/** A node of a synthetic cluster. `master` is the node that it replicates. */
function node(
  id: string,
  host: string,
  master: string | null = null,
  over: Partial<ControllerNode> = {},
): ControllerNode {
  const slots = master === null ? 5461 : 0;
  return {
    id,
    host,
    ip: host,
    port: 6379,
    flags: [master === null ? 'master' : 'slave'],
    masterId: master,
    linkState: 'connected',
    alive: true,
    epoch: 1,
    slots,
    slotRanges: slots > 0 ? id : '',
    ...over,
  };
}

describe('spreading Redis masters', () => {
  it('moves a master to the controller that has none, and lists every node', async () => {
    const plan = planOf(move(await scene('cluster-colocated')));
    expect(plan.steps).toHaveLength(1);
    expect(plan.danger).toBe('disruptive');
    expect(plan.evidence?.rows).toHaveLength(6);
  });

  it('refuses on a cluster that is spread already', async () => {
    expect(codesOf(move(await scene('cluster-healthy')))).toEqual(['RedisMastersApart@cluster']);
  });

  it('takes whichever of two masters has its replica on the free controller', () => {
    const placed = [
      node('m1', 'a'),
      node('m2', 'a'),
      node('m3', 'b'),
      node('r1', 'c', 'm1'),
      node('r2', 'b', 'm2'),
      node('r3', 'c', 'm3'),
    ];
    const swaps = swapsToSpread(placed);
    expect(swaps.map(({replica}) => replica.id)).toEqual(['r1']);
    const hosts = mastersOf(afterSwaps(placed, swaps)).map(({host}) => host);
    expect(hosts.toSorted()).toEqual(['a', 'b', 'c']);
  });

  it('does not move two masters to one free controller', () => {
    const placed = [node('m1', 'a'), node('m2', 'a'), node('m3', 'a'), node('r1', 'c', 'm1'), node('r2', 'c', 'm2')];
    expect(swapsToSpread(placed)).toHaveLength(1);
  });

  it('reports masters that share a host and cannot move, and refuses if no node reports a complete cluster', async () => {
    const colocated = await scene('cluster-colocated');
    const nobodyElse = withoutReplicas(colocated);
    expect(codesOf(move(nobodyElse))).toEqual(['RedisCannotSpread@cluster']);
    expect(codesOf(move(await scene('cluster-down')))).toContain('RedisClusterNotWhole@cluster');
  });

  it('refuses while a controller is unread, and if the target is unknown', async () => {
    const healthy = await scene('cluster-healthy');
    const dark = {...healthy, snapshot: withReadings(healthy.snapshot, 'redis', {server2: lost('no answer')})};
    expect(codesOf(move(dark, 'server3'))).toContain('RedisTargetUnseen@server2');
    expect(codesOf(move(healthy, 'server9'))).toEqual(['RedisTargetUnknown@server9']);
  });

  it('refuses where the target has no replica of another machine’s master, or one that is not connected', async () => {
    const healthy = await scene('cluster-healthy');
    expect(codesOf(move(withoutReplicas(healthy), 'server1'))).toEqual(['RedisNoReplicaThere@server1']);
    expect(codesOf(move(withReplicas(healthy, {linkState: 'disconnected'}), 'server1'))).toEqual([
      'RedisTargetLink@server1',
    ]);
  });
});

describe('the loss of a controller of a Redis cluster', () => {
  it('moves its slots, and leaves no spare on three controllers', async () => {
    for (const host of ['server1', 'server2', 'server3'])
      expect(effects(await scene('cluster-healthy'), host)).toEqual([
        'info PartMovesRedisSlots',
        'warning PartNoSpare',
      ]);
  });

  it('stops Redis if the controller has the majority of the masters', async () => {
    const colocated = await scene('cluster-colocated');
    const stops = ['server1', 'server2', 'server3'].map((host) => effects(colocated, host));
    expect(stops.filter((codes) => codes.includes('critical PartRedisVotes'))).toHaveLength(1);
  });

  it('makes keys unavailable if no other controller has an in-sync replica', async () => {
    expect(effects(withoutReplicas(await scene('cluster-healthy')), 'server1')).toEqual(['critical PartRedisAlone']);
  });

  it('is unknown while no node reports a complete cluster', async () => {
    expect(effects(await scene('cluster-down'), 'server1')).toEqual(['critical PartRedisUnknown']);
  });

  it('counts only living masters, and only replicas on other machines', () => {
    const placed = [node('m1', 'a'), node('m2', 'b', null, {alive: false}), node('m3', 'c')];
    expect(lossOf(placed, ['a'])).toMatchObject({left: 1, majority: 2, total: 3});
    expect(lossOf([...placed, node('r1', 'a', 'm1')], ['a']).alone.map(({id}) => id)).toEqual(['m1', 'm2']);
  });

  it('stops Redis where it has the only replica of a master that has just died elsewhere', async () => {
    const healthy = await scene('cluster-healthy');
    const nodes = servingNodes(healthy) ?? [];
    const replica = nodes.find(({masterId}) => masterId !== null);
    const dying = withNodes(healthy, (each) => [
      each.id === replica?.masterId ? {...each, flags: ['master', 'fail?']} : each,
    ]);
    expect(effects(dying, replica?.host ?? '')).toContain('critical PartRedisAlone');
  });

  it('counts masters on machines that the configuration does not name, as Redis does', async () => {
    const dead = (id: string) => node(id, '192.0.2.7', null, {flags: ['master', 'fail'], slots: 1});
    const wider = withNodes(await scene('cluster-healthy'), (each) =>
      each.flags.includes('myself') ? [each, dead('x1'), dead('x2')] : [each],
    );
    expect(effects(wider, 'server1')).toEqual(['critical PartRedisVotes']);
  });
});

describe('maintenance of a controller of a Redis cluster', () => {
  // The other services' scenes were recorded apart from these.
  const maintain = ({snapshot, config}: RecordedCluster, host: string, mode: 'on' | 'off') =>
    planMaintenance({snapshot, config: redisAlone(config), input: {host, mode, hours: 2}, overrides: []});

  it('promotes its replicas elsewhere before its instances stop, and only stops what is a replica then', async () => {
    const plan = planOf(maintain(await scene('cluster-healthy'), 'server1', 'on'));
    const stages = plan.stages.map(({id}) => id);
    expect(stages.indexOf('redis-swap')).toBeGreaterThan(-1);
    expect(stages.indexOf('redis-swap')).toBeLessThan(stages.indexOf('leave-redis'));
    const stops = plan.steps.filter(({stage}) => stage === 'leave-redis');
    expect(stops.map(({before}) => before[0]?.name)).toEqual(['redis-role', 'redis-role']);
  });

  it('may take out the controller with most masters, because they are moved while all of them still vote', async () => {
    const colocated = await scene('cluster-colocated');
    const placed = servingNodes(colocated) ?? [];
    const crowded = mastersOf(placed).find((each, _, all) => all.filter(({host}) => host === each.host).length > 1);
    const plan = planOf(maintain(colocated, crowded?.host ?? '', 'on'));
    expect(plan.steps.filter(({stage}) => stage === 'redis-swap')).toHaveLength(2);
  });

  it('moves a master back when the controller returns, so that no host holds the majority', async () => {
    const colocated = await scene('cluster-colocated');
    const placed = servingNodes(colocated) ?? [];
    const masters = new Set(mastersOf(placed).map(({host}) => host));
    const free = ['server1', 'server2', 'server3'].find((host) => !masters.has(host)) ?? '';
    const plan = planOf(maintain(colocated, free, 'off'));
    expect(plan.steps.filter(({stage}) => stage === 'return-masters').map(({on}) => on)).toEqual([free]);
    // Both instances start before either is awaited, because the master of one may be down.
    expect(plan.steps.filter(({stage}) => stage === 'return-redis').map(({title}) => title)).toEqual([
      'unmask and start redis-server',
      'unmask and start redis-server@6380',
      'wait until Redis is in sync',
    ]);
  });
});

function redisAlone(config: ClusterConfig): ClusterConfig {
  const off = {glusterfs: false, mariadb: false, slurm: false, keepalived: false};
  const controllers = config.nodes.controllers.map((each) => ({...each, services: {...each.services, ...off}}));
  return {...config, nodes: {...config.nodes, controllers}};
}

/** The same cluster, with every node's list changed alike. */
function withNodes(
  cluster: RecordedCluster,
  change: (node: RedisClusterNodeFacts) => RedisClusterNodeFacts[],
): RecordedCluster {
  const redis = Object.fromEntries(
    Object.entries(cluster.snapshot.hosts.redis).map(([host, reading]) => {
      if (reading.kind !== 'seen') return [host, reading] as const;
      const instances = reading.value.instances.map((instance) => ({
        ...instance,
        clusterNodes: instance.clusterNodes?.flatMap(change) ?? null,
      }));
      return [host, {...reading, value: {...reading.value, instances}}] as const;
    }),
  );
  return {...cluster, snapshot: {...cluster.snapshot, hosts: {...cluster.snapshot.hosts, redis}}};
}

function withReplicas(cluster: RecordedCluster, over: Partial<ControllerNode> | null): RecordedCluster {
  return withNodes(cluster, (each) => {
    if (!each.flags.includes('slave')) return [each];
    return over === null
      ? []
      : [{...each, ...over, flags: over.flags ?? each.flags.filter((flag) => flag !== 'myself')}];
  });
}

function withoutReplicas(cluster: RecordedCluster): RecordedCluster {
  return withReplicas(cluster, null);
}
