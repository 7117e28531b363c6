// Moving the VIP, Redis and Slurm, and taking a controller out: which target is chosen, and the blockers of each.

import {describe, expect, it} from 'vitest';
import {planAlign} from '../../src/actions/align-primary.ts';
import {drainEffects} from '../../src/actions/drain-effects.ts';
import {planFailover, predictedDowntimeMs} from '../../src/actions/keepalived/failover-vip.ts';
import {planRepairVip} from '../../src/actions/keepalived/repair-vip.ts';
import {planMaintenance} from '../../src/actions/maintenance.ts';
import {planSwitchRedis} from '../../src/actions/redis/switch-redis.ts';
import {planTakeover} from '../../src/actions/slurm/takeover-slurm.ts';
import type {HostFacts} from '../../src/base/core/facts/host.ts';
import type {KeepalivedFacts} from '../../src/base/core/facts/keepalived.ts';
import type {RedisFacts} from '../../src/base/core/facts/redis.ts';
import type {SlurmFacts} from '../../src/base/core/facts/slurm.ts';
import type {PlanResult} from '../../src/base/core/plan.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import {readingValue} from '../../src/base/core/reading.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {findingText} from '../../src/engine/findings/catalogue.ts';
import {
  codesOf,
  gluster,
  lost,
  notDeployed,
  planOf,
  rested,
  running,
  seen,
  stepTitles,
  unit,
  withReadings,
} from './support/cluster.ts';
import {config, controller, healthy, hosts, master, owner, redis, replica, vrrp} from './support/healthy.ts';
import {instance} from './support/parts.ts';
import {withVolume} from './support/volume.ts';
import {expectWords, findingOf, saidBy} from './support/words.ts';

function failover(snapshot: Snapshot, to?: string, overrides: readonly string[] = []) {
  return planFailover({snapshot, config, input: to === undefined ? {} : {to}, overrides});
}

describe('failover-vip', () => {
  it('chooses the winner of the election by default, and excludes no controller', () => {
    const plan = planOf(failover(healthy()));
    expect(plan).toMatchObject({
      danger: 'disruptive',
      target: 'server2',
      decidedBy: {from: 'server1', to: 'server2', held: ''},
    });
  });

  it('excludes higher-priority controllers before the owner releases the VIP', () => {
    const plan = planOf(failover(healthy(), 'server3'));
    expect(plan.decidedBy).toMatchObject({to: 'server3', held: 'server2'});
    const stages = plan.stages.map(({id}) => id);
    expect(stages.indexOf('vip-hold')).toBeLessThan(stages.indexOf('vip-move'));
  });

  it('always clears the flags, and verifies the owner three times from every controller', () => {
    const plan = planOf(failover(healthy(), 'server3'));
    expect(plan.stages.find(({id}) => id === 'vip-clear')?.when).toBe('always');
    expect(
      plan.steps
        .filter(({stage}) => stage === 'vip-clear')
        .map(({on}) => on)
        .sort(),
    ).toEqual(['server1', 'server2']);
    const proofs = plan.steps.filter(({stage}) => stage === 'vip-prove');
    expect(proofs.map(({on}) => on)).toEqual([...hosts]);
    for (const {after} of proofs)
      expect(after[0]).toMatchObject({name: 'vip-stays', args: {owner: 'server3', samples: 3}});
  });

  it('names every unmet condition of an unhealthy target, and shows those of all candidates', () => {
    let snapshot = healthy();
    snapshot = withReadings(snapshot, 'keepalived', {
      server3: seen(
        vrrp({
          checks: {galera: false, gluster: true},
          maintenance: {owner: 'bob', reason: 'disk', since: 0},
          vrrpState: 'FAULT',
        }),
      ),
    });
    snapshot = withReadings(snapshot, 'mariadb', {server3: seen(running({wsrep_cluster_status: 'non-Primary'}))});
    snapshot = withReadings(snapshot, 'glusterfs', {server3: seen(gluster())});
    const result = failover(snapshot, 'server3');
    expect(codesOf(result)).toEqual([
      'VipTargetMaintenance@server3',
      'VipTargetCheck@server3',
      'VipTargetDatabase@server3',
      'VipTargetMount@server3',
    ]);
    expect(result.kind === 'refusal' && result.evidence?.rows.map((row) => row.at(-1))).toEqual([
      '',
      'none',
      'VipTargetMaintenance VipTargetCheck VipTargetDatabase VipTargetMount',
    ]);
  });

  it('refuses without exactly one owner, and if the target is the owner, unknown or unread', () => {
    const both = withReadings(healthy(), 'keepalived', {server2: seen(owner)});
    expect(codesOf(failover(both, 'server3'))).toEqual(['VipMoveTwoOwners@cluster']);
    const nobody = withReadings(healthy(), 'keepalived', {server1: seen(vrrp())});
    expect(codesOf(failover(nobody, 'server2'))).toEqual(['VipMoveNoOwner@cluster']);
    expect(codesOf(failover(healthy(), 'server1'))).toEqual(['VipTargetOwns@server1']);
    expect(codesOf(failover(healthy(), 'server9'))).toEqual(['VipTargetUnknown@server9']);
    const dark = withReadings(healthy(), 'keepalived', {server2: lost('no answer')});
    expect(codesOf(failover(dark, 'server2'))).toEqual(['VipTargetUnseen@server2']);
    expect(planOf(failover(dark)).notes.map(({code}) => code)).toEqual(['VipUnseenBystander']);
  });

  it('refuses a second move within the cooldown unless it is overridden', () => {
    const just = withReadings(healthy(), 'keepalived', {
      server1: seen({...owner, lastTransitionAt: owner.now - 5_000}),
    });
    expect(codesOf(failover(just))).toEqual(['VipMovedJustNow@server1']);
    expect(planOf(failover(just, undefined, ['VipMovedJustNow:server1'])).target).toBe('server2');
  });

  it('predicts the downtime from the priority and the advert interval', () => {
    expect(predictedDowntimeMs({priority: 90}, 0.2)).toBe(130);
  });
});

