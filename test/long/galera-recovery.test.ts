// Runs the cases of the recovery decision table on real servers. No recovery may lose an acknowledged row.

import {execa} from 'execa';
import {afterEach, beforeAll, describe, expect, it} from 'vitest';
import {inHost} from '../../src/lab/context.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {cli, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {
  bootstrap,
  confirmed,
  expectRecovered,
  expectRefused,
  killAll,
  nodes,
  stopOne,
} from '../lab/support/galera-cases.ts';
import {freshTable, startWriting, stopWriting, untilWritten} from '../lab/support/written-rows.ts';

let lab: Lab;
let yes: readonly string[] = [];

beforeAll(async () => {
  ({lab} = await deployedLab());
  yes = confirmed((await lab.state()).name);
  await untilCalm(lab.config, 60_000);
});

afterEach(async () => {
  for (const host of nodes) await stopWriting(lab, host);
});

describe('Galera recovery on real controllers', () => {
  it('bootstraps from the node that stopped last after a clean stop', async () => {
    await freshTable(lab, 'server1');
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 20);
    await stopWriting(lab, 'server1');
    await cli(['stop', '--service', 'mariadb', '--config', lab.config, ...yes]);
    const result = await bootstrap(lab.config, ...yes);
    expect(result.stdout).toMatch(/B9: it has safe_to_bootstrap: 1/);
    await expectRecovered(lab, result, 'server1');
  });

  it('restores the saved view after all servers were killed under write load', async () => {
    await freshTable(lab, 'server1');
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 50);
    await killAll(lab);
    const result = await bootstrap(lab.config, ...yes);
    await stopWriting(lab, 'server1');
    await expectRecovered(lab, result, 'server1');
  });

  it('recovers the seqnos and bootstraps from the highest if no view was saved', async () => {
    await freshTable(lab, 'server2');
    await startWriting(lab, 'server2');
    await untilWritten(lab, 'server2', 50);
    await killAll(lab);
    await stopWriting(lab, 'server2');
    for (const host of nodes) await lab.ssh(host, 'rm -f /var/lib/mysql/gvwstate.dat');
    const result = await bootstrap(lab.config, ...yes);
    expect(result.stdout).toContain('recover the seqno of');
    expect(result.stdout).toMatch(/bootstrap \w+ from server\d at seqno \d+ \(B1[23]/);
    await expectRecovered(lab, result, 'server2');
  });

  it('ignores a stale safe_to_bootstrap flag and bootstraps from the node that is ahead', async () => {
    await freshTable(lab, 'server1');
    await stopOne(lab, 'server3');
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 20);
    await stopWriting(lab, 'server1');
    await stopOne(lab, 'server2');
    await stopOne(lab, 'server1');
    await lab.ssh('server1', 'rm /var/lib/mysql/grastate.dat');
    await lab.ssh('server3', "sed -i 's/^safe_to_bootstrap: 0/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat");
    const result = await bootstrap(lab.config, ...yes);
    expect(result.stderr).toMatch(/server1 \(seqno \d+\) is ahead of server3 .*whose safe_to_bootstrap flag is stale/);
    expect(result.stdout).toMatch(/bootstrap \w+ from server1/);
    await expectRecovered(lab, result, 'server1');
  });

  it('refuses while a controller is unreachable, including one that runs without sshd', async () => {
    await freshTable(lab, 'server1');
    // The host stays Primary without sshd, which starts again automatically.
    await lab.ssh(
      'server3',
      'systemd-run --quiet --collect --on-active=75 systemctl start ssh.socket ssh.service; systemctl stop ssh.socket ssh.service; true',
    );
    await expectRefused(lab.config, yes, [
      /server1, server2 is in a Primary component/,
      /server3 is unreachable from here/,
    ]);
    await stopOne(lab, 'server2');
    await stopOne(lab, 'server1');
    const override = ['--override', 'GaleraUnseen:server3'];
    await expectRefused(
      lab.config,
      [...yes, ...override],
      [/server3 is unreachable from here .* server1, server2 can reach its database port/],
    );
    await untilReached('server3');
    await stopOne(lab, 'server3');
    await lab.cut('server3');
    await expectRefused(lab.config, yes, [/server3 could not be checked/, /--override GaleraUnseen:server3/]);
    await lab.mend('server3');
    await expectRecovered(lab, await bootstrap(lab.config, ...yes), 'server1');
  });

  it('refuses nodes with different state UUIDs', async () => {
    await cli(['stop', '--service', 'mariadb', '--config', lab.config, ...yes]);
    const swap = (from: string, to: string) =>
      lab.ssh('server2', `sed -i 's/^uuid: .*${from}/uuid:    ${to}/' /var/lib/mysql/grastate.dat`);
    const own = (await lab.ssh('server2', "sed -n 's/^uuid: *//p' /var/lib/mysql/grastate.dat")).stdout.trim();
    const other = `0f0f0f0f${own.slice(8)}`;
    await swap(own, other);
    await expectRefused(lab.config, yes, [/different state UUIDs/, /server2: 0f0f0f0f/, /resolve-split-brain/]);
    await swap(other, own);
    await expectRecovered(lab, await bootstrap(lab.config, ...yes), 'server1');
  });

  it('kills the servers that wait for a powered-off host, which later joins by SST', async () => {
    await freshTable(lab, 'server1');
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 20);
    await killAll(lab);
    await stopWriting(lab, 'server1');
    await lab.poweroff('server3');
    for (const host of ['server1', 'server2'])
      await lab.ssh(host, 'systemctl unmask --runtime mariadb; systemctl start --no-block mariadb');
    await expectRefused(lab.config, yes, [/--override GaleraUnseen:server3/]);
    const result = await bootstrap(lab.config, ...yes, '--override', 'GaleraUnseen:server3');
    expect(result.stdout).toContain('kill mariadb, which is stuck starting');
    await lab.poweron('server3');
    await untilCalm(lab.config, 120_000);
    await expectRecovered(lab, result, 'server1');
  });

  it('lets an excluded node join again without the rows that only it had', async () => {
    await freshTable(lab, 'server1');
    await stopOne(lab, 'server1');
    await stopOne(lab, 'server2');
    await lab.ssh('server3', 'mariadb -e "INSERT INTO hpcha_test.rows VALUES (-1)"');
    await lab.poweroff('server3');
    const result = await bootstrap(lab.config, ...yes, '--override', 'GaleraUnseen:server3');
    // These rows pass the excluded node's seqno. With the same state UUID, it would join by IST and keep its own rows.
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 50);
    await stopWriting(lab, 'server1');
    await lab.poweron('server3');
    await untilCalm(lab.config, 120_000);
    await expectRecovered(lab, result, 'server1');
    const own = await lab.ssh('server3', 'mariadb -N -B -e "SELECT COUNT(*) FROM hpcha_test.rows WHERE id < 0"');
    expect(own.stdout.trim()).toBe('0');
  });

  it('restarts the servers after a full partition in which a node that may be ahead lost power', async () => {
    await freshTable(lab, 'server1');
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 20);
    for (const host of nodes) await lab.cut(host);
    await expect
      .poll(() => Promise.all(nodes.map(clusterStatusOn)), {timeout: 60_000, interval: 500})
      .toEqual(nodes.map(() => 'non-Primary'));
    await lab.poweroff('server3');
    for (const host of ['server1', 'server2']) await lab.mend(host);
    await untilReached('server1');
    await stopWriting(lab, 'server1');
    const started = await startTimes();
    await expectRefused(lab.config, yes, [/server3 could not be checked/]);
    const result = await bootstrap(lab.config, ...yes, '--override', 'GaleraUnseen:server3');
    expect(`${result.stdout}${result.stderr}`).toMatch(/wait for Galera to recover automatically|0 failed/);
    expect(result.exitCode).toBe(0);
    expect(await startTimes()).not.toEqual(started);
    await lab.mend('server3');
    await lab.poweron('server3');
    await untilCalm(lab.config, 120_000);
    await expectRecovered(lab, result, 'server1');
  });
});

async function untilReached(host: string): Promise<void> {
  const end = performance.now() + 120_000;
  while (performance.now() < end) {
    const answer = await lab.ssh(host, 'true', {timeoutMs: 5000}).catch(() => null);
    if (answer?.exitCode === 0) return;
  }
  throw new Error(`${host} does not come back`);
}

/** Enters the host's namespaces, because ssh does not work while its link is cut. */
async function clusterStatusOn(host: string): Promise<string> {
  const {leader} = (await lab.state()).machines.find(({name}) => name === host);
  const [file, ...args] = inHost(leader.pid, ['mariadb', '-NBe', "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_status'"]);
  return (await execa(file, args)).stdout.split('\t')[1];
}

async function startTimes(): Promise<readonly string[]> {
  const shown = ['server1', 'server2'].map((host) =>
    lab.ssh(host, 'systemctl show mariadb -p ExecMainStartTimestampMonotonic'),
  );
  return (await Promise.all(shown)).map(({stdout}) => stdout);
}
