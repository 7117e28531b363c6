// A researcher's work with jobs in Chromium, on real Slurm, in English and Korean: arrays, failures, running a job
// again, and an unreachable slurmdbd.

import type {Page} from 'playwright-core';
import {afterAll, beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import {type TextId, textOf} from '../../browser/shared/words/catalogue.ts';
import type {Params} from '../../src/base/core/message.ts';
import {statusOf} from '../lab/support/cli.ts';
import {type DeployedLab, deployedLab} from '../lab/support/deployed-lab.ts';
import {openSite, type SiteBrowser, signInOn} from '../lab/support/web-browser.ts';
import {administrator, makeUnixAccount, type Person, person} from '../lab/support/web-people.ts';

const controllers = ['server1', 'server2', 'server3'];
const home = '/mnt/glusterfs/home/mina';

let world: DeployedLab;
let site: SiteBrowser;
let mina: Person;

beforeAll(async () => {
  world = await deployedLab();
  const {address} = (await statusOf(world.config)).status.vip;
  await makeUnixAccount(world.lab, 'mina', 4711);
  mina = await person(await administrator(world.config, address), {name: 'mina', role: 'user', unix: 'mina'});
  // This request creates her directory.
  await mina.visitor.expect(200, 'GET', '/api/files/roots');
  site = await openSite(address);
}, 1_200_000);

afterAll(() => site?.close());

async function on(host: string, command: string): Promise<string> {
  const result = await world.lab.ssh(host, command);
  if (result.exitCode !== 0) throw new Error(`${host}: ${command}: exit ${result.exitCode}\n${result.stderr}`);
  return result.stdout.trim();
}

describe.each(['en', 'ko'] as const)('in %s', (language) => {
  const say = (id: TextId, params?: Params) => textOf(language, id, params);
  let page: Page;
  let arrayId: string;
  const button = (id: TextId) => page.getByRole('button', {name: say(id), exact: true});
  const inState = (count: number, state: 'FAILED' | 'COMPLETED' | 'RUNNING' | 'CANCELLED') =>
    page.getByText(say('array.in-state', {count, state: say(`job.state.${state}`)})).waitFor();

  /** Resolves to the ID of the job whose page the click opens. */
  async function submitWith(click: () => Promise<void>): Promise<string> {
    const before = page.url();
    await click();
    await page.waitForURL((url) => url.href !== before && /\/jobs\/\d+$/.test(url.href));
    return page.url().split('/').at(-1) ?? '';
  }

  async function submit(lines: string, fields: Readonly<Record<string, string>> = {}): Promise<string> {
    await page.goto(`${site.origin}/submit`);
    await page.locator('textarea').fill(`#!/bin/bash\n${lines}\n`);
    for (const name of ['array', 'memory']) await page.locator(`input[name=${name}]`).fill(fields[name] ?? '');
    return submitWith(() => button('submit.button').click());
  }

  beforeAll(async () => {
    ({page} = await site.page({language}));
    page.setDefaultTimeout(90_000);
    await signInOn(page, site.origin, mina.name, mina.password);
  });

  it('an array with a failed task has failed, and only that task is run again', async () => {
    const script = '#SBATCH --chdir=/tmp\n#SBATCH -o /dev/null\nexit $((SLURM_ARRAY_TASK_ID == 2 ? 2 : 0))';
    arrayId = await submit(script, {array: '1-3', memory: '20M'});
    await inState(2, 'COMPLETED');
    await page.getByText(say('array.failed', {count: 1, total: 3})).waitFor();
    await button('again.failed').click();
    const again = await submitWith(() => button('submit.button').click());
    await inState(1, 'FAILED');
    const record = () => on('server1', `sacct -nPX -j ${again} -o JobID,ReqMem,WorkDir`);
    await expect.poll(record, {timeout: 30_000}).toBe(`${again}_2|20M|/tmp`);
  });

  it('a cancelled array stops its running task, whose usage and output were shown', async () => {
    const id = await submit('#SBATCH -c 2 --mem-per-cpu=25M\necho started; sleep 600', {array: '1-6%1'});
    await page.locator(`a[href$="/${id}_1"]`).click();
    await page.getByText('started', {exact: true}).waitFor();
    await page.getByText(say('used.note')).waitFor();
    await page.getByText('50M', {exact: true}).waitFor();
    await page.getByRole('link', {name: say('array.link', {id})}).click();
    await inState(1, 'RUNNING');
    await button('frame.cancel').click();
    await button('job.cancel').click();
    await inState(6, 'CANCELLED');
    expect(await on('server1', `squeue -h -j ${id} -t PD,R`)).toBe('');
  });

  it('a missing output directory is named as the cause', async () => {
    // Slurm 23.02 creates a missing directory, but cannot do so here.
    await submit('#SBATCH -o /etc/no-logs/x.out\ntrue');
    await page.getByText(say('cause.output', {path: '/etc/no-logs/x.out'})).waitFor();
  });

  it('an unreachable slurmdbd is named, and a job that is submitted meanwhile is not lost', async () => {
    const isRunning = async (host: string) =>
      (await world.lab.ssh(host, 'systemctl is-active slurmdbd')).exitCode === 0;
    const running = await Promise.all(controllers.map(isRunning));
    const hosts = controllers.filter((_, index) => running[index]);
    let id: string;
    try {
      for (const host of hosts) await on(host, 'systemctl stop slurmdbd');
      await page.goto(`${site.origin}/jobs/${arrayId}`);
      await page.getByText('slurmdbd').first().waitFor();
      await page.goto(`${site.origin}/jobs/29999999`);
      await page.getByText('(slurmdbd)').waitFor();
      id = await submit('echo meanwhile');
      await page.getByText('meanwhile', {exact: true}).waitFor();
    } finally {
      for (const host of hosts) await on(host, 'systemctl start slurmdbd');
    }
    const state = async () => (await world.lab.ssh('server1', `sacct -nPX -j ${id} -o State`)).stdout.trim();
    await expect.poll(state, {timeout: 120_000, interval: 2000}).toBe('COMPLETED');
  });
});

it('the script and the output of a job from a shell are found after slurmctld has purged it', async () => {
  // slurmdbd returns no script to a user without an association.
  await on('server1', 'sacctmgr -i add user mina account=root');
  onTestFinished(async () => void (await on('server1', 'sacctmgr -i delete user mina')));
  const script = String.raw`#!/bin/sh\n#SBATCH -o res-%%j.txt\necho converged\n`;
  const id = await on('server1', `cd ${home} && printf '${script}' | runuser -u mina -- sbatch --parsable --array=1-2`);
  const isPurged = async () => (await world.lab.ssh('server1', `squeue -h -t all -j ${id}`)).stdout === '';
  await expect.poll(isPurged, {timeout: 480_000, interval: 5000}).toBe(true);
  const get = (path: string) => mina.visitor.expect(200, 'GET', `/api/jobs/${path}`);
  await mina.visitor.signIn(mina.name, mina.password);
  expect((await get(`${id}_1/output`)).field('text')).toBe('converged\n');
  expect((await get(`${id}/script`)).field('script')).toBe('#!/bin/sh\n#SBATCH -o res-%j.txt\necho converged\n');
}, 600_000);