describe('repair-vip', () => {
  const repair = (snapshot: Snapshot) => planRepairVip({snapshot, config, input: {}, overrides: []});

  it('removes the VIP where keepalived is stopped, and keeps it on the MASTER', () => {
    const dead = {...owner, unit: unit('keepalived.service', 'failed')};
    const plan = planOf(repair(withReadings(healthy(), 'keepalived', {server1: seen(dead), server2: seen(owner)})));
    expect(plan.decidedBy).toMatchObject({survivor: 'server2', surplus: 'server1'});
    expect(stepTitles(plan.steps, 'server1')).toContain('remove 10.0.0.100 from eth0');
  });

  it('of two running owners, releases the VIP on the one with more blockers', () => {
    let snapshot = withReadings(healthy(), 'keepalived', {server2: seen(owner)});
    snapshot = withReadings(snapshot, 'mariadb', {server1: seen(running({wsrep_cluster_status: 'non-Primary'}))});
    const plan = planOf(repair(snapshot));
    expect(plan).toMatchObject({danger: 'disruptive', decidedBy: {survivor: 'server2', surplus: 'server1'}});
  });

  it.each(['masked', 'masked-runtime'])(
    'leaves a keepalived that is %s as it is, and says how to let it take part again',
    (enabled) => {
      const masked = {...unit('keepalived.service', 'inactive'), enabled};
      const result = repair(withReadings(healthy(), 'keepalived', {server3: seen(vrrp({unit: masked}))}));
      expect(planOf(result).steps.some(({on, title}) => on === 'server3' && String(title) === 'start keepalived')).toBe(
        false,
      );
      const finding = findingOf(result, 'VipDaemonMasked');
      expect(finding).toMatchObject({level: 'warning', where: 'server3', params: {}});
      expectWords(finding, {
        en: [/keepalived on server3 is masked/, /systemctl unmask keepalived there/],
        ko: [/server3의 keepalived가 mask/, /systemctl unmask keepalived를 실행한 뒤 이 명령을 다시 실행하십시오/],
      });
    },
  );

  it('starts a stopped keepalived without a warning about masks', () => {
    const stopped = vrrp({unit: unit('keepalived.service', 'inactive')});
    const result = repair(withReadings(healthy(), 'keepalived', {server3: seen(stopped)}));
    expect(stepTitles(planOf(result).steps, 'server3')).toContain('start keepalived');
    expect(saidBy(result)).toEqual([]);
  });

  it('refuses if a host outside the cluster replies for the VIP', () => {
    const fooled = vrrp({neighbourMac: 'ff:ff:00:00:00:09', neighbourState: 'REACHABLE'});
    expect(codesOf(repair(withReadings(healthy(), 'keepalived', {server3: seen(fooled)})))).toEqual([
      'VipForeignMachine@cluster',
    ]);
  });
});

