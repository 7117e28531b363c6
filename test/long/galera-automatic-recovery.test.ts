// The controllers recover Galera without an operator, lose no acknowledged row, and leave alone what an operator has stopped.

import {setTimeout as pause} from 'node:timers/promises';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {cli, statusOf} from '../lab/support/cli.ts';
import {nodes} from '../lab/support/galera-cases.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let own: OwnLab;
/** Kept on this side, where no power failure can lose it. */
const acknowledged: string[] = [];

const patience = {timeout: 600_000, interval: 2000};
const recoveryLog = 'journalctl --boot --unit hpcha-galera-recovery --output cat';

beforeAll(async () => {
  own = await ownLab('hpchagalera', '--compute', '0', '--traits', 'quick');
  own.edit((document) => {
    for (const index of nodes.keys()) {
      for (const service of ['glusterfs', 'slurm', 'web'])
        document.setIn(['nodes', 'controllers', index, 'services', service], false);
    }
  });
  await own.run('setup');
  await own.on(
    'server1',
    'mariadb -e "CREATE DATABASE IF NOT EXISTS shop; CREATE TABLE IF NOT EXISTS shop.sold (id BIGINT PRIMARY KEY)"',
  );
});

afterAll(() => own.end());

/** The output of a command; empty while the host cannot be reached. */
async function outputOf(host: string, command: string): Promise<string> {
  return (await own.lab.ssh(host, command, {timeoutMs: 30_000})).stdout.trim();
}

function onAll(command: string): Promise<readonly string[]> {
  return Promise.all(nodes.map((host) => outputOf(host, command)));
}

/** Writes a row, if the database on that host accepts one. */
async function write(host: string): Promise<void> {
  const id = String(Date.now());
  const output = await outputOf(host, `timeout 8 mariadb -e 'INSERT INTO shop.sold VALUES (${id})' && echo ok`);
  if (output === 'ok') acknowledged.push(id);
}

async function expectSynced(what: string, hosts: readonly string[] = nodes): Promise<void> {
  const since = performance.now();
  const query = `timeout 5 mariadb -NBe "SHOW STATUS LIKE 'wsrep_local_state_comment'" | cut -f2; ls /run/hpcha/op.json`;
  await expect
    .poll(() => Promise.all(hosts.map((host) => outputOf(host, query))), patience)
    .toEqual(hosts.map(() => 'Synced'));
  process.stdout.write(`${what}: Synced and unlocked after ${Math.round((performance.now() - since) / 1000)} s\n`);
  for (const host of hosts) {
    const rows = await own.on(host, 'mariadb -NBe "SET wsrep_sync_wait = 1; SELECT id FROM shop.sold"');
    expect(rows.split('\n'), host).toEqual(expect.arrayContaining(acknowledged));
  }
}

/** Lets each member write after the previous one has failed, so that their positions and saved views differ. */
async function failOneAfterAnother(): Promise<void> {
  for (const host of nodes) {
    await write(host);
    await own.lab.poweroff(host);
    await pause(8000);
  }
}

/** The recovery service is paused, so that it cannot kill the server before that has joined. */
async function stopWhileJoining(host: string): Promise<void> {
  await own.on(host, 'systemctl stop mariadb');
  await write('server1');
  await own.on(
    host,
    `has_open() { ls -l /proc/$(systemctl show --value -p MainPID mariadb)/fd 2>/dev/null | grep -q $1; }
    systemctl kill --signal=STOP hpcha-galera-recovery; systemctl start --no-block mariadb
    until has_open galera.cache; do sleep 0.02; done; systemctl stop --no-block mariadb
    until has_open ibdata1 || [ "$(systemctl is-active mariadb)" = inactive ]; do sleep 0.2; done
    systemctl kill --signal=CONT hpcha-galera-recovery`,
  );
  await expect
    .poll(() => outputOf(host, 'systemctl is-active mariadb'), {...patience, timeout: 90_000})
    .toBe('inactive');
}

async function automaticRuns(host: string): Promise<number> {
  return Number(await outputOf(host, 'grep -c \'"operator":"automatic@\' /var/log/hpcha/audit.jsonl'));
}

