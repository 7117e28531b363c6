// The comparison of running bricks accuses the wrong copies, and never all of them.

import {utimesSync} from 'node:fs';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {type Comparison, compareCopies} from '../../src/controller/bricks/compare-copies.ts';
import {gfidOf, threeBricks} from './bricks.ts';

type Bricks = ReturnType<typeof threeBricks>;
const nothing = async (): Promise<void> => undefined;

async function compare(bricks: Bricks, given: Partial<Comparison> = {}, whileWaitingForLock = nothing) {
  const calls: string[] = [];
  const volume: Comparison['volume'] = {
    lookUp: async (path) => bricks.write(path, '', '', ''),
    sync: async (path) => void calls.push(`sync ${path}`),
    keep: async ({brick}, path) => void calls.push(`keep ${brick.id} ${path}`),
    dropCaches: nothing,
    exclusively: (work) => whileWaitingForLock().then(work),
  };
  const pace = {awaitWrites: nothing, rest: nothing};
  const {copies, attributes} = bricks;
  const comparison = {copies, attributes, dataBricks: 3, flushedAt: undefined, pace, ...given};
  return {
    differences: await Array.fromAsync(compareCopies({...comparison, volume: {...volume, ...given.volume}})),
    calls,
    accused: bricks.accusations('data'),
  };
}

describe('the weekly comparison', () => {
  it('keeps and accuses the copy that differs from the majority, also beyond the first block', async () => {
    const bricks = threeBricks();
    const start = 'x'.repeat(1_500_000);
    bricks.write('/file', `${start}a`, `${start}b`, `${start}a`);
    bricks.write('/same', 'a', 'a', 'a');
    expect(await compare(bricks)).toEqual({
      differences: [{path: '/file', isRepaired: true}],
      calls: ['keep b /file', 'sync /file'],
      accused: ['a>b /file', 'c>b /file'],
    });
  });

  it('only reports a difference without a majority, and does not count an arbiter', async () => {
    const bricks = threeBricks({arbiter: true});
    bricks.write('/file', 'a', 'b', '');
    bricks.write('/same', 'a', 'a', '');
    const result = await compare(bricks, {dataBricks: 2});
    expect(result).toEqual({differences: [{path: '/file', isRepaired: false}], calls: [], accused: []});
  });

  it('restores a name that one brick has lost', async () => {
    const bricks = threeBricks();
    bricks.write('/home/file', 'a', null, 'a');
    expect((await compare(bricks)).differences).toEqual([{path: '/home/file', isRepaired: true}]);
  });

  it('leaves the names of a directory with a pending heal to self-heal', async () => {
    const bricks = threeBricks();
    bricks.write('/home/file', 'a', null, 'a');
    await bricks.attributes.accuse(
      bricks.copies[0],
      'b',
      new Map([[gfidOf('/home'), {data: 0, metadata: 0, entry: 1}]]),
    );
    expect((await compare(bricks)).differences).toEqual([]);
  });

  it('reads only the files that it is limited to, and keeps no copy that only ends early', async () => {
    const bricks = threeBricks();
    bricks.write('/read', 'ab', 'a', 'ab');
    bricks.write('/skipped', 'a', 'b', 'a');
    const {accused, calls} = await compare(bricks, {readsFile: ({path}) => path === '/read'});
    expect([accused, calls]).toEqual([['a>b /read', 'c>b /read'], ['sync /read']]);
  });

  it('does not take a write in progress for damage', async () => {
    const bricks = threeBricks();
    bricks.write('/log', 'ab', 'a', 'ab');
    const pace = {awaitWrites: async () => bricks.write('/log', 'abc', 'ab', 'ab'), rest: nothing};
    expect(await compare(bricks, {pace})).toEqual({differences: [], calls: [], accused: []});
  });
});

describe('after all controllers lost power', () => {
  it('the copies that remain trusted are equal and contain what a majority had synced', async () => {
    const whole = 'abcdefgh';
    const copy = fc.record({length: fc.integer({min: 3, max: 8}), hasHole: fc.boolean(), mtime: fc.nat(3)});
    const property = fc.asyncProperty(fc.tuple(copy, copy, copy), fc.nat(2), async (shapes, missedSync) => {
      const bricks = threeBricks();
      const contents = shapes.map(({length, hasHole}, index) => {
        const kept = whole.slice(0, index === missedSync ? length - 3 : length);
        return hasHole ? `${kept.padEnd(8, '\0')}z` : kept;
      });
      bricks.write('/file', ...contents);
      for (const [index, {root}] of bricks.copies.entries()) utimesSync(`${root}/file`, 0, shapes[index]?.mtime ?? 0);
      const {accused} = await compare(bricks, {flushedAt: Date.now()});
      const trusted = contents.filter((_content, index) => !accused.some((each) => each.includes(`>${'abc'[index]}`)));
      expect([...new Set(trusted)]).toEqual([expect.stringMatching(/^abc/)]);
    });
    await fc.assert(property, {seed: 92, numRuns: 60});
  });

  it('has Gluster index the files that are accused or missing, and no others', async () => {
    const bricks = threeBricks();
    bricks.write('/accused', '', 'ab', 'ab');
    bricks.write('/missing', null, 'ab', 'ab');
    bricks.write('/same', 'ab', 'ab', 'ab');
    const pending = {data: 1, metadata: 0, entry: 1};
    await bricks.attributes.accuse(
      bricks.copies[1],
      'a',
      new Map(['', '/accused'].map((path) => [gfidOf(path), pending])),
    );
    expect((await compare(bricks, {flushedAt: Date.now()})).calls.sort()).toEqual(['sync /accused', 'sync /missing']);
  });

  it('a copy with data wins against a hole, even if only two bricks are back', async () => {
    const bricks = threeBricks();
    bricks.write('/file', 'a\0\0d', 'abcd', null);
    const result = await compare(bricks, {flushedAt: Date.now(), copies: bricks.copies.slice(0, 2)});
    expect(result).toMatchObject({calls: ['sync /file'], accused: ['b>a /file']});
  });

  it('accuses nothing from a copy that another controller has accused meanwhile', async () => {
    const bricks = threeBricks();
    bricks.write('/file', 'abcd', 'ab', 'ab');
    utimesSync(`${bricks.copies[0].root}/file`, 0, Date.now());
    const accuseFirst = () =>
      bricks.attributes.accuse(bricks.copies[1], 'a', new Map([[gfidOf('/file'), {data: 1, metadata: 0, entry: 0}]]));
    expect((await compare(bricks, {flushedAt: Date.now()}, accuseFirst)).accused).toEqual(['b>a /file']);
  });
});

it.each([
  ['the weekly comparison, for the files that it repairs', undefined, ['/differs']],
  ['a power failure, also for a file that all bricks have lost alike', 0, ['/differs', '/zeros']],
])('the hosts drop their caches after %s', async (_title, flushedAt, expected) => {
  const bricks = threeBricks();
  bricks.write('/differs', 'a', '\0', 'a');
  bricks.write('/zeros', '\0', '\0', '\0');
  const dropped = new Set<string>();
  await compare(bricks, {
    flushedAt,
    volume: {dropCaches: async (paths) => void paths.map((path) => dropped.add(path))},
  });
  expect([...dropped].sort()).toEqual(expected);
});
