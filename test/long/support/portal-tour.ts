// A user's work with jobs, files and apps. Each part starts from a signed-in page, and needs no other part.

import {execFileSync} from 'node:child_process';
import {createHash, randomBytes} from 'node:crypto';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import type {Locator, Page} from 'playwright-core-firefox';
import {expect, onTestFinished} from 'vitest';

export type Tourist = {
  readonly page: Page;
  readonly origin: string;
  /** An empty directory of the user on the shared volume. */
  readonly work: string;
  /** Runs a script as the user in `work` on the compute node, and returns its output. */
  readonly shell: (script: string) => Promise<string>;
};

export const soon = {timeout: 90_000, interval: 500};

const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).last().click();
const follow = (page: Page, name: string) => page.getByRole('link', {name, exact: true}).click();
const openFiles = ({page, origin, work}: Tourist) => page.goto(`${origin}/files?${new URLSearchParams({path: work})}`);

/** In Firefox, Playwright's `fill` assigns the value, which React does not take as input. */
async function replaceText(field: Locator, text: string): Promise<void> {
  await field.press('Control+a');
  await field.pressSequentially(text);
}

export async function runArray({page, origin}: Tourist): Promise<void> {
  await page.goto(`${origin}/submit`);
  const script = '#!/bin/bash\ni=$SLURM_ARRAY_TASK_ID\necho result $i\nexit $((i == 2 ? 2 : 0))\n';
  await replaceText(page.locator('textarea'), script);
  await replaceText(page.locator('input[name=array]'), '1-3');
  await replaceText(page.locator('input[name=memory]'), '20M');
  await press(page, 'Submit the job');
  await page.getByText('2 completed').waitFor();
  await follow(page, 'Task 2: failed, exit code 2');
  await page.getByText('result 2', {exact: true}).waitFor();
}

export async function uploadAndDownload(tourist: Tourist): Promise<void> {
  const {page, shell} = tourist;
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-upload-'));
  onTestFinished(() => rmSync(folder, {recursive: true}));
  const bytes = randomBytes(5_000_000);
  const digest = createHash('sha256').update(bytes).digest('hex');
  writeFileSync(join(folder, '결과.bin'), bytes);
  await shell('mkdir run');
  await openFiles(tourist);
  await follow(page, 'run');
  await page.getByRole('link', {name: 'Download run'}).waitFor({state: 'detached'});
  await page.locator('input[type=file]').setInputFiles(join(folder, '결과.bin'));
  await page.getByText('done', {exact: true}).waitFor();
  await expect.poll(() => shell('sha256sum <run/결과.bin'), soon).toContain(digest);

  await openFiles(tourist);
  const [download] = await Promise.all([page.waitForEvent('download'), follow(page, 'Download run')]);
  expect(download.suggestedFilename()).toBe('run.tar');
  expect(String(execFileSync('sh', ['-c', 'tar -xOf "$0" | sha256sum', await download.path()]))).toContain(digest);
}

export async function editAndFollow(tourist: Tourist): Promise<void> {
  const {page, shell} = tourist;
  await shell('echo "ENCUT = 400" >INCAR');
  await openFiles(tourist);
  await follow(page, 'INCAR');
  await page.getByRole('textbox').press('End');
  await page.keyboard.type('0 # 새 값');
  await press(page, 'Save');
  await expect.poll(() => shell('cat INCAR'), soon).toBe('ENCUT = 4000 # 새 값');
  await page.getByText('Follow the end').click();
  await shell('echo the last line >>INCAR');
  await page.getByText('the last line').waitFor();
}

