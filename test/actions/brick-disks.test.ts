// The file system of a new brick, and the number of bricks on five controllers.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, rmSync, symlinkSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import type {BrickMountReading} from '../../src/base/core/facts/brick-mount.ts';
import {emptySnapshot, type Snapshot} from '../../src/base/core/snapshot.ts';
import {withReplicaCount} from '../../src/engine/cluster/replica-count.ts';
import {publicConfigText, readPublicConfig} from '../../src/engine/config/public-config.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {readBrickMounts} from '../../src/engine/operate/read-brick-mounts.ts';
import {bareSnapshot, codesOf, configOf, gluster, planOf, seen, survey, withReadings} from './support/cluster.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

const setup = {from: 0, to: 7};
const systemDisk = {isSystemDisk: true, fstype: 'ext4', options: ['rw']};
const xfs = (...options: string[]) => ({isSystemDisk: false, fstype: 'xfs', options});
const plan = (action: string, input: ActionInput, snapshot: Snapshot, config: ClusterConfig) =>
  plannerOf(action).plan({snapshot, config, input, overrides: []});

describe('the file system of a brick', () => {
  const firstSetup = (server3: BrickMountReading, config = configWith(3)) =>
    plan('phases', setup, {...bareSnapshot(config), brickMounts: {server3}}, config);

  it.each([
    ['the system disk', systemDisk, ['BrickNeedsDisk@server3']],
    ['XFS without dirsync', xfs('rw'), ['BrickNeedsDirsync@server3']],
    ['a file system that cannot be read', {unreadable: 'timed out'}, ['ControllerUnseen@server3']],
    ['XFS with dirsync', xfs('rw', 'dirsync'), []],
    ['its own ext4', {...systemDisk, isSystemDisk: false}, []],
  ])('a first setup on %s is refused only if that is unsafe or unknown', (_, mount, codes) => {
    expect(codesOf(firstSetup(mount))).toEqual(codes);
  });

  it('the system disk is allowed if the file accepts it, and for an arbiter', () => {
    const arbiter = configOf(3, {storage: {gluster: {replica_count: 2, arbiter: true}}});
    for (const config of [configWith(3, {accept: {brick_on_system_disk: true}}), arbiter])
      expect(firstSetup(systemDisk, config).kind).toBe('plan');
  });

  it('existing bricks keep working, and one on XFS without dirsync is reported', () => {
    const snapshot = {...servingCluster(), brickMounts: {server1: systemDisk, server2: xfs('rw')}};
    const {notes} = planOf(plan('phases', setup, snapshot, configWith(3)));
    expect(notes.filter(({code}) => code.startsWith('Brick'))).toMatchObject([
      {code: 'BrickWithoutDirsync', where: 'server2', level: 'warning'},
    ]);
  });

  it('node replace refuses a reinstalled controller whose brick disk is not mounted', () => {
    const reinstalled = withReadings(servingCluster(), 'survey', {server3: seen(survey('10.0.0.103'))});
    const snapshot = {...reinstalled, brickMounts: {server1: systemDisk, server3: systemDisk}};
    expect(codesOf(plan('node', {comes: 'server3'}, snapshot, configWith(3)))).toEqual(['BrickNeedsDisk@server3']);
  });

  it('is found for a path that does not exist yet, also behind a link', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'hpcha-brick-'));
    onTestFinished(() => rmSync(directory, {recursive: true}));
    symlinkSync('/dev/shm', join(directory, 'link'));
    const inspect = async ([program, ...args]: string[]) => ({stdout: execFileSync(program, args, {encoding: 'utf8'})});
    const transport = {connection: () => ({inspector: {inspect}}) as never};
    const mountOf = async (brick_path: string) => {
      const config = configOf(1, {storage: {gluster: {brick_path}}});
      return (await readBrickMounts(bareSnapshot(config), {config, transport}, AbortSignal.timeout(10_000)))['server1'];
    };
    expect(await mountOf('/no/such/brick')).toMatchObject({isSystemDisk: true});
    expect(await mountOf(`${directory}/link/no/brick`)).toMatchObject({isSystemDisk: false, fstype: 'tmpfs'});
  });
});

describe('the replica count of five controllers', () => {
  const five = configWith(5);
  const countFor = (snapshot: Snapshot, config = five) =>
    withReplicaCount({snapshot, config}).storage.gluster.replica_count;
  const creation = (config: ClusterConfig) =>
    /"volume","create","data_volume","replica","(\d)"/.exec(
      JSON.stringify(planOf(plan('phases', setup, bareSnapshot(config), config)).steps),
    )?.[1];

  it('is 5 for a new volume, unless the file says otherwise', () => {
    const three = configOf(5, {storage: {gluster: {replica_count: 3}}});
    expect([five, three, configWith(4)].map(creation)).toEqual(['5', '3', '3']);
  });

  it('stays 3 for an existing volume, which setup does not refuse and status does not report', () => {
    const {survey: bare, reach} = bareSnapshot(five).hosts;
    const snapshot = withReadings(withReadings(servingCluster(), 'survey', {server5: bare['server5']}), 'reach', reach);
    expect(countFor(snapshot)).toBe(3);
    const judged = {
      ...emptySnapshot('test', 0),
      shared: {...bareSnapshot(five).shared, glusterVolume: snapshot.shared.glusterVolume},
    };
    expect(codesOf(plan('phases', setup, snapshot, five)).filter((code) => code.startsWith('Gluster'))).toEqual([]);
    expect(judge({snapshot: judged, config: five, history: []}).findings.map(({code}) => code)).not.toContain(
      'GlusterShapeDiffers',
    );
  });

  it('follows a volume of five that only a mount reports, and is 3 if nothing is known', () => {
    const nothing = emptySnapshot('test', 0);
    const mounted = withReadings(nothing, 'glusterfs', {
      server1: seen({...gluster(), brickLinks: Array(5).fill(true)}),
    });
    expect([countFor(mounted), countFor(nothing)]).toEqual([5, 3]);
  });

  it('reaches the controllers as a number', () => {
    const decided = withReplicaCount({snapshot: bareSnapshot(five), config: five});
    const counts = [decided, five].map(
      (config) => readPublicConfig(publicConfigText(config)).storage.gluster.replica_count,
    );
    expect(counts).toEqual([5, 3]);
  });
});
