// A cause that can no longer be read has not cleared, so its incident must not be reported as recovering or recovered.

import {expect, it} from 'vitest';
import {currentStage, isAlarming} from '../../src/base/core/incident.ts';
import {headlines, incidentSummary} from '../../src/engine/incidents/summary.ts';
import {openRecording, timedOut, withUnread} from './rearranged-recording.ts';

function withAllUnreachable(snapshot) {
  const shared = Object.fromEntries(Object.keys(snapshot.shared).map((probe) => [probe, timedOut(snapshot)]));
  return Object.keys(snapshot.hosts.reach).reduce((each, host) => withUnread(each, host), {...snapshot, shared});
}

/** The fault lasts for 20 s, `hide` then makes it unreadable for 90 s, and finally the cluster is healthy. */
async function judgeHiddenFault(recording, code, hide) {
  const {healthy, snapshotsWith, judgeEachSecond} = await openRecording(recording);
  const faulty = snapshotsWith(code)[Math.floor(snapshotsWith(code).length / 2)];
  const moments = judgeEachSecond([
    healthy,
    ...Array(20).fill(faulty),
    ...Array(90).fill(hide(faulty)),
    ...Array(5).fill(healthy),
  ]);
  const {id} = moments[20].incidents.find(({cause}) => cause.code === code);
  const incidentAt = ({incidents}) => incidents.find((each) => each.id === id);
  return {before: moments[20], hidden: moments.slice(21, 111), last: moments.at(-1), incidentAt};
}

it.each([
  ['GaleraNodeDown', 'its controller is unreachable', 'mariadb-killed', (each) => withUnread(each, 'server3')],
  ['GaleraNodeDown', 'its probe fails', 'mariadb-killed', (each) => withUnread(each, 'server3', ['mariadb'])],
  ['GaleraNodeDown', 'no controller is reachable', 'mariadb-killed', withAllUnreachable],
  ['GaleraAllDown', 'no controller is reachable', 'all-databases-killed', withAllUnreachable],
  ['DiskDatadirFull', 'its controller is unreachable', 'disk-full', (each) => withUnread(each, 'server3')],
  ['VipDuplicate', 'no controller is reachable', 'address-twice', withAllUnreachable],
  ['ControllerLost', 'no controller is reachable', 'power-off-owner', withAllUnreachable],
])('the incident of %s stays open while %s, and ends when it is read as healthy', async (code, _, recording, hide) => {
  const {before, hidden, last, incidentAt} = await judgeHiddenFault(recording, code, hide);

  const {level, course, outages} = incidentAt(before);
  for (const moment of hidden) expect(incidentAt(moment)).toMatchObject({level, course, outages});
  expect(isAlarming(incidentAt(hidden.at(-1)))).toBe(true);
  expect(currentStage(incidentAt(last))).toBe('over');
});

it('the summary of a failed service whose probe then fails says that its state is unknown', async () => {
  const hide = (snapshot) => withUnread(snapshot, 'server3', ['mariadb']);
  const {hidden} = await judgeHiddenFault('mariadb-killed', 'GaleraNodeDown', hide);

  const moment = hidden.at(-1);
  const heads = headlines(moment).filter(({level}) => level !== 'info');
  expect(heads).toMatchObject([{code: 'ServiceStateUnknown', where: 'server3'}]);
  expect(incidentSummary(heads[0], moment, {language: 'en', zoneOffsetMinutes: 0})).toContain(
    'mariadb on server3 has failed. Its current state is unknown',
  );
});

it('an incident on one controller ends although another controller is unreachable', async () => {
  const {healthy, snapshotsWith, judgeEachSecond} = await openRecording('disk-full');
  const faulty = snapshotsWith('DiskDatadirFull').at(-1);

  const last = judgeEachSecond([healthy, ...Array(20).fill(faulty), withUnread(healthy, 'server1')]).at(-1);

  expect(currentStage(last.incidents.find(({cause}) => cause.code === 'DiskDatadirFull'))).toBe('over');
});