export async function viewImageAndPdf(tourist: Tourist): Promise<void> {
  const {page, shell} = tourist;
  const pdf = [
    '%PDF-1.1',
    '1 0 obj <</Type /Catalog /Pages 2 0 R>> endobj',
    '2 0 obj <</Type /Pages /Kids [3 0 R] /Count 1>> endobj',
    '3 0 obj <</Type /Page /Parent 2 0 R /MediaBox [0 0 200 100] /Contents 4 0 R>> endobj',
    '4 0 obj <</Length 25>> stream\n1 0 0 rg 0 0 200 100 re f\nendstream endobj',
    'trailer <</Root 1 0 R>>',
  ].join('\n');
  await shell(`echo '<svg xmlns="http://www.w3.org/2000/svg" width="70" height="9"/>' >plot.svg
echo '${pdf}' >paper.pdf`);
  await openFiles(tourist);
  await follow(page, 'plot.svg');
  const image = page.getByRole('img', {name: 'plot.svg'});
  await expect.poll(() => image.evaluate((each: HTMLImageElement) => each.naturalWidth), soon).toBe(70);
  await openFiles(tourist);
  await follow(page, 'paper.pdf');
  await page.frameLocator('iframe').locator('.page[data-loaded]').waitFor();
}

/** Starts the app, and resolves to the link that opens its session. */
async function startApp({page, origin}: Tourist, title: string): Promise<Locator> {
  await page.goto(`${origin}/apps`);
  await page.getByRole('link', {name: title}).click();
  await press(page, 'Start');
  return page.getByRole('article', {name: title}).getByRole('link', {name: 'Open'});
}

async function stopApp({page, origin}: Tourist, title: string): Promise<void> {
  await page.goto(`${origin}/apps`);
  const session = page.getByRole('article', {name: title}).first();
  await session.getByRole('button', {name: 'Stop'}).click();
  await press(page, 'Stop');
  await session.getByRole('button', {name: 'Start again'}).waitFor();
}

export async function runNotebookCell(tourist: Tourist): Promise<void> {
  const {page} = tourist;
  const open = await startApp(tourist, 'Jupyter');
  const [lab] = await Promise.all([page.context().waitForEvent('page'), open.click()]);
  // The portal does not refresh a page that another tab hides.
  onTestFinished(() => lab.close());
  await lab.locator('.jp-LauncherCard[data-category=Notebook]').first().click();
  // The notebook's own indicator is also idle before there is a kernel, and a cell is then skipped.
  await lab.getByText(/ipykernel\) \| Idle/).waitFor();
  await replaceText(lab.locator('.jp-Cell .cm-content'), 'import jupyterlab; jupyterlab.__version__');
  await lab.keyboard.press('Shift+Enter');
  await lab.locator('.jp-OutputArea-output', {hasText: "'4."}).waitFor();
  await lab.close();
  await stopApp(tourist, 'Jupyter');
}

export async function useXfceTerminal(tourist: Tourist): Promise<void> {
  const {page, shell, work} = tourist;
  await (await startApp(tourist, 'Desktop')).click();
  await page.getByRole('dialog').getByText('connected', {exact: true}).waitFor();
  const screen = page.locator('canvas').first();
  const {width = 0, height = 0} = (await screen.boundingBox()) ?? {};
  const terminalLauncher = {x: width / 2 - 75, y: height - 24};
  // A click has no effect until the panel is drawn.
  const openTerminal = async (): Promise<string> => {
    const found = await shell('pgrep -u "$(id -u)" -x xfce4-terminal || true');
    if (found === '') await screen.click({position: terminalLauncher});
    return found;
  };
  await expect.poll(openTerminal, {...soon, interval: 2000}).not.toBe('');
  await expect.poll(() => shell('pgrep -P "$(pgrep -nx xfce4-terminal)" bash || true'), soon).not.toBe('');
  const type = (text: string) => page.keyboard.type(text, {delay: 30});
  await type('echo $XDG_CURRENT_DESKTOP ');
  await press(page, '한/영');
  await type('gksrmf');
  await press(page, '한/영');
  await type(` | tee ${work}/desktop\n`);
  await expect.poll(() => shell('cat desktop || true'), soon).toBe('XFCE 한글');
  await stopApp(tourist, 'Desktop');
}