describe('switch-redis', () => {
  const move = (snapshot: Snapshot, to?: string) =>
    planSwitchRedis({snapshot, config, input: to === undefined ? {} : {to}, overrides: []});

  it('restores the original priority of the target, also after an interrupted switchover', () => {
    const left = (slave_priority: string): string => {
      const snapshot = withReadings(healthy(), 'redis', {server2: seen(redis({...replica, slave_priority}))});
      const plan = planOf(move(snapshot, 'server2'));
      const back = plan.steps.findLast(({title}) => String(title) === 'reset replica-priority');
      return JSON.stringify(back?.operation);
    };
    expect(left('70')).toContain('"replica-priority","70"');
    expect(left('1')).toContain('"replica-priority","100"');
  });

  it('chooses the first eligible replica regardless of small offset differences, so that the plan is stable', () => {
    const look = (server2: string, server3: string) =>
      planOf(
        move(
          withReadings(healthy(), 'redis', {
            server1: seen(redis({...master, master_repl_offset: '5000000'})),
            server2: seen(redis({...replica, slave_repl_offset: server2})),
            server3: seen(redis({...replica, slave_repl_offset: server3})),
          }),
        ),
      );
    const [shown, confirmed] = [look('4999000', '4999014'), look('5000028', '4999000')];
    expect([shown.target, confirmed.target]).toEqual(['server2', 'server2']);
    expect(planHash(confirmed)).toBe(planHash(shown));
    // This replica lags by more than the configured million bytes.
    expect(look('3999999', '4999000').target).toBe('server3');
  });

  it('pauses writes before the sentinels move the master, and always resumes them', () => {
    const plan = planOf(move(healthy(), 'server3'));
    const stages = plan.stages.map(({id}) => id);
    expect(stages.indexOf('redis-pause')).toBeLessThan(stages.indexOf('redis-move'));
    expect(plan.stages.find(({id}) => id === 'redis-unpause')?.when).toBe('always');
    expect(plan.steps.find(({stage}) => stage === 'redis-pause')).toMatchObject({
      on: 'server1',
      after: [{name: 'redis-replica-level'}],
    });
  });

  it('names the blockers of each replica', () => {
    let snapshot = withReadings(healthy(), 'redis', {
      server2: seen(redis({...replica, master_link_status: 'down', slave_priority: '0'})),
    });
    snapshot = withReadings(snapshot, 'redis', {server3: lost('no answer')});
    expect(codesOf(move(snapshot))).toEqual([
      'RedisTargetLink@server2',
      'RedisTargetNever@server2',
      'RedisTargetUnseen@server3',
    ]);
  });

  it('refuses before any change if the master cannot pause writes, also for maintenance', () => {
    const of = (redis_version: string) =>
      withReadings(healthy(), 'redis', {server1: seen(redis({...master, redis_version}))});
    const leave = (snapshot: Snapshot, host: string) =>
      planMaintenance({snapshot, config, input: {host, mode: 'on', hours: 2}, overrides: []});
    expect(codesOf(move(of('6.0.16')))).toEqual(['RedisCannotPause@server1']);
    expect(codesOf(leave(of('6.0.16'), 'server1'))).toEqual(['RedisCannotPause@server1']);
    expect(planOf(leave(of('6.0.16'), 'server2')).target).toBe('server2');
    expect(drainEffects(of('6.0.16'), config, 'server1').some(({level}) => level === 'critical')).toBe(false);
    for (const version of ['6.2.0', '7.0.15']) expect(planOf(move(of(version))).target).toBe('server2');
  });

  it('refuses while the sentinels do not agree, and to the master itself', () => {
    const split = withReadings(healthy(), 'redis', {server2: seen(redis(replica, '10.0.0.103'))});
    expect(codesOf(move(split))).toEqual(['RedisNoAgreedMaster@cluster']);
    expect(codesOf(move(healthy(), 'server1'))).toEqual(['RedisTargetIsMaster@server1']);
  });
});

