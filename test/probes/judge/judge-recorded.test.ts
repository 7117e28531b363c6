// The GlusterFS and Galera verdicts for scenes recorded on real controllers.

import {describe, expect, it} from 'vitest';
import {heard} from '../support/recorded-look.ts';

describe('a recorded cluster', () => {
  it('a healthy cluster is ok and tolerates one failure', async () => {
    const {judgement, codes} = await heard('healthy');
    expect(codes).toEqual([]);
    expect(judgement).toMatchObject({level: 'ok', tolerance: 1});
    expect(judgement.services.glusterfs).toMatchObject({level: 'ok', line: {en: '3 of 3 bricks, heal 0'}});
    expect(judgement.services.mariadb).toMatchObject({level: 'ok', line: {en: '3 of 3 Synced, Primary'}});
    expect(judgement.services.host.controllers['server2']).toMatchObject({reading: 'seen', level: 'ok'});
  });

  it('a stopped database server is a warning that names it', async () => {
    const {judgement, codes} = await heard('galera-one-stopped');
    expect(codes).toEqual(['warning GaleraNodeDown server3', 'warning NoTolerance cluster']);
    expect(judgement.services.mariadb.controllers['server3']).toMatchObject({
      word: {en: 'stopped'},
      facts: {process: 'none'},
    });
  });

  it('one remaining server of three is critical, although it accepts queries', async () => {
    const {judgement, codes} = await heard('galera-one-left');
    expect(codes).toContain('critical GaleraSizeCritical cluster');
    expect(judgement.services.mariadb).toMatchObject({line: {en: '1 of 3 Synced, Primary'}, tolerance: 0});
  });

  it('a clean shutdown is recognised, and grastate.dat identifies the last node to leave', async () => {
    const {judgement, codes} = await heard('galera-all-stopped');
    expect(codes).toContain('critical GaleraAllDown cluster');
    expect(judgement.findings.find(({code}) => code === 'GaleraAllDown')?.remedy).toBe('start');
    const {controllers} = judgement.services.mariadb;
    expect(['server1', 'server2', 'server3'].map((host) => controllers[host]?.facts['safe_to_bootstrap'])).toEqual([
      true,
      false,
      false,
    ]);
    expect(controllers['server1']?.facts['grastate_seqno']).toMatch(/^\d+$/);
  });

  it('a partitioned server is reported as a minority, and the others keep accepting queries', async () => {
    const {judgement, codes} = await heard('galera-minority');
    expect(codes).toContain('critical GaleraPartitionMinority server3');
    expect(judgement.services.mariadb).toMatchObject({
      level: 'critical',
      line: {en: '2 of 3 Synced, Primary'},
      tolerance: 0,
    });
    expect(judgement.services.mariadb.controllers['server3']?.word.en).toBe('non-Primary');
  });

  it('a killed brick is named, its heal count is unknown, and the pending heals are reported', async () => {
    const {judgement, codes} = await heard('gluster-brick-killed');
    expect(codes).toEqual(['warning GlusterBrickDown server2', 'warning NoTolerance cluster']);
    const {glusterfs} = judgement.services;
    expect(glusterfs.controllers['server2']).toMatchObject({word: {en: 'brick down'}, facts: {heal_pending: null}});
    expect(glusterfs.facts['heal_pending']).toBeGreaterThan(0);
    expect(glusterfs.tolerance).toBe(0);
  });

  it('a stopped glusterd takes down its brick and mount, and no peer is blamed', async () => {
    const {codes} = await heard('gluster-glusterd-stopped');
    expect(codes).toEqual([
      'warning GlusterBrickDown server3',
      'warning GlusterdDown server3',
      'warning GlusterMountMissing server3',
      'warning NoTolerance cluster',
    ]);
  });

  it('a running but unresponsive glusterd is unknown, never ok', async () => {
    const {judgement, codes} = await heard('gluster-daemon-hung');
    expect(codes).toContain('unknown ReadingLost server3');
    expect(judgement.services.glusterfs.controllers['server3']).toMatchObject({reading: 'lost', level: 'unknown'});
    expect(judgement.services.mariadb.level).toBe('ok');
  });

  it('a partitioned glusterd is reported by both sides, and its view of the volume is ignored', async () => {
    const {judgement, codes} = await heard('gluster-peers-apart');
    expect(codes).toEqual(expect.arrayContaining(['warning GlusterPeersApart server3']));
    expect(codes.join()).not.toContain('GlusterQuorumLost');
    expect(judgement.level).not.toBe('ok');
    expect(judgement.services.mariadb.level).toBe('ok');
  });

  it('a powered-off controller is down, not unknown, once its peers confirm it', async () => {
    const {judgement, codes} = await heard('controller-lost');
    expect(judgement).toMatchObject({level: 'warning', tolerance: 0, controllers: {server3: {confirmedLost: true}}});
    expect(codes).toEqual(expect.arrayContaining(['warning ControllerLost server3', 'warning GaleraNodeLost server3']));
    for (const service of ['glusterfs', 'mariadb', 'host'] as const) {
      expect(judgement.services[service].controllers['server3']).toMatchObject({
        reading: 'lost',
        level: 'warning',
        word: {en: 'host down'},
      });
    }
  });
});