describe('the automatic recovery of Galera', () => {
  it('bootstraps after MariaDB was restarted on all controllers, and writes the audit log', async () => {
    const before = await automaticRuns('server2');
    await write('server1');
    await onAll('systemctl stop mariadb');
    await onAll('systemctl start --no-block mariadb');
    await expectSynced('restart of all');
    expect(await automaticRuns('server2')).toBeGreaterThan(before);
  });

  it('bootstraps after the controllers lost power 8 s apart and returned 25 s apart', async () => {
    await failOneAfterAnother();
    await Promise.all(nodes.map((host, index) => pause(25_000 * index).then(() => own.lab.poweron(host))));
    await expectSynced('staggered power failure');
    // Each run locks and probes all controllers, so the seqnos are recovered by the run that kills the servers.
    const log = await outputOf('server1', recoveryLog);
    expect(log).toContain('stop non-Primary MariaDB');
    expect(log).not.toContain('recover the seqno');
    await own.calm();
  });

  it('recovers after a simultaneous power failure that left torn state files', async () => {
    await write('server2');
    await onAll('systemctl mask --runtime mariadb; systemctl kill --signal=KILL mariadb');
    await own.on('server1', 'cd /var/lib/mysql; : >grastate.dat; : >gvwstate.dat; sync');
    await own.on('server2', 'cd /var/lib/mysql; truncate -s 70 gvwstate.dat; sync');
    await Promise.all(nodes.map((host) => own.lab.poweroff(host)));
    await Promise.all(nodes.map((host) => own.lab.poweron(host)));
    await expectSynced('torn state files');
    await own.calm();
  });

  it('finishes after its own controller lost power in the middle of a bootstrap', async () => {
    await write('server3');
    await onAll('systemctl stop mariadb');
    await onAll('systemctl start --no-block mariadb');
    const whileMasked = 'systemctl is-enabled mariadb | grep -q masked && cat /run/hpcha/op.json';
    let runner = '';
    const findRunner = async () => {
      runner = /"consoleHost":"(\w+)"/.exec((await onAll(whileMasked)).join())?.[1] ?? '';
      return runner;
    };
    await expect.poll(findRunner, {...patience, interval: 200}).not.toBe('');
    await own.lab.poweroff(runner);
    await own.lab.poweron(runner);
    await expectSynced('interrupted recovery');
    expect(await outputOf(runner, recoveryLog)).toContain('Released the lock of an interrupted recovery');
    await own.calm();
  });

  it('keeps the files of a state transfer when the power fails right after it', async () => {
    await own.on('server3', 'systemctl stop mariadb; rm /var/lib/mysql/grastate.dat; systemctl start mariadb');
    await own.lab.poweroff('server3');
    await write('server1');
    await own.lab.poweron('server3');
    expect(await own.on('server3', 'find /var/lib/mysql -name "*.frm" -empty | wc -l')).toMatch(/^0\s*$/);
    await expectSynced('power failure after an SST');
    await own.calm();
  });

  it('ends a server that is told to stop while it joins, which can then join again', async () => {
    // Whether MariaDB hangs depends on a race, so the stop is repeated until it does. Every attempt must end the server.
    const wasKilled = async () => (await outputOf('server3', recoveryLog)).includes('has not begun to shut down');
    for (let attempt = 1; attempt <= 5 && !(await wasKilled()); attempt++) {
      await stopWhileJoining('server3');
      await own.on('server3', 'systemctl start mariadb');
      await expectSynced(`stop during a join, attempt ${attempt}`);
    }
    expect(await wasKilled()).toBe(true);
    await own.calm();
  });

  it.each([[['server3']], [['server3', 'server2']]])(
    'leaves voted-out %j to the command that status names',
    async (hosts) => {
      for (const host of hosts) {
        await own.on(host, 'mariadb -e "SET wsrep_on = OFF; DROP TABLE shop.sold"');
        await write('server1');
        await expect
          .poll(() => outputOf(host, `mariadb -e "SHOW STATUS LIKE 'wsrep_cluster_status'"`), patience)
          .toContain('Disconnected');
      }
      await expect
        .poll(async () => (await cli(['status', '--config', own.config])).stdout, patience)
        .toMatch(/Inconsistent.*\n.*do: hpcha-tui bootstrap-galera\n/);
      await own.run('bootstrap-galera');
      await expectSynced('bootstrap-galera after an inconsistency');
      await own.calm();
    },
  );

  it('leaves a server that applies no changes to the command that status names', async () => {
    // Galera cannot abort a session that is outside replication, so the applier waits for its lock.
    const lock = 'SET wsrep_on = OFF; BEGIN; SELECT * FROM shop.sold FOR UPDATE; DO SLEEP(900)';
    await own.on('server2', `systemd-run --collect --unit lock-holder mariadb -e '${lock}'`);
    await expect.poll(() => outputOf('server2', 'mariadb -e "SHOW PROCESSLIST"'), patience).toContain('User sleep');
    const blocksWrites = async () => {
      const before = acknowledged.length;
      await write('server1');
      return acknowledged.length === before;
    };
    await expect.poll(blocksWrites, {...patience, interval: 10}).toBe(true);
    expect((await cli(['status', '--config', own.config])).stdout).toMatch(
      /critical +server2 .*GaleraStalled\n.*do: hpcha-tui bootstrap-galera\n/,
    );
    await own.run('bootstrap-galera');
    await expectSynced('bootstrap-galera after a stall');
    expect(await blocksWrites()).toBe(false);
    expect(await own.on('server2', 'cat /var/lib/hpcha/galera/stalled.txt')).toContain('DO SLEEP(900)');
    await own.calm();
  });

  it('does not undo stop, even after one controller has rebooted', async () => {
    await own.run('stop --service mariadb');
    await own.lab.poweroff('server1');
    await own.lab.poweron('server1');
    await expect.poll(() => outputOf('server1', recoveryLog), patience).toContain('GaleraStoppedOnPurpose');
    expect((await onAll('systemctl is-active mariadb')).slice(1)).toEqual(['inactive', 'inactive']);
    await own.run('bootstrap-galera');
    await expectSynced('bootstrap-galera after stop');
  });

  it('with two of three controllers back, leaves Galera to the command that status names, and the VIP comes up', async () => {
    const two = ['server1', 'server2'];
    await write('server1');
    await Promise.all(nodes.map((host) => own.lab.poweroff(host)));
    await Promise.all(two.map((host) => own.lab.poweron(host)));
    await expect.poll(async () => (await statusOf(own.config)).status.vip.owners.length, patience).toBe(1);
    expect(await outputOf('server1', 'systemctl is-active multi-user.target')).toBe('active');
    await expect.poll(() => outputOf('server1', recoveryLog), patience).toContain('GaleraUnseen');
    const command = 'bootstrap-galera --override GaleraUnseen:server3';
    await expect
      .poll(async () => (await cli(['status', '--config', own.config])).stdout, patience)
      .toContain(`hpcha-tui ${command}`);
    await own.run(command);
    await expectSynced('operator with override', two);
    await own.lab.poweron('server3');
    await expectSynced('return of the third');
    await own.calm();
  });

  it('lets systemctl stop a server that waits for its saved view', async () => {
    await write('server1');
    await onAll('systemctl mask --runtime mariadb; systemctl kill --signal=KILL mariadb');
    await own.on('server1', 'systemctl unmask --runtime mariadb; systemctl start --no-block mariadb');
    await expect
      .poll(() => outputOf('server1', `${recoveryLog} --since -8s`), patience)
      .toContain('GaleraStoppedOnPurpose');
    await own.on('server1', 'timeout 60 systemctl stop mariadb');
    await expect.poll(() => outputOf('server1', 'systemctl is-active mariadb'), patience).toBe('inactive');
    await own.run('bootstrap-galera');
    await expectSynced('bootstrap-galera after a stop by hand');
  });

  it('is turned off by database.auto_recovery', async () => {
    const units = 'systemctl is-active hpcha-galera-recovery.service hpcha-galera-peer.socket | xargs';
    own.edit((document) => document.setIn(['database', 'auto_recovery'], false));
    await own.run('start --phase 2');
    expect(await onAll(units)).toEqual(nodes.map(() => 'inactive inactive'));
    own.edit((document) => document.deleteIn(['database', 'auto_recovery']));
    await own.run('start --phase 2');
    expect(await onAll(units)).toEqual(nodes.map(() => 'active active'));
  });
});