describe('takeover-slurm', () => {
  const take = (snapshot: Snapshot, to?: string) =>
    planTakeover({snapshot, config, input: to === undefined ? {} : {to}, overrides: []});

  it('chooses the next standby in failover order, by its index', () => {
    const plan = planOf(take(healthy()));
    expect(plan.target).toBe('server2');
    const step = plan.steps.find(({title}) => String(title) === 'become the active controller');
    expect(step?.operation).toMatchObject({argv: ['scontrol', 'takeover', '1']});
  });

  it('kills an unresponsive standby slurmctld and keeps the active one', () => {
    const ping = hosts.map((host, index) => ({role: `${index}`, host, up: host !== 'server2'}));
    const readings = Object.fromEntries(hosts.map((host) => [host, seen(controller({ping}))]));
    const plan = planOf(take(withReadings(healthy(), 'slurm', readings)));
    expect(String(plan.title)).toBe('kill slurmctld on server2 (unresponsive) and keep server1 active');
    expect(plan.steps.map(({on, stage}) => `${stage} ${on}`)).toEqual([
      'slurm-count server1',
      'slurm-end server2',
      'slurm-back server2',
      'slurm-back server3',
      'slurm-kept server1',
      'slurm-kept server1',
    ]);
    expect(plan.steps[1]?.operation).toMatchObject({argv: ['systemctl', 'kill', '--signal=KILL', 'slurmctld.service']});
  });

  it('does not kill an unresponsive active slurmctld first, because it may be taking over', () => {
    const ping = hosts.map((host, index) => ({role: `${index}`, host, up: host !== 'server1'}));
    const readings = Object.fromEntries(hosts.map((host) => [host, seen(controller({ping}))]));
    const plan = planOf(take(withReadings(healthy(), 'slurm', readings)));
    expect(plan.steps.some(({stage}) => stage === 'slurm-end')).toBe(false);
    expect(String(plan.title)).toBe('switch the active slurmctld from server1 (unresponsive) to server2');
    expectWords(findingOf({kind: 'plan', plan}, 'SlurmWriterSilent'), {
      en: [/server1 writes the heartbeat but does not respond/, /Check again after a minute/],
      ko: [/server1.*응답하지 않습니다/, /1분 뒤 다시 확인/],
    });
  });

  it('prefers a responsive second heartbeat writer, and kills the unresponsive one after the takeover', () => {
    const ping = hosts.map((host, index) => ({role: `${index}`, host, up: host !== 'server1'}));
    const beat = (index: number, ageSeconds: number) => ({index, writtenAt: 100 - ageSeconds, ageSeconds, digest: 'x'});
    const readings = {
      server1: seen(controller({ping, heartbeat: beat(0, 1)})),
      server2: seen(controller({ping, heartbeat: beat(0, 1)})),
      server3: seen(controller({ping, heartbeat: beat(2, 3)})),
    };
    const plan = planOf(take(withReadings(healthy(), 'slurm', readings)));
    expect(plan).toMatchObject({target: 'server3', decidedBy: {from: 'server1', silent: 'server1'}});
    const titles = plan.steps.filter(({on}) => on === 'server1').map(({title}) => title);
    expect(titles).toEqual([
      'mask slurmctld until failback',
      'kill slurmctld if it does not exit',
      'verify that slurmctld stays stopped',
    ]);
    expect(plan.steps.findIndex(({title}) => String(title) === 'become the active controller')).toBeLessThan(
      plan.steps.findIndex(({title}) => String(title) === 'kill slurmctld if it does not exit'),
    );
    expect(findingOf({kind: 'plan', plan}, 'SlurmWriterSilentBeside')).toMatchObject({
      where: 'server1',
      params: {others: 'server3'},
    });
  });

  it('does not count a heartbeat from before a takeover as a second writer', () => {
    const ping = hosts.map((host, index) => ({role: `${index}`, host, up: host !== 'server1'}));
    const old = {index: 2, writtenAt: 1, ageSeconds: 600, digest: 'x'};
    const readings = Object.fromEntries(
      hosts.map((host) => [host, seen(controller({ping, ...(host === 'server3' ? {heartbeat: old} : {})}))]),
    );
    expect(planOf(take(withReadings(healthy(), 'slurm', readings))).target).toBe('server2');
  });

  it('names every unmet condition of a standby', () => {
    const bad = controller({
      heartbeat: null,
      heartbeatError: 'no such mount',
      mungeKeyDigest: 'b',
      configDigest: 'b',
      stateLocation: {path: '/', fstype: 'ext4'},
    });
    let snapshot = withReadings(healthy(), 'slurm', {
      server1: seen(controller({mungeKeyDigest: 'a', configDigest: 'a'})),
    });
    snapshot = withReadings(snapshot, 'slurm', {server2: seen(bad)});
    expect(codesOf(take(snapshot, 'server2'))).toEqual([
      'SlurmTargetState@server2',
      'SlurmTargetState@server2',
      'SlurmTargetKey@server2',
      'SlurmTargetConfig@server2',
    ]);
  });

  it('refuses if no controller is active', () => {
    const silent = Object.fromEntries(
      hosts.map((host) => [
        host,
        seen(controller({heartbeat: {index: 0, writtenAt: 1, ageSeconds: 600, digest: 'x'}})),
      ]),
    );
    expect(codesOf(take(withReadings(healthy(), 'slurm', silent), 'server2'))).toContain(
      'SlurmNobodySeenInControl@cluster',
    );
  });
});

