// Two controllers keep Slurm's state in a shared directory, which is moved to the site's file server and back.

import {readFileSync} from 'node:fs';
import {afterAll, beforeAll, expect, it, onTestFinished, vi} from 'vitest';
import {parse} from 'yaml';
import {cli, statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {
  fileServer,
  offerFileSystem,
  onFileServer,
  siteMount,
  startFileServer,
  withoutGluster,
} from './support/file-server.ts';

/** The cluster has only two voters, and its portal is not deployed. */
const expectedProblems = ['NoTolerance', 'RedisSentinelLayout', 'RedisUnboundedLoss', 'RestartPending'];

/** Slurm saves every 5 s, so the test job that a move has just cancelled may return after a power failure. */
const listJobs = "squeue -h -S i -o '%i %j %T' | grep -v -e hpcha-takeover -e hpcha-probe";

let site: OwnLab;
let before: string;

const setState = (path: string) => site.edit((file) => file.setIn(['storage', 'slurm_state'], path));
const queue = (host = 'node001') => site.on(host, listJobs);
const stateLocation = () => site.on('node001', "scontrol show config | awk '/^StateSaveLocation/ {print $3}'");
const soon = {timeout: 180_000, interval: 2000};

beforeAll(async () => {
  site = await ownLab('site-state', '--controllers', '2', '--compute', '2', '--traits', 'quick');
  if (site.isNew) {
    await offerFileSystem(site, ['server1', 'server2', 'node001', fileServer]);
    await startFileServer(site);
    site.edit((file) => {
      withoutGluster(file, 2);
      const mounts = [siteMount(site, 'site'), siteMount(site, 'other', {hosts: 'controllers'})];
      file.set('storage', file.createNode({mounts, slurm_state: '/site/slurm/state'}));
    });
    await site.run('start --end-phase 5');
    const submit = 'sbatch -Q -o /dev/null -D /tmp --mem 10';
    await site.on(
      'node001',
      `${submit} -J running --wrap 'sleep 3000'; seq 50 | xargs -I {} ${submit} -H -J held{} --wrap true`,
    );
  }
  await vi.waitFor(async () => expect(await queue()).toContain('running RUNNING'), soon);
  await site.calm(...expectedProblems);
  before = await queue();
});

afterAll(() => site.end());

it("finds nothing wrong with a state on the site's file system", async () => {
  const {findings} = (await statusOf(site.config)).status;
  expect(findings.filter(({code}) => /^SlurmState|^SlurmMount|^SiteMount/.test(code)).map(({code}) => code)).toEqual([
    'SiteMountNotRedundant',
  ]);
});

it('refuses a file system on which a rename is seen too late', async () => {
  const options = 'mfsentrycacheto=20,mfsattrcacheto=20';
  site.edit((file) => {
    file.addIn(['storage', 'mounts'], {...siteMount(site, 'other', {options, hosts: 'controllers'}), path: '/cached'});
  });
  onTestFinished(() => site.edit((file) => file.deleteIn(['storage', 'mounts', 2])));
  setState('/cached/state');
  expect((await site.attempt('move-slurm-state')).stdout).toMatch(/still shows the old file/);
  expect(await stateLocation()).toBe('/site/slurm/state');
});

it('starts Slurm from the old directory again if the copy fails', async () => {
  setState('/other/full/state');
  expect((await site.attempt('start --phase 4')).stderr).toContain('move-slurm-state');
  await onFileServer(site, 'mkdir -p other/full; mfssetquota -I 10 other/full');
  expect((await site.attempt('move-slurm-state')).stdout).toMatch(/quota exceeded/i);
  expect([await stateLocation(), await queue()]).toEqual(['/site/slurm/state', before]);
});

it.each(['/other/slurm/state', '/site/slurm/state'])('moves the state to %s while a job runs', async (path) => {
  setState(path);
  await site.run('move-slurm-state');
  expect([await stateLocation(), await queue()]).toEqual([path, before]);
  await site.calm(...expectedProblems);
});

// This needs the copy of the accounting data that slurmctld has saved by now (docs/slurm-failover.md#two-controllers).
it('keeps the queue in a takeover from the primary controller, which has lost power', async () => {
  expect(await onFileServer(site, 'ls site/slurm/state')).toContain('assoc_mgr_state');
  await site.lab.poweroff('server1');
  const codes = async () => (await statusOf(site.config)).status.findings.map(({code}) => code);
  await expect.poll(codes, soon).toContain('SlurmTakeoverNeeded');
  await site.run('takeover-slurm --override SlurmPeerUnseen:server1');
  await expect.poll(async () => (await site.lab.ssh('node001', listJobs)).stdout.trim(), soon).toBe(before);
  await site.lab.poweron('server1');
  await site.calm(...expectedProblems);
  expect(await queue()).toBe(before);
});

it('opens the service ports to the file server only when it is trusted', async () => {
  const connect = async (port: number) =>
    (await site.lab.ssh(fileServer, `timeout 3 bash -c ': </dev/tcp/${site.net}.101/${port}'`)).exitCode;
  expect(await connect(6817)).toBe(124);
  site.edit((file) => file.setIn(['network', 'trusted'], [`${site.net}.200/30`]));
  await site.run('start --phase 0');
  expect(await connect(6817)).toBe(0);
});

it('discovers the cluster, and writes a file with which status works', async () => {
  const file = `${site.lab.paths.dir}/found.yaml`;
  const {identity_file, known_hosts} = parse(readFileSync(site.config, 'utf8')).ssh;
  const login = [`root@${site.net}.101`, '--identity', identity_file, '--known-hosts', known_hosts];
  const found = await cli(['discover', ...login, '--output', file, '--force']);
  expect(found.exitCode, found.stdout + found.stderr).toBe(0);
  expect(parse(readFileSync(file, 'utf8')).storage).toEqual({
    mounts: [{path: '/site', hosts: 'controllers'}],
    slurm_state: '/site/slurm/state',
  });
  const {findings} = (await statusOf(file)).status;
  expect(findings.filter(({level}) => level === 'critical')).toEqual([]);
});
