// The results of the long suite's shards, and the options that select shards.

import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, onTestFinished, test} from 'vitest';
import {parseTestOptions} from '../../scripts/test/options.ts';
import {
  expectedMinutes,
  overridingVariables,
  readResults,
  recordResult,
  remainingShards,
  resultLine,
  resultsReport,
} from '../../scripts/test/shard-results.ts';

const shardsOf = (...names) => names.map((name) => ({name, project: 'long', files: [], env: {}}));
const result = (more = {}) => ({
  outcome: 'passed',
  minutes: 9,
  finishedAt: '2026-03-02T10:00:00.000Z',
  commit: 'abc1234',
  ...more,
});

test('a new result replaces that of the same shard and keeps the others', () => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-shards-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const file = join(directory, 'cache', 'results.json');
  expect(readResults(file)).toEqual({});
  recordResult('b', result(), file);
  recordResult('a', result(), file);
  recordResult('b', result({outcome: 'failed'}), file);
  expect(Object.entries(readResults(file))).toEqual([
    ['a', result()],
    ['b', result({outcome: 'failed'})],
  ]);
});

test('failures are run first, then shards without a result, and a shard that passed is not run again', () => {
  const results = {done: result(), unsteady: result({outcome: 'unsteady'}), failed: result({outcome: 'failed'})};
  const shards = shardsOf('done', 'unknown', 'unsteady', 'failed');
  expect(remainingShards(shards, results).map(({name}) => name)).toEqual(['unsteady', 'failed', 'unknown']);
});

test('the report names the commit of each result, and counts the shards that passed', () => {
  const results = {a: result(), b: result({outcome: 'failed'}), removed: result()};
  expect(resultsReport(shardsOf('a', 'b', 'c'), results).split('\n')).toEqual([
    'shard a: passed in 9 min (2026-03-02, abc1234)',
    'shard b: FAILED in 9 min (2026-03-02, abc1234)',
    'shard c: no result',
    '1 of 3 shards have passed.',
    '',
  ]);
});

test('a result says when the shard took too long', () => {
  expect(resultLine('a', result({minutes: 30}))).toBe('shard a: passed in 30 min');
  expect(resultLine('a', result({outcome: 'failed', minutes: 31}))).toMatch(/FAILED in 31 min, over the target/);
});

test('only a passed run predicts the duration of a shard', () => {
  const known = [{a: result()}, {a: result({outcome: 'failed'})}, {}];
  expect(known.map((results) => expectedMinutes({name: 'a', minutes: 14}, results))).toEqual([9, 14, 14]);
});

test('variables that change what a shard tests prevent its recording', () => {
  const env = {HPCHA_TEST_RELEASE: 'trixie', HPCHA_CHAOS_SEEDS: '1', HPCHA_LAB_DIR: '/var/tmp/lab', PATH: '/bin'};
  expect(overridingVariables(env)).toEqual(['HPCHA_TEST_RELEASE', 'HPCHA_CHAOS_SEEDS']);
});

test.each([
  ['--shard=nothing', /no shard "nothing"/],
  ['--minutes=soon', /positive number, not "soon"/],
  ['--minutes=', /positive number/],
  ['--shards=adopt', /Unknown option '--shards'/],
  ['--since=main', /option of npm run test:changed/],
  ['adopt', /Unexpected argument "adopt"/],
])('%s is refused, instead of starting the whole suite', (argument, message) => {
  expect(() => parseTestOptions(['long', argument])).toThrow(message);
});
