// A failed user check is repeated only after 10 s, so its result outlasts a fault that has just been fixed.

import {expect, it} from 'vitest';
import {isAlarming} from '../../src/base/core/incident.ts';
import {withHostReading} from '../../src/base/core/snapshot.ts';
import {openRecording, withUnread} from './rearranged-recording.ts';

const {healthy, judgeEachSecond} = await openRecording('slurmdbd-stopped');

function withFailedCheck(snapshot) {
  const reading = snapshot.hosts.host.server3;
  const error = 'munge: Error: Failed to access "/run/munge/munge.socket.2": No such file or directory';
  const userChecks = [{name: 'slurm', ageSeconds: 1, failures: 2, error, logs: []}];
  return withHostReading(snapshot, 'host', 'server3', {...reading, value: {...reading.value, userChecks}});
}

const alertsIn = (moments) =>
  moments.flatMap(({incidents}) => incidents.filter(isAlarming).map(({cause, level}) => `${cause.code} ${level}`));

it('a check that passes at its next attempt is a warning, and raises no alert', () => {
  const moments = judgeEachSecond([healthy, ...Array(12).fill(withFailedCheck(healthy)), healthy]);

  expect(moments.at(-2).findings).toContainEqual(expect.objectContaining({code: 'UserCheckFailed', level: 'warning'}));
  expect(alertsIn(moments)).toEqual([]);
});

it('a check that keeps failing raises a critical alert within 30 s', () => {
  const moments = judgeEachSecond([healthy, ...Array(30).fill(withFailedCheck(healthy))]);

  expect(alertsIn(moments.slice(-1))).toEqual(['UserCheckFailed critical']);
});

it('a check that had failed before the first judgement is critical immediately', () => {
  expect(judgeEachSecond([withFailedCheck(healthy)])).toMatchObject([{level: 'critical'}]);
});

it('the alert of a failed check stays open while only the host probe, which reads its result, fails', () => {
  const failing = Array(30).fill(withFailedCheck(healthy));
  const unread = Array(20).fill(withUnread(healthy, 'server3', ['host']));

  const moments = judgeEachSecond([healthy, ...failing, ...unread, healthy]);

  expect(alertsIn(moments.slice(-2, -1))).toContain('UserCheckFailed critical');
  expect(alertsIn(moments.slice(-1))).toEqual([]);
});
