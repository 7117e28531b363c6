// Status, actions and drills agree on shared facts, because each fact is decided once, in `src/engine/cluster`.

import {describe, expect, it} from 'vitest';
import {currentRoles} from '../../src/actions/drills/roles.ts';
import {vipView as candidates} from '../../src/actions/keepalived/candidates.ts';
import {agreedMaster, redisNodes} from '../../src/actions/redis/masters.ts';
import {slurmControl} from '../../src/actions/slurm/control.ts';
import {vipOwners} from '../../src/engine/cluster/keepalived.ts';
import {acceptsQueries} from '../../src/engine/cluster/mariadb.ts';
import {redisHosts} from '../../src/engine/cluster/redis.ts';
import {sentinelView} from '../../src/engine/cluster/redis-sentinel.ts';
import {slurmView} from '../../src/engine/cluster/slurm.ts';
import {seen, withReadings} from '../actions/support/cluster.ts';
import {config, controller, healthy, hosts, master, owner, redis, replica, vrrp} from '../actions/support/healthy.ts';

describe('the VIP owner', () => {
  const before = {...seen(owner), at: 1_000};
  const after = {...seen(vrrp({vipOn: 'eth0', vrrpState: 'MASTER', now: 9_000, lastTransitionAt: 8_000})), at: 9_000};

  it('is not the previous owner, although its last reading shows the VIP', () => {
    const snapshot = withReadings(healthy(), 'keepalived', {server1: before, server2: after, server3: seen(vrrp())});
    expect(vipOwners({snapshot, config})).toEqual(['server2']);
    expect(currentRoles(snapshot, config).vipOwner).toBe('server2');
    expect(candidates(snapshot, config).owners.map(({host}) => host)).toEqual(['server2']);
  });
});

describe('the active slurmctld', () => {
  it('is never one whose heartbeat is older than SlurmctldTimeout', () => {
    const old = controller({heartbeat: {index: 0, writtenAt: 100, ageSeconds: 3600, digest: 'x'}});
    const snapshot = withReadings(healthy(), 'slurm', Object.fromEntries(hosts.map((host) => [host, seen(old)])));
    expect(slurmView({snapshot, config}).inControl).toBeNull();
    expect(slurmControl(snapshot, config).inControl).toBeUndefined();
    expect(currentRoles(snapshot, config).slurmControl).toBeNull();
  });
});

describe('the Redis master', () => {
  it('is undecided while two instances are masters: status names both, and a switchover is refused', () => {
    const snapshot = withReadings(healthy(), 'redis', {
      server1: seen(redis(master)),
      server2: seen(redis(master)),
      server3: seen(redis(replica)),
    });
    expect(sentinelView(redisHosts({snapshot, config})).claimants.map(({host}) => host)).toEqual([
      'server1',
      'server2',
    ]);
    expect(agreedMaster(redisNodes(snapshot, config)).master).toBeUndefined();
    expect(currentRoles(snapshot, config).redisMaster).toBeNull();
  });
});

describe('whether a database accepts queries', () => {
  it.each([
    ['Synced', '4', true],
    ['Donor', '2', true],
    // keepalived's own check rejects this state too.
    ['Joined', '3', false],
    ['Joining', '1', false],
  ])('%s: %s', (_, state, expected) => {
    expect(acceptsQueries({wsrep_cluster_status: 'Primary', wsrep_local_state: state})).toBe(expected);
    expect(acceptsQueries({wsrep_cluster_status: 'non-Primary', wsrep_local_state: state})).toBe(false);
  });
});
