// After an outage of all controllers, a fault that needs an operator must not be shown as a recovery in progress.

import {join} from 'node:path';
import {expect, it} from 'vitest';
import {readRecording} from '../../src/cli/read-recording.ts';
import {judgeRecording} from '../../src/cli/replay/rejudge.ts';
import {headlines} from '../../src/incidents/summary.ts';
import {lost} from '../probes/support/readings.ts';
import {shiftTimes} from './shift-times.ts';

const name = 'power-off-owner';
const recording = await readRecording(join(import.meta.dirname, `recorded/${name}.hpcha`));
const judge = (events) => judgeRecording({...recording, events}, name).moments.map(({today}) => today);
const judged = judge(recording.events);
const eventAt = ({at}) => recording.events.findLast(({event}) => event.snapshot?.at === at).event;
const healthy = eventAt(judged.find(({level}) => level === 'ok'));

function withAllUnreachable() {
  const {at, hosts, shared} = healthy.snapshot;
  const mapValues = (object, change) =>
    Object.fromEntries(Object.entries(object).map(([key, each]) => [key, change(each)]));
  const allLost = (readings) => mapValues(readings, () => ({...lost('timed out'), at}));
  return {...healthy.snapshot, hosts: mapValues(hosts, allLost), shared: allLost(shared)};
}

function withControllerOff() {
  const moments = judged.filter(({findings}) => findings.some(({code}) => code === 'ControllerLost'));
  return eventAt(moments[Math.floor(moments.length / 2)]).snapshot;
}

function withVolumeStopped() {
  const {snapshot} = healthy;
  const reading = snapshot.shared.glusterVolume;
  const value = {...reading.value, volume: {...reading.value.volume, started: false}};
  return {...snapshot, shared: {...snapshot.shared, glusterVolume: {...reading, value}}};
}

it.each([
  ['ControllerLost', withControllerOff],
  ['GlusterVolumeStopped', withVolumeStopped],
])('%s is a headline 20 s after the first controller responds again', (code, afterwards) => {
  const eachSecond = [healthy.snapshot, ...Array(20).fill(withAllUnreachable()), ...Array(20).fill(afterwards())];
  const events = eachSecond.map((snapshot, second) => ({
    event: {...healthy, snapshot: shiftTimes(snapshot, healthy.snapshot.at + second * 1000 - snapshot.at)},
  }));

  const last = judge(events).at(-1);

  expect(last.incidents.map(({kind}) => kind)).toContain('blind');
  expect(headlines(last).map((each) => each.code)).toEqual([code]);
});
