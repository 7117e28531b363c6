// The plans and refusals of resolve-split-brain, restart-galera and the Gluster operations.

import {describe, expect, it} from 'vitest';
import {planHeal} from '../../src/actions/glusterfs/heal-gluster.ts';
import {planReplaceBrick} from '../../src/actions/glusterfs/replace-brick.ts';
import {planSettleEntry} from '../../src/actions/glusterfs/settle-entry.ts';
import {planResolveSplitBrain} from '../../src/actions/mariadb/resolve-split-brain.ts';
import {planRestartGalera} from '../../src/actions/mariadb/restart-galera.ts';
import {programText} from '../../src/assets.ts';
import type {GaleraFacts} from '../../src/base/core/facts/galera.ts';
import type {GlusterBrickFacts} from '../../src/base/core/facts/gluster.ts';
import {readingValue} from '../../src/base/core/reading.ts';
import {readingOf, type Snapshot} from '../../src/base/core/snapshot.ts';
import {
  bareSnapshot,
  codesOf,
  configOf,
  gluster,
  historyA,
  historyB,
  lost,
  planOf,
  rested,
  running,
  seen,
  stepTitles,
  withReadings,
} from './support/cluster.ts';
import {withVolume} from './support/volume.ts';
import {expectWords, findingOf} from './support/words.ts';

const config = configOf();
const hosts = ['server1', 'server2', 'server3'] as const;

function withDatabases(...facts: readonly (GaleraFacts | 'unseen')[]): Snapshot {
  const readings = facts.map(
    (each, index) => [hosts[index] ?? '', each === 'unseen' ? lost('no answer') : seen(each)] as const,
  );
  return withReadings(bareSnapshot(config), 'mariadb', Object.fromEntries(readings));
}

function withBricks(...over: readonly Partial<GlusterBrickFacts>[]): Snapshot {
  return withVolume(bareSnapshot(config), {name: 'v', askedOf: 'server2', bricks: over});
}

describe('resolve-split-brain', () => {
  const resolve = (snapshot: Snapshot, keep?: string, overrides: readonly string[] = []) =>
    planResolveSplitBrain({snapshot, config, input: keep === undefined ? {} : {keep}, overrides});
  const split = withDatabases(running({}, historyA), running({}, historyB), running({}, historyA));

  it('without --keep, refuses and shows both sides', () => {
    const result = resolve(split);
    expect(codesOf(result)).toEqual(['GaleraChooseHistory@cluster']);
    expect(result.kind === 'refusal' && result.evidence?.rows.map(([history, node]) => `${history} ${node}`)).toEqual([
      'd612cea9 server1',
      '0f0f0f0f server2',
      'd612cea9 server3',
    ]);
    expect(codesOf(resolve(split, 'd6'))).toEqual(['GaleraChooseHistory@cluster']);
  });

  it('stops the discarded nodes, moves their data aside without deleting it, and rejoins them one at a time', () => {
    const plan = planOf(resolve(split, historyA.slice(0, 8)));
    expect(plan).toMatchObject({danger: 'destructive', decidedBy: {keep: historyA, losers: 'server2'}});
    expect(stepTitles(plan.steps)).toEqual([
      'stop and mask mariadb',
      'move the data to /var/lib/hpcha-aside',
      'start mariadb and join the cluster',
    ]);
    expect(String(plan.mayLose)).toContain('/var/lib/hpcha-aside');
    // mariadb/data-aside.test.ts shows that this program deletes only what it has copied.
    const [stop, move, join] = plan.steps;
    expect(move.operation.argv).toContain(programText('mariadb/data-aside.sh'));
    expect(JSON.stringify([stop, join])).not.toMatch(/rm -rf/);
  });

  it('refers the operator to bootstrap-galera if the kept side is stopped', () => {
    const plan = planOf(
      resolve(withDatabases(rested(5n, true), rested(9n, true, historyB), rested(5n, false)), historyB),
    );
    expect(plan.decidedBy).toMatchObject({losers: 'server1 server3'});
    expect(plan.notes.map(({code}) => code)).toEqual(['GaleraThenBootstrap']);
  });

  it('distinguishes two clusters with one state UUID by their members, and selects a side by host name', () => {
    const alone = (address: string) => running({wsrep_incoming_addresses: `${address}:0`, wsrep_cluster_size: '1'});
    const torn = withDatabases(alone('10.0.0.101'), alone('10.0.0.102'), rested(50n, false));
    expect(codesOf(resolve(torn))).toEqual(['GaleraChooseHistory@cluster']);
    expect(codesOf(resolve(torn, historyA))).toEqual(['GaleraChooseHistory@cluster']);
    const plan = planOf(resolve(torn, 'server2'));
    // The stopped node may hold rows of either side.
    expect(plan.decidedBy).toMatchObject({losers: 'server1 server3', primary: 'server2'});
    expect(String(plan.title)).toBe('keep the data of server2 and replace the data of server1, server3');
  });

  it('treats a stopped node with commits that the cluster lacks as a separate side, so that it can rejoin', () => {
    const ahead = withDatabases(running(), running(), rested(900n, true));
    expect(planOf(resolve(ahead, 'server1')).decidedBy).toMatchObject({losers: 'server3', primary: 'server1 server2'});
    expect(codesOf(resolve(withDatabases(running(), running(), rested(100n, true)), 'server1'))).toEqual([
      'GaleraNotSplit@cluster',
    ]);
  });

  it('is refused while a node is unread, and if there is only one side', () => {
    expect(codesOf(resolve(withDatabases(running(), running({}, historyB), 'unseen'), historyA))).toEqual([
      'GaleraSplitUnseen@server3',
    ]);
    const dead = withDatabases(running(), running({}, historyB), 'unseen');
    const plan = planOf(resolve(dead, historyA, ['GaleraSplitUnseen:server3']));
    expect(plan).toMatchObject({without: ['server3'], decidedBy: {losers: 'server2'}});
    expect(plan.notes.map(({code, level}) => `${level} ${code}`)).toEqual(['warning GaleraSplitUnseen']);
    expect(codesOf(resolve(withDatabases(running(), running(), running()), historyA))).toEqual([
      'GaleraNotSplit@cluster',
    ]);
  });
});

