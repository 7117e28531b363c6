// server3 has lost power while server2 is in maintenance. The scene was recorded in the lab.

import {expect, it} from 'vitest';
import {headlines} from '../../src/engine/incidents/summary.ts';
import {IncidentTracker} from '../../src/engine/incidents/tracker.ts';
import {judgeRecordedStatus} from '../support/recorded-status.ts';

const {config, snapshot, raw} = await judgeRecordedStatus(
  new URL('failure-during-maintenance.json.gz', import.meta.url),
);
const judgement = new IncidentTracker(config).follow(raw, snapshot);

it('names the common cause first, and the end of the maintenance as its remedy', () => {
  expect(headlines(judgement)[0]).toMatchObject({code: 'QuorumLostInMaintenance', remedy: 'maintenance off server2'});
});

it('reports no separate fault of the remaining controller', () => {
  // The scene was recorded before Galera used TLS.
  const faults = headlines(judgement).filter(({level, code}) => level !== 'info' && code !== 'GaleraWithoutTls');
  expect(faults.filter(({where}) => where === 'server1')).toEqual([]);
});

it('does not suggest more maintenance', () => {
  expect(judgement.findings.find(({code}) => code === 'VipFlapping')).not.toHaveProperty('remedy');
});

it("does not say that users can log in while the portal's sign-in service fails everywhere", () => {
  expect(judgement.users).toMatchObject({login: 'critical', submit: 'ok'});
});