describe('taking a controller out', () => {
  const maintain = (snapshot: Snapshot, host: string, mode: 'on' | 'off' = 'on') =>
    planMaintenance({snapshot, config, input: {host, mode, hours: 2}, overrides: []});

  it('announces what would move, and that no fault tolerance would remain', () => {
    const codes = drainEffects(healthy(), config, 'server1').map(({code, level}) => `${level} ${code}`);
    expect(codes).toContain('info PartMovesAddress');
    expect(codes).toContain('info PartMovesRedis');
    expect(codes).toContain('info PartMovesSlurm');
    expect(codes.some((code) => code.startsWith('critical'))).toBe(false);
  });

  it('moves the VIP, Slurm and Redis first, then stops Slurm, Redis, Galera and Gluster in that order', () => {
    const plan = planOf(maintain(healthy(), 'server1'));
    const stages = plan.stages.map(({id}) => id);
    const order = [
      'vip-move',
      'slurm-takeover',
      'redis-move',
      'leave-slurm',
      'leave-redis',
      'leave-mariadb',
      'leave-gluster',
    ];
    expect(stages.filter((id) => order.includes(id))).toEqual(order);
    expect(plan.steps.filter(({stage}) => stage === 'vip-clear').map(({on}) => on)).not.toContain('server1');
  });

  it('is refused where a service would lose its quorum, with each service named', () => {
    let snapshot = withReadings(
      healthy(),
      'mariadb',
      Object.fromEntries(hosts.map((host) => [host, seen(running({wsrep_cluster_size: '2'}))])),
    );
    snapshot = withReadings(snapshot, 'reach', {server3: lost('no answer')});
    snapshot = withVolume(snapshot, {
      bricks: [{healPending: 4}, {healPending: 4}, {healPending: 4, online: false}],
    });
    expect(codesOf(maintain(snapshot, 'server2'))).toEqual([
      'PartNotSeen@server3',
      'PartDatabase@server2',
      'PartVolume@server2',
      'PartHealing@server2',
    ]);
  });

  it('counts the bricks of each replica set, as the tolerance of status does, and not those of the whole volume', () => {
    const codes = (offline: readonly number[]): readonly string[] => {
      const whole = withVolume(healthy());
      const facts = readingValue(whole.shared.glusterVolume);
      if (facts?.volume == null) throw new Error('no volume');
      const bricks = [...facts.volume.bricks, ...facts.volume.bricks].map((brick, index) => ({
        ...brick,
        online: !offline.includes(index),
      }));
      const glusterVolume = seen({...facts, volume: {...facts.volume, bricks}});
      return drainEffects({...whole, shared: {...whole.shared, glusterVolume}}, config, 'server2')
        .filter(({service}) => service === 'glusterfs')
        .map(({code}) => code);
    };
    expect(codes([])).toEqual(['PartNoSpare']);
    // Three of six would be left, and one of the second set.
    expect(codes([5])).toEqual(['PartVolume']);
    expect(codes([4])).toEqual(['PartNoSpare']);
  });

  it('refuses to stop the last serving database, even if a majority remains', () => {
    const joined = seen(running({wsrep_local_state: '3', wsrep_local_state_comment: 'Joined'}));
    const snapshot = withReadings(healthy(), 'mariadb', {server1: joined, server3: joined});
    expect(drainEffects(snapshot, config, 'server2')).toContainEqual(
      expect.objectContaining({code: 'PartLastServer', level: 'critical'}),
    );
    expect(drainEffects(snapshot, config, 'server1').map(({code}) => code)).not.toContain('PartLastServer');
  });

  it('refuses to rely on a stalled database, but tolerates the failure of its own controller', () => {
    const snapshot = {...healthy(), stalledDatabases: ['server1']};
    const refusals = (host) => drainEffects(snapshot, config, host).filter(({level}) => level === 'critical');
    expect(refusals('server2')).toMatchObject([{code: 'GaleraRemainingServerStalled', where: 'server1'}]);
    expect(refusals('server1')).toEqual([]);
  });

  it('refuses maintenance of a controller whose database is stalled, and warns of its failure', () => {
    const snapshot = {...healthy(), stalledDatabases: ['server1']};
    expect(codesOf(maintain(snapshot, 'server1'))).toEqual(['GaleraStoppingServerStalled@server1']);
    expect(drainEffects(snapshot, config, 'server1')).toContainEqual(
      expect.objectContaining({code: 'GaleraStoppingServerStalled', level: 'warning'}),
    );
  });

  it('does not treat an unknown heal count as zero', () => {
    const uncounted = withVolume(healthy(), {bricks: hosts.map(() => ({healPending: null}))});
    const unread = {...healthy(), shared: {...healthy().shared, glusterVolume: lost('timeout')}};
    for (const snapshot of [uncounted, unread]) {
      const result = maintain(snapshot, 'server2');
      expect(codesOf(result)).toEqual(['PartServiceUnknown@server2']);
      expectWords(findingOf(result, 'PartServiceUnknown'), {
        en: [/GlusterFS could not be read completely/, /Try again/],
        ko: [/GlusterFS의 상태를.*알 수 없습니다/, /다시 실행/],
      });
    }
  });

  it('checks in every attempt that self-heal has finished before it stops GlusterFS', () => {
    const [first, ...rest] = planOf(maintain(healthy(), 'server2')).steps.filter(
      ({stage}) => stage === 'leave-gluster',
    );
    // A verify step is never skipped as already done.
    expect(first).toMatchObject({operation: {kind: 'verify'}, after: [{name: 'gluster-brick-spare', on: 'server1'}]});
    expect(rest.map(({title}) => title)).toEqual([
      'stop and mask hpcha-gluster-write-check',
      'unmount the volume',
      'stop and mask glusterd',
      'stop the brick and the self-heal daemon',
    ]);
  });

  it('allows a controller whose brick is down to leave, even with pending heals', () => {
    const waiting = (over: object) => withVolume(healthy(), {bricks: [{healPending: 9}, {healPending: 9}, over]});
    for (const over of [
      {online: false, healPending: null},
      {online: false, untold: true, healPending: null},
    ]) {
      expect(maintain(waiting(over), 'server3').kind).toBe('plan');
      expect(codesOf(maintain(waiting(over), 'server2'))).toEqual(['PartVolume@server2', 'PartHealing@server2']);
    }
    // glusterd does not know about the brick process, but it still serves.
    const runs = withReadings(waiting({online: false, untold: true, healPending: null}), 'glusterfs', {
      server3: seen({...gluster(), brickProcesses: ['/brick']}),
    });
    expect(codesOf(maintain(runs, 'server3'))).toEqual(['PartHealing@server3']);
  });

  it('counts an unresponsive database as a member, unless the component is complete without it', () => {
    const silent = seen({...running(), status: null, variables: null, sqlError: 'Too many connections'});
    const two = seen(running({wsrep_cluster_size: '2'}));
    const codes = (server1: typeof two, server3: typeof two) =>
      drainEffects(withReadings(healthy(), 'mariadb', {server1, server2: silent, server3}), config, 'server2')
        .filter(({service}) => service === 'mariadb')
        .map(({code, level}) => `${level} ${code}`);
    expect(codes(two, seen(rested(5n, false)))).toEqual(['critical PartDatabase']);
    expect(codes(two, two)).toEqual([]);
    expect(codes(silent, silent)).toEqual(['critical PartServiceUnknown']);
  });

  it('stops an Inconsistent database only while the others are Synced, and starts it again (GaleraPartitionMinority)', () => {
    const votedOut = {wsrep_cluster_status: 'Disconnected', wsrep_local_state_comment: 'Inconsistent'};
    const two = running({wsrep_cluster_size: '2'});
    const snapshot = withReadings(healthy(), 'mariadb', {
      ...{server1: seen(two), server2: seen(two)},
      server3: seen(running({...votedOut, wsrep_local_state: '5', wsrep_ready: 'OFF'})),
    });
    const databaseSteps = (mode: 'on' | 'off') =>
      planOf(maintain(snapshot, 'server3', mode)).steps.filter(
        ({operation}) => 'unit' in operation && operation.unit === 'mariadb.service',
      );
    expect(databaseSteps('on')).toMatchObject([
      {
        on: 'server3',
        operation: {state: 'stopped', masked: 'runtime'},
        before: [
          {name: 'galera-synced', on: 'server1'},
          {name: 'galera-synced', on: 'server2'},
        ],
      },
    ]);
    expect(databaseSteps('off')).toMatchObject([{on: 'server3', operation: {state: 'started', masked: false}}]);
  });
});