describe('restart-galera', () => {
  const restart = (snapshot: Snapshot) => planRestartGalera({snapshot, config, input: {}, overrides: []});

  it('restarts one node at a time while the cluster is complete, the first controller last', () => {
    const plan = planOf(restart(withDatabases(running(), running(), running())));
    expect(plan.decidedBy).toEqual({order: 'server3 server2 server1'});
    expect(plan.stages[0]?.mode).toBe('rolling');
    for (const step of plan.steps.filter(({title}) => String(title) === 'stop mariadb'))
      expect(step.before.filter(({name}) => name === 'galera-synced')).toHaveLength(3);
  });

  it('names every node that is not ready, and why', () => {
    const donor = running({wsrep_local_state: '2', wsrep_local_state_comment: 'Donor/Desynced'});
    const result = restart(withDatabases(running({wsrep_cluster_size: '2'}), donor, 'unseen'));
    expect(codesOf(result)).toEqual([
      'GaleraRestartGate@server1',
      'GaleraRestartGate@server2',
      'GaleraRestartGate@server3',
    ]);
  });
});

describe('heal-gluster', () => {
  const heal = (snapshot: Snapshot) => planHeal({snapshot, config, input: {}, overrides: []});

  it('starts offline bricks before the heal, and waits until nothing is pending', () => {
    const plan = planOf(heal(withBricks({online: false, healPending: null})));
    expect(stepTitles(plan.steps)).toEqual([
      'start the bricks of server1',
      'wait until the bricks are online',
      'install the hpcha-tui executable',
      'heal pending entries',
      'delete the temporary executable',
      'confirm that nothing is left to heal',
    ]);
    expect(plan.steps.at(-1)?.after).toMatchObject([{name: 'gluster-heal-zero'}]);
  });

  it('uploads no executable to a controller whose repair service has the helper', () => {
    const facts = seen({
      ...readingValue(readingOf(withBricks(), 'glusterfs', 'server1')),
      repair: {result: 'skipped', hasHelper: true},
    });
    const {steps} = planOf(heal(withReadings(withBricks(), 'glusterfs', {server1: facts})));
    expect(stepTitles(steps)).toEqual(['heal pending entries', 'confirm that nothing is left to heal']);
    expect(steps[0]?.operation).toMatchObject({
      act: {argv: expect.arrayContaining(['/usr/local/lib/hpcha/hpcha-tui'])},
    });
  });

  it('force-starts only bricks that are not blank, and does not wait for an unreachable controller', () => {
    const stopped = withBricks({online: false}, {online: false}, {online: false});
    const asked = (snapshot: Snapshot) => planOf(heal(snapshot)).steps[0]?.before.map(({name, on}) => `${name} ${on}`);
    expect(asked(stopped)).toEqual(hosts.map((host) => `gluster-brick-known ${host}`));
    const peer = {uuid: 'c', hostname: 'server3', connected: false, state: ''};
    const apart = withReadings(stopped, 'glusterfs', {server2: seen({...gluster(), peers: [peer]})});
    expect(asked(apart)).toHaveLength(3);
    const off = withReadings(apart, 'reach', {server3: lost('no answer')});
    expect(asked(off)).toEqual(['gluster-brick-known server1', 'gluster-brick-known server2']);
  });

  describe('while server3 is down', () => {
    const peers = [{uuid: 'c', hostname: 'server3', connected: false, state: ''}];
    const withoutServer3 = (first) => {
      const apart = {server1: seen({...gluster(), peers}), server2: seen({...gluster(), peers})};
      const snapshot = withReadings(withBricks(first, {}, {online: false}), 'glusterfs', apart);
      return withReadings(snapshot, 'reach', {server3: lost('no answer')});
    };

    it('starts the other bricks, and does not wait for a heal that cannot finish', () => {
      const {steps, notes} = planOf(heal(withoutServer3({online: false})));
      expect(stepTitles(steps)).toEqual(['start the bricks of server1', 'wait until the bricks are online']);
      expect(steps[1].after).toMatchObject([{name: 'gluster-bricks-online', args: {bricks: 2}}]);
      expect(notes).toMatchObject([{code: 'GlusterHealNeedsHost', level: 'warning', where: 'server3'}]);
    });

    it('is refused if the other bricks are online', () => {
      expect(codesOf(heal(withoutServer3({})))).toEqual(['GlusterHealNeedsHost@server3']);
    });
  });

  it('also repairs on a controller that reports unreadable entries', () => {
    const repair = {result: 'checked', ageSeconds: 1, unreadable: 1, stalled: 0, kept: 0} as const;
    const {steps} = planOf(heal(withReadings(withBricks(), 'glusterfs', {server3: seen({...gluster(), repair})})));
    expect(steps.filter(({title}) => String(title) === 'heal pending entries').map(({on}) => on)).toEqual([
      'server1',
      'server3',
    ]);
  });

  it('blames the connection, not glusterd, when no controller is reachable', () => {
    const unreachable = Object.fromEntries(hosts.map((host) => [host, lost('timed out')]));
    const snapshot = withReadings(withReadings(bareSnapshot(config), 'reach', unreachable), 'glusterfs', unreachable);
    expect(codesOf(heal(snapshot))).toEqual(['GlusterControllersUnreachable@cluster']);
  });

  it('advises waiting for a running transaction if the volume could not be read', () => {
    expectWords(findingOf(heal(bareSnapshot(config)), 'GlusterVolumeNotRead'), {
      en: [/could not be read/, /another transaction is in progress, wait/],
      ko: [/읽을 수 없습니다/, /다른 트랜잭션이 진행 중이면/],
    });
  });

  it('does not heal over a split brain', () => {
    expect(codesOf(heal(withBricks({splitBrain: 2})))).toEqual(['GlusterEntriesSplit@server1']);
    expect(codesOf(heal(bareSnapshot(config)))).toEqual(['GlusterVolumeNotRead@cluster']);
  });
});

