// Which version of a name wins a repair, and what is kept. Hard links between the bricks stand for equal GFIDs.

import * as fs from 'node:fs';
import {dirname} from 'node:path';
import fc from 'fast-check';
import {describe, expect, it, vi} from 'vitest';
import {automaticWinner, losersOf, type NameVersion} from '../../src/controller/bricks/choose-version.ts';
import {mountedVolume} from '../../src/controller/bricks/mounted-volume.ts';
import {removeNamelessHandle} from '../../src/controller/bricks/nameless-handles.ts';
import {type Repair, repairDirectories, settleName} from '../../src/controller/bricks/repair-names.ts';
import {pathIn} from '../../src/controller/bricks/walk.ts';
import {brick, threeBricks} from './bricks.ts';

/** The last byte makes it invalid as UTF-8. */
const path = "/-a 'file' $(exit) @*\n\xff";

function volumeOf({arbiter = false} = {}) {
  const {copies} = threeBricks({arbiter});
  const mount = `${dirname(copies[0].root)}/mount`;
  fs.mkdirSync(`${mount}/.hpcha`, {recursive: true});
  const on = (index: number, name = path): Buffer => pathIn(copies[index]?.root ?? '', name);
  const [sources, lines]: [string[], string[]] = [[], []];
  const takeVersion: Repair['volume']['takeVersion'] = async (source, name) => {
    sources.push(source.id);
    const from = copies.findIndex((copy) => copy.brick === source);
    for (const index of [0, 1, 2].filter((each) => each !== from)) {
      fs.rmSync(on(index, name), {force: true, recursive: true});
      fs.linkSync(on(from, name), on(index, name));
    }
  };
  const repair: Repair = {
    copies,
    sets: [copies.map((copy) => copy.brick)],
    volume: {...mountedVolume('data', mount), takeVersion},
    pace: {awaitWrites: async () => undefined},
    log: (line) => void lines.push(line),
  };
  const places = () => fs.globSync(`${mount}/.hpcha/kept/*.time`).map((file) => file.replace(/\.time$/, ''));
  return {
    repair,
    mount,
    on,
    sources,
    lines,
    places,
    kept: (name = path) =>
      places()
        .map((place) => fs.readFileSync(pathIn(place, name), 'utf8'))
        .sort(),
    addVersion(text: string, modifiedAt: number, first: number, ...others: readonly number[]): void {
      fs.writeFileSync(on(first), text);
      fs.utimesSync(on(first), modifiedAt, modifiedAt);
      for (const other of others) fs.linkSync(on(first), on(other));
    },
  };
}

describe('a file whose GFIDs differ', () => {
  it('gets the version of the majority, and the other version is kept even if it is newer', async () => {
    const {repair, addVersion, sources, kept, lines} = volumeOf();
    addVersion('alone', 2000, 0);
    addVersion('majority', 1000, 1, 2);
    expect(await repairDirectories(repair, [''])).toEqual([{path, isRepaired: true}]);
    expect([sources, kept()]).toEqual([['b'], ['alone']]);
    expect(lines.join('')).not.toContain('\n');
  });

  it('gets the newest version when there is no majority, but never that of the arbiter', async () => {
    const {repair, addVersion, sources, kept} = volumeOf({arbiter: true});
    addVersion('old', 1000, 0);
    addVersion('new', 2000, 1);
    addVersion('', 3000, 2);
    await repairDirectories(repair, ['']);
    expect([sources, kept()]).toEqual([['b'], ['old']]);
  });

  it('is left alone when the other version cannot be kept', async () => {
    const {repair, addVersion, sources, mount, lines} = volumeOf();
    addVersion('alone', 1000, 0);
    addVersion('majority', 2000, 1, 2);
    fs.writeFileSync(`${mount}/.hpcha/kept`, '');
    expect(await repairDirectories(repair, [''])).toEqual([{path, isRepaired: false}]);
    expect([sources, lines]).toEqual([[], [expect.stringContaining('could not be copied')]]);
  });

  it('is left alone while a user is replacing it', async () => {
    const {repair, addVersion, on, sources} = volumeOf();
    addVersion('new', 2000, 0);
    addVersion('old', 1000, 1, 2);
    const awaitWrites = async (): Promise<void> => {
      fs.rmSync(on(1));
      fs.linkSync(on(0), on(1));
    };
    expect([await repairDirectories({...repair, pace: {awaitWrites}}, ['']), sources]).toEqual([[], []]);
  });

  it('gets the version that the operator chooses', async () => {
    const {repair, addVersion, sources, kept} = volumeOf();
    addVersion('alone', 1000, 0);
    addVersion('majority', 2000, 1, 2);
    await settleName(repair, path, 'a:/brick');
    expect([sources, kept()]).toEqual([['a'], ['majority', 'majority']]);
  });

  it.each([
    ['c:/brick', 'is not a data brick'],
    ['b:/brick', 'does not exist on b:/brick'],
    ['a:/brick', 'different types'],
  ])('is refused from %s with "%s"', async (source, reason) => {
    const {repair, addVersion, on} = volumeOf({arbiter: true});
    addVersion('file', 1000, 0);
    fs.mkdirSync(on(2));
    await expect(settleName(repair, path, source)).rejects.toThrow(reason);
  });
});

