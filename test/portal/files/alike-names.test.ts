// Names that look the same: composed (Windows, Linux) and decomposed (Mac) letters never become two files unseen.

import {mkdirSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import fc from 'fast-check';
import {afterAll, beforeEach, describe, expect, it} from 'vitest';
import {spellingsOf} from '../../../src/portal/files/path-rules.ts';
import {freePath, makeFolder, moveEntry, numbered} from '../../../src/portal/helpers/user/files/change.ts';
import {appendUpload, finishUpload} from '../../../src/portal/helpers/user/files/receive-upload.ts';
import {beginUpload} from '../../../src/portal/helpers/user/files/uploads.ts';
import {makeStorage} from './support.ts';

const {place, mount, remove} = makeStorage();
afterAll(remove);

const windows = '보고서.txt'.normalize('NFC');
const mac = '보고서.txt'.normalize('NFD');
let folder = '';
let count = 0;
beforeEach(() => {
  count += 1;
  folder = `${mount}/${count}`;
  mkdirSync(folder);
});

async function upload(path: string, text: string, overwrite = false): Promise<string> {
  count += 1;
  const id = count.toString(16).padStart(32, '0');
  const asked = {id, path, size: text.length, overwrite, sha256: null, modified: null};
  await beginUpload(place, asked, {maxBytes: 1000, now: Date.now()});
  const body = (async function* () {
    yield Buffer.from(text);
  })();
  await appendUpload(place, {id, offset: 0}, body);
  return (await finishUpload(place, id)).path;
}

describe('a new name', () => {
  it('is stored composed, whoever sends it', async () => {
    await upload(`${folder}/${mac}`, 'x');
    await makeFolder(place, {path: `${folder}/${'자료'.normalize('NFD')}`, parents: false});
    writeFileSync(`${folder}/plain`, '');
    await moveEntry(place, {path: `${folder}/plain`, to: '결과'.normalize('NFD'), overwrite: false});
    expect(readdirSync(folder).sort()).toEqual(['결과', '자료', windows].map((name) => name.normalize('NFC')).sort());
  });

  it.each([
    [mac, windows],
    [windows, mac],
  ])('that looks like one that is there is refused', async (there, asked) => {
    writeFileSync(`${folder}/${there}`, 'old');
    writeFileSync(`${folder}/other`, '');
    const path = `${folder}/${asked}`;
    const refused = {refusal: 'path-exists'};
    await expect(upload(path, 'new')).rejects.toMatchObject(refused);
    await expect(makeFolder(place, {path, parents: false})).rejects.toMatchObject(refused);
    await expect(moveEntry(place, {path: `${folder}/other`, to: asked, overwrite: false})).rejects.toMatchObject({
      code: 'EEXIST',
    });
    expect(readFileSync(`${folder}/${there}`, 'utf8')).toBe('old');
  });

  it.each([
    [mac, windows],
    [windows, mac],
  ])('that replaces one which looks the same leaves one file', async (there, asked) => {
    writeFileSync(`${folder}/${there}`, 'old');
    expect(await upload(`${folder}/${asked}`, 'new', true)).toBe(`${folder}/${there}`);
    expect(readdirSync(folder)).toEqual([there]);
    expect(readFileSync(`${folder}/${there}`, 'utf8')).toBe('new');
  });

  it('goes into a folder from a Mac as people type it', async () => {
    const there = `${folder}/${'자료'.normalize('NFD')}`;
    mkdirSync(there);
    expect(await upload(`${folder}/자료/x`, 'x')).toBe(`${there}/x`);
    expect((await makeFolder(place, {path: `${folder}/자료/새/것`, parents: true})).path).toBe(`${there}/새/것`);
    expect(readdirSync(folder)).toHaveLength(1);
  });
});

describe('a name from a Mac', () => {
  it('becomes an ordinary one by renaming it to what it looks like', async () => {
    writeFileSync(`${folder}/${mac}`, 'x');
    await moveEntry(place, {path: `${folder}/${mac}`, to: windows, overwrite: false});
    expect(readdirSync(folder)).toEqual([windows]);
  });

  it('is not taken for the other one when both are there', async () => {
    writeFileSync(`${folder}/${mac}`, 'mac');
    writeFileSync(`${folder}/${windows}`, 'windows');
    const move = {path: `${folder}/${mac}`, to: windows, overwrite: false};
    await expect(moveEntry(place, move)).rejects.toMatchObject({code: 'EEXIST'});
    await moveEntry(place, {path: `${folder}/${windows}`, to: 'gone', overwrite: false});
    // Asked once more, because the answer was lost: the other one stays.
    await expect(moveEntry(place, {path: `${folder}/${windows}`, to: 'gone2', overwrite: false})).rejects.toThrow();
    expect(readdirSync(folder).sort()).toEqual(['gone', mac].sort());
  });
});

describe('a place beside a name that is taken', () => {
  it('has the next number, before the ending', async () => {
    for (const name of ['a.tar.gz', 'a (2).tar.gz', mac, '.bashrc']) writeFileSync(`${folder}/${name}`, '');
    const free = async (name: string): Promise<string> =>
      (await freePath(place, `${folder}/${name}`)).path.slice(folder.length + 1);
    expect(await free('a.tar.gz')).toBe('a (3).tar.gz');
    expect(await free(windows)).toBe('보고서 (2).txt');
    expect(await free('.bashrc')).toBe('.bashrc (2)');
    expect(await free('new')).toBe('new');
  });

  it('is a name of at most 255 bytes with the same ending, whatever the name', () => {
    const names = fc.string({unit: 'grapheme', minLength: 1, maxLength: 80}).filter((name) => !/[/\0]/.test(name));
    fc.assert(
      fc.property(names, fc.integer({min: 2, max: 999}), (name, number) => {
        const made = numbered(`${name}.dat`, number);
        expect(Buffer.byteLength(made)).toBeLessThanOrEqual(255);
        expect(made.endsWith(` (${number}).dat`)).toBe(true);
        expect(spellingsOf(name).every((one) => one.normalize('NFC') === name.normalize('NFC'))).toBe(true);
      }),
      {seed: 18, numRuns: 200},
    );
  });
});
