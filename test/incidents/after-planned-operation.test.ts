// A planned operation raises no alert, so it must not hide a service that is still down after it has finished.

import {expect, it} from 'vitest';
import {isAlarming} from '../../src/base/core/incident.ts';
import {duringOperation, openRecording} from './rearranged-recording.ts';

const operationEndsAt = 20;

/** Repeats a healthy and a faulty snapshot of the recording, one per second. Returns the second of the first alert. */
async function firstAlert(name: string, code: string, fault: {from: number; until: number}) {
  const {healthy, snapshotsWith, judgeEachSecond} = await openRecording(name);
  const faulty = snapshotsWith(code).at(-1);
  const snapshots = Array.from({length: 90}, (_, second) => {
    const snapshot = second >= fault.from && second < fault.until ? faulty : healthy;
    return second < operationEndsAt ? duringOperation(snapshot, {service: 'host', action: 'setup'}) : snapshot;
  });
  const moments = judgeEachSecond(snapshots);
  const alerted = moments.find(({incidents}) => incidents.some((each) => isAlarming(each) && each.cause.code === code));
  return alerted === undefined ? undefined : (alerted.at - healthy.at) / 1000;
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
