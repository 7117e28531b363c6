// A planned operation raises no alert, so it must not hide a service that is still down after it has finished.

import {join} from 'node:path';
import {expect, it} from 'vitest';
import {readRecording} from '../../src/cli/read-recording.ts';
import {judgeRecording} from '../../src/cli/replay/rejudge.ts';
import {isAlarming} from '../../src/core/incident.ts';
import {withHostReading} from '../../src/core/snapshot.ts';
import {shiftTimes} from './shift-times.ts';

const operationEndsAt = 20;

function duringSetup(snapshot) {
  return Object.entries(snapshot.hosts.host).reduce((each, [host, reading]) => {
    const value = {...reading.value, orders: [{service: 'host', action: 'setup'}]};
    return withHostReading(each, 'host', host, {...reading, value});
  }, snapshot);
}

/** Repeats a healthy and a faulty snapshot of the recording, one per second. Returns the second of the first alert. */
async function firstAlert(name: string, code: string, fault: {from: number; until: number}) {
  const recording = await readRecording(join(import.meta.dirname, `recorded/${name}.hpcha`));
  const judged = judgeRecording(recording, name).moments.map(({today}) => today);
  const eventAt = ({at}) => recording.events.findLast(({event}) => event.snapshot?.at === at).event;
  const healthy = eventAt(judged.find(({level}) => level === 'ok'));
  const faulty = eventAt(judged.findLast(({findings}) => findings.some((each) => each.code === code)));
  const start = healthy.snapshot.at;
  const events = Array.from({length: 90}, (_, second) => {
    const {snapshot} = second >= fault.from && second < fault.until ? faulty : healthy;
    const shifted = shiftTimes(snapshot, start + second * 1000 - snapshot.at);
    return {event: {...healthy, snapshot: second < operationEndsAt ? duringSetup(shifted) : shifted}};
  });
  const moments = judgeRecording({...recording, events}, name).moments.map(({today}) => today);
  const alerted = moments.find(({incidents}) => incidents.some((each) => isAlarming(each) && each.cause.code === code));
  return alerted === undefined ? undefined : (alerted.at - start) / 1000;
}

it.each([
  ['sentinel-stopped', 'RedisSentinelDown'],
  ['slurmdbd-stopped', 'SlurmdbdDown'],
  ['nginx-stopped', 'WebProxyDown'],
])('%s: a service that stays down is reported within 20 s of the end of the operation', async (name, code) => {
  const second = await firstAlert(name, code, {from: operationEndsAt - 2, until: 90});

  expect(second).toBeGreaterThan(operationEndsAt);
  expect(second).toBeLessThanOrEqual(operationEndsAt + 20);
});

it('a restart that is still seen shortly after the operation raises no alert', async () => {
  expect(await firstAlert('sentinel-stopped', 'RedisSentinelDown', {from: 10, until: operationEndsAt + 10})).toBe(
    undefined,
  );
});
