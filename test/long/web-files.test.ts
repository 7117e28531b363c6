// Works with files in Chromium on a real volume, also while it is full, and reads the real logs, alerts and audit log.

import {execFileSync} from 'node:child_process';
import type {Page} from 'playwright-core';
import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {type DeployedLab, deployedLab} from '../lab/support/deployed-lab.ts';
import {openSite, type SiteBrowser, signInOn} from '../lab/support/web-browser.ts';
import {administrator, makeUnixAccount, type Person, person} from '../lab/support/web-people.ts';

const soon = {timeout: 90_000, interval: 1000};

let world: DeployedLab;
let site: SiteBrowser;
let admin: Person;
let mina: Person;
let work: string;

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await world.lab.ssh(host, command);
  if (exitCode !== 0) throw new Error(`${host}: ${command}: exit ${exitCode}\n${stderr}`);
  return stdout.trim();
}

/** Runs on the compute node, so it also shows that another host sees what the portal wrote. */
const asMina = (script: string) => on('node001', `runuser -u mina -- sh -ec 'mkdir -p ${work}; cd ${work}; ${script}'`);
const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).last().click();
const open = (page: Page, name: string) => page.getByRole('link', {name, exact: true}).click();

async function visit(language: 'en' | 'ko'): Promise<Page> {
  const {page, context} = await site.page({language});
  onTestFinished(() => context.close());
  page.setDefaultTimeout(soon.timeout);
  await signInOn(page, `${site.origin}/files?${new URLSearchParams({path: work})}`, mina.name, mina.password);
  return page;
}

beforeAll(async () => {
  world = await deployedLab();
  const vip = (await statusOf(world.config)).status.vip.address;
  site = await openSite(vip);
  await makeUnixAccount(world.lab, 'mina', 4711);
  admin = await administrator(world.config, vip);
  mina = await person(admin, {name: 'mina', role: 'user', unix: 'mina'});
  work = `${(await mina.visitor.expect(200, 'GET', '/api/files/roots')).field(0, 'path')}/work-${Date.now()}`;
  await asMina('mkdir -p run/empty; head -c 5000000 /dev/urandom >run/결과.bin; echo old >input');
}, 1_200_000);

afterAll(async () => {
  await site?.close();
  if (work !== undefined) await on('node001', `rm -rf ${work}`);
});

it('downloads, packs, unpacks, copies, deletes, restores, finds and edits', async () => {
  const page = await visit('en');
  const apply = async (what: string, name: string, to?: string): Promise<void> => {
    await page.getByRole('checkbox', {name: `Select ${name}`, exact: true}).check();
    await press(page, what);
    if (to !== undefined) await page.getByLabel('New name or path').fill(to);
    await page.getByRole('dialog').getByRole('button', {name: what, exact: true}).click();
    await page.getByRole('dialog').waitFor({state: 'detached'});
  };
  const download = page.waitForEvent('download');
  await open(page, 'Download run');
  const digest = execFileSync('sh', ['-c', 'tar -xOf "$0" | sha256sum', await (await download).path()]);
  expect(String(digest).trim()).toBe(await asMina('sha256sum <run/결과.bin'));
  await apply('Pack', 'run', 'run.tar.gz');
  await apply('Unpack', 'run.tar.gz', 'back');
  await apply('Copy', 'back', 'copy');
  await apply('Delete', 'copy');
  await page.getByRole('link', {name: /^Trash/}).click();
  await page
    .getByRole('row', {name: `${work}/copy`})
    .getByRole('button', {name: 'Restore'})
    .click();
  await page.getByRole('link', {name: /^Restored as/}).click();
  await expect.poll(() => asMina('diff -r run copy; stat -c %U copy/결과.bin'), soon).toBe('mina');
  await page.getByLabel('Search subdirectories').check();
  await page.getByRole('searchbox').fill('INPU');
  await open(page, 'input');
  await page.getByRole('textbox').fill('new');
  await press(page, 'Save');
  await expect.poll(() => asMina('cat input'), soon).toBe('new');
  await page.getByRole('textbox').fill('newer');
  await press(page, 'Save');
  await expect.poll(() => asMina('cat input'), soon).toBe('newer');
  await asMina('echo " and a job" >>input');
  await page.getByRole('textbox').fill('stale');
  await press(page, 'Save');
  await page.getByText('the file has changed since it was opened').waitFor();
  await page.getByText('Follow the end').click();
  await asMina('echo the last line >>input');
  await page.getByText('the last line').waitFor();
});

