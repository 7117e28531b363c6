// The page of files in daily use: large folders, links, refused downloads, new versions, whole folders, names that look the same.

import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import type {Page} from 'playwright-core';
import {describe, expect, it, vi} from 'vitest';
import {accounts} from './site/people.ts';
import {canBrowse, useSite} from './use-site.ts';

// Each site starts services and a helper for each user, which takes long where the machine is busy.
vi.setConfig({testTimeout: 180_000});

describe.runIf(canBrowse)('the page of files', () => {
  const at = useSite();
  const home = (): string => at.site.storage.home('mina');

  const visit = async (folder = home(), language: 'en' | 'ko' = 'en'): Promise<Page> => {
    const {page} = await at.visit('mina', `/files?path=${encodeURIComponent(folder)}`, {language});
    page.setDefaultTimeout(60_000);
    await page.getByRole('searchbox').waitFor();
    return page;
  };
  const names = (page: Page): Promise<readonly string[]> => page.locator('tbody td:nth-child(2)').allInnerTexts();
  const choose = (page: Page, name: string, text: string): Promise<void> =>
    page
      .locator('input[type=file]')
      .setInputFiles({name, mimeType: 'application/octet-stream', buffer: Buffer.from(text)});
  const upload = (page: Page, name: string) => page.getByRole('listitem').filter({hasText: name});

  it('turns the pages of a large folder, searches all of it and sorts it', async () => {
    mkdirSync(`${home()}/runs`);
    for (let run = 0; run < 1250; run += 1) {
      writeFileSync(`${home()}/runs/run-${String(run).padStart(4, '0')}.out`, 'x'.repeat(run === 777 ? 50 : 1));
    }
    const page = await visit(`${home()}/runs`);
    await page.getByText('1–200 of 1 250').waitFor();
    await page.getByRole('button', {name: 'Last'}).click();
    await page.getByRole('cell', {name: 'run-1249.out', exact: true}).waitFor();
    expect(await names(page)).toHaveLength(50);
    await page.getByRole('searchbox').fill('RUN-124');
    await expect.poll(() => names(page), {timeout: 60_000}).toHaveLength(10);
    await page.getByRole('searchbox').fill('');
    await page.getByText('1–200 of 1 250').waitFor();
    await page.getByRole('button', {name: 'Size'}).click();
    await expect.poll(async () => (await names(page))[0], {timeout: 60_000}).toBe('run-0777.out');
    // The place in the list is part of the address.
    await page.reload();
    await page.getByRole('cell', {name: 'run-0777.out', exact: true}).waitFor();
    expect((await names(page))[0]).toBe('run-0777.out');
  });

  it('follows links within one’s folders, and says where the others lead and why they are not followed', async () => {
    mkdirSync(`${at.site.storage.mount}/shared/project`);
    symlinkSync(`${at.site.storage.mount}/shared/project`, `${home()}/project`);
    symlinkSync('train.sh', `${home()}/latest.sh`);
    symlinkSync('/etc/passwd', `${home()}/system`);
    symlinkSync(at.site.storage.home('bora'), `${home()}/boras`);
    const page = await visit();
    for (const [name, target] of [
      ['system', '/etc/passwd'],
      ['boras', at.site.storage.home('bora')],
    ] as const) {
      const text = await page
        .getByRole('row')
        .filter({hasText: `${name} →`})
        .innerText();
      expect(text).toContain(`${target}`);
      expect(text).toContain('points outside your directories');
      await expect(page.getByRole('link', {name: `Download ${name}`}).count()).resolves.toBe(0);
    }
    const saved = page.waitForEvent('download');
    await page.getByRole('link', {name: 'Download latest.sh'}).click();
    expect(readFileSync(await (await saved).path(), 'utf8')).toBe('#!/bin/bash\n');
    await page.getByRole('link', {name: 'project', exact: true}).click();
    await page.getByText('This directory is empty').waitFor();
    const trail = page.getByRole('navigation', {name: 'Current location'});
    expect(await trail.innerText()).toContain(`${at.site.storage.mount}/shared/project`);
  });

  it('leads nowhere above one’s own folders', async () => {
    const page = await visit(`${home()}/inputs`);
    const links = page.getByRole('navigation', {name: 'Current location'}).getByRole('link');
    await expect.poll(() => links.allInnerTexts(), {timeout: 60_000}).toEqual(['My directories', home()]);
    await links.last().click();
    await page.getByText('train.sh').waitFor();
    await links.first().click();
    await page.getByRole('link', {name: `${at.site.storage.mount}/shared`}).waitFor();
  });

  it('says why a download is refused, and begins none', async () => {
    writeFileSync(`${home()}/roots.dat`, 'x', {mode: 0o600});
    const page = await visit();
    let downloads = 0;
    page.on('download', () => {
      downloads += 1;
    });
    await page.getByRole('link', {name: 'Download roots.dat'}).click();
    await page.getByRole('alert').getByText('permission denied for mina').waitFor();
    rmSync(`${home()}/train.sh`);
    await page.getByRole('link', {name: 'Download train.sh'}).click();
    await page.getByRole('alert').getByText('no such file or directory').waitFor();
    expect(downloads).toBe(0);
  });

  it('asks whether a new version replaces the old one, which stays until the new one is whole', async () => {
    chmodSync(`${home()}/train.sh`, 0o750);
    const page = await visit();
    await choose(page, 'train.sh', 'second');
    await page.getByRole('button', {name: 'Replace train.sh'}).click();
    await upload(page, 'train.sh').getByText('done').waitFor();
    expect([readFileSync(`${home()}/train.sh`, 'utf8'), statSync(`${home()}/train.sh`).mode & 0o777]).toEqual([
      'second',
      0o750,
    ]);
    // The browser reports the same file again only where nothing is chosen any more.
    expect(await page.locator('input[type=file]').evaluate((input: HTMLInputElement) => input.files?.length)).toBe(0);
    await choose(page, 'train.sh', 'third!');
    at.site.faults.push({method: 'PATCH', path: /uploads/, how: 'refused', times: 4});
    await page.getByRole('button', {name: 'Replace train.sh'}).click();
    await page.getByText('trying again').waitFor();
    expect(readFileSync(`${home()}/train.sh`, 'utf8')).toBe('second');
    await expect.poll(() => readFileSync(`${home()}/train.sh`, 'utf8'), {timeout: 60_000}).toBe('third!');
    await choose(page, 'train.sh', 'beside');
    await page.getByRole('button', {name: 'Keep both files train.sh'}).click();
    await page.getByRole('cell', {name: 'train (2).sh', exact: true}).waitFor();
    expect(readFileSync(`${home()}/train (2).sh`, 'utf8')).toBe('beside');
    expect(readFileSync(`${home()}/train.sh`, 'utf8')).toBe('third!');
  });

  it.each([
    ['en', 'the file is too large: the upload limit is 64 MiB', 'Resume'],
    ['ko', '파일이 너무 큽니다. 업로드는 64 MiB 이하여야 합니다', '계속'],
  ] as const)('refuses what is too large at once and in words (%s)', async (language, words, resume) => {
    const page = await visit(home(), language);
    const folder = mkdtempSync('/dev/shm/hpcha-chosen-');
    try {
      writeFileSync(`${folder}/huge.bin`, Buffer.alloc(65 * 2 ** 20));
      await page.locator('input[type=file]').setInputFiles(`${folder}/huge.bin`);
      await page.getByText(words).waitFor();
      expect(await upload(page, 'huge.bin').getByRole('button', {name: resume}).count()).toBe(0);
      const tries = at.site.seen.filter(({method, path}) => method === 'POST' && path.startsWith('/api/files/uploads'));
      expect(tries).toHaveLength(1);
    } finally {
      rmSync(folder, {recursive: true});
    }
  });

  it('uploads a folder with its structure, chosen or dropped', async () => {
    const folder = mkdtempSync('/dev/shm/hpcha-chosen-');
    try {
      mkdirSync(`${folder}/study/raw/${'자료'.normalize('NFD')}`, {recursive: true});
      writeFileSync(`${folder}/study/notes.txt`, 'notes');
      writeFileSync(`${folder}/study/raw/${'자료'.normalize('NFD')}/one.csv`, '1');
      const page = await visit();
      const chooser = page.waitForEvent('filechooser');
      await page.getByRole('button', {name: 'Upload a directory'}).click();
      await (await chooser).setFiles(`${folder}/study`);
      await expect.poll(() => existsSync(`${home()}/study/raw/자료/one.csv`), {timeout: 60_000}).toBe(true);
      await expect.poll(() => existsSync(`${home()}/study/notes.txt`), {timeout: 60_000}).toBe(true);
      await page.getByRole('link', {name: 'study', exact: true}).waitFor();

      mkdirSync(`${folder}/dropped/empty`, {recursive: true});
      writeFileSync(`${folder}/dropped/file`, 'dropped');
      await drop(page, `${folder}/dropped`);
      await expect.poll(() => existsSync(`${home()}/dropped/file`), {timeout: 60_000}).toBe(true);
      await expect.poll(() => existsSync(`${home()}/dropped/empty`), {timeout: 60_000}).toBe(true);
      expect(statSync(`${home()}/dropped/empty`).uid).toBe(accounts['mina']?.uid);
    } finally {
      rmSync(folder, {recursive: true});
    }
  });

  it('takes a bare new name, also for somebody else’s file in a folder of the group', async () => {
    const folder = `${at.site.storage.mount}/shared/group`;
    mkdirSync(folder);
    chownSync(folder, 0, accounts['mina']?.gid ?? 0);
    chmodSync(folder, 0o770);
    writeFileSync(`${folder}/boras.txt`, 'bora', {mode: 0o640});
    chownSync(`${folder}/boras.txt`, accounts['bora']?.uid ?? 0, accounts['bora']?.gid ?? 0);
    const page = await visit(folder);
    await page.getByRole('button', {name: 'Move or rename boras.txt'}).click();
    await page.getByLabel('New name or path').fill('final.txt');
    await page.getByRole('dialog').getByRole('button', {name: 'Move or rename'}).click();
    await page.getByRole('cell', {name: 'final.txt', exact: true}).waitFor();
    expect(readdirSync(folder)).toEqual(['final.txt']);
  });

  it('tells names from a Mac apart, and makes no second file that looks the same', async () => {
    const mac = '보고서.txt'.normalize('NFD');
    at.site.storage.write('mina', mac, 'mac');
    at.site.storage.write('mina', 'invoice\u202efdp.exe', 'x');
    const page = await visit();
    await page.getByRole('row').filter({hasText: 'from a Mac (NFD)'}).waitFor();
    await page.getByRole('row').filter({hasText: 'invoice‹U+202E›fdp.exe'}).waitFor();
    await choose(page, '보고서.txt', 'windows');
    await page.getByRole('button', {name: /^Replace /}).click();
    await expect.poll(() => readFileSync(`${home()}/${mac}`, 'utf8'), {timeout: 60_000}).toBe('windows');
    expect(readdirSync(home()).filter((name) => name.normalize('NFC') === '보고서.txt')).toEqual([mac]);
    at.site.storage.write('mina', '보고서.txt', 'both');
    await page.reload();
    await page.getByRole('row').filter({hasText: 'from a Mac (NFD)'}).waitFor();
    expect(
      await page
        .getByRole('row')
        .filter({hasText: new RegExp(`보고서|${'보고서'.normalize('NFD')}`)})
        .count(),
    ).toBe(2);
  });
});

/** As a file manager drops it: the browser itself makes the entries, folders too. */
async function drop(page: Page, path: string): Promise<void> {
  const box = await page.getByRole('table').boundingBox();
  const [x, y] = [(box?.x ?? 0) + 50, (box?.y ?? 0) + 20];
  const session = await page.context().newCDPSession(page);
  const data = {items: [], files: [path], dragOperationsMask: 1};
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
    await session.send('Input.dispatchDragEvent', {type, x, y, data});
  }
}
