// After a power failure or a full disk, files are whole on every host and equal on all bricks.

import {afterAll, beforeAll, expect, it, onTestFinished, vi} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {untilGreen} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';

const controllers = ['server1', 'server2', 'server3'] as const;
const hosts = [...controllers, 'node001'] as const;
const brickRoot = '/data/gluster/data_volume/brick';
const [mounted, onBrick] = ['/mnt/glusterfs/unsynced', `${brickRoot}/unsynced`];
const state = '/var/lib/hpcha/gluster-repair';
const eventually = {timeout: 150_000, interval: 1_000};
let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
});

afterAll(async () => {
  await on('server1', `rm -rf ${mounted} /mnt/glusterfs/.hpcha/kept ${state}/content-*`);
  // Galera votes out a server that could not write to its full disk.
  const isVotedOut = `mariadb -Ne "SHOW STATUS LIKE 'wsrep_local_state_comment'" | grep -q Inconsistent`;
  for (const host of controllers) await on(host, `if ${isVotedOut}; then systemctl restart --no-block mariadb; fi`);
  await untilGreen(lab.config, 300_000);
}, 360_000);

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command);
  expect(exitCode, `${host}: ${command}\n${stdout}\n${stderr}`).toBe(0);
  return stdout.trim();
}

/** The command fails while another one holds the pool's lock. */
async function selfHeal(value: 'on' | 'off'): Promise<void> {
  const command = `gluster volume set data_volume cluster.self-heal-daemon ${value}`;
  await vi.waitFor(() => on('server1', command), eventually);
}

/** tar takes each size from the directory listing, as backups do. */
const digest = (host: string, directory: string): Promise<string> =>
  on(host, `cd ${directory} && ls -l >/dev/null && tar --sort=name -cf - . | tar -xOf - | sha256sum`);
const digests = (where: readonly string[], directory: string) =>
  Promise.all(where.map((host) => digest(host, directory)));

const fill = (name: string, redirect: '>' | '>>'): string => `head -c 100000 /dev/urandom ${redirect} ${name}`;

async function writeWithoutSync(): Promise<void> {
  const older = ['log', 'holed', 'dropped'].map((name) => fill(name, '>')).join('; ');
  await on('node001', `rm -rf ${mounted}; mkdir ${mounted} && cd ${mounted} && ${older}; sync log holed dropped`);
  await on('node001', `cd ${mounted}; for i in $(seq 20); do ${fill('new$i', '>')}; done; ${fill('log', '>>')}`);
  const dirty = `ls ${brickRoot}/.glusterfs/indices/dirty | grep -vc '^dirty-' || true`;
  await expect.poll(() => on('server2', dirty), eventually).toBe('0');
}

/** The kernel may write the data out just in time, so some damage is also made directly. */
const damage = (host: string, commands: string): Promise<string> =>
  on(host, `cd ${onBrick} && ${commands} && sync holed .`);

const dropFile = `rm "$(find ${brickRoot}/.glusterfs -samefile dropped)" dropped`;

async function untilAllBricksServe(host: string): Promise<void> {
  const connected = 'cat /mnt/glusterfs/.meta/graphs/active/*-client-*/private | grep -c "^connected = 1"';
  await expect.poll(async () => (await lab.ssh(host, connected)).stdout.trim(), eventually).toBe('3');
}

async function untilSettled(): Promise<void> {
  const isSettled = async (host: string) => (await lab.ssh(host, `test ! -e ${state}/unsettled`)).exitCode === 0;
  await expect.poll(() => Promise.all(controllers.map(isSettled)), eventually).toEqual([true, true, true]);
}

it('after one controller loses power, no host reads a damaged copy and the brick is repaired', async () => {
  await writeWithoutSync();
  // Otherwise a quick heal would hide whether hosts can read the damaged copies.
  onTestFinished(() => selfHeal('on'));
  await selfHeal('off');
  // A short copy with a later write beyond its end has the right size and a hole.
  await damage('server2', `truncate -s 5000 holed log && truncate -s 100000 holed && ${dropFile}`);
  await lab.poweroff('server2');
  await lab.poweron('server2');
  await untilAllBricksServe('server2');
  await on('node001', `cd ${mounted} && ${fill('log', '>>')}`);
  const whole = await digest('server1', onBrick);
  expect(await digests(hosts, mounted)).toEqual(hosts.map(() => whole));
  expect(await digest('server2', onBrick)).not.toBe(whole);
  await selfHeal('on');
  await expect.poll(() => digest('server2', onBrick), eventually).toBe(whole);
  await untilSettled();
}, 400_000);

