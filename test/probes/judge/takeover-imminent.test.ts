// X5: the active slurmctld cannot write its state, so a standby is about to take over.

import {describe, expect, it} from 'vitest';
import type {GlusterFacts} from '../../../src/base/core/facts/gluster.ts';
import type {SlurmFacts} from '../../../src/base/core/facts/slurm.ts';
import type {Reading} from '../../../src/base/core/reading.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {
  brick,
  codesOf,
  configOf,
  gluster,
  healthy,
  seen,
  unit,
  volume,
  withHost,
  withVolume,
} from '../support/readings.ts';

const config = configOf();
const hosts = ['server1', 'server2', 'server3'] as const;

type Beat = {readonly index: number; readonly age?: number; readonly order?: readonly string[]};

function slurm({index, age = 4, order = hosts}: Beat, over: Partial<SlurmFacts> = {}): SlurmFacts {
  return {
    ...{slurmctld: unit('slurmctld.service'), slurmdbd: unit('slurmdbd.service'), munge: unit('munge.service')},
    ...{version: '22.05.8', mungeKeyDigest: 'a', configDigest: 'b'},
    conf: {
      ...{clusterName: 'test', controllers: order, stateSaveLocation: '/mnt/glusterfs/slurm/state'},
      ...{controllerTimeoutSeconds: 25, accountingHost: null, accountingBackupHost: null},
      ...{maxDbdMessages: null, maxJobCount: null},
    },
    stateLocation: {path: '/mnt/glusterfs/slurm/state', fstype: 'fuse.glusterfs'},
    heartbeat: {index, writtenAt: 1000, ageSeconds: age, digest: `d${index}`},
    heartbeatError: null,
    ping: order.map((host, at) => ({role: at === 0 ? 'primary' : `backup${at}`, host, up: true})),
    problems: [],
    ...over,
  };
}

/** Slurm runs everywhere, and one host has a faulty mount. */
function scene(beat: Beat, host: string, trouble: Partial<GlusterFacts>, over: Partial<SlurmFacts> = {}): Snapshot {
  const readings = Object.fromEntries(
    hosts.map((each): [string, Reading<SlurmFacts>] => [each, seen(slurm(beat, each === host ? over : {}))]),
  );
  const snapshot = withHost(healthy(config), 'slurm', readings);
  return withHost(snapshot, 'glusterfs', {[host]: seen(gluster(config, host, trouble))});
}

const hung = {mountAnswers: false, mountError: 'no answer within 2.5 s'};
const imminent = (snapshot: Snapshot) => {
  const judged = judge({snapshot, config, history: []});
  codesOf(judged);
  return judged.findings.filter(({code}) => code === 'SlurmTakeoverImminent');
};

describe('a Slurm failover', () => {
  it('is imminent when the active controller’s mount hangs, with the heartbeat’s age and limit in the warning', () => {
    const snapshot = scene({index: 0, age: 14.4}, 'server1', hung);
    expect(imminent(snapshot)).toMatchObject([
      {level: 'warning', where: 'server1', service: 'slurm', params: {age: 14, limit: 25}},
    ]);
    expect(judge({snapshot, config, history: []}).level).toBe('critical');
  });

  it('is not imminent when the mount of a standby hangs', () => {
    expect(imminent(scene({index: 0}, 'server2', hung))).toEqual([]);
    expect(imminent(scene({index: 0}, 'server1', {}))).toEqual([]);
  });

  it('follows the order of slurm.conf, not by that of our configuration', () => {
    const order = ['server3', 'server1', 'server2'];
    expect(imminent(scene({index: 0, order}, 'server3', hung))).toMatchObject([{where: 'server3'}]);
    expect(imminent(scene({index: 0, order}, 'server1', hung))).toEqual([]);
  });

  it('is imminent when the active controller’s mount has lost the brick quorum and refuses writes', () => {
    expect(imminent(scene({index: 0}, 'server1', {brickLinks: [true, false, false]}))).toHaveLength(1);
    expect(imminent(scene({index: 0}, 'server1', {brickLinks: [true, true, false]}))).toEqual([]);
    expect(imminent(scene({index: 0}, 'server1', {brickLinks: null}))).toEqual([]);
  });

  it('is not imminent if the missing brick connections are not needed for quorum', () => {
    const options = {'cluster.quorum-type': 'none'};
    const free = withVolume(
      scene({index: 0}, 'server1', {brickLinks: [true, false, false]}),
      seen(volume(config, {bricks: hosts.map((host) => brick(host)), options})),
    );
    expect(imminent(free)).toEqual([]);
  });

  it('is no longer imminent once the heartbeat has expired or the active slurmctld is stopped', () => {
    expect(imminent(scene({index: 0, age: 26}, 'server1', hung))).toEqual([]);
    const stopped = {slurmctld: unit('slurmctld.service', 'inactive')};
    expect(imminent(scene({index: 0}, 'server1', hung, stopped))).toEqual([]);
  });
});
