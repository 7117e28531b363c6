// The long suite counts as passed only if every shard has passed with the same sources.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {expect, onTestFinished, test} from 'vitest';
import {parseTestOptions} from '../../scripts/test/options.ts';
import {
  expectedMinutes,
  overridingVariables,
  readResults,
  readSources,
  recordResult,
  remainingShards,
  resultLine,
  resultsPath,
  resultsReport,
} from '../../scripts/test/shard-results.ts';
import {allShards} from '../../scripts/test/shards.ts';

const shardsOf = (...names) => names.map((name) => ({name, project: 'long', files: [], env: {}}));
const result = (more = {}) => ({
  outcome: 'passed',
  minutes: 9,
  finishedAt: '2026-03-02T10:00:00.000Z',
  sources: 'now',
  ...more,
});

const now = () => 'now';
const sourcesDigest = (directory, name = 'adopt:1') =>
  readSources(directory)(allShards().find((shard) => shard.name === name));

function newCheckout() {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-shards-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const git = (...args) => execFileSync('git', args, {cwd: directory, stdio: 'ignore'});
  const write = (file, content) => {
    mkdirSync(dirname(join(directory, file)), {recursive: true});
    writeFileSync(join(directory, file), content);
  };
  git('init');
  write('.gitignore', 'dist/\n');
  write('src/a.ts', 'a');
  write(resultsPath, '{}');
  git('add', '.');
  return {directory, git, write};
}

test.each([
  ['src/a.ts', true],
  ['templates/untracked.eta', true],
  ['test/long/adopt.test.ts', true],
  ['test/long/support/parts.ts', true],
  ['test/long/power.test.ts', false],
  ['test/views/jobs.test.tsx', false],
  ['docs/configure/apps.md', true],
  ['README.md', false],
  ['docs/pictures/a.svg', false],
  ['dist/a.js', false],
  [resultsPath, false],
  ['scripts/test/shards.ts', false],
])('a change to %s outdates the result of adopt:1: %s', (file, outdates) => {
  const {directory, write} = newCheckout();
  const before = sourcesDigest(directory);
  write(file, 'changed');
  expect(sourcesDigest(directory) !== before).toBe(outdates);
});

test('a test file of a project outdates the result of that project only', () => {
  const {directory, write} = newCheckout();
  const digests = () => ['operations', 'faults'].map((name) => sourcesDigest(directory, name));
  const [operations, faults] = digests();
  write('test/lab/operations/stop.test.ts', 'changed');
  expect(digests()).toEqual([expect.not.stringMatching(operations), faults]);
});

test('a shard that gets other cases has another digest', () => {
  const sources = readSources(newCheckout().directory);
  const [shard] = shardsOf('a');
  expect(sources({...shard, env: {HPCHA_TEST_PART: '1/2'}})).not.toBe(sources(shard));
});

test('adding a new file and a deletion to git leaves the digest as it is', () => {
  const {directory, git, write} = newCheckout();
  write('src/0.ts', 'new');
  rmSync(join(directory, 'src/a.ts'));
  const before = sourcesDigest(directory);
  git('add', '--all');
  expect(sourcesDigest(directory)).toBe(before);
});

test('a new result replaces that of the same shard and keeps the others', () => {
  const file = join(newCheckout().directory, resultsPath);
  recordResult('b', result(), file);
  recordResult('a', result(), file);
  recordResult('b', result({outcome: 'failed'}), file);
  expect(Object.entries(readResults(file))).toEqual([
    ['a', result()],
    ['b', result({outcome: 'failed'})],
  ]);
});

test('failures are run first, then shards without a result, then the oldest results', () => {
  const results = {
    done: result(),
    newer: result({sources: 'old'}),
    older: result({sources: 'old', finishedAt: '2026-03-01T10:00:00.000Z'}),
    unsteady: result({outcome: 'unsteady'}),
    failed: result({outcome: 'failed'}),
  };
  const shards = shardsOf('done', 'newer', 'older', 'unknown', 'unsteady', 'failed');
  expect(remainingShards(shards, results, now).map(({name}) => name)).toEqual([
    'unsteady',
    'failed',
    'unknown',
    'older',
    'newer',
  ]);
});

test('the report counts only the shards that passed with these sources', () => {
  const results = {a: result(), b: result({sources: 'old'}), removed: result()};
  expect(resultsReport(shardsOf('a', 'b', 'c'), results, now).split('\n')).toEqual([
    'shard a: passed in 9 min (2026-03-02, these sources)',
    'shard b: passed in 9 min (2026-03-02, other sources)',
    'shard c: no result',
    '1 of 3 shards have passed with these sources.',
    '',
  ]);
});

test('a result says when the shard took too long', () => {
  expect(resultLine('a', result({minutes: 30}))).toBe('shard a: passed in 30 min');
  expect(resultLine('a', result({outcome: 'failed', minutes: 31}))).toMatch(/FAILED in 31 min, over the target/);
});

test('only a passed run predicts the duration of a shard', () => {
  expect([result(), result({outcome: 'failed'}), undefined].map(expectedMinutes)).toEqual([9, 30, 30]);
});

test('variables that change what a shard tests prevent its recording', () => {
  const env = {HPCHA_TEST_RELEASE: 'trixie', HPCHA_CHAOS_SEEDS: '1', HPCHA_LAB_DIR: '/var/tmp/lab', PATH: '/bin'};
  expect(overridingVariables(env)).toEqual(['HPCHA_TEST_RELEASE', 'HPCHA_CHAOS_SEEDS']);
});

test('every recorded result belongs to a shard that exists', () => {
  expect(allShards().map(({name}) => name)).toEqual(expect.arrayContaining(Object.keys(readResults())));
});

test.each([
  ['--shard=nothing', /no shard "nothing"/],
  ['--minutes=soon', /positive number, not "soon"/],
  ['--minutes=', /positive number/],
  ['--shards=adopt', /Unknown option '--shards'/],
  ['adopt', /Unexpected argument "adopt"/],
])('%s is refused, instead of starting the whole suite', (argument, message) => {
  expect(() => parseTestOptions(['long', argument])).toThrow(message);
});
