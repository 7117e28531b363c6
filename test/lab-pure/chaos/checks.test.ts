// Each check passes a healthy history, and fails the history that breaks its promise.

import {describe, expect, it} from 'vitest';
import {checkHistory} from '../../../src/lab/chaos/checks/check-history.ts';
import {jobSample} from '../../../src/lab/chaos/checks/job-sample.ts';
import {
  emptyHistory,
  type Fault,
  type FinalState,
  type History,
  type Operation,
  type OperationKind,
  type QueuedJob,
} from '../../../src/lab/chaos/history.ts';
import {parseOperation} from '../../../src/lab/chaos/load.ts';

const END = 300;
const seconds = Array.from({length: END}, (_, second) => second);

type Timeline = {
  /** The controllers that respond as active in a second. */
  readonly active?: (second: number) => readonly string[];
  readonly works?: (kind: OperationKind, second: number) => boolean;
  readonly isOk?: (second: number) => boolean;
  readonly faults?: readonly Fault[];
};

/** One operation of each kind per second. The held job of second N has the ID N. */
function historyOf({
  active = () => ['server1'],
  works = () => true,
  isOk = () => true,
  faults = [],
}: Timeline = {}): History {
  const operation = (kind: OperationKind, host: string, second: number, acknowledged: boolean): Operation => ({
    kind,
    host,
    key: `${kind}-${second}`,
    start: second * 1000,
    end: second * 1000 + 50,
    acknowledged,
    ...(kind.endsWith('-job') ? {jobId: kind === 'held-job' ? second : 1000 + second} : {}),
  });
  return {
    ...emptyHistory(0),
    operations: seconds.flatMap((second) => [
      ...(['row', 'file', 'held-job', 'short-job', 'unsynced-file', 'append', 'read-back', 'redis-key'] as const).map(
        (kind) => operation(kind, 'node001', second, works(kind, second)),
      ),
      ...['server1', 'server2'].map((host) => operation('active-probe', host, second, active(second).includes(host))),
    ]),
    statuses: seconds.map((second) => ({at: second * 1000, isOk: isOk(second)})),
    faults: [...faults],
  };
}

const keys = (kind: OperationKind, ...without: readonly number[]): readonly string[] =>
  seconds.filter((second) => !without.includes(second)).map((second) => `${kind}-${second}`);
const unsyncedKeys = (...without: readonly number[]) =>
  [...keys('unsynced-file'), ...keys('append', ...without)].map((key) => ({key}));
const heldJob = (jobId: number): QueuedJob => ({jobId, key: `held-job-${jobId}`, state: 'PENDING'});
const queueWithout = (...lost: readonly number[]) => ({
  host: 'node001',
  items: seconds.filter((second) => !lost.includes(second)).map(heldJob),
});
const startsAt = (...times: readonly number[]) => [
  {host: 'node001', items: times.map((second) => ({...heldJob(7), at: second * 1000}))},
];

const intact: FinalState = {
  loadStoppedAt: END * 1000,
  rows: [{host: 'server1', items: keys('row')}],
  files: [{host: 'server1', items: keys('file')}],
  unsynced: [{host: 'server1', items: unsyncedKeys()}],
  redisKeys: [{host: 'server1', items: keys('redis-key')}],
  unequalTables: {host: 'server1', items: []},
  queue: queueWithout(),
  released: [heldJob(7)],
  jobStarts: startsAt(END),
};

const failedChecks = (history: History, final: Partial<FinalState> = {}): readonly string[] =>
  checkHistory(history, {...intact, ...final}).map(({check}) => check);

const faultAt100 = (host: string, more: Partial<Fault> = {}): Fault => ({
  hosts: [host],
  from: 100_000,
  until: 100_500,
  ...more,
});
const failoverAfter = (last: number) => (second: number) => {
  if (second <= last) return ['server1'];
  return second > last + 8 ? ['server2'] : [];
};
const failover = historyOf({active: failoverAfter(99), faults: [faultAt100('server1')]});

it('a healthy history and a clean failover pass', () => {
  expect(failedChecks(historyOf())).toEqual([]);
  expect(failedChecks(failover)).toEqual([]);
});

it('a campaign in which one kind of operation never worked does not pass', () => {
  expect(failedChecks(historyOf({active: () => []}))).toEqual(['not-verified']);
});

