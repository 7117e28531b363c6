// `stop` leaves no service running, and all data is there after `start`.

import {beforeAll, expect, it} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {acted} from '../support/acts.ts';
import {type Status, untilGreen} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';

const hosts = ['server1', 'server2', 'server3'] as const;
const daemons = 'mariadbd|glusterd|glusterfsd|glusterfs|redis-server|slurmctld|slurmdbd|keepalived|nginx';
let lab: Lab;
let status: Status;

beforeAll(async () => {
  ({lab, status} = await deployedLab());
});

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 60_000});
  expect(exitCode, `${host}: ${command}\n${stdout}\n${stderr}`).toBe(0);
  return stdout.trim();
}

const done = async (...words: readonly string[]) => (await acted(lab.config, status.cluster, ...words)).stdout;

it('stop leaves no daemon running, records the last database node, and makes the mount point unwritable', async () => {
  await on(
    'server1',
    'mariadb -e "CREATE OR REPLACE TABLE auth_db.kept (id INT PRIMARY KEY); INSERT INTO auth_db.kept VALUES (42)"',
  );
  await on('server1', 'echo kept > /mnt/glusterfs/kept');
  await done('stop');
  for (const host of hosts) {
    expect(await on(host, 'cat /var/lib/hpcha/galera-last-out')).toBe('server1');
    expect(await on(host, `pgrep -l -x '${daemons}' || echo none`)).toBe('none');
    expect(await on(host, 'touch /mnt/glusterfs/x 2>/dev/null || echo refused')).toBe('refused');
  }
  expect(await on('server1', 'grep safe_to_bootstrap /var/lib/mysql/grastate.dat')).toBe('safe_to_bootstrap: 1');
  expect(await done('stop')).toMatch(/\b0 changed,/);
});

it('start bootstraps from the node that stopped last and keeps all data', async () => {
  expect(await done('start')).toMatch(/server1\s+bootstrap from the node that stopped last/);
  const row = 'SET SESSION wsrep_sync_wait=7; SELECT id FROM auth_db.kept; DROP TABLE auth_db.kept';
  expect(await on('server2', `mariadb -NBe "${row}"`)).toBe('42');
  expect(await on('server3', 'cat /mnt/glusterfs/kept && rm /mnt/glusterfs/kept')).toBe('kept');
  await untilGreen(lab.config, 120_000);
});
