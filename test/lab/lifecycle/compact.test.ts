// The riskiest operations in one short sequence. It deletes the controllers of the shared lab.

import {readFileSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {beforeAll, expect, it} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {acted} from '../support/acts.ts';
import {cli, untilCalm} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {on} from '../support/run-on.ts';
import {controllers} from '../support/slurm-lease.ts';

let lab: Lab;
let config: string;
let store: string;
let before: readonly string[];

const run = (words: string) => acted(config, lab.name, ...words.split(' '));
const data = (host: string) =>
  Promise.all(
    [
      "mariadb -Ne 'SET wsrep_sync_wait = 1; SELECT * FROM kept.rows'",
      'cat /mnt/glusterfs/kept',
      'squeue -h -n kept -o %i',
    ].map((command) => on(lab, host, command)),
  );

/** The lab gives a host without a disk a new one. */
async function reinstall(hosts: readonly string[]) {
  await lab.poweroff(hosts);
  for (const host of hosts) rmSync(join(lab.paths.machines, host, 'disk.img'));
  for (const host of hosts) await lab.poweron(host);
  await trustStore(hosts);
}

/** The restic repository is on the compute node, which survives. */
async function trustStore(hosts: readonly string[]) {
  const create = 'ssh-keygen -qN "" -t ed25519 -f store; cat store.pub >>authorized_keys';
  const key = await on(lab, 'node001', `cd .ssh; [ -f store ] || { ${create}; }; cat store`);
  for (const host of hosts)
    await on(lab, host, `cd .ssh; umask 077; cat >id_ed25519; ssh-keyscan ${store} >known_hosts`, `${key}\n`);
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  store = (await lab.state()).machines.find(({name}) => name === 'node001').address;
  config = join(lab.paths.dir, 'lifecycle.yaml');
  const backup = `backup: {repository: 'sftp:root@${store}:/srv/restic', password: kept in the safe}`;
  writeFileSync(config, `${readFileSync(lab.config, 'utf8')}\n${backup}\n`, {mode: 0o600});
  await trustStore(controllers);
  await on(
    lab,
    'server1',
    `mariadb -e "CREATE DATABASE kept; CREATE TABLE kept.rows (id INT PRIMARY KEY); INSERT INTO kept.rows VALUES (7)"
    echo file >/mnt/glusterfs/kept; sbatch -H -J kept -D /tmp --wrap 'echo ran >/tmp/kept'`,
  );
  before = await data('server1');
  expect(before).toEqual(['7', 'file', expect.stringMatching(/^\d+$/)]);
});

it('Galera recovers without an operator after all its servers have crashed', async () => {
  await Promise.all(controllers.map((host) => on(lab, host, 'systemctl kill --signal=KILL mariadb')));
  await expect.poll(() => data('server2'), {timeout: 300_000, interval: 3000}).toEqual(before);
  await untilCalm(config, 240_000);
});

it('node replace gives a reinstalled controller all data', async () => {
  await reinstall(['server3']);
  await expect
    .poll(async () => (await run('node replace server3 --dry-run')).exitCode, {timeout: 90_000, interval: 3000})
    .toBe(0);
  await run('node replace server3');
  expect(await data('server3')).toEqual(before);
});

it('backup list shows a new snapshot, and the plan of a restore names it by ID and time', async () => {
  await run('backup');
  const {stdout} = await cli(['backup', 'list', '--config', config]);
  expect(stdout).toMatch(/^ {2}snapshot +time +content\n {2}[0-9a-f]{8} {2}\S+ \S+ {2}whole\n?$/);
  const [id, day, time] = stdout.split('\n')[1].trim().split(/ +/);
  await on(lab, 'server1', 'mariadb -e "DELETE FROM kept.rows"');
  const restored = await run('restore --database kept --from latest');
  expect(restored.stdout + restored.stderr).toContain(`written to kept after snapshot ${id} of ${day} ${time}.`);
  expect(await data('server2')).toEqual(before);
});

it('upgrade --dry-run lists the packages of all hosts before the steps', async () => {
  await untilCalm(config, 240_000);
  const {stdout} = await run('upgrade --dry-run');
  const [packages] = stdout.split('this run');
  expect(packages).toMatch(/^packages to upgrade.*server.*$/s);
  expect(packages).toContain('node001');
  expect(packages).not.toContain('could not be checked');
});

it('restore --all brings the data back after all controllers were lost', async () => {
  const [id] = (await on(lab, 'server1', '/usr/local/lib/hpcha/archive list | tail -n 1')).split(' ');
  await reinstall(controllers);
  await run(`restore --all --from ${id}`);
  expect(await data('server1')).toEqual(before);
  await on(lab, 'node001', `scontrol release ${before[2]}`);
  const output = async () => (await lab.ssh('node001', 'cat /tmp/kept /mnt/glusterfs/kept')).stdout;
  await expect.poll(output, {timeout: 90_000}).toMatch(/^ran\nfile/);
});
