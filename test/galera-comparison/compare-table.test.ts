// How the comparison tells a write in progress from a lasting difference.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {compareTable} from '../../src/controller/galera-comparison/compare-table.ts';

type Copy = Record<string, number> | 'missing' | 'unreadable';

async function kindOf(copiesIn: (round: number) => Copy[]) {
  let round = 0;
  const result = await compareTable(async () =>
    copiesIn(round++).map((copy, index) => ({
      host: `server${index}`,
      copy: typeof copy === 'string' ? copy : 1,
      buckets: new Map(typeof copy === 'string' ? [] : Object.entries(copy).map(([name, sum]) => [name, BigInt(sum)])),
    })),
  );
  return result.kind;
}

it('finds a wrong row, and only that, although some bucket differs in every round', async () => {
  await fc.assert(
    fc.asyncProperty(fc.integer({min: 0, max: 3}), fc.nat(4), async (error, wrongBucket) => {
      const kind = await kindOf((round) => {
        const sums = (extra: (bucket: number) => number) =>
          Object.fromEntries([0, 1, 2, 3, 4].map((bucket) => [bucket, 1000 * round + extra(bucket)]));
        return [
          sums((bucket) => (bucket === round % 5 ? 10 + round : 0)),
          sums((bucket) => (bucket === wrongBucket ? error : 0)),
        ];
      });
      expect(kind).toBe(error === 0 ? 'equal' : 'different');
    }),
    {seed: 1},
  );
});

it.each<[string, string, (round: number) => Copy[]]>([
  ['is being created', 'equal', (round) => [{a: 1}, round === 0 ? 'missing' : {a: 1}]],
  ['is being dropped', 'equal', (round) => ['missing', round === 0 ? {a: 1} : 'missing']],
  ['stays missing on one server', 'different', () => [{a: 1}, 'missing']],
  ['stays unreadable on the first server', 'different', () => ['unreadable', {a: 1}]],
  [
    'differs on a server whose first read failed',
    'different',
    (round) => [{a: 1}, {a: 1}, round === 0 ? 'unreadable' : {a: 2}],
  ],
  ['is unreadable everywhere', 'undecided', () => ['unreadable', 'unreadable']],
  ['is rewritten all the time', 'undecided', (round) => [{a: 1}, {a: 2 + round}]],
])('takes a table that %s for %s', async (_name, kind, copiesIn) => {
  expect(await kindOf(copiesIn)).toBe(kind);
});
