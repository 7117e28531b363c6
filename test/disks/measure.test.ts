// The disk usage service applies the quotas, walks only what is due, and records what fails.

import {linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import fc from 'fast-check';
import {describe, expect, it, onTestFinished} from 'vitest';
import {parseUsageRecord} from '../../src/base/core/disk-usage.ts';
import {hostDisks, parseCounters} from '../../src/controller/disks/host-disks.ts';
import {measureDisks} from '../../src/controller/disks/measure.ts';

const minute = 60_000;
const quotas = {schema: 1, default: 100, users: {kim: 500, lee: null}, groups: {}} as const;
const onVolume = [
  {kind: 'user', path: '/mnt/home', source: '/brick/home', volume: {name: 'v', path: '/home'}},
] as const;
const onBrick = [{kind: 'user', path: '/mnt/home', source: '/brick/home'}] as const;

async function measure(places, {before = [], at = 0, limits = {}, ...given}: Record<string, unknown> = {}) {
  const calls: string[] = [];
  const disks = {
    list: async () => ['constructor', 'kim', 'lee'],
    counted: async () => (path) => ({bytes: 7, entries: 1, enforcedBytes: limits[path] ?? null}),
    setLimit: async (...args) => void calls.push(JSON.stringify(args)),
    walk: async (path) => {
      calls.push(path);
      return {bytes: 9, entries: 2};
    },
    ...given,
  };
  const records = await Array.fromAsync(measureDisks({places, quotas, before, disks, now: () => at}));
  return {...records.at(-1), calls};
}

const fails = async () => Promise.reject(new Error('not connected'));

describe('on a volume with quotas', () => {
  it('sets only the limits that differ, and gives the default to a home that the file does not name', async () => {
    const {calls, directories} = await measure(onVolume, {limits: {'/brick/home/kim': 500, '/brick/home/lee': 100}});
    expect(calls).toEqual(['["v","/home/constructor",100]', '["v","/home/lee",null]']);
    expect(directories.map(({enforcedBytes}) => enforcedBytes)).toEqual([100, 500, null]);
  });

  it('does not record a limit that could not be set as enforced', async () => {
    const {directories, errors} = await measure(onVolume, {setLimit: fails});
    expect([directories[1], errors[0]]).toMatchObject([{quotaBytes: 500, enforcedBytes: null}, 'not connected']);
  });

  it('keeps the earlier measurements with their time while the volume is down', async () => {
    const {directories: before} = await measure(onVolume);
    expect(await measure(onVolume, {before, at: minute, list: fails})).toMatchObject({
      directories: before,
      errors: ['not connected'],
      calls: [],
    });
  });
});

describe('without accounting', () => {
  it('walks a new directory now, a small one after ten minutes, and a large one much later', async () => {
    const [, small, large] = (await measure(onBrick)).directories;
    const before = [small, {...large, walkMs: minute}];
    const walkedAt = async (at: number) => (await measure(onBrick, {before, at})).calls.map((path) => path.slice(12));
    expect(await walkedAt(9 * minute)).toEqual(['constructor']);
    expect(await walkedAt(99 * minute)).toEqual(['constructor', 'kim']);
    expect(await walkedAt(100 * minute)).toEqual(['constructor', 'kim', 'lee']);
  });

  it('records a directory that cannot be read as unknown, not as empty', async () => {
    expect((await measure(onBrick, {walk: fails})).directories[0]).toMatchObject({bytes: null, entries: null});
  });

  it('counts a hard link once, follows no symlink, and lists only visible directories', async () => {
    const homes = mkdtempSync(`${tmpdir()}/hpcha-homes-`);
    onTestFinished(() => rmSync(homes, {recursive: true}));
    for (const name of ['김\n', '.hidden', 'lost+found']) mkdirSync(`${homes}/${name}`);
    writeFileSync(`${homes}/김\n/data`, Buffer.alloc(1_000_000, 1));
    linkSync(`${homes}/김\n/data`, `${homes}/김\n/link`);
    for (const link of ['김\n/usr', 'usr']) symlinkSync('/usr', `${homes}/${link}`);
    expect([await hostDisks.list(homes), await hostDisks.list(`${homes}/absent`)]).toEqual([['김\n'], []]);
    const {bytes, entries} = await hostDisks.walk(`${homes}/김\n`);
    expect([Math.round(bytes / 1_000_000), entries]).toEqual([1, 2]);
  });
});

it("the parser of Gluster's counters reads each number, and a negative one as 0", () => {
  const property = fc.property(fc.array(fc.maxSafeInteger()), (numbers) => {
    const hex = numbers.map((each) => BigInt.asUintN(64, BigInt(each)).toString(16).padStart(16, '0'));
    expect(parseCounters(hex.join(''))).toEqual(numbers.map((each) => Math.max(0, each)));
  });
  fc.assert(property, {seed: 1});
});

it('reads a record of format 1, and neither a later format nor a cut file', () => {
  const text = readFileSync('test/compat/disk-usage/usage-1.json', 'utf8').trim();
  expect(parseUsageRecord(text)).toEqual(JSON.parse(text));
  expect(parseUsageRecord(text.replace('"schema":1', '"schema":2'))).toBeUndefined();
  const property = fc.property(fc.nat(text.length - 1), (end) => parseUsageRecord(text.slice(0, end)) === undefined);
  fc.assert(property, {seed: 1});
});
