// A brick that lost power is marked on its peers before it starts, unless the volume needs it.

import {readdirSync} from 'node:fs';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseDump} from '../../src/controller/bricks/attributes.ts';
import {holdBrick} from '../../src/controller/bricks/hold-brick.ts';
import {markSuspects} from '../../src/controller/bricks/mark-suspects.ts';
import {parseReplicaSets, setOf} from '../../src/controller/bricks/replica-set.ts';
import {brick, gfidOf, threeBricks} from './bricks.ts';

describe('marking', () => {
  const muchLater = Date.now() + 86_400_000;
  const mark = ({copies: [own, ...peers], attributes}: ReturnType<typeof threeBricks>, flushedAt: number) =>
    markSuspects({own, peers, flushedAt, attributes});

  it('accuses the brick of a recent file even if its size is right, and lists it in the index', async () => {
    const bricks = threeBricks();
    bricks.write('/holed', 'a\0\0d', 'abcd', 'abcd');
    await mark(bricks, Date.now());
    expect(bricks.accusations('data')).toEqual(expect.arrayContaining(['b>a /holed', 'c>a /holed']));
    expect(readdirSync(`${bricks.copies[0].root}/.glusterfs/indices/xattrop`)).toContain(gfidOf('/holed'));
  });

  it('finds short and dropped files whatever the clocks say, and leaves other old files alone', async () => {
    const bricks = threeBricks();
    bricks.write('/home/short', 'ab', 'abcd', 'abcd');
    bricks.write('/home/whole', 'abcd', 'abcd', 'abcd');
    bricks.write('/work/dropped', null, 'abcd', 'abcd');
    expect(await mark(bricks, muchLater)).toBe(2);
    expect(bricks.accusations('data')).toEqual(['b>a /home/short', 'b>a /work', 'c>a /home/short', 'c>a /work']);
    expect(bricks.accusations('entry')).toEqual(['b>a /work', 'c>a /work']);
  });

  it('never accuses the last good copy', async () => {
    const bricks = threeBricks({arbiter: true});
    bricks.write('/file', 'newer', 'old', '');
    await bricks.attributes.accuse(
      bricks.copies[2],
      'b',
      new Map([[gfidOf('/file'), {data: 1, metadata: 0, entry: 0}]]),
    );
    await mark(bricks, muchLater);
    expect(bricks.accusations('data')).toEqual(['c>b /file']);
  });
});

describe('the wait', () => {
  type Peers = (nowMs: number) => {readonly serving: string; readonly up: string};

  async function hold(ids: string, peers: Peers, operationRuns = false) {
    const bricks = [...ids].map((id) => brick(id));
    let now = 0;
    const outcome = await holdBrick(
      {bricks, own: bricks.find(({id}) => id === 'a') ?? brick('a')},
      {
        mark: async (enough) => enough(bricks.filter(({id}) => peers(now).serving.includes(id))),
        isHostUp: async ({id}) => peers(now).up.includes(id),
        operationRuns: () => operationRuns,
        pause: async () => {
          now += 500;
        },
        now: () => now,
      },
    );
    return `${outcome} after ${now} ms`;
  }

  it('ends with the marks if the peers have quorum, also when the network comes up late', async () => {
    expect(await hold('abc', () => ({serving: 'bc', up: 'bc'}))).toBe('marked after 0 ms');
    const late: Peers = (now) => (now < 20_000 ? {serving: '', up: ''} : {serving: 'bc', up: 'bc'});
    expect(await hold('abc', late)).toBe('marked after 20000 ms');
  });

  it('ends promptly if the volume needs this brick', async () => {
    expect(await hold('abc', () => ({serving: '', up: 'b'}))).toBe('unmarked after 500 ms');
    expect(await hold('ab', () => ({serving: 'b', up: 'b'}))).toBe('unmarked after 0 ms');
  });

  it('ends after a minute on a controller that is alone, and immediately for an operation', async () => {
    expect(await hold('abc', () => ({serving: '', up: ''}))).toBe('unmarked after 60000 ms');
    expect(await hold('abc', () => ({serving: '', up: ''}), true)).toBe('unmarked after 0 ms');
  });
});

describe('parsers', () => {
  const options = {seed: 92, numRuns: 200};

  it('parseDump returns any file name that getfattr has quoted', () => {
    const names = fc.uniqueArray(fc.string({unit: fc.constantFrom(...'a\n\r\\134 =#\xff'), minLength: 1}));
    const quote = (name: string) =>
      name.replaceAll(/[\n\r\\]/g, (c) => `\\${c.charCodeAt(0).toString(8).padStart(3, '0')}`);
    const property = fc.property(names, (all) => {
      const dump = all.map((name) => `# file: ${quote(name)}\ntrusted.gfid=0x0a\n\n`).join('');
      expect([...parseDump(dump)]).toEqual(all.map((name) => [name, new Map([['trusted.gfid', '0a']])]));
    });
    fc.assert(property, options);
  });

  it('parseReplicaSets returns the bricks in order, with any client numbers', () => {
    const numbers = fc.uniqueArray(fc.nat(30), {minLength: 2, maxLength: 5});
    const property = fc.property(numbers, fc.boolean(), (all, hasArbiter) => {
      const ids = all.map((number) => `v-client-${number}`);
      const clients = ids.map(
        (id) => `volume ${id}\n    option remote-subvolume /b\n    option remote-host ${id}.example\nend-volume\n`,
      );
      const arbiter = hasArbiter ? '    option arbiter-count 1\n' : '';
      const set = `volume v-replicate-0\n    type cluster/replicate\n${arbiter}    subvolumes ${ids.join(' ')}\nend-volume\n`;
      const volfile = [...clients, set].join('\n');
      expect(setOf(parseReplicaSets(volfile), ids[1] ?? '')).toMatchObject({
        own: {id: ids[1]},
        bricks: ids.map((id, index) => ({
          host: `${id}.example`,
          volfile: clients[index],
          isArbiter: hasArbiter && id === ids.at(-1),
        })),
      });
      expect(setOf(parseReplicaSets(volfile), 'v-client-99')).toBeNull();
    });
    fc.assert(property, options);
  });
});
