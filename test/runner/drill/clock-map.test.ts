// Two monotonic clocks are aligned without comparing wall clocks.

import {expect, it} from 'vitest';
import {accountSql} from '../../../src/engine/runner/drill/canary-data.ts';
import {ClockMap} from '../../../src/engine/runner/drill/clock-map.ts';
import {parseLine} from '../../../src/engine/runner/drill/observer-protocol.ts';

it('a delayed message does not shift the times of the others', () => {
  const clock = new ClockMap();
  const line = (n: number, b: number) => ({i: 0, n, a: b - 5, b, r: 'ok' as const});
  expect(clock.convert(line(1, 1_000), 501_050).to).toBe(501_050);
  expect(clock.convert(line(2, 1_100), 501_101).to).toBe(501_101);
  // 900 ms late: still placed by the shortest way seen so far.
  expect(clock.convert(line(3, 1_200), 502_101).to).toBe(501_201);
  expect(clock.offset).toBe(500_001);
});

it('an unrelated output line is not parsed as an attempt', () => {
  expect(parseLine('{"i":1,"n":2,"a":3,"b":4,"r":"ok"}')).toEqual({i: 1, n: 2, a: 3, b: 4, r: 'ok'});
  expect(parseLine('warning: something')).toBeNull();
  expect(parseLine('{"i":1}')).toBeNull();
});

it('the password of the canary’s account is sent as a hash', () => {
  const statements = accountSql('secret-of-the-canary').join('\n');
  expect(statements).not.toContain('secret-of-the-canary');
  expect(statements).toMatch(/IDENTIFIED BY PASSWORD '\*[0-9A-F]{40}'/);
});
