// A cluster without GlusterFS, whose homes are on the site's file server. HPCHA_CHAOS_SEEDS=4,5 selects other seeds.

import {copyFileSync} from 'node:fs';
import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {cli, statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';
import {drillsOn} from './support/drill-runs.ts';
import {
  fileServer,
  offerFileSystem,
  onFileServer,
  setFileServer,
  siteMount,
  startFileServer,
  withoutGluster,
} from './support/file-server.ts';
import {trustSnapshotStore} from './support/snapshot-store.ts';

const seeds = (process.env['HPCHA_CHAOS_SEEDS'] ?? '1,2,3').split(',');
const hosts = [...controllers, 'node001'];
let site: OwnLab;

const setMounts = (...more: readonly object[]) =>
  site.edit((file) => file.setIn(['storage', 'mounts'], [siteMount(site, 'site', {backup: true}), ...more]));
const asKim = (host: string, command: string) => site.on(host, `runuser -l kim -c '${command}'`);
const codes = async () => (await statusOf(site.config)).status.findings.map(({code, level}) => `${level} ${code}`);
const soon = {timeout: 180_000, interval: 3000};

/** Without usable storage, the test would pass too, but with a note that it has left out files and jobs. */
async function expectFullPortalTest(words: string) {
  const {notes} = JSON.parse(await site.run(`${words} --dry-run --json`));
  expect(notes.map(({code}) => code)).toEqual(['TestWebTraces']);
  await site.run(words);
}

beforeAll(async () => {
  site = await ownLab('site-storage', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  if (!site.isNew) return;
  await offerFileSystem(site, [...hosts, fileServer]);
  await site.lab.save('bare');
  await startFileServer(site);
  site.edit((file) => {
    withoutGluster(file, 3);
    file.set('storage', file.createNode({homes: '/site/home', slurm_state: '/site/slurm/state'}));
    file.set('users', [{name: 'kim', uid: 2001}]);
    file.set('backup', {repository: `sftp:root@${site.net}.202:/srv/restic`, password: 'kept in the safe'});
  });
  setMounts();
  await trustSnapshotStore(site);
  await site.run('setup');
});

afterAll(() => site.end());

it("runs a job from a home directory on the site's file system, without GlusterFS", async () => {
  await asKim('server2', 'sbatch --wait -o out --wrap "pwd; hostname"');
  expect(await onFileServer(site, 'cat site/home/kim/out')).toBe('/site/home/kim\nnode001');
  expect(await site.on('server1', 'command -v glusterd || echo absent')).toBe('absent');
  await site.calm();
  expect(await codes()).toContain('info SiteMountNotRedundant');
  expect(await site.run('setup')).toMatch(/\b0 changed/);
});

it('refuses a mount that is missing, and one that is a different file system on each host', async () => {
  onTestFinished(() => setMounts());
  setMounts({path: '/scratch', hosts: 'controllers'});
  expect((await site.attempt('start --phase 1')).stdout).toContain('Nothing is mounted on /scratch');
  for (const host of controllers) await site.on(host, 'mkdir -p /scratch; mount -t tmpfs none /scratch');
  expect((await site.attempt('start --phase 1')).stdout).toMatch(/is not\s+visible here/);
  setMounts();
  await site.run('start --phase 1');
});

it("passes the portal's test, which uploads a file and submits a job", async () => {
  await expectFullPortalTest('test --test web');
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
  await asKim('node001', 'sbatch --wait -o after --wrap pwd');
  expect(await asKim('server3', 'cat after')).toBe('/site/home/kim');
});

it('passes drill D14', async () => {
  const drills = drillsOn(() => site.config);
  await drills.untilWell();
  expect(await drills.run('D14')).toMatchObject({result: 'passed'});
});

it.each(seeds)(
  'survives ten minutes of random faults from seed %s',
  async (seed) => {
    await site.calm();
    copyFileSync(site.config, site.lab.config);
    const flags = ['--name', site.name, '--seed', seed, '--minutes', '10'];
    const {exitCode, stdout, stderr} = await cli(['lab', 'chaos', ...flags], {timeoutMs: 3_000_000});
    process.stdout.write(stdout);
    expect({exitCode, stderr}).toEqual({exitCode: 0, stderr: ''});
  },
  3_600_000,
);

it('restores one file, and then the whole cluster with an emptied file server', async () => {
  await site.calm();
  await asKim('node001', 'head -c 3M /dev/urandom >논문; sbatch -H -J kept --wrap true');
  const lastJob = Number(await site.on('node001', 'squeue -h -n kept -o %i'));
  const savedUntil = async () => JSON.parse(await site.on('server1', 'cat /run/hpcha-slurm/store.json')).head.nextJobId;
  await expect.poll(savedUntil, soon).toBeGreaterThan(lastJob);
  const everything = () => asKim('node001', 'sha256sum 논문; stat -c "%U %a" . 논문; squeue -h -n kept -o %i');
  const before = await everything();
  await site.run('backup');

  await asKim('node001', 'rm 논문');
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
  setMounts(siteMount(site, 'squashed', {root_squash: true}));
  site.edit((file) => file.setIn(['storage', 'homes'], '/squashed/home'));
  expect((await site.attempt('start --phase 1')).stdout).toMatch(/create \.hpcha/);
  await onFileServer(site, 'install -d -o nobody squashed/.hpcha');
  expect((await site.attempt('start --phase 1')).stdout).toMatch(/Cannot create \/squashed\/home\/kim/);
  await onFileServer(site, 'install -d squashed/home; install -d -m 700 -o 2001 -g 2001 squashed/home/kim');
  await site.run('setup');
  await expectFullPortalTest('test --test web --web-user kim');
  await site.calm();
});

it("keeps the site's files and mounts when the cluster is purged, as its dry run says", async () => {
  await site.on('server1', 'scancel --user kim; echo kept >/site/file');
  const dryRun = await site.run('uninstall --purge --dry-run');
  expect(dryRun).toMatch(/kept +storage\.mounts/);
  expect(dryRun).toMatch(/server1 +purge the packages of slurm/);
  await site.run('uninstall --purge');
  const left = 'cat /site/file; ls /var/lib/mysql /etc/slurm /usr/sbin/slurmctld /usr/sbin/slurmd 2>/dev/null; true';
  for (const host of hosts) expect(await site.on(host, left)).toBe('kept');
});
