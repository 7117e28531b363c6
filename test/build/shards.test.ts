// Running all shards must run every long test exactly once.

import {globSync, readFileSync} from 'node:fs';
import {expect, test} from 'vitest';
import {allShards, shardsNamed} from '../../scripts/test/shards.ts';
import {isInThisPart} from '../long/support/parts.ts';

test.each(globSync('test/long/**/*.test.ts'))('each case of %s belongs to exactly one shard', (file) => {
  const shards = allShards().filter(({files}) => files.includes(file));
  expect(shards.length > 1).toBe(readFileSync(file, 'utf8').includes('support/parts.ts'));
  for (let index = 0; index < 20; index++)
    expect(shards.filter(({env}) => isInThisPart(index, env['HPCHA_TEST_PART']))).toHaveLength(1);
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