it('names a full volume in Korean, and keeps both the file and the unsaved text', async () => {
  await asMina('printf kept >full');
  const page = await visit('ko');
  await open(page, 'full');
  await page.getByRole('textbox').fill('edited');
  const volume = await on('server1', 'gluster volume list | head -1');
  const reserve = (value: string) => on('server1', `gluster volume set ${volume} storage.reserve ${value}`);
  const before = await on('server1', `gluster volume get ${volume} storage.reserve | awk 'NR == 3 {print $2}'`);
  const canWrite = async () => (await asMina('mkdir probe && rmdir probe && echo yes || true')) === 'yes';
  await reserve('99');
  try {
    await expect.poll(canWrite, soon).toBe(false);
    await press(page, '저장');
    await page.getByText('저장소에 남은 공간이 없습니다').waitFor();
    expect(await asMina('cat full')).toBe('kept');
  } finally {
    await reserve(before);
  }
  await expect.poll(canWrite, soon).toBe(true);
  await press(page, '저장');
  await expect.poll(() => asMina('cat full'), soon).toBe('edited');
});

it('finds an old line of the journal, the changes to a user, and the entries of every audit log', async () => {
  const get = (path: string) => admin.visitor.expect(200, 'GET', `/api/${path}`);
  const mark = `Needle [${Date.now()}]`;
  await on('server2', `logger -t haystack '${mark}'; seq 2500 | logger -t haystack`);
  const query = new URLSearchParams({host: 'all', span: '1d', unit: 'haystack', text: mark.toLowerCase()});
  await expect
    .poll(async () => (await get(`monitoring/logs?${query}`)).field('lines'), soon)
    .toMatchObject([{text: mark}]);
  const next = (await get('monitoring/logs?host=server2&unit=haystack')).field('next');
  expect((await get(`monitoring/logs?host=server2&unit=haystack&before=${next}`)).field('lines', 0, 'at')).toBeLessThan(
    Number(next),
  );
  expect((await get('auth/user-changes?text=mina')).field('changes', 1)).toMatchObject({
    event: 'user-added',
    by: 'admin',
  });
  expect((await get('auth/users?query=mina')).field('users', 0)).toMatchObject({locked: false, secondFactor: false});
  const audit = await get('monitoring/audit?text=reset-web-password');
  expect([audit.field('entries', 0, 'target'), audit.field('unread')]).toEqual(['admin', []]);
});

it('shows the owner of a job in its plan, refuses a plan for an unknown job, and keeps a raised alert', async () => {
  const plan = (job: string) =>
    admin.visitor.ask('POST', '/api/monitoring/actions/slurm-job/plan', {json: {input: {job, mode: 'cancel'}}});
  const job = await on('server1', 'sbatch --parsable --hold --job-name=held --output=/dev/null --wrap true');
  onTestFinished(async () => void (await on('server1', `scancel ${job}`)));
  expect((await plan(job)).field('plan', 'evidence', 'rows')).toEqual([[job, 'root', 'held', 'PENDING']]);
  expect((await plan('66000000')).field('error', 'what')).toContain('finished or unknown');
  const since = Date.now();
  await on('server3', 'systemctl stop hpcha-web@admin');
  onTestFinished(async () => void (await on('server3', 'systemctl start hpcha-web@admin')));
  const newest = async () =>
    (await admin.visitor.expect(200, 'GET', '/api/monitoring/alerts')).field('alerts', 0, 'at');
  await expect.poll(async () => Number((await newest()) ?? 0), soon).toBeGreaterThan(since);
});
