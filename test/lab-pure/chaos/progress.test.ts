// What a campaign counts as progress while it waits for a recovery.

import {expect, it} from 'vitest';
import {lastProgressAt} from '../../../src/lab/chaos/progress.ts';

const row = (host, start, changes = {}) => ({host, kind: 'row', start, end: start + 1, acknowledged: true, ...changes});

it('counts each database server that joins', () => {
  expect(lastProgressAt([row('server1', 130), row('server2', 175), row('server1', 200)], 100)).toBe(176);
});

it('counts a service that keeps failing and returning only once', () => {
  const operations = [row('server1', 110), row('server1', 120, {acknowledged: false}), row('server1', 130)];
  expect(lastProgressAt(operations, 100)).toBe(111);
});

it.each([
  ['a failure', row('server1', 150, {acknowledged: false})],
  ['an operation that began during the fault', row('server1', 99, {end: 150})],
  ["the campaign's own probe", row('server1', 150, {kind: 'active-probe'})],
])('does not count %s', (_case, operation) => {
  expect(lastProgressAt([operation], 100)).toBe(100);
});
