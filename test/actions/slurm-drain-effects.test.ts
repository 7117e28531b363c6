// What `can-stop`, `maintenance on`, `power off` and `status` predict for Slurm if one more controller stops.

import {describe, expect, it} from 'vitest';
import {drainEffects} from '../../src/actions/drain-effects.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {leased} from '../support/slurm-lease.ts';
import {codesOf, configOf, lost, notDeployed, withReadings} from './support/cluster.ts';
import {config, hosts} from './support/healthy.ts';

const effectsOf = (snapshot, host, given = config) =>
  drainEffects(snapshot, given, host).flatMap(({service, code}) => (service === 'slurm' ? code : []));

it('a healthy cluster only loses its fault tolerance', () => {
  expect(effectsOf(leased(), 'server1')).toEqual(['PartMovesSlurm', 'PartNoSpare']);
  expect(effectsOf(leased(), 'server2')).toEqual(['PartNoSpare']);
});

describe.each([
  ['does not vote', leased({store: {votingHosts: ['server1', 'server2']}})],
  ['cannot store the state', leased({on: {server3: {store: {replicaError: 'ENOSPC'}}}})],
])('while server3 %s', (_fault, snapshot) => {
  it.each(['server1', 'server2'])('%s must not enter maintenance', (host) => {
    const result = plannerOf('maintenance').plan({snapshot, config, input: {mode: 'on', host}, overrides: []});
    expect(codesOf(result)).toContain(`PartSlurmQuorum@${host}`);
  });

  it('server3 itself may be stopped for its repair', () => {
    expect(effectsOf(snapshot, 'server3')).toEqual(['PartNoSpare']);
  });

  it('Slurm has no fault tolerance', () => {
    expect(judge({snapshot, config, history: []}).services.slurm.tolerance).toBe(0);
  });
});

describe('a voter that runs no other service', () => {
  const witnessed = configOf(3, {}, [{}, {}, {slurm: false}]);
  const readings = (votingHosts) =>
    ['slurm', 'mariadb', 'glusterfs'].reduce(
      (snapshot, probe) => withReadings(snapshot, probe, {...snapshot.hosts[probe], server3: notDeployed}),
      leased({store: {votingHosts}}),
    );
  const up = {bmc: {state: 'on'}, sshError: null};
  const power = {hosts: Object.fromEntries(hosts.map((host) => [host, up])), jobs: {count: 0}};
  const powerOff = (snapshot) =>
    plannerOf('power').plan({
      snapshot: {...snapshot, power},
      config: witnessed,
      input: {state: 'off', hosts: 'server3'},
      overrides: [],
    });

  it('may stop while the other two vote', () => {
    expect(effectsOf(readings(hosts), 'server3', witnessed)).toEqual(['PartNoSpare']);
    expect(powerOff(readings(hosts)).kind).toBe('plan');
  });

  it('must not stop while its vote is needed', () => {
    const snapshot = readings(['server1', 'server3']);
    expect(effectsOf(snapshot, 'server3', witnessed)).toEqual(['PartSlurmQuorum']);
    expect(codesOf(powerOff(snapshot))).toEqual(['PowerControllerInService@server3']);
  });
});

it.each([[['server1']], [hosts]])('the effect is unknown if Slurm was not read on %j', (unread) => {
  const readings = {...leased().hosts.slurm, ...Object.fromEntries(unread.map((host) => [host, lost('timed out')]))};
  expect(effectsOf(withReadings(leased(), 'slurm', readings), 'server1')).toEqual(['PartServiceUnknown']);
});
