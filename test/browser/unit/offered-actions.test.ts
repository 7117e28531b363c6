// The Nodes page offers only the actions that apply.

import {expect, it} from 'vitest';
import {maintenanceModes, nodeLevel, nodeModes} from '../../../browser/admin/nodes/offered-actions.ts';
import {parseResponse} from '../../../browser/shared/api/schema.ts';
import {type CellStatus, type Status, status} from '../../../browser/shared/api/status.ts';
import {statusOf} from '../../../src/portal/realtime/status-channel.ts';
import {judgementAt} from '../chromium/site/cluster.ts';

it.each([
  ['idle', 'ok', 'drain,reboot'],
  ['mixed-', 'ok', 'drain,reboot'],
  ['draining', 'warning', 'resume,reboot'],
  ['drained*', 'critical', 'resume,reboot'],
  ['down', 'critical', 'drain,resume,reboot'],
  ['maint', 'warning', 'drain,resume,reboot'],
  [undefined, 'unknown', 'drain,resume,reboot'],
])('a node in the state %s has the level %s and offers %s', (state, level, modes) => {
  expect([nodeLevel(state), nodeModes(state).join()]).toEqual([level, modes]);
});

function withKeepalived(change: Partial<CellStatus>): Status {
  const calm = parseResponse(status, statusOf(judgementAt('calm', 0), 'full'), 'status');
  Object.assign(calm.services['keepalived']?.controllers['server2'] ?? {}, change);
  return calm;
}

it.each([
  ['in service', {facts: {maintenance: null}}, ['on']],
  ['in maintenance', {facts: {maintenance: 'kim: fans'}, verdict: 'warning'}, ['off']],
  ['with a stopped service', {facts: {maintenance: null}, verdict: 'critical'}, ['on', 'off']],
  ['that was not read', {facts: {}}, ['on', 'off']],
] as const)('a controller %s offers the matching maintenance buttons', (_name, change, modes) => {
  expect(maintenanceModes(withKeepalived(change), 'server2')).toEqual(modes);
});
