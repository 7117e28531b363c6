// Daily use and outages of a cluster without GlusterFS, whose homes are on the site's file server.

import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import type {OwnLab} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';
import {drillsOn} from './support/drill-runs.ts';
import {onFileServer, setFileServer} from './support/file-server.ts';
import {
  asKim,
  deployOnSiteStorage,
  expectFullPortalTest,
  hosts,
  setMounts,
  siteStorageLab,
} from './support/site-storage-lab.ts';

let site: OwnLab;

const codes = async () => (await statusOf(site.config)).status.findings.map(({code, level}) => `${level} ${code}`);
const soon = {timeout: 180_000, interval: 3000};

beforeAll(async () => {
  site = await siteStorageLab();
  await deployOnSiteStorage(site);
});

afterAll(() => site.end());

it("runs a job from a home directory on the site's file system, without GlusterFS", async () => {
  await asKim(site, 'server2', 'sbatch --wait -o out --wrap "pwd; hostname"');
  expect(await onFileServer(site, 'cat site/home/kim/out')).toBe('/site/home/kim\nnode001');
  expect(await site.on('server1', 'command -v glusterd || echo absent')).toBe('absent');
  await site.calm();
  expect(await codes()).toContain('info SiteMountNotRedundant');
  expect(await site.run('setup')).toMatch(/\b0 changed/);
});

it('refuses a mount that is missing, and one that is a different file system on each host', async () => {
  onTestFinished(() => setMounts(site));
  setMounts(site, {path: '/scratch', hosts: 'controllers'});
  expect((await site.attempt('start --phase 1')).stdout).toContain('Nothing is mounted on /scratch');
  for (const host of controllers) await site.on(host, 'mkdir -p /scratch; mount -t tmpfs none /scratch');
  expect((await site.attempt('start --phase 1')).stdout).toMatch(/is not\s+visible here/);
  setMounts(site);
  await site.run('start --phase 1');
});

it("passes the portal's test, which uploads a file and submits a job", async () => {
  await expectFullPortalTest(site, 'test --test web');
});

it('reports a file server that is down, and recovers after every host has booted before it', async () => {
  await setFileServer(site, 'down');
  await expect.poll(codes, soon).toContain('critical SiteMountUnresponsive');
  for (const host of hosts) await site.lab.poweroff(host);
  for (const host of hosts) await site.lab.poweron(host);
  await expect.poll(codes, soon).toContain('critical SiteMountMissing');
  expect(await site.on('node001', 'pgrep -x slurmd || echo waits')).toBe('waits');
  await setFileServer(site, 'up');
  await site.calm();
  await asKim(site, 'node001', 'sbatch --wait -o after --wrap pwd');
  expect(await asKim(site, 'server3', 'cat after')).toBe('/site/home/kim');
});

it('passes drill D14', async () => {
  const drills = drillsOn(() => site.config);
  await drills.untilWell();
  expect(await drills.run('D14')).toMatchObject({result: 'passed'});
});
