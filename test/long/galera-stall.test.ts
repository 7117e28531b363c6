// A Galera server can be Synced and apply nothing. One cause is mariadb-upgrade after an SST, which deadlocks with the
// schema changes of a starting slurmdbd.

import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {act} from '../lab/support/acts.ts';
import {cli, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;
const patience = {timeout: 60_000, interval: 500};
const sql = (host: string, text: string) => on(lab, host, `timeout 20 mariadb -NBe "${text}"`);
const statusOf = async (host: string, name: string) =>
  Number((await sql(host, `SHOW GLOBAL STATUS LIKE '${name}'`)).split('\t')[1]);

beforeAll(async () => {
  ({lab} = await deployedLab());
  await sql('server1', 'CREATE OR REPLACE DATABASE stall; CREATE TABLE stall.t (id INT PRIMARY KEY)');
});

afterAll(async () => {
  await sql('server1', 'DROP DATABASE stall');
  await untilCalm(lab.config, 240_000);
});

async function inBackground(host: string, unit: string, command: string) {
  await on(lab, host, `systemd-run --collect --unit ${unit} ${command}`);
  onTestFinished(async () => {
    await on(lab, host, `systemctl stop ${unit} || ! systemctl is-active ${unit}`);
  });
}

/** Returns the number of tables that were altered until the package's start script had ended. */
async function restartServer3(whileStopped: string) {
  await on(lab, 'server3', `systemctl stop mariadb && cd /var/lib/mysql && ${whileStopped}`);
  await on(lab, 'server3', 'systemctl start --no-block mariadb');
  await expect
    .poll(() => on(lab, 'server3', 'systemctl show --value -p ActiveState mariadb'), {...patience, timeout: 180_000})
    .toBe('active');
  await expect.poll(() => on(lab, 'server3', 'ps -e -o comm='), patience).not.toContain('debian-start');
  return statusOf('server3', 'Com_alter_table');
}

it.each([
  ['has lost its seqno', 'rm grastate.dat'],
  ['has an empty data directory', 'find . -mindepth 1 -delete'],
])('a server that %s joins while procedures are being replaced, and applies changes', async (_, damage) => {
  const replace = 'DROP PROCEDURE IF EXISTS p; CREATE PROCEDURE p() SELECT 1;'.repeat(10);
  await inBackground('server3', 'ddl', `sh -c 'while :; do mariadb stall -e "${replace}" || sleep 0.2; done'`);
  expect(await restartServer3(damage)).toBeLessThan(10);
  const seqno = await statusOf('server1', 'wsrep_last_committed');
  await expect.poll(() => statusOf('server3', 'wsrep_last_committed'), patience).toBeGreaterThan(seqno);
});

it('the system tables of a donor with an older version are still upgraded', async () => {
  const olderDonor = `rm *_upgrade_info && sed -i 's/^server_version = [0-9.]*/server_version = 10.4.30/' *backup_info`;
  expect(await restartServer3(olderDonor)).toBeGreaterThan(10);
});

/** Galera cannot abort a session that is outside replication, so the applier waits for its lock. */
async function stall(host: string) {
  await untilCalm(lab.config, 240_000);
  const lock = 'SET wsrep_on = OFF; LOCK TABLES stall.t WRITE; DO SLEEP(900)';
  await inBackground(host, 'lock-holder', `mariadb -e '${lock}'`);
  await expect.poll(() => sql(host, 'SHOW PROCESSLIST'), patience).toContain('User sleep');
  await sql('server2', 'INSERT INTO stall.t VALUES (UNIX_TIMESTAMP())');
}

it('a server that is stuck at a single change is reported, and makes no backup of its old data', async () => {
  await stall('server3');
  const {stdout} = await cli(['status', '--config', lab.config]);
  expect(stdout).toMatch(/^mariadb .*Synced .*Synced .* stalled /m);
  expect(stdout).toMatch(/warning +server3 .*GaleraNotApplying/);
  await expect(on(lab, 'server3', '/usr/local/lib/hpcha/backup take')).rejects.toThrow(
    'does not catch up with the others',
  );
});

it('no server is stopped while the cluster would then depend on a stuck one', async () => {
  await stall('server1');
  for (const command of ['restart-galera', 'stop', 'maintenance on server2']) {
    const {stdout, stderr} = await act(lab.config, (await lab.state()).name, ...command.split(' '));
    expect(stdout + stderr).toContain('MariaDB on server1 is behind the other servers');
    expect(await statusOf('server2', 'wsrep_cluster_size')).toBe(3);
  }
  expect((await cli(['can-stop', 'server2', '--config', lab.config])).exitCode).toBe(2);
  expect((await cli(['can-stop', 'server1', '--config', lab.config])).exitCode).toBe(1);
});

it('a stuck server is not told to stop, because its shutdown would hang', async () => {
  await stall('server3');
  for (const command of ['stop --service mariadb', 'maintenance on server3', 'power off --all']) {
    const {stdout, stderr} = await act(lab.config, (await lab.state()).name, ...command.split(' '));
    expect(stdout + stderr).toContain('MariaDB on server3 applies no changes, so its shutdown may hang');
    expect(await statusOf('server3', 'wsrep_cluster_size')).toBe(3);
  }
  expect(await cli(['can-stop', 'server3', '--config', lab.config])).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('its shutdown may hang'),
  });
});

it('phase 2 postpones the restart of a stuck server until it has caught up', async () => {
  const runPhase = async () => act(lab.config, (await lab.state()).name, 'start', '--phase', '2');
  const processId = () => on(lab, 'server3', 'systemctl show --value -p MainPID mariadb');
  await stall('server3');
  const stuckProcess = await processId();
  await on(lab, 'server3', 'mkdir -p /var/lib/hpcha/pending && touch /var/lib/hpcha/pending/mariadb');

  const {stdout, stderr} = await runPhase();
  expect(stdout + stderr).toContain('server3 has applied the changes up to seqno');
  expect(await processId()).toBe(stuckProcess);

  const session = await sql('server3', "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'");
  await sql('server3', `KILL ${session.trim()}`);
  expect(await runPhase()).toMatchObject({exitCode: 0});
  expect(await processId()).not.toBe(stuckProcess);
});
