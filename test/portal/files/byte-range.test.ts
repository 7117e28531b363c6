// Which bytes a header asks for, whatever stands in it.

import {describe, expect, it} from 'vitest';
import {chooseRange} from '../../../src/portal/helpers/user/files/byte-range.ts';

const choose = (range: string) => chooseRange({range, ifRange: null, ifNoneMatch: null}, 1000, '"x"');

describe('a range', () => {
  it.each([
    ['bytes=5-9', {status: 206, from: 5, length: 5}],
    ['bytes = 5 - 9', {status: 206, from: 5, length: 5}],
    ['bytes=990-', {status: 206, from: 990, length: 10}],
    ['bytes= - 10', {status: 206, from: 990, length: 10}],
    ['bytes=-', {status: 200, from: 0, length: 1000}],
  ])('%s is understood', (range, answer) => {
    expect(choose(range)).toEqual(answer);
  });

  it('of many spaces takes no longer than one of few', () => {
    const begun = performance.now();
    expect(choose(`bytes=${' '.repeat(60_000)}x`)).toMatchObject({status: 200});
    expect(performance.now() - begun).toBeLessThan(1000);
  });
});
