// The overall verdict: unread is never ok, unreachable is not down, and the tolerance is never overstated.

import {describe, expect, it} from 'vitest';
import {type Reading, withLastGoodValue} from '../../../src/base/core/reading.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import {emptySnapshot} from '../../../src/base/core/snapshot.ts';
import {presenceFromPeers} from '../../../src/engine/cluster/presence.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {
  at,
  configOf,
  galera,
  galeraStatus,
  gluster,
  healthy,
  lost,
  nonPrimary,
  peer,
  seen,
  unit,
  unreachable,
  withHost,
} from '../support/readings.ts';

const config = configOf();

/** A small deterministic generator, so that a failing case can be repeated by its seed. */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 1664525 + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Loses each reading with the given probability; at least one of a counting service is lost. */
function losing(
  snapshot: Snapshot,
  chance: number,
  random: () => number,
): {readonly snapshot: Snapshot; readonly lostAny: boolean} {
  let lostAny = false;
  const lose = <T>(reading: Reading<T>): Reading<T> => {
    if (reading.kind !== 'seen' || random() >= chance) return reading;
    lostAny = true;
    return lost();
  };
  const hosts = Object.fromEntries(
    Object.entries(snapshot.hosts).map(([probe, readings]) => [
      probe,
      Object.fromEntries(Object.entries(readings).map(([host, reading]) => [host, lose(reading as Reading<never>)])),
    ]),
  );
  const shared = {...snapshot.shared, glusterVolume: lose(snapshot.shared.glusterVolume)};
  return {snapshot: {...snapshot, hosts: {...snapshot.hosts, ...hosts}, shared}, lostAny};
}

describe('the overall verdict', () => {
  it('no combination of failed probes is ever ok, with and without history', () => {
    const random = randomFrom(20260101);
    for (let round = 0; round < 2000; round++) {
      const {snapshot, lostAny} = losing(healthy(config), random(), random);
      const before = losing(healthy(config), random(), random).snapshot;
      const {level, findings} = judge({snapshot, config, history: random() < 0.5 ? [] : [before]});
      if (lostAny) expect({level, round}).not.toEqual({level: 'ok', round});
      else expect({level, round, codes: findings.map((each) => each.code)}).toEqual({level: 'ok', round, codes: []});
    }
  });

  it('a failed probe on a reachable host makes its cell unknown, and names the service', () => {
    for (const probe of ['host', 'glusterfs', 'mariadb'] as const) {
      const {services, findings, level} = judge({
        snapshot: withHost(healthy(config), probe, {server2: lost('hung')}),
        config,
        history: [],
      });
      expect(services[probe].controllers['server2']).toMatchObject({reading: 'lost', level: 'unknown'});
      expect(findings.map((each) => each.code)).toContain('ReadingLost');
      expect(level).toBe('unknown');
    }
  });

  it('if every probe fails, the verdict is unknown and there is no fault tolerance', () => {
    const all = ['server1', 'server2', 'server3'].reduce(unreachable, healthy(config));
    const judged = judge({snapshot: all, config, history: []});
    expect(judged).toMatchObject({level: 'unknown', tolerance: null});
    expect(judged.findings.filter((each) => each.code === 'ControllerUnreachable')).toHaveLength(3);
  });

  it('a snapshot without any reading is unknown, not ok', () => {
    expect(judge({snapshot: emptySnapshot('test', at), config, history: []}).level).toBe('unknown');
  });

  it('controllers without services are judged by the host probe alone', () => {
    const none: Reading<never> = {kind: 'none', why: 'not-deployed'};
    const bare = ['server1', 'server2', 'server3'].reduce<Snapshot>(
      (snapshot, host) => withHost(withHost(snapshot, 'glusterfs', {[host]: none}), 'mariadb', {[host]: none}),
      {...healthy(config), shared: emptySnapshot('test', at).shared},
    );
    const judged = judge({snapshot: bare, config, history: []});
    expect(judged).toMatchObject({level: 'ok', tolerance: null, findings: []});
    expect(judged.services.mariadb.level).toBe('none');
  });

  it('two healthy controllers are a warning, because they have no fault tolerance', () => {
    const pair = configOf(2, {storage: {gluster: {replica_count: 2, accept_replica_2: true}}});
    const judged = judge({snapshot: healthy(pair), config: pair, history: []});
    expect(judged.tolerance).toBe(0);
    expect(judged.findings.map((each) => each.code)).toContain('NoTolerance');
    expect(judged.level).toBe('warning');
  });

  it('a reachable controller outside two quorums is partitioned', () => {
    const two = seen(galera(config, galeraStatus(config, ['server1', 'server2'])));
    const cut = withHost(healthy(config), 'mariadb', {
      server1: two,
      server2: two,
      server3: seen(galera(config, nonPrimary(config, 'server3'))),
    });
    const alone = withHost(cut, 'glusterfs', {
      server1: seen(gluster(config, 'server1', {peers: [peer('server2'), peer('server3', false)]})),
      server2: seen(gluster(config, 'server2', {peers: [peer('server1'), peer('server3', false)]})),
      server3: seen(gluster(config, 'server3', {peers: [peer('server1', false), peer('server2', false)]})),
    });
    expect(
      judge({snapshot: alone, config, history: []}).findings.map((each) => `${each.code} ${each.where}`),
    ).toContain('NodePartitioned server3');
  });

  it('findings come worst first and in the same order every time', () => {
    const broken = withHost(unreachable(healthy(config), 'server1'), 'glusterfs', {
      server2: seen(gluster(config, 'server2', {mountAnswers: false})),
    });
    const once = judge({snapshot: broken, config, history: []}).findings;
    expect(once.map((each) => each.level)).toEqual(
      [...once.map((each) => each.level)].sort((a, b) => rank(a) - rank(b)),
    );
    expect(judge({snapshot: broken, config, history: []}).findings).toEqual(once);
  });
});

