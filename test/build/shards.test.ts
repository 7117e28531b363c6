// Running all shards must run every long test exactly once.

import {existsSync, globSync, readFileSync} from 'node:fs';
import {expect, test} from 'vitest';
import {allShards, shardsNamed, targetMinutes, usesSharedLab} from '../../scripts/test/shards.ts';
import {isInThisPart} from '../long/support/parts.ts';

test.each(globSync('test/long/**/*.test.ts'))(
  'each case of %s belongs to exactly one shard of scripts/test/coverage.ts',
  (file) => {
    const shards = allShards().filter(({files}) => files.includes(file));
    expect(shards.length > 1).toBe(readFileSync(file, 'utf8').includes('support/parts.ts'));
    for (let index = 0; index < 20; index++)
      expect(shards.filter(({env}) => isInThisPart(index, env['HPCHA_TEST_PART']))).toHaveLength(1);
  },
);

test('every declared shard has its tests, a subject, and a time within the target', () => {
  const isSound = ({files, subjects, minutes}) =>
    files.every(existsSync) && subjects.length > 0 && minutes <= targetMinutes;
  expect(allShards().filter((shard) => !isSound(shard))).toEqual([]);
});

test.each([
  ['upgrade', ['upgrade']],
  ['adopt', ['adopt:1', 'adopt:2']],
  ['adopt:2', ['adopt:2']],
  ['machines', ['machines']],
  ['adopt:3', []],
  ['', []],
])('--shard=%s selects %j', (wanted, names) => {
  expect(shardsNamed(wanted).map(({name}) => name)).toEqual(names);
});

test('a shard starts from the shared lab only if it calls for that and no other', () => {
  const shared = allShards()
    .filter(usesSharedLab)
    .map(({name}) => name);
  expect(shared).toEqual(expect.arrayContaining(['operations', 'lifecycle', 'chaos-random', 'web-work']));
  expect(shared.filter((name) => ['machines', 'faults', 'rotate', 'node-add'].includes(name))).toEqual([]);
  expect(allShards().filter(({name, leavesLabIntact}) => leavesLabIntact && !shared.includes(name))).toEqual([]);
});