it('after all controllers lose power, every host reads the same content and synced data are intact', async () => {
  await writeWithoutSync();
  const synced = await on('server1', `sha256sum < ${onBrick}/holed`);
  await damage('server1', 'truncate -s 5000 holed && truncate -s 100000 holed');
  await lab.poweroff(controllers);
  for (const host of controllers) await lab.poweron(host);
  for (const host of hosts) await untilAllBricksServe(host);
  await untilSettled();
  await expect.poll(async () => new Set(await digests(controllers, onBrick)).size, eventually).toBe(1);
  expect(new Set(await digests(hosts, mounted)).size).toBe(1);
  expect(await on('server1', `sha256sum < ${mounted}/holed`)).toBe(synced);
}, 600_000);

it('repairs the bricks after an append has reached only the one whose disk was not full', async () => {
  const withoutSpace = ['server1', 'server2'];
  // Other services free blocks all the time, so the filling continues.
  const keepFull = `mkdir /var/fill && cd /var/fill && for size in 256M 16M 1M 64K 4K; do
    while fallocate -l $size $size-$((count += 1)) 2>/dev/null; do :; done; done
    systemd-run -q --collect -u test-fill perl -e 'open F, ">>/var/fill/256M-1"; syswrite F, "x" x 4096 or select undef, undef, undef, 0.002 while 1'`;
  const free = 'systemctl stop test-fill; rm -rf /var/fill';
  const freeDisks = async () => void (await Promise.all(withoutSpace.map((host) => on(host, free))));
  await on(
    'node001',
    `rm -rf ${mounted}; mkdir ${mounted} && yes | head -c 4096 >${mounted}/log && sync ${mounted}/log`,
  );
  onTestFinished(freeDisks);
  await Promise.all(withoutSpace.map((host) => on(host, keepFull)));
  await on('node001', `! echo refused >>${mounted}/log`);
  // Self-heal extends the short copies, fails to fill them, and reports success.
  const sizeAfterHeal = async () => {
    await lab.ssh('server3', 'gluster volume heal data_volume');
    return on('server1', `stat -c %s ${onBrick}/log`);
  };
  await expect.poll(sizeAfterHeal, eventually).toBe('4104');
  expect(new Set(await digests(controllers, onBrick)).size).toBe(2);
  const whole = await digest('server3', onBrick);
  // The free space is read every 2 s, and the heal that was forced here can be faster.
  await vi.waitFor(() => on('server1', `test -e ${state}/full`), eventually);
  await freeDisks();
  await expect.poll(() => digests(controllers, onBrick), eventually).toEqual(controllers.map(() => whole));
  await expect.poll(() => digests(hosts, mounted), eventually).toEqual(hosts.map(() => whole));
  await untilSettled();
}, 400_000);

it('while the copies of a file differ, every host reads the same one', async () => {
  await writeWithoutSync();
  for (const host of controllers) await damage(host, `printf ${host} | dd of=holed conv=notrunc status=none`);
  const read = (host: string) => on(host, `dd if=${mounted}/holed iflag=nocache count=0; head -c 7 ${mounted}/holed`);
  expect([...new Set(await Promise.all(hosts.map(read)))]).toEqual([expect.stringMatching(/^server\d$/)]);
});

it('the weekly comparison repairs a changed byte and a lost file, and reports them', async () => {
  await writeWithoutSync();
  const whole = await digest('server1', onBrick);
  await damage('server3', `printf damaged | dd of=holed bs=1 seek=777 conv=notrunc status=none && ${dropFile}`);
  await on('server1', 'systemctl start --wait hpcha-gluster-compare.service');
  await expect.poll(() => digest('server3', onBrick), eventually).toBe(whole);
  // Any lookup restores the lost name, and the repair service may come first after the earlier power failures.
  await expect
    .poll(() => on('server1', 'cat /run/hpcha/checks/gluster-repair'), eventually)
    .toMatch(/^repaired=[12]$/m);
  expect(await on('server1', 'grep -rl damaged /mnt/glusterfs/.hpcha/kept')).toMatch(/server3-.*\/unsynced\/holed$/);
}, 400_000);
