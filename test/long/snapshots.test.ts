// restic snapshots under the conditions of a real repository: locks of dead and living processes, and missing parts.

import {readFileSync, rmSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {parseDocument} from 'yaml';
import type {Lab} from '../../src/lab/handle.ts';
import {act, acted} from '../lab/support/acts.ts';
import {statusOf} from '../lab/support/cli.ts';
import {createDemandingData, describeDemandingData, dropDemandingData} from '../lab/support/demanding-data.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';
import {controllers} from '../lab/support/slurm-lease.ts';

const archive = '/usr/local/lib/hpcha/archive';
const file = '/mnt/glusterfs/snapshot-test/논문.txt';
let lab: Lab;
let config: string;
let cluster: string;

const run = async (...words: readonly string[]) => (await acted(config, cluster, ...words)).stdout;
const findings = async () => (await statusOf(config)).status.findings.map(({code}) => code);

/** Takes a snapshot on server1 with other mounts, which only that process sees. Returns its errors and its ID. */
async function takePartial(changeMounts: string) {
  const take = `unshare -m sh -c '${changeMounts} && ${archive} take'`;
  const {exitCode, stderr} = await lab.ssh('server1', take, {timeoutMs: 300_000});
  return {id: await newPartialSnapshot(exitCode, stderr), stderr};
}

const partialSnapshots = new Set<string>();

async function newPartialSnapshot(exitCode: number, output: string) {
  const newest = (await on(lab, 'server1', `${archive} list`)).split('\n').at(-1);
  expect([exitCode, newest, partialSnapshots.has(newest)], output).toEqual([
    1,
    expect.stringMatching(/partial$/),
    false,
  ]);
  partialSnapshots.add(newest);
  return newest.slice(0, 8);
}

beforeAll(async () => {
  const deployed = await deployedLab();
  ({lab} = deployed);
  ({cluster} = deployed.status);
  const key = await on(
    lab,
    'node001',
    'rm -rf /srv/restic; cd .ssh; [ -f store ] || { ssh-keygen -qN "" -t ed25519 -f store; cat store.pub >>authorized_keys; }; cat store',
  );
  for (const host of controllers)
    await on(lab, host, 'cd .ssh; umask 077; cat >id_ed25519; ssh-keyscan node001 >>known_hosts', `${key}\n`);
  const document = parseDocument(readFileSync(lab.config, 'utf8'));
  document.set('backup', {repository: 'sftp:root@node001:/srv/restic', password: 'kept in the safe'});
  config = lab.config.replace(/\.yaml$/, '-snapshots.yaml');
  writeFileSync(config, String(document), {mode: 0o600});
  await run('start', '--phase', '2');
  await on(lab, 'server1', `mkdir -p /mnt/glusterfs/snapshot-test; echo thesis >${file}`);
});

afterAll(async () => {
  for (const host of controllers)
    await on(lab, host, 'systemctl disable --now hpcha-archive.timer; rm .ssh/id_ed25519');
  await on(lab, 'server1', 'rm -r /mnt/glusterfs/snapshot-test');
  await dropDemandingData(lab);
  rmSync(config);
});

it('the scheduled run takes a snapshot and verifies it', async () => {
  const owner = (await statusOf(config)).status.vip.owners[0];
  await on(lab, owner, 'rm -f /var/lib/hpcha/backups/.*.restore.*; systemctl start hpcha-archive hpcha-backup');
  const results = await on(lab, owner, 'ls -A /var/lib/hpcha/backups');
  for (const result of ['snapshot.content.ok', 'snapshot.restore.ok', 'dump.restore.ok'])
    expect(results).toContain(result);
});

it('another controller does not read unchanged files again, and waits for a lock that a reader holds', async () => {
  // This holds a shared lock for 25 s, which lets a backup run but not its tagging.
  await on(lab, 'server2', `systemd-run --quiet sh -c 'sleep 25 | ${archive} restic backup --stdin --host other'`);
  const output = await on(lab, 'server3', `${archive} take`);
  expect(output).toMatch(/Files: .* [1-9]\d* unmodified/);
  expect((await on(lab, 'server3', `${archive} list`)).split('\n')).toHaveLength(2);
});

it('a snapshot without Slurm’s state is saved and reported, but is not the latest one', async () => {
  const tool = '/usr/local/lib/hpcha/hpcha-tui';
  const {id, stderr} = await takePartial(`mount --bind /bin/false ${tool}`);
  expect(stderr).toContain("missing: Slurm's state");
  const whole = (await on(lab, 'server1', `${archive} list`)).split('\n').at(-2);
  expect(await findings()).toContain('BackupIncomplete');
  expect(await on(lab, 'server1', `${archive} fetch latest`)).toBe(whole);
  await on(lab, 'server1', `${archive} fetch ${id}`);
  expect((await lab.ssh('server1', `${archive} slurm`)).stderr).toContain("lacks Slurm's state");
});

it('a file that cannot be read is named, and the other files can be restored', async () => {
  const damaged = '/mnt/glusterfs/snapshot-test/damaged';
  await on(lab, 'server1', `touch ${damaged}; echo second draft >${file}`);
  // Reading the start of a process's memory gives the same error as a file in split-brain.
  const {id, stderr} = await takePartial(`mount --bind /proc/$$/mem ${damaged}`);
  expect(stderr).toMatch(/damaged: input\/output error/);
  await on(lab, 'server1', `rm ${file}`);
  await run('restore', '--path', file, '--from', id);
  expect(await on(lab, 'server3', `cat ${file}`)).toBe('second draft');
});

it('without the volume and the database server, the rest is saved and a recovery can use it', async () => {
  const {id, stderr} = await takePartial('umount -l /mnt/glusterfs && mount --bind /dev/null /run/mysqld/mysqld.sock');
  expect(stderr).toMatch(/missing: all databases: .*connect.*missing: \/mnt\/glusterfs/s);
  await on(lab, 'server1', `${archive} fetch ${id}`);
  expect(await on(lab, 'server1', `${archive} files`)).toContain('lacks /mnt/glusterfs, which therefore starts empty');
  expect(await on(lab, 'server1', 'ls /var/backups/hpcha/server1/fetched')).toMatch(/\.rdb\n.*slurm-state/s);
  const refused = await act(config, cluster, 'restore', '--service', 'mariadb', '--from', id);
  expect([refused.exitCode, refused.stdout + refused.stderr]).toEqual([1, expect.stringContaining('has no databases')]);
});

it('while no database is Synced, files are still saved, listed and restored', async () => {
  const desync = (value) =>
    Promise.all(controllers.map((host) => on(lab, host, `mariadb -e 'SET GLOBAL wsrep_desync = ${value}'`)));
  onTestFinished(() => desync('OFF').then(() => undefined));
  await desync('ON');
  await on(lab, 'server1', `echo thesis >${file}`);
  const {exitCode, stdout, stderr} = await act(config, cluster, 'backup');
  const id = await newPartialSnapshot(exitCode, stdout + stderr);
  expect(stdout + stderr).toContain('not Synced');
  expect(await run('backup', 'list')).toContain(id);
  await on(lab, 'server1', `rm ${file}`);
  await run('restore', '--path', file, '--from', id);
  expect(await on(lab, 'server3', `cat ${file}`)).toBe('thesis');
});

it('files, Redis and the demanding database are restored while a dead process holds an exclusive lock', async () => {
  await createDemandingData(lab);
  const before = await describeDemandingData(lab, 'server1');
  expect(await run('backup')).toMatch(/processed \d+ files/);
  expect(await run('backup', 'verify')).toContain('restic check --read-data found no errors');
  expect(await findings()).not.toContain('BackupIncomplete');
  await on(lab, 'server1', `echo spoilt >${file}`);
  await dropDemandingData(lab);
  // The check is slowed down, so that it cannot finish before it is killed.
  const killWithLock = `${archive} restic check --read-data --limit-download 50 >/dev/null 2>&1 &
    until ssh node001 'ls /srv/restic/locks | grep -qx "[0-9a-f]*"'; do sleep 0.1; done; kill -KILL $(pgrep -P $!)`;
  await on(lab, 'server2', killWithLock);
  expect((await lab.ssh('server1', `${archive} restic snapshots`)).stderr).toContain('already locked');

  await run('restore', '--path', file);
  await run('restore', '--service', 'redis');
  await on(lab, 'server1', `${archive} fetch latest && /usr/local/lib/hpcha/backup restore-with-accounts fetched`);
  expect(await on(lab, 'server3', `cat ${file}`)).toBe('thesis');
  expect(await describeDemandingData(lab, 'server3')).toEqual(before);
});

it('Redis can be switched to a controller that the sentinels also list with port 0 after a snapshot', async () => {
  const {master} = (await statusOf(config)).status.services['redis'].facts;
  const target = controllers.find((host) => host !== master);
  const redis = 'REDISCLI_AUTH=$(cat /etc/hpcha/archive/redis) redis-cli';
  const {address} = (await lab.state()).machines.find(({name}) => name === target);
  // A sentinel polls the master every 10 s, so it does not see every dump.
  const dumpAndList = `${redis} -h ${master} --rdb /dev/null >/dev/null 2>&1; ${redis} -p 26379 sentinel replicas hpcha`;
  await expect.poll(() => on(lab, target, dumpAndList), {timeout: 120_000}).toContain(`${address}:0`);
  await acted(config, target, 'switch-redis', '--to', target);
  expect((await statusOf(config)).status.services['redis'].facts['master']).toBe(target);
});
