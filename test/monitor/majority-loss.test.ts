// With two of three controllers off, the first line names that cause. The scene was recorded in the lab.

import {expect, it} from 'vitest';
import {headlines, incidentSummary} from '../../src/engine/incidents/summary.ts';
import {IncidentTracker} from '../../src/engine/incidents/tracker.ts';
import {withMajorityLoss} from '../../src/engine/monitor/majority-loss.ts';
import {configOf} from '../actions/support/cluster.ts';
import {judgeRecordedStatus} from '../support/recorded-status.ts';

const {config, snapshot, raw} = await judgeRecordedStatus(new URL('two-controllers-off.json.gz', import.meta.url));

const linesOf = (judgement) =>
  headlines(judgement).flatMap(({level, code, where}) => (level === 'info' ? [] : `${code} ${where}`));
const finding = (code, where, level = 'warning') => ({code, where, level, params: {}});

it('shows the lost quorum first, then the two controllers, and no fault of the remaining one', () => {
  const judgement = new IncidentTracker(config).follow(raw, snapshot);
  expect(linesOf(judgement)).toEqual([
    'ControllerMajorityLost cluster',
    'ControllerLost server2',
    'ControllerLost server3',
  ]);
  expect(incidentSummary(headlines(judgement)[0], judgement, {language: 'en', zoneOffsetMinutes: 0})).toContain(
    'it needs 2 of 3 controllers, and server2, server3 cannot be reached',
  );
});

it('names no command except the one that recovers the database without the missing controllers', () => {
  const commands = raw.findings.flatMap(({level, remedy}) => (level === 'info' ? [] : (remedy?.split(' ')[0] ?? [])));
  expect(commands).toEqual(['bootstrap-galera']);
});

it('keeps an unrelated fault of the remaining controller on its own line', () => {
  const findings = [...raw.findings, finding('SlurmMungeDown', 'server1')];
  expect(linesOf(new IncidentTracker(config).follow({...raw, findings}, snapshot))).toContain('SlurmMungeDown server1');
});

it('does not end the incident of a service that had failed before the quorum was lost', () => {
  const tracker = new IncidentTracker(config);
  const earlier = raw.findings.filter(({code}) => code === 'SlurmdbdDown');
  tracker.follow({...raw, at: raw.at - 60_000, findings: earlier}, snapshot);
  expect(linesOf(tracker.follow(raw, snapshot))).toContain('SlurmdbdDown server1');
});

it.each([
  [3, 1, 'critical', false],
  [3, 2, 'critical', true],
  [3, 2, 'unknown', false],
  [4, 2, 'critical', true],
  [5, 2, 'critical', false],
])('of %i controllers, %i are down and the quorum finding is %s: reported is %s', (total, down, level, isReported) => {
  const lost = Array.from({length: down}, (_, index) => finding('ControllerLost', `server${index + 1}`));
  const findings = withMajorityLoss(configOf(total), [...lost, finding('SlurmLeaseNoQuorum', 'cluster', level)]);
  expect(findings.some(({code}) => code === 'ControllerMajorityLost')).toBe(isReported);
});

it.each([
  [3, 0, []],
  [3, 1, ['QuorumLostInMaintenance']],
  [3, 2, ['ControllerMajorityLost']],
  [5, 1, []],
])('of %i controllers, one is in maintenance and %i are down: the cause is %j', (total, down, causes) => {
  const lost = Array.from({length: down}, (_, index) => finding('ControllerLost', `server${index + 2}`));
  const given = [...lost, finding('VipMaintenance', 'server1'), finding('RedisNoQuorum', 'cluster', 'critical')];
  const added = withMajorityLoss(configOf(total), given).filter((each) => !given.includes(each));
  expect(added.map(({code}) => code)).toEqual(causes);
});
