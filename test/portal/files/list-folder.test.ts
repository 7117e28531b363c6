// Listings of folders of any size: order, filter, pages, and what is said of a folder that is too large.

import {mkdirSync, rmSync, symlinkSync, utimesSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, describe, expect, it, onTestFinished, vi} from 'vitest';
import {
  type Listing,
  type ListRequest,
  listFolder,
  maxEntries,
} from '../../../src/portal/helpers/user/files/list-folder.ts';
import {makeStorage} from './support.ts';

const {place, mount, remove} = makeStorage();
afterAll(remove);

function list(path: string, more: Partial<ListRequest> = {}): Promise<Listing> {
  const plain = {sort: 'name', descending: false, filter: '', offset: 0, limit: 1000} as const;
  return listFolder(place, {...plain, ...more, path: `${mount}/${path}`});
}

async function names(path: string, more: Partial<ListRequest> = {}): Promise<readonly string[]> {
  return (await list(path, more)).entries.map(({name}) => name);
}

describe('a folder', () => {
  beforeAll(() => {
    mkdirSync(`${mount}/mixed/old`, {recursive: true});
    mkdirSync(`${mount}/mixed/young`);
    for (const [name, size, day] of [
      ['a.txt', 30, 3],
      ['B.txt', 10, 1],
      ['c.TXT', 20, 2],
      ['보고서.hwp'.normalize('NFD'), 5, 4],
    ] as const) {
      writeFileSync(`${mount}/mixed/${name}`, 'x'.repeat(size));
      utimesSync(`${mount}/mixed/${name}`, day * 86_400, day * 86_400);
    }
    utimesSync(`${mount}/mixed/old`, 1, 1);
    symlinkSync('a.txt', `${mount}/mixed/link`);
  });

  it('is sorted by name, size and time both ways, folders first', async () => {
    const files = async (more: Partial<ListRequest>): Promise<string> =>
      (await names('mixed', {...more, filter: 'txt'})).map((name) => name.charAt(0)).join('');
    expect(await files({})).toBe('Bac');
    expect(await files({descending: true})).toBe('caB');
    expect(await files({sort: 'size'})).toBe('Bca');
    expect(await files({sort: 'modified', descending: true})).toBe('acB');
    expect((await names('mixed', {sort: 'modified', descending: true})).slice(0, 2)).toEqual(['young', 'old']);
  });

  it('is sorted by size only as far as slow storage allows, and is then marked as truncated', async () => {
    let elapsedMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (elapsedMs += 3_000));
    onTestFinished(() => clock.mockRestore());
    expect(await list('mixed', {sort: 'size', descending: true})).toMatchObject({reachable: 3, truncated: true});
    expect(await list('mixed')).toMatchObject({reachable: 7, truncated: false});
  });

  it('is searched in small and big letters, and in names from a Mac as people type them', async () => {
    expect(await names('mixed', {filter: 'b.TXT'})).toEqual(['B.txt']);
    expect(await names('mixed', {filter: '보고'})).toEqual(['보고서.hwp'.normalize('NFD')]);
    expect(await list('mixed', {filter: 'nothing'})).toMatchObject({entries: [], total: 0, inFolder: 7});
  });

  it('shows what has changed since it was listed last', async () => {
    mkdirSync(`${mount}/changing`);
    for (let number = 0; number < 20; number += 1) {
      writeFileSync(`${mount}/changing/${String(number).padStart(2, '0')}`, '');
      expect(await names('changing')).toHaveLength(number + 1);
    }
    utimesSync(`${mount}/changing`, 1, 1);
    await names('changing');
    rmSync(`${mount}/changing/00`);
    expect((await names('changing'))[0]).toBe('01');
  });
});

describe('a folder with more entries than are shown', () => {
  const many = maxEntries + 3;

  beforeAll(() => {
    mkdirSync(`${mount}/many`);
    for (let number = 0; number < many; number += 1) writeFileSync(`${mount}/many/run-${number}.out`, '');
  }, 120_000);

  it('has every page of them, and says that there are more', async () => {
    const last = await list('many', {offset: maxEntries - 500});
    expect(last).toMatchObject({total: many, inFolder: many, truncated: true});
    expect(last.entries).toHaveLength(500);
    const seen = new Set<string>();
    for (let offset = 0; offset < 5000; offset += 1000) {
      for (const name of await names('many', {offset})) seen.add(name);
    }
    expect(seen.size).toBe(5000);
  });

  it('is searched as a whole', async () => {
    for (const number of [0, maxEntries, many - 1]) {
      const found = await list('many', {filter: `run-${number}.out`});
      expect(found).toMatchObject({total: 1, inFolder: many, truncated: false});
    }
  });
});
