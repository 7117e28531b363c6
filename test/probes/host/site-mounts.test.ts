// Reads and judges the site's file systems.

import {expect, it} from 'vitest';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {withMountTable} from '../../../src/probes/host/read-site-mounts.ts';
import {codesOf, configOf, healthy, hostFacts, seen, withHost} from '../support/readings.ts';

const mounts = [{path: '/nas', redundant: true}, {path: '/scratch'}, {path: '/apps', read_only: true}];
const config = configOf(3, {storage: {mounts, homes: '/nas/home'}});

it.each([
  ['/nas', {}, []],
  ['/nas', {fstype: null}, ['critical SiteMountMissing server2']],
  ['/scratch', {fstype: null}, ['warning SiteMountMissing server2']],
  ['/nas', {error: 'timed out'}, ['critical SiteMountUnresponsive server2']],
  ['/nas', {readOnly: true}, ['critical SiteMountReadOnly server2']],
  ['/apps', {readOnly: true, usedPercent: 100}, []],
  ['/nas', {usedPercent: 80}, ['warning SiteMountFilling server2']],
  ['/nas', {usedPercent: 90}, ['critical SiteMountFilling server2']],
])('judges %s with %j', (path, over, expected) => {
  const siteMounts = [{path, fstype: 'nfs4', readOnly: false, error: null, usedPercent: 10, ...over}];
  const snapshot = withHost(healthy(config), 'host', {server2: seen(hostFacts('server2', {siteMounts}))});
  expect(codesOf(judge({snapshot, config, history: []}))).toEqual(expected);
});

it('does not take an automount trigger for a mounted file system', () => {
  const trigger = '/proc/mounts:systemd-1 /nas autofs rw 0 0\n';
  const typeIn = (table) => withMountTable({path: '/nas', error: null, usedPercent: 1}, table).fstype;
  expect([typeIn(trigger), typeIn(`${trigger}/proc/mounts:nas1:/ /nas nfs4 rw 0 0\n`)]).toEqual([null, 'nfs4']);
});
