// With two of three controllers off, the first line names that cause. The scene was recorded in the lab.

import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import {beforeAll, expect, it} from 'vitest';
import {headlines, incidentSummary} from '../../src/incidents/summary.ts';
import {IncidentTracker} from '../../src/incidents/tracker.ts';
import {collect} from '../../src/monitor/collect.ts';
import {judge} from '../../src/monitor/judge.ts';
import {withMajorityLoss} from '../../src/monitor/majority-loss.ts';
import {statusProbes} from '../../src/probes/services.ts';
import {configOf} from '../actions/support/cluster.ts';
import {replay} from '../support/transcript.ts';

const scene = JSON.parse(gunzipSync(readFileSync(new URL('two-controllers-off.json.gz', import.meta.url))).toString());
const config = configOf(3, scene.config);
let snapshot: Awaited<ReturnType<typeof collect>>;
let raw: ReturnType<typeof judge>;

beforeAll(async () => {
  snapshot = await collect(statusProbes, {config, ...replay(scene.transcript)}, AbortSignal.timeout(60_000));
  raw = judge({snapshot, config, history: []});
});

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
