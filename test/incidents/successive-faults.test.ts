// A fault that follows another within a minute has its own consequences, and does not keep the first incident open.

import {expect, it} from 'vitest';
import {currentStage, isAlarming} from '../../src/base/core/incident.ts';
import {formatClock} from '../../src/base/core/quantity.ts';
import {headlines, incidentSummary} from '../../src/engine/incidents/summary.ts';
import {openRecording} from './rearranged-recording.ts';

const repeated = (snapshot, seconds: number) => Array.from({length: seconds}, () => snapshot);

/** The recordings come from different labs, so joining them can raise an unrelated finding. */
const openFailures = (incidents) => incidents.filter((each) => isAlarming(each) && each.kind !== 'finding');

async function lastSnapshotWith(name: string, code: string) {
  return (await openRecording(name)).snapshotsWith(code).at(-1);
}

/** server1 is down for 20 s. The second fault begins `pauseSeconds` after its return, and lasts for a minute. */
async function afterOutageOfServer1(secondFault, pauseSeconds: number) {
  const {healthy, snapshotsWith, judgeEachSecond} = await openRecording('power-off-owner');
  const outage = repeated(snapshotsWith('ControllerLost').at(-1), 20);
  return judgeEachSecond([healthy, ...outage, ...repeated(healthy, pauseSeconds), ...repeated(secondFault, 60)]).at(-1);
}

it.each([
  ['power-off-and-address-twice', 'ControllerLost', 20],
  ['power-off-and-address-twice', 'ControllerLost', 0],
  ['mariadb-killed', 'GaleraNodeDown', 20],
  ['mariadb-killed', 'GaleraNodeDown', 0],
])('%s: only the incident of %s is open if it begins %i s after server1 has recovered', async (name, code, pause) => {
  const {incidents, findings} = await afterOutageOfServer1(await lastSnapshotWith(name, code), pause);

  const open = openFailures(incidents);
  expect(open.map((each) => [each.cause.code, currentStage(each)])).toEqual([[code, 'holds']]);
  expect(open[0].cause.where).not.toBe('server1');
  expect(findings.find((each) => each.code === 'NoTolerance').follows).toBe(open[0].id);
});

it('a controller is not shown as recovering while the next one is in maintenance', async () => {
  const {incidents} = await afterOutageOfServer1(await lastSnapshotWith('ordered-maintenance', 'NoTolerance'), 20);

  expect(openFailures(incidents)).toEqual([]);
});

it('the recovery from a second fault does not reopen the incident of the first', async () => {
  const {healthy, snapshotsWith, judgeEachSecond} = await openRecording('power-off-owner');
  const database = await openRecording('mariadb-killed');

  const {incidents} = judgeEachSecond([
    healthy,
    ...repeated(snapshotsWith('ControllerLost').at(-1), 20),
    ...repeated(healthy, 10),
    ...repeated(database.snapshotsWith('GaleraNodeDown').at(-1), 20),
    ...repeated(database.snapshotsWith('GaleraDonor').at(-1), 10),
  ]).at(-1);

  expect(openFailures(incidents).map((each) => [each.cause.where, currentStage(each)])).toEqual([
    ['server3', 'transfers'],
  ]);
});

it('the summary of a controller that has failed again names the time of the second failure', async () => {
  const {healthy, snapshotsWith, judgeEachSecond} = await openRecording('power-off-owner');
  const outage = repeated(snapshotsWith('ControllerLost').at(-1), 20);

  const judgements = judgeEachSecond([healthy, ...outage, ...repeated(healthy, 40), ...outage]);

  const last = judgements.at(-1);
  const failedAgainAt = judgements.at(-outage.length).at;
  expect(incidentSummary(headlines(last)[0], last, {language: 'en', zoneOffsetMinutes: 0})).toContain(
    `server1 has been down or isolated since ${formatClock(failedAgainAt, 0)}.`,
  );
});