it.each<Partial<FinalState>>([
  {rows: [{host: 'server1', error: 'exit 1'}]},
  {files: [{host: 'server1', error: 'exit 1'}]},
  {unequalTables: {host: 'server1', error: 'exit 75'}},
  {queue: {host: 'node001', error: 'exit 1'}},
  {jobStarts: [{host: 'node001', error: 'exit 1'}]},
])('data that could not be read fails as not verified: %j', (final) => {
  expect(failedChecks(historyOf(), final)).toEqual(['not-verified']);
});

describe('writes', () => {
  it('a table that differs between the servers fails', () => {
    expect(failedChecks(historyOf(), {unequalTables: {host: 'server1', items: ['a.b']}})).toEqual(['lost-write']);
  });

  it('fail if one controller lacks an acknowledged row or file, even right before a fault', () => {
    expect(failedChecks(failover, {rows: [...intact.rows, {host: 'server2', items: keys('row', 99)}]})).toEqual([
      'lost-write',
    ]);
    expect(failedChecks(failover, {files: [{host: 'server2', items: keys('file', 99)}]})).toEqual(['lost-write']);
  });

  it('pass if the missing write was not acknowledged', () => {
    const history = historyOf({works: (_, second) => second !== 99});
    expect(failedChecks(history, {rows: [{host: 'server1', items: keys('row', 99)}]})).toEqual([]);
  });
});

describe('a missing job', () => {
  it.each([93, 99, 104])('fails if it was acknowledged at %i s and the active controller failed at 100 s', (second) => {
    expect(failedChecks(failover, {queue: queueWithout(second)})).toEqual(['lost-job']);
  });

  it.each([{key: 'another'}, {state: 'FAILED'}])('fails if its ID is listed with %j', (change) => {
    const items = [...queueWithout(50).items, {...heldJob(50), ...change}];
    expect(failedChecks(historyOf(), {queue: {host: 'node001', items}})).toEqual(['lost-job']);
  });
});

describe('jobs', () => {
  it('fail if an ID is issued twice, also across a failover', () => {
    const operations = failover.operations.map((each) => (each.key === 'short-job-110' ? {...each, jobId: 99} : each));
    expect(failedChecks({...failover, operations})).toEqual(['job-id-reused']);
  });

  it('fail if a released job does not run', () => {
    expect(failedChecks(historyOf(), {jobStarts: startsAt()})).toEqual(['job-cannot-run']);
  });

  it('fail if a job runs twice, also if it first started just before a failover', () => {
    expect(failedChecks(failover, {jobStarts: startsAt(80, 120)})).toEqual(['job-ran-twice']);
    expect(failedChecks(failover, {jobStarts: startsAt(98, 120)})).toEqual(['job-ran-twice']);
  });

  it.each([
    [{processRuns: false}, 'server1', ['running-job-killed']],
    [{state: 'missing'}, 'server1', ['running-job-killed']],
    [{processRuns: false}, 'node001', []],
    [{processRuns: false, startedAt: 150_000}, 'node001', ['running-job-killed']],
    [{}, 'server1', []],
  ])('a long job with %j after a fault on %s gives %j', (change, host, expected) => {
    const check = {jobId: 5000, node: 'node001', startedAt: 0, at: 200_000, processRuns: true, state: 'RUNNING'};
    const history = {...historyOf({faults: [faultAt100(host)]}), longJobChecks: [{...check, ...change}]};
    expect(failedChecks(history)).toEqual(expected);
  });

  it('the sample holds the surviving jobs closest before a fault, and no lost job', () => {
    const sample = jobSample(failover, queueWithout(99).items).map(({jobId}) => jobId);
    expect(sample).toEqual(expect.arrayContaining([0, 96, 97, 98]));
    expect(sample).not.toContain(99);
  });
});

describe('two active slurmctld', () => {
  it('fail if the replaced controller responds once while its successor is active', () => {
    const active = (second: number) => [...failoverAfter(99)(second), ...(second === 130 ? ['server1'] : [])];
    expect(failedChecks(historyOf({active}))).toEqual(['two-active']);
  });

  it('pass if control moves away and back without a pause', () => {
    const active = (second: number) => [second >= 100 && second < 110 ? 'server2' : 'server1'];
    expect(failedChecks(historyOf({active}))).toEqual([]);
  });

  it('pass if a frozen controller made no probes while another was active', () => {
    const isFrozen = (second: number): boolean => second >= 100 && second < 130;
    const history = historyOf({active: (second) => [isFrozen(second) ? 'server2' : 'server1']});
    const operations = history.operations.filter(({host, start}) => host !== 'server1' || !isFrozen(start / 1000));
    expect(failedChecks({...history, operations})).toEqual([]);
  });
});

