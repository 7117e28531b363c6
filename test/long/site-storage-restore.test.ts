// Restoring, reconfiguring and removing a cluster without GlusterFS, whose homes are on the site's file server.

import {afterAll, beforeAll, expect, it} from 'vitest';
import type {OwnLab} from '../lab/support/own-lab.ts';
import {onFileServer, siteMount} from './support/file-server.ts';
import {
  asKim,
  deployOnSiteStorage,
  expectFullPortalTest,
  hosts,
  setMounts,
  siteStorageLab,
} from './support/site-storage-lab.ts';
import {trustSnapshotStore} from './support/snapshot-store.ts';

let site: OwnLab;

const soon = {timeout: 180_000, interval: 3000};

beforeAll(async () => {
  site = await siteStorageLab();
  await deployOnSiteStorage(site);
});

afterAll(() => site.end());

it('restores one file, and then the whole cluster with an emptied file server', async () => {
  await site.calm();
  await asKim(site, 'node001', 'head -c 3M /dev/urandom >논문; sbatch -H -J kept --wrap true');
  const lastJob = Number(await site.on('node001', 'squeue -h -n kept -o %i'));
  const savedUntil = async () => JSON.parse(await site.on('server1', 'cat /run/hpcha-slurm/store.json')).head.nextJobId;
  await expect.poll(savedUntil, soon).toBeGreaterThan(lastJob);
  const everything = () => asKim(site, 'node001', 'sha256sum 논문; stat -c "%U %a" . 논문; squeue -h -n kept -o %i');
  const before = await everything();
  await site.run('backup');

  await asKim(site, 'node001', 'rm 논문');
  await site.run('restore --path /site/home/kim/논문');
  await expect.poll(everything, soon).toBe(before);

  for (const host of hosts) await site.reinstall(host);
  await onFileServer(site, 'find site -mindepth 1 -delete');
  await trustSnapshotStore(site);
  await site.run('restore --all');
  expect(await everything()).toBe(before);
  await site.calm();
});

it('serves homes under root_squash once the site has created the directories', async () => {
  setMounts(site, siteMount(site, 'squashed', {root_squash: true}));
  site.edit((file) => file.setIn(['storage', 'homes'], '/squashed/home'));
  expect((await site.attempt('start --phase 1')).stdout).toMatch(/create \.hpcha/);
  await onFileServer(site, 'install -d -o nobody squashed/.hpcha');
  expect((await site.attempt('start --phase 1')).stdout).toMatch(/Cannot create \/squashed\/home\/kim/);
  await onFileServer(site, 'install -d squashed/home; install -d -m 700 -o 2001 -g 2001 squashed/home/kim');
  await site.run('setup');
  await expectFullPortalTest(site, 'test --test web --web-user kim');
  await site.calm();
});

it("keeps the site's files and mounts when the cluster is purged, as its dry run says", async () => {
  await site.on('server1', 'scancel --user kim; echo kept >/site/file');
  const dryRun = await site.run('uninstall --purge --dry-run --verbose');
  expect(dryRun).toMatch(/kept +storage\.mounts/);
  expect(dryRun).toMatch(/server1 +purge the packages of slurm/);
  await site.run('uninstall --purge');
  const left = 'cat /site/file; ls /var/lib/mysql /etc/slurm /usr/sbin/slurmctld /usr/sbin/slurmd 2>/dev/null; true';
  for (const host of hosts) expect(await site.on(host, left)).toBe('kept');
});
