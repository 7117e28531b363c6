// Plans that change the machines, the release or everything: their order, and what stands against them.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/core/action-form.ts';
import {slurmSuccessors} from '../../src/core/capabilities.ts';
import type {Snapshot} from '../../src/core/snapshot.ts';
import {bareSnapshot, planOf} from './support/cluster.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';
import {withVolume} from './support/volume.ts';
import {saidBy} from './support/words.ts';

const ask = (action: string, input: ActionInput, snapshot: Snapshot, config = configWith(3)) =>
  plannerOf(action).plan({config, snapshot, input, overrides: []});
const codes = (...asked: Parameters<typeof ask>) => saidBy(ask(...asked)).map(({code}) => code);

describe('node', () => {
  const swap = {comes: 'server4', goes: 'server3'};

  it('lets the owner of the address know a new controller before that one starts', () => {
    const ids = planOf(ask('node', {comes: 'server4'}, servingCluster(), configWith(4))).stages.map(({id}) => id);
    expect(ids.filter((id) => /vip-(peers|others)/.test(id))).toEqual(['vip-peers', 'vip-others']);
  });

  it('moves the brick of a dead one, and asks it for nothing', () => {
    const {steps, without, notes} = planOf(ask('node', swap, withThirdDead(), configWith(4)));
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
    const {steps} = planOf(ask('node', swap, withThirdDead(), configWith(4)));
    const operation = steps.find(({stage}) => stage === 'members-redis')?.operation;
    const isDone = new RegExp(operation?.kind === 'redis' ? operation.look.matches : '', 'm');
    const lists = ['sentinel\nsentinel', 's_down,sentinel\nsentinel', 'sentinel\ns_down,sentinel'];
    expect(lists.map((list) => isDone.test(list))).toEqual([true, false, false]);
  });

  it('refuses what would cost data or the quorum', () => {
    expect(codes('node', swap, withThirdDead(true), configWith(4))).toEqual(['MembersStillAlive']);
    expect(codes('node', swap, withVolume(withThirdDead(), {bricks: [{}, {online: false}]}), configWith(4))).toEqual([
      'MembersVolumeUnfit',
    ]);
    expect(codes('node', {goes: 'server3'}, servingCluster())).toContain('MembersTooFew');
    expect(codes('node', {comes: 'server3'}, bareSnapshot(configWith(3)))).toContain('MembersNotServing');
    expect(codes('node', {comes: 'server4'}, servingCluster(), configWith(4, {redis: {mode: 'cluster'}}))).toContain(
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
    expect(codes('upgrade', {to: '13'}, servingCluster())).toEqual(['UpgradeSlurmTooFar']);
    expect(codes('upgrade', {to: '13', emptyQueue: true}, servingCluster({}, {pending: 1}))).toEqual(['UpgradeJobs']);
    expect(codes('upgrade', {to: 'forky'}, servingCluster())).toEqual(['UpgradeSkipsRelease']);
    expect(codes('upgrade', {to: '12'}, servingCluster())).toEqual(['UpgradeThere']);
  });

  it('fetches and copies before it stops, and holds before it installs', () => {
    const {stages, notes} = planOf(ask('upgrade', {to: '13', emptyQueue: true}, servingCluster()));
    expect(stages.map(({id}) => id).join()).toMatch(
      /^upgrade-fetch,.*backup-take.*stop-mariadb.*upgrade-hold,upgrade-packages$/,
    );
    expect(notes.map(({code}) => code)).toEqual(['UpgradeForgets']);
  });

  it('says that it has not been proven on Ubuntu', () => {
    const jammy = servingCluster({os: {id: 'ubuntu', version: '22.04', codename: 'jammy'}});
    expect(codes('upgrade', {to: 'noble', emptyQueue: true}, jammy)).toContain('NotTriedYet');
  });

  it('keeps setup away from machines that are half upgraded', () => {
    const half = servingCluster({underWay: ['held', 'upgrade+to_trixie+empty-queue']});
    expect(saidBy(ask('phases', {from: 0, to: 7}, half))).toMatchObject([
      {code: 'WorkUnfinished', params: {command: 'upgrade --to trixie --empty-queue'}},
    ]);
  });
});

describe('restore from a snapshot', () => {
  const config = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});

  it('needs a repository, and bare machines for everything', () => {
    expect(codes('restore', {service: 'redis'}, servingCluster())).toEqual(['BackupNoRepository']);
    expect(codes('restore-cluster', {}, servingCluster(), config)).toEqual(['RestoreNotBare']);
  });

  it('makes no new secret before the old ones are back', () => {
    expect(JSON.stringify(planOf(ask('restore-cluster', {}, bareSnapshot(config), config)).steps)).not.toContain(
      'generated.',
    );
  });

  it.each(['/etc/passwd', '/mnt/glusterfs/../x', '/mnt/glusterfs', '/mnt/glusterfs/slurm'])(
    'takes no --path %s',
    (path) => {
      expect(() => ask('restore', {path}, servingCluster(), config)).toThrow('--path');
    },
  );
});
