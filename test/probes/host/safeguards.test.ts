// The warnings about a missing backup of the home directories and a missing alert channel.

import {expect, it} from 'vitest';
import {backedUpMounts} from '../../../src/engine/config/storage.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {recordedCluster} from '../../support/recorded-cluster.ts';

const backup = {repository: 'sftp:vault:/srv/restic', password: 'kept in the safe'};
const alerts = {channels: [{type: 'command', command: ['/bin/true']}]};
const onNas = (mount = {}, ...more) => ({homes: '/nas/home', mounts: [{path: '/nas', ...mount}, ...more]});
const {snapshot: healthy} = await recordedCluster();

function warnings(file, snapshot = healthy) {
  const {findings} = judge({snapshot, config: configOf(3, {accept: undefined, ...file}), history: []});
  return findings.filter(({code}) => /^(Homes|NoAlert)/.test(code)).map(({level, code}) => `${level} ${code}`);
}

it.each([
  ['nothing is set up', {}, ['HomesNotBackedUp', 'NoAlertChannel']],
  ['both are set up', {backup, alerts}, []],
  ['the site does without a backup', {accept: {no_home_backup: true}}, ['NoAlertChannel']],
  ['the site does without alerts', {accept: {no_alerts: true}}, ['HomesNotBackedUp']],
  ['the schedule is off', {backup: {...backup, at: false}, alerts}, ['HomesNotBackedUp']],
  ['there is only a heartbeat', {backup, alerts: {heartbeat_url: 'https://example.org/x'}}, ['NoAlertChannel']],
  ['an Alertmanager gets the alerts', {backup, web: {metrics: {alertmanagers: ['http://am:9093']}}}, []],
  ['the homes are on a file server', {backup, alerts, storage: onNas()}, []],
  ['their mount is switched off', {backup, alerts, storage: onNas({backup: false})}, ['HomesNotInSnapshots']],
  ['root cannot read them', {backup, alerts, storage: onNas({root_squash: true})}, ['HomesNotInSnapshots']],
  [
    'their mount contains the repository',
    {backup: {...backup, repository: '/nas/restic'}, alerts, storage: onNas()},
    ['HomesNotInSnapshots'],
  ],
])('if %s, status warns accordingly', (_, file, codes) => {
  expect(warnings(file)).toEqual(codes.map((code) => `warning ${code}`));
});

it('the snapshots include every mount with home directories by default, and no other', () => {
  const storage = onNas({}, {path: '/nas/home/physics'}, {path: '/nas/scratch'}, {path: '/apps', backup: true});
  expect(backedUpMounts(configOf(3, {backup, storage}))).toEqual([
    '/mnt/glusterfs',
    '/nas',
    '/nas/home/physics',
    '/apps',
  ]);
});

it('neither a cluster that another tool set up nor bare hosts get the warnings', () => {
  const foreign = structuredClone(healthy);
  for (const {value} of Object.values(foreign.hosts.mariadb)) value.addressFile = '/etc/mysql/conf.d/galera.cnf';
  expect(warnings({}, foreign)).toEqual([]);
  expect(warnings({}, {...healthy, hosts: {...healthy.hosts, mariadb: {}, keepalived: {}}})).toEqual([]);
});
