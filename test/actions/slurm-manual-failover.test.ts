// Slurm on two controllers without a witness: what setup installs, what status says, and when a takeover is allowed.

import {describe, expect, test} from 'vitest';
import {slurmPhase} from '../../src/actions/slurm/deploy.ts';
import {planTakeover} from '../../src/actions/slurm/takeover-slurm.ts';
import {presenceFromPeers} from '../../src/engine/cluster/presence.ts';
import {judgeSlurm} from '../../src/probes/slurm/judge.ts';
import {bareSnapshot, codesOf, configOf, gluster, lost, planOf, seen, withReadings} from './support/cluster.ts';
import {controller, healthy} from './support/healthy.ts';
import {fileOn, partOf} from './support/parts.ts';

const config = configOf(2);
const hosts = ['server1', 'server2'];
const dropIn = '/etc/systemd/system/slurmctld.service.d/hpcha.conf';

const reading = (role: string, ageSeconds = 1) =>
  seen(
    controller({
      conf: {...controller().conf, controllers: hosts},
      heartbeat: {...controller().heartbeat, ageSeconds},
      ping: hosts.map((host) => ({role: 'backup', host, up: host === 'server1' && ageSeconds === 1})),
      ...{mungeKeyDigest: 'key', configDigest: 'conf', manual: {role}},
    }),
  );

const serving = withReadings(healthy(config), 'slurm', {server1: reading('active'), server2: reading('standby')});

function withoutServer1(heartbeatAge: number) {
  const unreachable = withReadings(bareSnapshot(config), 'reach', {server1: lost()});
  return withReadings(unreachable, 'slurm', {server1: lost(), server2: reading('standby', heartbeatAge)});
}

const takeover = (snapshot, overrides: readonly string[] = []) =>
  planTakeover({snapshot, config, input: {}, overrides});
const movesOf = ({steps}) =>
  steps.filter(({stage}) => /release|takeover/.test(stage)).map(({on, title}) => `${on}: ${title}`);
const judged = (snapshot) => judgeSlurm({snapshot, config, history: []});
const slurmCodes = (snapshot) => judged(snapshot).findings.map(({level, code}) => `${level} ${code}`);

describe('setup', () => {
  test.each([
    ['server1', 'server1 /run/hpcha-slurmctld/role server1 server2 10.0.0.102'],
    ['server2', 'server2 /run/hpcha-slurmctld/role server1 server1 10.0.0.101'],
  ])('starts slurmctld on %s only if the state names it', (host, args) => {
    const {steps} = partOf(slurmPhase.plan(bareSnapshot(config), config));
    expect(fileOn(steps, host, dropIn)).toContain(`slurmctld-if-named run /mnt/glusterfs/slurm/state ${args} `);
  });

  test('leaves the unit of a single controller its own command', () => {
    const one = configOf(1);
    expect(fileOn(partOf(slurmPhase.plan(bareSnapshot(one), one)).steps, 'server1', dropIn)).not.toContain(
      'ExecStart=',
    );
  });
});

describe('status', () => {
  test('says that the failover is manual, and counts no fault tolerance', () => {
    expect(slurmCodes(serving)).toEqual(['info SlurmManualFailover']);
    expect(judged(serving).verdict.tolerance).toBe(0);
  });

  test('asks for a takeover when the active controller has failed', () => {
    expect(slurmCodes(withoutServer1(60))).toContain('critical SlurmTakeoverNeeded');
  });
});

describe('takeover-slurm', () => {
  test('stops the active slurmctld before the state names the standby', () => {
    expect(movesOf(planOf(takeover(serving)))).toEqual([
      'server1: stop slurmctld',
      'server2: become the active controller',
      'server1: start slurmctld',
    ]);
  });

  test('replaces an unreachable controller only after it is confirmed to be off', () => {
    expect(codesOf(takeover(withoutServer1(60)))).toEqual(['SlurmPeerUnseen@server1']);
    const plan = planOf(takeover(withoutServer1(60), ['SlurmPeerUnseen:server1']));
    expect([movesOf(plan), plan.without]).toEqual([['server2: become the active controller'], ['server1']]);
  });

  test("accepts the override although Gluster's slow peer list still has the controller", () => {
    const peers = [{uuid: 'x', hostnames: ['server1'], hostname: 'server1', connected: true, state: 3}];
    const snapshot = withReadings(withoutServer1(60), 'glusterfs', {server2: seen({...gluster(), peers})});
    expect(presenceFromPeers({snapshot, config}, 'server1').presence).toBe('alive');
    expect(takeover(snapshot, ['SlurmPeerUnseen:server1']).kind).toBe('plan');
  });

  test('accepts the report of a BMC instead', () => {
    const server1 = {bmc: {state: 'off'}, sshError: {code: 'unreachable', what: 'no route'}};
    expect(planOf(takeover({...withoutServer1(60), power: {hosts: {server1}}})).without).toEqual(['server1']);
  });

  test('accepts no override while the unreachable controller responds to its peer', () => {
    expect(codesOf(takeover(withoutServer1(1), ['SlurmPeerUnseen:server1']))).toEqual(['SlurmPeerAlive@server1']);
  });
});
