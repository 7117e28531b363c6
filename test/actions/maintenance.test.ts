// Maintenance of a controller while other controllers are in maintenance, broken or dead.

import {describe, expect, it} from 'vitest';
import {drainEffects} from '../../src/actions/drain-effects.ts';
import {planMaintenance} from '../../src/actions/maintenance.ts';
import type {GaleraFacts} from '../../src/base/core/facts/galera.ts';
import type {RedisFacts} from '../../src/base/core/facts/redis.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {codesOf, gluster, lost, planOf, rested, running, seen, withReadings} from './support/cluster.ts';
import {config, five, healthy, redis, replica} from './support/healthy.ts';
import {instance, redis as redisOf} from './support/parts.ts';
import {withVolume} from './support/volume.ts';
import {expectWords, findingOf} from './support/words.ts';

const maintain = (snapshot: Snapshot, host: string, mode: 'on' | 'off' = 'on', of = config) =>
  planMaintenance({snapshot, config: of, input: {host, mode, hours: 2}, overrides: []});

/** Two states of Redis: the server is down and the sentinel responds; or both are down, as in maintenance. */
const silentServer: RedisFacts = {...redis(replica), instances: [instance(null)]};
const down = redisOf(null, null);

describe('maintenance on, while another controller is in maintenance or broken', () => {
  it.each(['server1', 'server2'])('is refused on %s if Redis would have too few replicas to accept writes', (host) => {
    const snapshot = withReadings(healthy(), 'redis', {server3: seen(silentServer)});
    const result = maintain(snapshot, host);
    expect(codesOf(result)).toEqual([`PartRedisWrites@${host}`]);
    expect(findingOf(result, 'PartRedisWrites').params).toEqual({left: 0, wanted: 1});
    const levels = drainEffects(snapshot, config, host).map(({code, level}) => `${level} ${code}`);
    expect(levels).toContain('critical PartRedisWrites');
  });

  it('is allowed for the controller whose Redis is dead, because no replica is lost', () => {
    const snapshot = withReadings(healthy(), 'redis', {server2: seen(silentServer), server3: seen(silentServer)});
    expect(planOf(maintain(snapshot, 'server3')).target).toBe('server3');
  });

  it('checks and counts only the running members', () => {
    const members = Object.fromEntries(
      ['server1', 'server2', 'server3', 'server4'].map((host) => [host, seen(running({wsrep_cluster_size: '4'}))]),
    );
    let snapshot = withReadings(healthy(five), 'mariadb', {...members, server5: seen(rested(100n, false))});
    snapshot = withReadings(snapshot, 'redis', {server5: seen(down)});
    const checks = planOf(maintain(snapshot, 'server1', 'on', five)).steps.flatMap(({on, before, after}) =>
      [...before, ...after].map((each) => ({...each, on: each.on ?? on})),
    );
    const ofServices = checks.filter(({name}) => /^(redis|sentinel|galera)/.test(name));
    expect(ofServices.filter(({on}) => on === 'server5')).toEqual([]);
    expect(checks.find(({name}) => name === 'galera-size')?.args).toEqual({size: 3});
    expect(checks.find(({name}) => name === 'redis-settled')?.args).toEqual({port: 6379, replicas: 3});
  });
});