describe('the verdict during an outage from 50 s to 250 s', () => {
  const works = (kind: OperationKind, second: number): boolean => kind !== 'file' || second < 50 || second >= 250;

  it.each<[string, (second: number) => boolean, readonly string[]]>([
    ['stays ok', () => true, ['false-ok']],
    ['leaves ok after 100 s', (second) => second < 150, ['false-ok']],
    ['returns to ok too early', (second) => second < 60 || second > 200, ['false-ok']],
    ['leaves ok after 80 s', (second) => second < 130 || second > 245, []],
  ])('%s', (_, isOk, expected) => {
    expect(failedChecks(historyOf({works, isOk}))).toEqual(expected);
  });

  it('fails if status was ok and printed nothing more', () => {
    expect(failedChecks({...historyOf({works}), statuses: [{at: 0, isOk: true}]})).toEqual(['false-ok']);
  });
});

it('a cluster that did not recover fails, and so does a service that had to work during the fault', () => {
  const recoveries = [{episode: 1, tookMs: 240_000, recovered: false, problems: ['verdict critical']}];
  const expectations = [{service: 'vip', met: false, waitedMs: 150_000}];
  expect(failedChecks({...historyOf(), recoveries, expectations})).toEqual(['no-recovery', 'service-down']);
});

describe('unsynced files and Redis keys', () => {
  const violations = (history: History, final: Partial<FinalState> = {}) =>
    checkHistory(history, {...intact, ...final}).map(({check}) => check);
  const powerFailure = (second: number, ...hosts: readonly string[]): Fault => ({
    hosts,
    from: second * 1000,
    until: second * 1000,
    controllersLosingPower: hosts,
  });

  it('an append must survive one controller, and may be lost only if two lose power soon after it', () => {
    const lost = {unsynced: [{host: 'server1', items: unsyncedKeys(100)}]};
    const after = (...faults: readonly Fault[]) => violations(historyOf({faults}), lost);
    expect(after(powerFailure(103, 'server2'))).toEqual(['lost-write']);
    expect(after(powerFailure(103, 'server2'), powerFailure(150, 'server2'))).toEqual(['lost-write']);
    expect(after(powerFailure(90, 'server2', 'server3'))).toEqual(['lost-write']);
    expect(after(powerFailure(280, 'server2', 'server3'))).toEqual(['lost-write']);
    expect(after(powerFailure(103, 'server2'), powerFailure(110, 'server3'))).toEqual([]);
  });

  it.each([
    ['unsynced-file-50=24576', ['damaged-read']],
    ['log-node001=9400', ['damaged-read']],
    ['log-node001=9500 unsynced-file-99=0', []],
  ])('a read-back at 100 s that reports %s gives %j, even if all is intact at the end', (output, expected) => {
    const history = historyOf();
    const read = parseOperation('server2', `read-back key 100.0 100.5 0 ${output} `);
    history.operations.push(...(read === undefined ? [] : [read]));
    expect(violations(history)).toEqual(expected);
  });

  it('fails if the first listing after an append has the old size, even during a partition', () => {
    const history = historyOf({faults: [faultAt100('server1', {until: 160_000})]});
    const lines = [99, 120].map((second) => `read-back key ${second}.0 ${second}.5 0 log-node001=10000 `);
    history.operations.push(...lines.flatMap((line) => parseOperation('server2', line) ?? []));
    expect(violations(history)).toEqual(['damaged-read']);
  });

  it('fails if hosts read different contents, even after all controllers lost power', () => {
    const history = historyOf({faults: [powerFailure(100, 'server1', 'server2', 'server3')]});
    const read = (host: string, ...digests: readonly string[]) => ({
      host,
      items: [...unsyncedKeys(), ...digests.map((digest) => ({file: 'log-node001', digest}))],
    });
    expect(violations(history, {unsynced: [read('server1', 'a'), read('node001', 'a')]})).toEqual([]);
    expect(violations(history, {unsynced: [read('server1', 'a'), read('node001', 'b')]})).toEqual(['hosts-differ']);
    expect(violations(history, {unsynced: [read('server1', 'a'), read('node001')]})).toEqual(['hosts-differ']);
  });

  it('a Redis key may be lost only around a fault', () => {
    const history = historyOf({faults: [powerFailure(100, 'server2')]});
    const without = (second: number) => ({redisKeys: [{host: 'server1', items: keys('redis-key', second)}]});
    expect(violations(history, without(95))).toEqual([]);
    expect(violations(history, without(60))).toEqual(['lost-write']);
    expect(violations(history, without(140))).toEqual(['lost-write']);
  });
});
