// Faults of one controller's part of GlusterFS, and of the volume as a whole (L06, L15, L17).

import {describe, expect, it} from 'vitest';
import type {GlusterFacts} from '../../../src/base/core/facts/gluster.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {notDeployed} from '../../actions/support/cluster.ts';
import {brick, codesOf, configOf, gluster, healthy, seen, volume, withHost, withVolume} from '../support/readings.ts';

const config = configOf();

function verdict(snapshot: Snapshot, given: ClusterConfig = config) {
  const judgement = judge({snapshot, config: given, history: []});
  const params = (code: string) => judgement.findings.find((finding) => finding.code === code)?.params;
  return {judgement, params, gluster: judgement.services.glusterfs, codes: codesOf(judgement)};
}

const with2 = (over: Partial<GlusterFacts>) =>
  verdict(withHost(healthy(config), 'glusterfs', {server2: seen(gluster(config, 'server2', over))}));

describe('the mount', () => {
  const local = {path: '/mnt/glusterfs', source: '/dev/sda1', fstype: 'ext4', options: 'rw'};

  it('of another filesystem type is critical, because other controllers do not see its data', () => {
    const {codes, params, gluster: service} = with2({mount: local});
    expect(codes).toEqual(['critical GlusterMountForeign server2']);
    expect(params('GlusterMountForeign')).toEqual({path: '/mnt/glusterfs', fstype: 'ext4'});
    expect(service).toMatchObject({level: 'critical', controllers: {server2: {level: 'critical'}}});
    expect(service.controllers['server1']?.level).toBe('ok');
  });

  it('of another filesystem type is critical even if it responds and is in fstab', () => {
    const nfs = {...local, source: 'nas:/vol', fstype: 'nfs4'};
    expect(with2({mount: nfs, mountInFstab: true, mountAnswers: true}).codes).toEqual([
      'critical GlusterMountForeign server2',
    ]);
  });

  it('without an fstab entry is reported, because it will not survive a reboot', () => {
    const {codes, params, judgement} = with2({mountInFstab: false});
    expect(codes).toEqual(['info GlusterMountNotInFstab server2']);
    expect(params('GlusterMountNotInFstab')).toEqual({path: '/mnt/glusterfs'});
    expect(judgement.level).toBe('ok');
  });
});

describe('the self-heal daemon', () => {
  it('is reported missing where a brick runs', () => {
    const {codes, params, gluster: service} = with2({selfHealProcess: false});
    expect(codes).toEqual(['warning GlusterSelfHealDown server2']);
    expect(params('GlusterSelfHealDown')).toEqual({volume: 'data_volume'});
    expect(service).toMatchObject({level: 'warning', controllers: {server2: {level: 'warning'}}});
  });

  it('is not required where no brick runs, or in a volume without replicas', () => {
    expect(with2({selfHealProcess: false, brickProcesses: []}).codes).toEqual([]);
    const alone = configOf(1, {storage: {gluster: {replica_count: 1}}});
    const facts = seen(gluster(alone, 'server1', {selfHealProcess: false}));
    const bricks = [brick('server1')];
    const snapshot = withVolume(
      withHost(healthy(alone), 'glusterfs', {server1: facts}),
      seen(volume(alone, {type: 'Distribute', replicaCount: 1, bricks})),
    );
    expect(verdict(snapshot, alone).codes.filter((code) => code.includes('Gluster'))).toEqual([]);
  });
});

it('a controller without GlusterFS beside others that have it is a warning', () => {
  const {codes, gluster: service} = verdict(withHost(healthy(config), 'glusterfs', {server3: notDeployed}));
  expect(codes).toContain('warning GlusterNotDeployedHere server3');
  expect(service).toMatchObject({level: 'warning', controllers: {server3: {word: {en: 'not deployed'}}}});
  const nowhere = Object.fromEntries(['server1', 'server2', 'server3'].map((host) => [host, notDeployed]));
  const none = withVolume(withHost(healthy(config), 'glusterfs', nowhere), {kind: 'none', why: 'not-deployed'});
  expect(verdict(none).codes.join()).not.toContain('Gluster');
  expect(verdict(none).gluster.level).toBe('none');
});

it('a volume that is stopped is critical, and tolerates nothing', () => {
  const bricks = ['server1', 'server2', 'server3'].map((host) =>
    brick(host, {online: false, pid: null, healPending: null, splitBrain: null}),
  );
  const {
    codes,
    params,
    gluster: service,
  } = verdict(withVolume(healthy(config), seen(volume(config, {started: false, bricks}))));
  expect(codes).toEqual(['critical GlusterVolumeStopped cluster', 'warning NoTolerance cluster']);
  expect(params('GlusterVolumeStopped')).toEqual({volume: 'data_volume'});
  expect(service).toMatchObject({level: 'critical', tolerance: 0, line: {en: 'volume data_volume stopped'}});
});

describe('the layout of the volume', () => {
  const shaped = (given: ClusterConfig, replicaCount: number, arbiterCount: number, bricks: number) => {
    const hosts = ['server1', 'server2', 'server3'].slice(0, bricks);
    const over = {replicaCount, arbiterCount, bricks: hosts.map((host) => brick(host))};
    const {codes, params} = verdict(withVolume(healthy(given), seen(volume(given, over))), given);
    return {codes: codes.filter((code) => code.includes('Shape')), params: params('GlusterShapeDiffers')};
  };

  it('with fewer replicas than configured is a warning', () => {
    const {codes, params} = shaped(config, 2, 0, 2);
    expect(codes).toEqual(['warning GlusterShapeDiffers cluster']);
    expect(params).toEqual({volume: 'data_volume', replica: '2', wanted: '3'});
    expect(shaped(config, 3, 0, 3).codes).toEqual([]);
  });

  it('counts the arbiter as Gluster does: two replicas and an arbiter are replica 3', () => {
    const arbiter = configOf(3, {storage: {gluster: {replica_count: 2, arbiter: true}}});
    expect(shaped(arbiter, 3, 1, 3).codes).toEqual([]);
    expect(shaped(arbiter, 2, 0, 2).params).toMatchObject({replica: '2', wanted: '3 arbiter 1'});
  });

  it('with an arbiter in place of a third replica is a warning', () => {
    const {codes, params} = shaped(config, 3, 1, 3);
    expect(codes).toEqual(['warning GlusterShapeDiffers cluster']);
    expect(params).toMatchObject({replica: '3 arbiter 1', wanted: '3'});
  });
});