describe('every blocker of a move is reported with its host', () => {
  const on = (snapshot: Snapshot, host: string, over: Partial<HostFacts>) =>
    withReadings(snapshot, 'host', {
      [host]: seen({disks: [], clockOffsetMs: 0, ...over} as Partial<HostFacts> as HostFacts),
    });
  const disk = {path: '/var', sizeBytes: 100, usedBytes: 99, inodesUsedPercent: 1, readOnly: false};
  const down = unit('x.service', 'inactive');
  const silentRedis = {...redis(replica), instances: [instance(null)]};
  const noQuorum = (role: Readonly<Record<string, string>>): RedisFacts => {
    const facts = redis(role);
    return {...facts, sentinel: facts.sentinel === null ? null : {...facts.sentinel, quorumCheck: 'NOQUORUM 1 usable'}};
  };
  const split = (): Snapshot => {
    const base = healthy();
    const reading = base.shared.glusterVolume;
    if (reading.kind !== 'seen' || reading.value.volume === null) throw new Error('no volume');
    const bricks = reading.value.volume.bricks.map((brick) => ({...brick, splitBrain: 2}));
    const value = {...reading.value, volume: {...reading.value.volume, bricks}};
    return {...base, shared: {...base.shared, glusterVolume: {...reading, value}}};
  };
  const everySlurm = (over: Partial<SlurmFacts>) =>
    withReadings(healthy(), 'slurm', Object.fromEntries(hosts.map((host) => [host, seen(controller(over))])));
  const order = (controllers: readonly string[]) => ({
    conf: {...required(controller().conf), controllers: [...controllers]},
  });

  const vip = (over: Partial<KeepalivedFacts>) => withReadings(healthy(), 'keepalived', {server2: seen(vrrp(over))});
  const moveVip = (snapshot: Snapshot) => failover(snapshot, 'server2');
  const moveRedis = (snapshot: Snapshot) => planSwitchRedis({snapshot, config, input: {to: 'server2'}, overrides: []});
  const ofRedis = (facts: RedisFacts) => withReadings(healthy(), 'redis', {server2: seen(facts)});
  const moveSlurm = (to: string) => (snapshot: Snapshot) =>
    planTakeover({snapshot, config, input: {to}, overrides: []});
  const ofSlurm = (over: Partial<SlurmFacts>) => withReadings(healthy(), 'slurm', {server2: seen(controller(over))});
  const leave = (host: string) => (snapshot: Snapshot) =>
    planMaintenance({snapshot, config, input: {host, mode: 'on', hours: 2}, overrides: []});

  const provoked: readonly (readonly [string, Snapshot, (snapshot: Snapshot) => PlanResult])[] = [
    ['VipTargetDaemon@server2', vip({unit: down}), moveVip],
    ['VipTargetState@server2', vip({vrrpState: 'FAULT'}), moveVip],
    ['VipTargetDisk@server2', on(healthy(), 'server2', {disks: [disk]}), moveVip],
    ['VipTargetDisk@server2', on(healthy(), 'server2', {disks: [{...disk, usedBytes: 1, readOnly: true}]}), moveVip],
    ['VipTargetClock@server2', on(healthy(), 'server2', {clockOffsetMs: -60_000}), moveVip],
    ['RedisTargetBehind@server2', ofRedis(redis({...replica, slave_repl_offset: '-9000000'})), moveRedis],
    ['RedisTargetNoReplica@server2', ofRedis(redis({...replica, role: 'sentinel'})), moveRedis],
    ['RedisTargetSilent@server2', ofRedis(silentRedis), moveRedis],
    [
      'RedisSentinelUnfit@server3',
      withReadings(healthy(), 'redis', {server2: seen(noQuorum(replica)), server3: seen(noQuorum(replica))}),
      moveRedis,
    ],
    ['RedisSentinelUnfit@server2', ofRedis({...redis(replica), sentinel: null}), moveRedis],
    ['SlurmNoStandby@cluster', everySlurm(order(['server1'])), moveSlurm('server2')],
    ['SlurmStateSplit@cluster', split(), moveSlurm('server2')],
    ['SlurmTargetClock@server2', on(healthy(), 'server2', {clockOffsetMs: 2_000}), moveSlurm('server2')],
    ['SlurmTargetInControl@server1', healthy(), moveSlurm('server1')],
    [
      'SlurmTargetSilent@server2',
      everySlurm({ping: [{role: 'backup', host: 'server2', up: false}]}),
      moveSlurm('server2'),
    ],
    ['SlurmTargetStopped@server2', ofSlurm({slurmctld: down}), moveSlurm('server2')],
    ['SlurmTargetUnknown@server9', healthy(), moveSlurm('server9')],
    ['SlurmTargetUnseen@server2', withReadings(healthy(), 'slurm', {server2: lost('no answer')}), moveSlurm('server2')],
    ['AlignNothing@server1', healthy(), (snapshot) => planAlign({snapshot, config, input: {}, overrides: []})],
    ['PartUnknownHost@server9', healthy(), leave('server9')],
    [
      'PartAddress@server1',
      withReadings(healthy(), 'keepalived', {server2: seen(vrrp({unit: down})), server3: seen(vrrp({unit: down}))}),
      leave('server1'),
    ],
    [
      'PartRedis@server1',
      withReadings(healthy(), 'redis', {server2: notDeployed, server3: notDeployed}),
      leave('server1'),
    ],
    [
      'PartSlurm@server1',
      withReadings(healthy(), 'slurm', {server2: lost('no answer'), server3: lost('no answer')}),
      leave('server1'),
    ],
  ];

  it.each(provoked)('%s', (expected, snapshot, plan) => {
    const result = plan(snapshot);
    expect(codesOf(result)).toContain(expected);
    const finding =
      result.kind === 'refusal' ? result.findings.find(({code}) => expected.startsWith(`${code}@`)) : undefined;
    // In words, with every fact filled in.
    if (finding === undefined) throw new Error('not found');
    for (const language of ['en', 'ko'] as const) expect(findingText(finding, language)).not.toMatch(/\{\w+\}/);
  });

  it('a switchover from the primary warns that it stays masked', () => {
    expect(planOf(moveSlurm('server2')(healthy())).notes.map(({code}) => code)).toEqual(['SlurmFirstStaysAway']);
  });
});

function required<T>(value: T | null): T {
  if (value === null) throw new Error('there is none');
  return value;
}