describe('settle-gluster-entry', () => {
  const settle = (snapshot: Snapshot, keep: string) =>
    planSettleEntry({snapshot, config, input: {path: '/a b', keep}, overrides: []});

  it('uses the named brick as the source, and passes the path as one argument', () => {
    const plan = planOf(settle(withBricks({splitBrain: 1}), 'server3'));
    expect(plan.danger).toBe('destructive');
    expect(plan.steps[1]?.operation).toMatchObject({
      kind: 'exec',
      argv: expect.arrayContaining(['server3:/brick', '/a b']),
    });
  });

  it('names the brick as it is registered, even by IP address', () => {
    const plan = planOf(settle(withBricks({splitBrain: 1, registeredAs: '10.0.0.101:/brick'}), 'server1'));
    expect(plan.steps[1]?.operation).toMatchObject({argv: expect.arrayContaining(['10.0.0.101:/brick'])});
  });

  it('accepts an entry that Gluster counts only as waiting to be healed', () => {
    expect(settle(withBricks({healPending: 1}), 'server3').kind).toBe('plan');
  });

  it('refuses if a brick is offline, or if the named controller has no brick', () => {
    expect(codesOf(settle(withBricks({splitBrain: 1, online: false}), 'server3'))).toEqual([
      'GlusterBrickAway@server1',
    ]);
    expect(codesOf(settle(withBricks(), 'server9'))).toEqual([
      'GlusterNoBrickThere@server9',
      'GlusterNothingSplit@cluster',
    ]);
  });
});

describe('replace-brick', () => {
  const replace = (snapshot: Snapshot, host = 'server1') =>
    planReplaceBrick({snapshot, config, input: {host}, overrides: []});

  it('heals an empty disk from the other bricks, after checking again that it is empty and mounted', () => {
    const plan = planOf(replace(withBricks({online: false})));
    expect(plan.steps[0]?.before).toMatchObject([
      {name: 'gluster-brick-unused', on: 'server1'},
      {name: 'gluster-brick-disk', on: 'server1', args: {path: '/brick', others: ['server2', 'server3']}},
    ]);
    expect(plan.steps.at(-1)?.after).toMatchObject([{name: 'gluster-heal-zero'}]);
  });

  it('refuses if the brick is online or the other bricks are unhealthy', () => {
    expect(codesOf(replace(withBricks()))).toEqual(['GlusterBrickServes@server1']);
    expect(codesOf(replace(withBricks({online: false}, {online: false})))).toEqual(['GlusterBrickAway@server2']);
  });
});
