// What `status`, `compare-galera` and `resolve-split-brain` make of a stored comparison.

import {readFileSync} from 'node:fs';
import fc from 'fast-check';
import {expect, it} from 'vitest';
import {planCompareGalera} from '../../src/actions/mariadb/compare-galera.ts';
import {comparisonSteps} from '../../src/actions/mariadb/deploy-comparison.ts';
import {planResolveSplitBrain} from '../../src/actions/mariadb/resolve-split-brain.ts';
import {parseComparison} from '../../src/base/core/galera-comparison.ts';
import {comparisonFindings} from '../../src/probes/mariadb/judge-comparison.ts';
import {
  bareSnapshot,
  codesOf,
  configOf,
  historyB,
  lost,
  planOf,
  rested,
  running,
  seen,
  withReadings,
} from '../actions/support/cluster.ts';

const sample = readFileSync(new URL('format-1.json', import.meta.url), 'utf8').trim();
const config = configOf();
const withDatabase = (settings) => ({...config, database: {...config.database, ...settings}});

function context(readings = {}, text = sample) {
  const snapshot = withReadings(bareSnapshot(config), 'mariadb', {
    server1: seen({...running(), comparison: parseComparison(text)}),
    server2: seen(running()),
    server3: seen(running()),
    ...readings,
  });
  return {snapshot, config, input: {}, overrides: []};
}

const resolve = (keep: string, readings = {}) => planResolveSplitBrain({...context(readings), input: {keep}});

it('reports different and undecided tables', () => {
  expect(comparisonFindings(context())).toMatchObject([
    {code: 'GaleraDataDiffers', level: 'critical', params: {sides: 'server1, server3 / server2', table: '연구.runs'}},
    {code: 'GaleraNotCompared', level: 'warning', params: {table: 'app.queue'}},
  ]);
});

it('reports the newest copy of the result while the first controller is down', () => {
  const copy = seen({...running(), comparison: parseComparison(sample)});
  const older = seen({...running(), comparison: {...JSON.parse(sample), at: '2001-01-01T00:00:00Z', different: []}});
  const codes = (readings) => comparisonFindings(context(readings)).map(({code}) => code);
  expect(codes({server1: lost('off'), server2: older, server3: copy})).toContain('GaleraDataDiffers');
  expect(codes({server1: seen(running()), server2: copy})).toEqual([]);
  expect(codesOf(resolve('server2', {server1: lost('off'), server2: copy}))).toEqual(['GaleraMustBeSynced@server1']);
});

it.each([
  ['server1', {}, false],
  ['server2', {}, true],
  ['server2', {compare_at: false}, true],
  ['server2', {auto_recovery: false}, false],
])('sets the timer that copies the result on %s with %o to %s', (host, settings, enabled) => {
  expect(comparisonSteps('stage', host, withDatabase(settings)).map(({operation}) => operation)).toContainEqual(
    expect.objectContaining({unit: 'hpcha-galera-compare-copy.timer', enabled}),
  );
});

it.each([
  [2, {}, {}, false],
  [3, {}, {}, true],
  [3, {server3: lost('off')}, {}, false],
  [3, {}, {compare_at: false}, false],
])('judges the age of a result after %i days (case %#)', (days, readings, settings, warns) => {
  const snapshot = {...context(readings).snapshot, at: Date.parse(JSON.parse(sample).at) + days * 86_400_000};
  const codes = comparisonFindings({snapshot, config: withDatabase(settings)}).map(({code}) => code);
  expect(codes.includes('GaleraComparisonOld')).toBe(warns);
});

it.each([
  [2, []],
  [3, ['GaleraComparisonOld']],
])('%i days after its setup, a comparison without any result gives %j', (days, codes) => {
  const {snapshot} = context({server1: seen({...running(), awaitsComparisonSince: 0})});
  const findings = comparisonFindings({snapshot: {...snapshot, at: days * 86_400_000}, config});
  expect(findings.map(({code}) => code)).toEqual(codes);
});

it('reports a file that is cut off anywhere', () => {
  fc.assert(
    fc.property(fc.nat(sample.length - 1), (length) => {
      expect(comparisonFindings(context({}, sample.slice(0, length)))).toMatchObject([
        {code: 'GaleraComparisonUnread'},
      ]);
    }),
    {seed: 1},
  );
});

it('stops all wrong servers in turn before one rejoins, and compares again', () => {
  const {stages, steps} = planOf(resolve('server2'));
  expect(stages[0]?.mode).toBe('rolling');
  expect(steps.map(({stage, on}) => `${stage} ${on}`)).toEqual([
    ...['split-stop', 'split-aside', 'split-join'].flatMap((stage) => [`${stage} server1`, `${stage} server3`]),
    'galera-compare server1',
  ]);
});

it('continues after a run that had only stopped the wrong server', () => {
  expect(planOf(resolve('server3', {server2: seen(rested(1n, false))})).decidedBy).toMatchObject({losers: 'server2'});
});

it.each([
  ['GaleraChooseData@cluster', 'server9', {}],
  ['GaleraMustBeSynced@server2', 'server2', {server2: seen(rested(1n, false))}],
  ['GaleraMustBeSynced@server3', 'server2', {server3: lost('no answer')}],
  ['GaleraChooseHistory@cluster', 'server9', {server3: seen(running({}, historyB))}],
])('refuses to discard data with %s', (code, keep, readings) => {
  expect(codesOf(resolve(keep, readings))).toEqual([code]);
});

it('refuses to compare without the connection between the controllers', () => {
  const result = planCompareGalera({...context(), config: withDatabase({auto_recovery: false})});
  expect(codesOf(result)).toEqual(['GaleraCannotCompare@cluster']);
});

it.each([
  ['server1', {}, true],
  ['server2', {}, false],
  ['server1', {compare_at: false}, false],
  ['server1', {auto_recovery: false}, false],
])('sets the timer on %s with %o to %s', (host, settings, enabled) => {
  expect(comparisonSteps('stage', host, withDatabase(settings)).at(-1)?.operation).toMatchObject({enabled});
});