function rank(level: string): number {
  return ['critical', 'unknown', 'warning', 'ok', 'info'].indexOf(level);
}

describe('the peers’ evidence about an unreachable controller', () => {
  const dead = unreachable(healthy(config), 'server3');
  const two = galera(config, galeraStatus(config, ['server1', 'server2']));
  const galeraLost = withHost(dead, 'mariadb', {server1: seen(two), server2: seen(two)});

  it('a host that left Galera but is still connected to Gluster is not confirmed down', () => {
    expect(presenceFromPeers({snapshot: galeraLost, config}, 'server3').presence).toBe('alive');
  });

  it('a host that two services report as disconnected is down, even before Gluster notices', () => {
    const down = [{role: 'backup', host: 'server3', up: false}];
    const slurm = seen({
      slurmctld: unit('slurmctld.service'),
      slurmdbd: unit('slurmdbd.service'),
      munge: unit('munge.service'),
      version: null,
      mungeKeyDigest: null,
      configDigest: null,
      conf: null,
      stateLocation: null,
      heartbeat: null,
      heartbeatError: null,
      ping: down,
      problems: [],
    });
    const snapshot = withHost(galeraLost, 'slurm', {server1: slurm});
    expect(presenceFromPeers({snapshot, config}, 'server3').presence).toBe('lost');
  });

  it('a failed ping from the peers counts as evidence, and a reply proves that the host is up', () => {
    const hears = (answered: boolean) =>
      withHost(galeraLost, 'reach', {server1: seen({user: 'root', root: true, rttMs: 1, hears: {server3: answered}})});
    expect(presenceFromPeers({snapshot: hears(false), config}, 'server3').presence).toBe('lost');
    expect(presenceFromPeers({snapshot: hears(true), config}, 'server3').presence).toBe('alive');
  });

  it('a service that no responding controller has is not expected on an unreachable one', () => {
    const none: Reading<never> = {kind: 'none', why: 'not-deployed'};
    const bare = withHost(dead, 'redis', {server1: none, server2: none, server3: lost()});
    expect(judge({snapshot: bare, config, history: []}).services.redis).toMatchObject({
      level: 'none',
      line: {en: 'not deployed'},
    });
    const silent = withHost(healthy(config), 'redis', {server1: none, server2: none, server3: lost()});
    expect(judge({snapshot: silent, config, history: []}).services.redis.level).toBe('unknown');
  });

  it('one reinstalled controller does not make a service absent that two unreachable ones may have', () => {
    const none: Reading<never> = {kind: 'none', why: 'not-deployed'};
    const hears = {user: 'root', root: true, rttMs: 1, hears: {server2: false, server3: false}};
    const {shared} = emptySnapshot('test', at);
    const dark = withHost({...unreachable(dead, 'server2'), shared}, 'reach', {server1: seen(hears)});
    const reinstalled = withHost(withHost(dark, 'mariadb', {server1: none}), 'glusterfs', {server1: none});
    const judged = judge({snapshot: reinstalled, config, history: []});
    expect(judged.controllers).toMatchObject({server2: {confirmedLost: true}, server3: {confirmedLost: true}});
    expect(judged).toMatchObject({level: 'unknown', tolerance: null});
    expect(judged.services.mariadb).toMatchObject({level: 'unknown', line: {en: 'state unknown'}});
    expect(judged.services.glusterfs.level).toBe('unknown');
  });

  it('a peer’s report from before the host became unreachable does not prove that it is up', () => {
    const before = withHost(dead, 'mariadb', {
      server1: seen(galera(config, galeraStatus(config, ['server1', 'server2', 'server3'])), at - 5000),
      server2: lost(),
    });
    const quiet = withHost(before, 'glusterfs', {server1: lost(), server2: lost()});
    expect(presenceFromPeers({snapshot: quiet, config}, 'server3').presence).toBe('unwitnessed');
  });

  it('our own retries do not age a report, and a peer that still works with the host outweighs one that does not', () => {
    const retries = [at + 1000, at + 4500, at + 8000].map((when) => lost('no route', when));
    const reach = retries.reduce((before, now) => withLastGoodValue(now, before));
    const member = galera(config, galeraStatus(config, ['server1', 'server2', 'server3']));
    const said = (when: number) => {
      const quiet = withHost(dead, 'glusterfs', {server1: lost(), server2: lost()});
      const there = withHost(quiet, 'mariadb', {server1: seen(member, when), server2: lost()});
      const gone = {user: 'root', root: true, rttMs: 1, hears: {server3: false}};
      return withHost(there, 'reach', {server1: seen(gone, at + 8000), server3: reach});
    };
    expect(presenceFromPeers({snapshot: said(at + 3000), config}, 'server3').presence).toBe('alive');
    // A report from before the outage proves neither that the host is up nor, until the peer is read again, that it is
    // down.
    expect(presenceFromPeers({snapshot: said(at - 5000), config}, 'server3').presence).toBe('unwitnessed');
  });
});