describe('maintenance off', () => {
  it('starts the services in reverse order and the VIP last, and no service waits for the heal', () => {
    const plan = planOf(maintain(healthy(), 'server2', 'off'));
    expect(plan.stages.map(({id}) => id)).toEqual([
      'return-record',
      'return-gluster',
      'return-mariadb',
      'return-redis',
      'return-accounting',
      'return-slurm',
      'return-vip',
      'return-heal',
    ]);
    expect(plan.steps.filter(({stage}) => stage === 'return-heal').map(({title}) => title)).toEqual([
      'wait for self-heal to finish',
    ]);
    expect(plan.notes).toEqual([]);
  });

  describe('while another controller is dead', () => {
    /** server3 is in maintenance, and server1, which had the master, has lost power. */
    const half = (database: GaleraFacts): Snapshot => {
      let snapshot = withReadings(healthy(), 'reach', {server1: lost('no route')});
      for (const probe of ['keepalived', 'slurm', 'glusterfs'] as const)
        snapshot = withReadings(snapshot, probe, {server1: lost('no route')});
      snapshot = withReadings(snapshot, 'mariadb', {
        ...{server1: lost('no route'), server2: seen(database), server3: seen(rested(90n, false))},
      });
      snapshot = withReadings(snapshot, 'redis', {
        ...{server1: lost('no route'), server3: seen(down)},
        server2: seen(redis({...replica, master_link_status: 'down'})),
      });
      return withVolume(snapshot, {bricks: [{online: false, healPending: null}, {}, {online: false}]});
    };
    const alone = running({wsrep_cluster_size: '1'});
    const titles = (plan: Plan, stage: string) =>
      plan.steps.filter((each) => each.stage === stage).map(({title}) => title);

    it('does not contact the dead controller, and no service waits for another', () => {
      const plan = planOf(maintain(half(alone), 'server3', 'off'));
      const asked = plan.steps.flatMap(({on, before, after}) => [...before, ...after].map((each) => each.on ?? on));
      expect(new Set(asked)).toEqual(new Set(['server2', 'server3']));
      const same = plan.steps.flatMap(({after}) => after).find(({name}) => name === 'galera-same-cluster');
      expect(same?.args).toEqual({as: 'server2'});
      expect(new Set(plan.stages.map(({group}) => group)).size).toBe(plan.stages.length);
    });

    it('skips a heal that cannot finish, and reports that', () => {
      const result = maintain(half(alone), 'server3', 'off');
      expect(planOf(result).stages.map(({id}) => id)).not.toContain('return-heal');
      const finding = findingOf(result, 'ReturnHealUnseen');
      expect(finding).toMatchObject({where: 'server3', params: {away: 'server1'}});
    });

    it('skips the heal if too few controllers are left to query the volume', () => {
      const snapshot = half(alone);
      const unseen: Snapshot = {...snapshot, shared: {...snapshot.shared, glusterVolume: lost('no quorum')}};
      const result = maintain(unseen, 'server3', 'off');
      expect(planOf(result).stages.map(({id}) => id)).not.toContain('return-heal');
      expect(findingOf(result, 'ReturnHealUnseen').params).toEqual({away: 'server1'});
    });

    it('starts the sentinel whose vote is needed, after preventing the promotion of its stale data', () => {
      const plan = planOf(maintain(half(alone), 'server3', 'off'));
      expect(titles(plan, 'return-redis')).toEqual([
        'unmask and start redis-server',
        'prevent promotion while its data is stale',
        'unmask and start redis-sentinel',
        'wait until Redis is in sync',
        'reset replica-priority',
      ]);
      const kept = plan.steps.find(({title}) => String(title) === 'prevent promotion while its data is stale');
      expect(kept?.after).toEqual([
        {
          ...{name: 'sentinel-sees-priority', on: 'server2'},
          args: {name: config.redis.sentinel.master_name, address: '10.0.0.103', priority: 0},
        },
      ]);
    });

    it('is refused while a reachable controller may be in a Primary component, but was not read', () => {
      const snapshot = withReadings(half(alone), 'mariadb', {server2: lost('no response within 6.0 s')});
      expect(codesOf(maintain(snapshot, 'server3', 'off'))).toEqual(['ControllerUnseen@server2']);
    });

    it('waits for the same sentinels if the probe of one has timed out', () => {
      const snapshot = withReadings(half(alone), 'redis', {server2: lost('no response within 5.0 s')});
      expect(planOf(maintain(snapshot, 'server3', 'off')).steps).toEqual(
        planOf(maintain(half(alone), 'server3', 'off')).steps,
      );
    });

    it('leaves MariaDB stopped if there is no Primary component, and names the command that starts it', () => {
      const result = maintain(half(running({wsrep_cluster_status: 'non-Primary'})), 'server3', 'off');
      expect(titles(planOf(result), 'return-mariadb')).toEqual(['unmask mariadb']);
      expectWords(findingOf(result, 'ReturnNoPrimary'), {
        en: [/MariaDB on server3 has nothing to join and stays stopped/, /bootstrap-galera/],
        ko: [/server3의 MariaDB는 중지된 채로/, /bootstrap-galera/],
      });
    });
  });
});

describe('a pool of five controllers with three bricks', () => {
  const names = five.nodes.controllers.map(({hostname}) => hostname);
  function effectsOn(host: string, stopped: string[], quorumType = 'server') {
    const facts = (on: string) => ({
      ...gluster(stopped.includes(on) ? 'inactive' : 'active'),
      uuid: on,
      peers: names
        .filter((peer) => peer !== on)
        .map((peer) => ({uuid: peer, hostname: peer, connected: !stopped.includes(peer)})),
    });
    const pool = withReadings(healthy(five), 'glusterfs', Object.fromEntries(names.map((on) => [on, seen(facts(on))])));
    const snapshot = withVolume(pool, {options: {'cluster.server-quorum-type': quorumType}});
    return drainEffects(snapshot, five, host).flatMap(({service, code}) => (service === 'glusterfs' ? code : []));
  }

  it.each([
    ['server4', [], []],
    ['server4', ['server5'], ['PartNoSpare']],
    ['server4', ['server4', 'server5'], ['PartNoSpare']],
    ['server1', ['server4', 'server5'], ['PartPoolQuorum']],
    ['server4', ['server3', 'server5'], ['PartPoolQuorum']],
  ])('stopping %s while glusterd is down on %j gives %j', (host, stopped, codes) => {
    expect(effectsOn(host, stopped)).toEqual(codes);
  });

  it('needs no majority of the pool without server quorum', () => {
    expect(effectsOn('server4', ['server3', 'server5'], 'none')).toEqual([]);
  });
});

it.each([
  ['is in TILT mode', {tilt: true}],
  ['remembers two removed sentinels', {master: {ip: '10.0.0.101', 'num-other-sentinels': '4'}}],
])('can-stop promises no Redis failover while a sentinel %s', (_fault, state) => {
  const facts = redis(replica);
  const snapshot = withReadings(healthy(), 'redis', {
    server3: seen({...facts, sentinel: {...facts.sentinel, ...state}}),
  });
  const effects = drainEffects(snapshot, config, 'server1').filter(({service}) => service === 'redis');
  expect(effects.map(({code}) => code)).toEqual(['PartRedis']);
});
