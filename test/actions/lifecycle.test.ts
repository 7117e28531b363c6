// Plans that change the machines, the release or everything: their order, and what stands against them.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/core/action-form.ts';
import {slurmSuccessors} from '../../src/core/capabilities.ts';
import type {Snapshot} from '../../src/core/snapshot.ts';
import {bareSnapshot, configOf, gluster, lost, planOf, running, seen, survey, withReadings} from './support/cluster.ts';
import {healthy} from './support/healthy.ts';
import {withVolume} from './support/volume.ts';
import {saidBy} from './support/words.ts';

const file = (count: number, more = {}) =>
  configOf(count, {storage: {gluster: {brick_path: '/brick', volume_name: 'data_volume'}}, ...more});
const ask = (action: string, input: ActionInput, snapshot: Snapshot, config = file(3)) =>
  plannerOf(action).plan({config, snapshot, input, overrides: []});
const codes = (...asked: Parameters<typeof ask>) => saidBy(ask(...asked)).map(({code}) => code);

/** Three serve, and a fourth is bare. */
function cluster(found = {}, jobsByState = {}): Snapshot {
  const bare = bareSnapshot(file(4));
  const {hosts, shared} = healthy();
  const glusterVolumes = [{name: 'data_volume', type: 'Replicate', replica: 3, bricks: []}];
  const {controllers, compute_nodes} = file(3).nodes;
  const surveys = [...controllers, ...compute_nodes].map((each) => [
    each.hostname,
    seen(survey(each.ip_address, {brick: 'volume', glusterVolumes, ...found})),
  ]);
  let snapshot: Snapshot = {...bare, shared: {...shared, slurmCluster: seen({jobsByState} as never)}};
  for (const probe of ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const)
    snapshot = withReadings(snapshot, probe, hosts[probe]);
  return withReadings(snapshot, 'survey', Object.fromEntries(surveys));
}

function withThirdDead(connected = false): Snapshot {
  let snapshot = cluster();
  for (const probe of ['reach', 'survey', 'glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const)
    snapshot = withReadings(snapshot, probe, {server3: lost('off')});
  snapshot = withReadings(snapshot, 'mariadb', {server1: seen(running({wsrep_cluster_size: '2'}))});
  return withReadings(snapshot, 'glusterfs', {
    server1: seen({...gluster(), peers: [{uuid: 'c', hostname: 'server3', connected, state: ''}]}),
  });
}

describe('node', () => {
  const swap = {comes: 'server4', goes: 'server3'};

  it('lets the owner of the address know a new controller before that one starts', () => {
    const ids = planOf(ask('node', {comes: 'server4'}, cluster(), file(4))).stages.map(({id}) => id);
    expect(ids.filter((id) => /vip-(peers|others)/.test(id))).toEqual(['vip-peers', 'vip-others']);
  });

  it('moves the brick of a dead one, and asks it for nothing', () => {
    const {steps, without, notes} = planOf(ask('node', swap, withThirdDead(), file(4)));
    expect(steps.map(({title}) => title).map(String)).toContain(
      'gluster replace-brick server3:/brick server4:/brick commit force',
    );
    expect([steps.filter(({on}) => on === 'server3'), without, notes[0]?.code]).toEqual([
      [],
      ['server3'],
      'MembersKeepOff',
    ]);
  });

  it('resets a sentinel by who is down, wherever in its list that one stands', () => {
    const {steps} = planOf(ask('node', swap, withThirdDead(), file(4)));
    const operation = steps.find(({stage}) => stage === 'members-redis')?.operation;
    const isDone = new RegExp(operation?.kind === 'redis' ? operation.look.matches : '', 'm');
    const lists = ['sentinel\nsentinel', 's_down,sentinel\nsentinel', 'sentinel\ns_down,sentinel'];
    expect(lists.map((list) => isDone.test(list))).toEqual([true, false, false]);
  });

  it('refuses what would cost data or the quorum', () => {
    expect(codes('node', swap, withThirdDead(true), file(4))).toEqual(['MembersStillAlive']);
    expect(codes('node', swap, withVolume(withThirdDead(), {bricks: [{}, {online: false}]}), file(4))).toEqual([
      'MembersVolumeUnfit',
    ]);
    expect(codes('node', {goes: 'server3'}, cluster())).toContain('MembersTooFew');
    expect(codes('node', {comes: 'server3'}, bareSnapshot(file(3)))).toContain('MembersNotServing');
    expect(codes('node', {comes: 'server4'}, cluster(), file(4, {redis: {mode: 'cluster'}}))).toContain(
      'MembersRedisCluster',
    );
  });
});

describe('upgrade', () => {
  it.each([
    ['20.11.4', '22.05'],
    ['22.05.8', '23.11'],
    ['23.02.1', '24.11'],
    ['24.11.5', '26.05'],
  ])('knows that Slurm %s leads to %s at most', (from, to) => {
    expect(slurmSuccessors(from).at(-1)).toBe(to);
  });

  it('refuses before anything changes', () => {
    expect(codes('upgrade', {to: '13'}, cluster())).toEqual(['UpgradeSlurmTooFar']);
    expect(codes('upgrade', {to: '13', emptyQueue: true}, cluster({}, {pending: 1}))).toEqual(['UpgradeJobs']);
    expect(codes('upgrade', {to: 'forky'}, cluster())).toEqual(['UpgradeSkipsRelease']);
    expect(codes('upgrade', {to: '12'}, cluster())).toEqual(['UpgradeThere']);
  });

  it('fetches and copies before it stops, and holds before it installs', () => {
    const {stages, notes} = planOf(ask('upgrade', {to: '13', emptyQueue: true}, cluster()));
    expect(stages.map(({id}) => id).join()).toMatch(
      /^upgrade-fetch,.*backup-take.*stop-mariadb.*upgrade-hold,upgrade-packages$/,
    );
    expect(notes.map(({code}) => code)).toEqual(['UpgradeForgets']);
  });

  it('says that it has not been proven on Ubuntu', () => {
    const jammy = cluster({os: {id: 'ubuntu', version: '22.04', codename: 'jammy'}});
    expect(codes('upgrade', {to: 'noble', emptyQueue: true}, jammy)).toContain('NotTriedYet');
  });

  it('keeps setup away from machines that are half upgraded', () => {
    const half = cluster({underWay: ['held', 'upgrade+to_trixie+empty-queue']});
    expect(saidBy(ask('phases', {from: 0, to: 7}, half))).toMatchObject([
      {code: 'WorkUnfinished', params: {command: 'upgrade --to trixie --empty-queue'}},
    ]);
  });
});

describe('restore from a snapshot', () => {
  const config = file(3, {backup: {repository: '/srv/r', password: 'in the safe'}});

  it('needs a repository, and bare machines for everything', () => {
    expect(codes('restore', {service: 'redis'}, cluster())).toEqual(['BackupNoRepository']);
    expect(codes('restore-cluster', {}, cluster(), config)).toEqual(['RestoreNotBare']);
  });

  it('makes no new secret before the old ones are back', () => {
    expect(JSON.stringify(planOf(ask('restore-cluster', {}, bareSnapshot(config), config)).steps)).not.toContain(
      'generated.',
    );
  });

  it.each(['/etc/passwd', '/mnt/glusterfs/../x', '/mnt/glusterfs', '/mnt/glusterfs/slurm'])(
    'takes no --path %s',
    (path) => {
      expect(() => ask('restore', {path}, cluster(), config)).toThrow('--path');
    },
  );
});