it('an empty directory that an isolated controller made gives way to the other one', async () => {
  const {repair, on} = volumeOf();
  for (const index of [0, 1]) fs.mkdirSync(on(index, '/work'));
  fs.writeFileSync(on(1, '/work/file'), 'inside');
  fs.utimesSync(on(0, '/work'), 1000, 1000);
  const takeVersion = vi.fn();
  const outcomes = await repairDirectories({...repair, volume: {...repair.volume, takeVersion}}, ['']);
  expect(outcomes).toEqual([{path: '/work', isRepaired: true}]);
  expect(takeVersion.mock.calls).toEqual([[repair.copies[1].brick, '/work']]);
});

it('a directory with content is replaced only by the operator, and is then kept', async () => {
  const {repair, on, kept} = volumeOf();
  for (const index of [0, 1]) fs.mkdirSync(on(index, '/work'));
  fs.writeFileSync(on(1, '/work/file'), 'inside');
  fs.utimesSync(on(1, '/work'), 1000, 1000);
  expect(await repairDirectories(repair, [''])).toEqual([{path: '/work', isRepaired: false}]);
  const volume = {...repair.volume, takeVersion: async () => undefined};
  await expect(settleName({...repair, volume}, '/work', 'a:/brick')).rejects.toThrow('not every brick has it now');
  expect(kept('/work/file')).toEqual(['inside']);
});

it('a version on a majority always wins, and every other version with content is a loser', () => {
  const version = fc.record({id: fc.bigInt(1n, 3n), mtimeNs: fc.bigInt(0n, 2n ** 62n)});
  const property = fc.property(fc.array(version, {minLength: 2, maxLength: 5}), fc.nat(2), (shapes, absent) => {
    const bricks = Array.from({length: shapes.length + absent}, (_, index) => brick(`b${index}`));
    const versions = shapes.map(
      (shape, index): NameVersion => ({
        ...shape,
        size: 1n,
        type: 'symbolic link',
        copy: {brick: bricks[index], root: ''},
      }),
    );
    const winner = automaticWinner(versions, [bricks]);
    const majority = versions.find(({id}) => 2 * versions.filter((each) => each.id === id).length > bricks.length);
    if (majority === undefined) expect(versions.every(({mtimeNs}) => mtimeNs <= winner.mtimeNs)).toBe(true);
    else expect(winner?.id).toBe(majority.id);
    expect(losersOf(versions, winner)).toEqual(versions.filter(({id}) => id !== winner.id));
    expect(automaticWinner(versions, [bricks, bricks])).toBeUndefined();
  });
  fc.assert(property, {seed: 94, numRuns: 200});
});

describe('a GFID handle without a name', () => {
  const gfid = 'aabb0000-0000-0000-0000-000000000000';

  async function remove(prepare: (volume: ReturnType<typeof volumeOf>) => void) {
    const volume = volumeOf();
    const own = {...brick('a'), path: `${volume.mount}/../own`};
    const handle = `${own.path}/.glusterfs/aa/bb/${gfid}`;
    fs.mkdirSync(dirname(handle), {recursive: true});
    fs.writeFileSync(handle, 'old');
    prepare(volume);
    await removeNamelessHandle(volume.repair, own, gfid, '/former/name');
    return {kept: volume.kept('/former/name'), hasHandle: fs.existsSync(handle)};
  }

  it('is kept under its former name and removed', async () => {
    expect(await remove(() => undefined)).toEqual({kept: ['old'], hasHandle: false});
  });

  it.each<[string, Parameters<typeof remove>[0]]>([
    ['another brick has a name for it', ({on}) => fs.mkdirSync(on(1, `/.gfid/${gfid}`), {recursive: true})],
    ['another brick cannot be asked', ({on}) => fs.symlinkSync('.gfid', on(2, '/.gfid'))],
    ['it cannot be kept', ({mount}) => fs.writeFileSync(`${mount}/.hpcha/kept`, '')],
  ])('stays if %s', async (_, prepare) => {
    expect(await remove(prepare)).toEqual({kept: [], hasHandle: true});
  });
});
