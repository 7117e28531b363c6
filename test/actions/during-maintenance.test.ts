// Operations that need the services of a controller in maintenance are refused before they change anything.

import {expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {withDegradedRemedy} from '../../src/engine/monitor/remedies.ts';
import {hostFacts} from '../probes/support/readings.ts';
import {codesOf, gluster, planOf, rested, seen, unit, withReadings} from './support/cluster.ts';
import {config, healthy, vrrp} from './support/healthy.ts';
import {withVolume} from './support/volume.ts';

const ask = (action, snapshot, input = {}) => plannerOf(action).plan({snapshot, config, input, overrides: []});

function inMaintenance(maskedUnits: string[]) {
  const units = maskedUnits.map((name) => ({...unit(name, 'inactive'), enabled: 'masked-runtime'}));
  const deployed = withVolume(healthy(), {bricks: Array(3).fill({path: config.storage.gluster.brick_path})});
  const masked = withReadings(deployed, 'host', {server2: seen(hostFacts('server2', {units}))});
  return withReadings(masked, 'keepalived', {
    server2: seen(vrrp({maintenance: {owner: 'root', reason: '', since: 1}})),
  });
}

it.each([
  [1, 'glusterd.service'],
  [2, 'mariadb.service'],
  [3, 'redis-server.service'],
  [4, 'slurmctld.service'],
])('phase %i is refused because it starts %s, and phase 0 is not', (phase, name) => {
  const snapshot = inMaintenance([name]);
  expect(ask('phases', snapshot, {from: phase, to: phase}).findings).toMatchObject([
    {code: 'ControllerInMaintenance', where: 'server2', remedy: 'maintenance off server2'},
  ]);
  expect(ask('phases', snapshot, {from: 0, to: 0}).kind).toBe('plan');
});

it("the VIP's maintenance flag alone blocks no phase", () => {
  expect(ask('phases', inMaintenance([]), {from: 0, to: 4}).kind).toBe('plan');
});

function withoutGlusterd({brickProcesses = [], third = {}} = {}) {
  const snapshot = withReadings(healthy(), 'glusterfs', {server2: seen({...gluster('inactive'), brickProcesses})});
  return withVolume(snapshot, {bricks: [{}, {online: false, untold: true}, third]});
}

it.each(['heal-gluster', 'replace-brick'])('%s is refused while glusterd and its brick are stopped', (action) => {
  expect(codesOf(ask(action, withoutGlusterd(), {host: 'server2'}))).toEqual(['GlusterNeedsDaemon@server2']);
});

it('heal-gluster still starts the brick of another controller', () => {
  const {stages, notes} = planOf(ask('heal-gluster', withoutGlusterd({third: {online: false}})));
  expect([stages.map(({id}) => id), notes.map(({code}) => code)]).toEqual([['heal-bricks'], ['GlusterNeedsDaemon']]);
});

it('heal-gluster waits for a brick that has outlived its glusterd', () => {
  const {stages} = planOf(ask('heal-gluster', withoutGlusterd({brickProcesses: ['/brick']})));
  expect(stages.map(({id}) => id)).toEqual(['heal-run', 'heal-confirm']);
});

it.each([
  ['masked-runtime', ['GaleraStartsMasked']],
  ['enabled', []],
])('bootstrap-galera joins a server that is %s with the warnings %j', (enabled, codes) => {
  const stopped = rested(5n, false);
  const snapshot = withReadings(healthy(), 'mariadb', {server2: seen({...stopped, unit: {...stopped.unit, enabled}})});
  expect(planOf(ask('bootstrap-galera', snapshot)).notes.map(({code}) => code)).toEqual(codes);
});

it.each([
  ['RedisSentinelDown', 'start --degraded'],
  ['RestartPending', undefined],
])('the remedy of %s on another controller is %s', (code, remedy) => {
  const findings = [{code, where: 'server3', remedy: 'start'}];
  expect(withDegradedRemedy({snapshot: inMaintenance([]), config}, findings)[0].remedy).toBe(remedy);
});
