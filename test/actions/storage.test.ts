// Choosing a database history, restarting Galera node by node, and Gluster's operations: what they do, and what they refuse.

import {describe, expect, it} from 'vitest';
import {planHeal} from '../../src/actions/glusterfs/heal-gluster.ts';
import {planReplaceBrick} from '../../src/actions/glusterfs/replace-brick.ts';
import {planSettleEntry} from '../../src/actions/glusterfs/settle-entry.ts';
import {planResolve} from '../../src/actions/mariadb/resolve-split-brain.ts';
import {planRestartGalera} from '../../src/actions/mariadb/restart-galera.ts';
import type {GaleraFacts, GlusterBrickFacts} from '../../src/core/facts/services.ts';
import type {Snapshot} from '../../src/core/snapshot.ts';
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
    planResolve({snapshot, config, input: keep === undefined ? {} : {keep}, overrides});
  const split = withDatabases(running({}, historyA), running({}, historyB), running({}, historyA));

  it('chooses nothing by itself: it shows both histories and asks', () => {
    const result = resolve(split);
    expect(codesOf(result)).toEqual(['GaleraChooseHistory@cluster']);
    expect(result.kind === 'refusal' && result.evidence?.rows.map(([history, node]) => `${history} ${node}`)).toEqual([
      'd612cea9 server1',
      '0f0f0f0f server2',
      'd612cea9 server3',
    ]);
    expect(codesOf(resolve(split, 'd6'))).toEqual(['GaleraChooseHistory@cluster']);
  });

  it('stops the losers before their data are moved aside, deletes nothing, and joins them one by one', () => {
    const plan = planOf(resolve(split, historyA.slice(0, 8)));
    expect(plan).toMatchObject({danger: 'destructive', decidedBy: {keep: historyA, losers: 'server2'}});
    expect(stepTitles(plan.steps)).toEqual([
      'stop mariadb and mask it',
      'put the data directory aside',
      'let mariadb start and join',
    ]);
    expect(String(plan.mayLose)).toContain('/var/lib/hpcha-aside');
    expect(JSON.stringify(plan.steps)).not.toMatch(/rm -rf/);
  });

  it('of stopped servers leaves the start to bootstrap-galera, and says so', () => {
    const plan = planOf(
      resolve(withDatabases(rested(5n, true), rested(9n, true, historyB), rested(5n, false)), historyB),
    );
    expect(plan.decidedBy).toMatchObject({losers: 'server1 server3'});
    expect(plan.notes.map(({code}) => code)).toEqual(['GaleraThenBootstrap']);
  });

  it('tells two clusters of one history apart by their members, and lets a controller name the side that lives', () => {
    const alone = (address: string) => running({wsrep_incoming_addresses: `${address}:0`, wsrep_cluster_size: '1'});
    const torn = withDatabases(alone('10.0.0.101'), alone('10.0.0.102'), rested(50n, false));
    expect(codesOf(resolve(torn))).toEqual(['GaleraChooseHistory@cluster']);
    expect(codesOf(resolve(torn, historyA))).toEqual(['GaleraChooseHistory@cluster']);
    const plan = planOf(resolve(torn, 'server2'));
    // The stopped node may hold rows of either side.
    expect(plan.decidedBy).toMatchObject({losers: 'server1 server3', primary: 'server2'});
    expect(String(plan.title)).toBe('keep the data of server2 and put aside those of server1, server3');
  });

  it('takes a stopped node with commits that the cluster lacks for a side of its own: that is its way back', () => {
    const ahead = withDatabases(running(), running(), rested(900n, true));
    expect(planOf(resolve(ahead, 'server1')).decidedBy).toMatchObject({losers: 'server3', primary: 'server1 server2'});
    expect(codesOf(resolve(withDatabases(running(), running(), rested(100n, true)), 'server1'))).toEqual([
      'GaleraNotSplit@cluster',
    ]);
  });

  it('is refused while somebody is not seen, and where there is only one history', () => {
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

  it('takes one node at a time, the first controller last, each behind a complete cluster', () => {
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

  it('starts what lacks a process before it heals, and waits until nothing is pending', () => {
    const plan = planOf(heal(withBricks({online: false, healPending: null})));
    expect(stepTitles(plan.steps)).toEqual([
      'start the bricks of server1',
      'heal what is pending',
      'confirm that nothing is left to heal',
    ]);
    expect(plan.steps.at(-1)?.after).toMatchObject([{name: 'gluster-heal-zero'}]);
  });

  it('starts by force only bricks that are known, and does not wait for a controller that nobody reaches', () => {
    const stopped = withBricks({online: false}, {online: false}, {online: false});
    const asked = (snapshot: Snapshot) => planOf(heal(snapshot)).steps[0]?.before.map(({name, on}) => `${name} ${on}`);
    expect(asked(stopped)).toEqual(hosts.map((host) => `gluster-brick-known ${host}`));
    const peer = {uuid: 'c', hostname: 'server3', connected: false, state: ''};
    const apart = withReadings(stopped, 'glusterfs', {server2: seen({...gluster(), peers: [peer]})});
    expect(asked(apart)).toHaveLength(3);
    const off = withReadings(apart, 'reach', {server3: lost('no answer')});
    expect(asked(off)).toEqual(['gluster-brick-known server1', 'gluster-brick-known server2']);
  });

  it('also repairs on a controller that reports unreadable entries', () => {
    const repair = {result: 'checked', ageSeconds: 1, unreadable: 1, stalled: 0, kept: 0} as const;
    const {steps} = planOf(heal(withReadings(withBricks(), 'glusterfs', {server3: seen({...gluster(), repair})})));
    expect(steps.filter(({stage}) => stage === 'heal-run').map(({on}) => on)).toEqual(['server1', 'server3']);
  });

  it('blames the connection, not glusterd, when no controller is reachable', () => {
    const unreachable = Object.fromEntries(hosts.map((host) => [host, lost('timed out')]));
    const snapshot = withReadings(withReadings(bareSnapshot(config), 'reach', unreachable), 'glusterfs', unreachable);
    expect(codesOf(heal(snapshot))).toEqual(['GlusterControllersUnreachable@cluster']);
  });

  it('does not heal over a split brain', () => {
    expect(codesOf(heal(withBricks({splitBrain: 2})))).toEqual(['GlusterEntriesSplit@server1']);
    expect(codesOf(heal(bareSnapshot(config)))).toEqual(['GlusterVolumeNotRead@cluster']);
  });
});

describe('settle-gluster-entry', () => {
  const settle = (snapshot: Snapshot, keep: string) =>
    planSettleEntry({snapshot, config, input: {path: '/a b', keep}, overrides: []});

  it('takes one controller’s brick as the source, and the path as one word', () => {
    const plan = planOf(settle(withBricks({splitBrain: 1}), 'server3'));
    expect(plan.danger).toBe('destructive');
    expect(plan.steps[0]?.operation).toMatchObject({act: {argv: expect.arrayContaining(['server3:/brick', '/a b'])}});
  });

  it('names the brick as the volume has it, also where that is an address', () => {
    const plan = planOf(settle(withBricks({splitBrain: 1, registeredAs: '10.0.0.101:/brick'}), 'server1'));
    expect(plan.steps[0]?.operation).toMatchObject({act: {argv: expect.arrayContaining(['10.0.0.101:/brick'])}});
  });

  it('accepts an entry that Gluster counts only as waiting to be healed', () => {
    expect(settle(withBricks({healPending: 1}), 'server3').kind).toBe('plan');
  });

  it('names a copy that would be left out, and a controller without one', () => {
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

  it('fills an empty disk from the others, and looks again whether it is empty and mounted', () => {
    const plan = planOf(replace(withBricks({online: false})));
    expect(plan.steps[0]?.before).toMatchObject([
      {name: 'gluster-brick-unused', on: 'server1'},
      {name: 'gluster-brick-disk', on: 'server1', args: {path: '/brick', others: ['server2', 'server3']}},
    ]);
    expect(plan.steps.at(-1)?.after).toMatchObject([{name: 'gluster-heal-zero'}]);
  });

  it('does not touch a brick that serves, nor the last good copies', () => {
    expect(codesOf(replace(withBricks()))).toEqual(['GlusterBrickServes@server1']);
    expect(codesOf(replace(withBricks({online: false}, {online: false})))).toEqual(['GlusterBrickAway@server2']);
  });
});
