// After an outage of all controllers, a fault that needs an operator must not be shown as a recovery in progress.

import {expect, it} from 'vitest';
import {isAlarming} from '../../src/base/core/incident.ts';
import {headlines} from '../../src/engine/incidents/summary.ts';
import {lost} from '../probes/support/readings.ts';
import {duringOperation, openRecording} from './rearranged-recording.ts';

const {healthy, snapshotsWith, judgeEachSecond} = await openRecording('power-off-owner');

function withAllUnreachable() {
  const {at, hosts, shared} = healthy;
  const mapValues = (object, change) =>
    Object.fromEntries(Object.entries(object).map(([key, each]) => [key, change(each)]));
  const allLost = (readings) => mapValues(readings, () => ({...lost('timed out'), at}));
  return {...healthy, hosts: mapValues(hosts, allLost), shared: allLost(shared)};
}

function withControllerOff() {
  const snapshots = snapshotsWith('ControllerLost');
  return snapshots[Math.floor(snapshots.length / 2)];
}

function withVolumeStopped() {
  const reading = healthy.shared.glusterVolume;
  const value = {...reading.value, volume: {...reading.value.volume, started: false}};
  return {...healthy, shared: {...healthy.shared, glusterVolume: {...reading, value}}};
}

const outage = [healthy, ...Array(20).fill(withAllUnreachable())];

it.each([
  ['ControllerLost', withControllerOff],
  ['GlusterVolumeStopped', withVolumeStopped],
])('%s is a headline 20 s after the first controller responds again', (code, afterwards) => {
  const last = judgeEachSecond([...outage, ...Array(20).fill(afterwards())]).at(-1);

  expect(last.incidents.map(({kind}) => kind)).toContain('blind');
  expect(headlines(last).map((each) => each.code)).toEqual([code]);
});

it.each([
  ['stop', 0],
  ['stop', 30],
  ['start', 0],
])('a %s %i s after the outage is shown as planned, and raises no alert', (action, seconds) => {
  const moments = judgeEachSecond([
    ...outage,
    ...Array(seconds).fill(healthy),
    ...Array(20).fill(duringOperation(withVolumeStopped(), {service: 'glusterfs', action})),
  ]);

  const alerts = moments.flatMap(({incidents}) => incidents.filter(isAlarming).map(({cause}) => cause.code));
  expect(new Set(alerts)).toEqual(new Set(['NoControllerReachable']));
  expect(headlines(moments.at(-1)).map(({code}) => code)).toEqual(['OrderedChange']);
});
