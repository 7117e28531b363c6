// A day's work on the files page: selecting, archives, the editor, viewers, the search, the trash and repeated uploads.

import {execFileSync} from 'node:child_process';
import {appendFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import type {Page} from 'playwright-core';
import {describe, expect, it, onTestFinished} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

const soon = {timeout: 60_000};

describe.runIf(canBrowse)('work with files', () => {
  const at = useSite();
  const home = (): string => at.site.storage.home('mina');
  const read = (name: string): string => readFileSync(`${home()}/${name}`, 'utf8');
  const visit = async () => {
    const opened = await at.visit('mina', `/files?${new URLSearchParams({path: home()})}`);
    opened.page.setDefaultTimeout(soon.timeout);
    await opened.page.getByText('train.sh').waitFor();
    return opened;
  };
  const open = (page: Page, name: string) => page.getByRole('link', {name, exact: true}).click();
  const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).last().click();
  const select = async (page: Page, ...names: string[]): Promise<void> => {
    for (const name of names) await page.getByRole('checkbox', {name: `Select ${name}`, exact: true}).check();
  };
  const confirm = (page: Page, name: string) =>
    page.getByRole('dialog').getByRole('button', {name, exact: true}).click();

  it('downloads, packs, unpacks, copies and deletes a selection, and restores it from the trash', async () => {
    const {page, complaints} = await visit();
    await select(page, 'inputs', 'train.sh');
    const download = page.waitForEvent('download');
    await open(page, 'Download');
    const listed = execFileSync('tar', ['-tf', await (await download).path()], {encoding: 'utf8'});
    expect([(await download).suggestedFilename(), listed]).toEqual(['mina.tar', 'inputs/\ninputs/POSCAR\ntrain.sh\n']);
    await press(page, 'Pack');
    await page.getByLabel('New name or path').fill('all');
    await confirm(page, 'Pack');
    await select(page, 'all.tar.gz');
    await press(page, 'Unpack');
    await confirm(page, 'Unpack');
    await select(page, 'all', 'train.sh');
    await press(page, 'Copy');
    await press(page, 'Choose a directory');
    await press(page, 'results');
    await page.getByText('No entries.').waitFor();
    await press(page, 'Choose this directory');
    await confirm(page, 'Copy');
    await expect.poll(() => existsSync(`${home()}/results/train.sh`), soon).toBe(true);
    expect(read('results/all/inputs/POSCAR')).toBe('bulk silicon\n');
    await select(page, 'results', 'all');
    await press(page, 'Delete');
    await confirm(page, 'Delete');
    await open(page, 'Trash (2)');
    await page
      .getByRole('row', {name: /results/})
      .getByRole('button', {name: 'Restore'})
      .click();
    await page.getByRole('link', {name: /^Restored as/}).click();
    await page.getByLabel('Search subdirectories').check();
    await page.getByRole('searchbox').fill('poscar');
    await open(page, 'results/all/inputs/POSCAR');
    await page.getByText('bulk silicon').waitFor();
    expect(complaints.filter((line) => !/status of 401/.test(line))).toEqual([]);
  });

  it('edits a text with its line endings, keeps unsaved changes, and does not overwrite a newer file', async () => {
    at.site.storage.write('mina', 'INCAR', 'ENCUT = 400\r\nISMEAR = 0\r\n');
    const {page, complaints} = await visit();
    await open(page, 'INCAR');
    await page.getByRole('textbox').press('End');
    await page.keyboard.type('0\n# 새 줄');
    await page.goBack();
    await open(page, 'INCAR');
    await page.getByRole('textbox').press('Control+s');
    await page.getByText('Saved', {exact: true}).waitFor();
    expect(read('INCAR')).toBe('ENCUT = 4000\r\n# 새 줄\r\nISMEAR = 0\r\n');
    writeFileSync(`${home()}/INCAR`, 'from a job');
    await page.keyboard.type('mine');
    await press(page, 'Save');
    await page.getByText('the file has changed since it was opened').waitFor();
    expect([read('INCAR'), await page.getByRole('textbox').innerText()]).toEqual([
      'from a job',
      expect.stringContaining('mine'),
    ]);
    await press(page, 'Discard changes');
    await confirm(page, 'Discard changes');
    await page.getByText('from a job').waitFor();
    expect(complaints.filter((line) => !/status of 40[19]/.test(line))).toEqual([]);
  });

  it('follows a log to its end, and shows an SVG file without running its script', async () => {
    const script = '<script>localStorage.setItem("ran", "yes")</script>';
    at.site.storage.write(
      'mina',
      'plot.svg',
      `<svg xmlns="http://www.w3.org/2000/svg" width="70" height="9">${script}</svg>`,
    );
    const {page} = await visit();
    await open(page, 'slurm-47.out');
    await page.getByText('Follow the end').click();
    await page.getByRole('region', {name: 'slurm-47.out'}).waitFor();
    appendFileSync(`${home()}/slurm-47.out`, `${'step\n'.repeat(500_000)}the last line\n`);
    await page.getByText('the last line').waitFor();
    await page.goBack();
    await open(page, 'plot.svg');
    const image = page.getByRole('img', {name: 'plot.svg'});
    await expect.poll(() => image.evaluate((each: HTMLImageElement) => each.naturalWidth), soon).toBe(70);
    await expect(page.goto(`${at.site.origin}${await image.getAttribute('src')}`)).rejects.toThrow(
      'Download is starting',
    );
    expect(await page.evaluate(() => localStorage.getItem('ran'))).toBeNull();
  });

  it('deletes the data of an upload that is paused and then cancelled', async () => {
    const {page} = await visit();
    at.site.faults.push({method: 'PATCH', path: /uploads/, how: 'refused', times: 99});
    await page
      .locator('input[type=file]')
      .setInputFiles({name: 'big', mimeType: 'text/plain', buffer: Buffer.from('data')});
    await page.getByText('trying again').waitFor();
    await press(page, 'Pause big');
    await press(page, 'Cancel big');
    await expect.poll(() => readdirSync(`${home()}/.hpcha-uploads`), {timeout: 15_000}).toEqual([]);
  });

  it('says that a chosen directory lacks its empty ones, and sees no conflict in files that have already arrived', async () => {
    const folder = mkdtempSync('/dev/shm/hpcha-chosen-');
    onTestFinished(() => rmSync(folder, {recursive: true}));
    for (const name of ['same', 'other']) {
      writeFileSync(`${folder}/${name}`, 'same');
      at.site.storage.write('mina', `${folder.split('/').at(-1)}/${name}`, name.slice(0, 4));
    }
    const {page} = await visit();
    const chooser = page.waitForEvent('filechooser');
    await press(page, 'Upload a directory');
    await (await chooser).setFiles(folder);
    await page.getByRole('button', {name: 'Replace other'}).waitFor();
    await page.getByText('1 of 2 done').waitFor({timeout: 15_000});
    await page.getByText('Empty subdirectories are not created').waitFor({timeout: 1000});
  });
});
