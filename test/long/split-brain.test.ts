// Two Galera clusters with different state UUIDs both accept writes. The data of the discarded side is kept on its
// host, where the data directory is a symbolic link to another file system.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {acted, refusedFor} from '../lab/support/acts.ts';
import {cli, statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {untilHolds} from '../lab/support/drills.ts';
import {nodes} from '../lab/support/galera-cases.ts';
import {freshTable, missingRows, startWriting, stopWriting, untilWritten} from '../lab/support/written-rows.ts';

let lab: Lab;
let cluster = '';

beforeAll(async () => {
  ({lab} = await deployedLab());
  cluster = (await lab.state()).name;
  await untilCalm(lab.config, 120_000);
});

afterAll(async () => {
  for (const host of nodes) await stopWriting(lab, host);
  await lab.ssh('server3', 'nft delete table inet test_split 2>/dev/null; rm -rf /var/lib/hpcha-aside; true');
  await on(
    'server3',
    `set -e; [ -L /var/lib/mysql ] || exit 0; systemctl stop mariadb; rm /var/lib/mysql
    cp -a /srv/disk/mysql /var/lib/mysql; umount /srv/disk; systemctl start mariadb`,
  );
});

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 120_000});
  if (exitCode !== 0) throw new Error(`${host}: ${command}: ${stdout}${stderr}`);
  return stdout.trim();
}

const historyOn = (host: string): Promise<string> =>
  on(host, `mariadb -N -B -e "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_state_uuid'" | cut -f2`);

const commandsForOneCluster = [
  'bootstrap-galera',
  'stop',
  'power off --all',
  'maintenance on server3',
  'restart-galera',
  'compare-galera',
  'restore',
  'rotate database',
  'upgrade',
  'uninstall',
];

describe('resolve-split-brain', () => {
  it('refuses when there is only one state UUID', async () => {
    await refusedFor(lab.config, cluster, ['resolve-split-brain'], [/show no split-brain/]);
  });

  it('discards the data of one side and keeps every acknowledged row of the chosen side', async () => {
    await freshTable(lab, 'server1');
    await on('server3', 'systemctl stop mariadb');
    await on(
      'server3',
      'set -e; mkdir -p /srv/disk; mount -t tmpfs disk /srv/disk; mv /var/lib/mysql /srv/disk; ln -s /srv/disk/mysql /var/lib',
    );
    // Only Galera's port is blocked, and only until that server stops, so the two sides never meet.
    const apart =
      'nft add table inet test_split; nft add chain inet test_split in "{ type filter hook input priority -5; }"';
    const out = 'nft add chain inet test_split out "{ type filter hook output priority -5; }"';
    const rules = ['in tcp dport 4567', 'in tcp sport 4567', 'out tcp dport 4567', 'out tcp sport 4567'];
    await on('server3', [apart, out, ...rules.map((rule) => `nft add rule inet test_split ${rule} drop`)].join('; '));
    await on('server3', 'rm -f /var/lib/mysql/grastate.dat /var/lib/mysql/gvwstate.dat; galera_new_cluster');
    await on(
      'server3',
      'systemd-run --quiet --collect sh -c "while systemctl is-active -q mariadb; do sleep 0.2; done; nft delete table inet test_split"',
    );
    const [kept, lost] = [await historyOn('server1'), await historyOn('server3')];
    expect(lost).not.toBe(kept);
    await on('server3', 'mariadb -e "INSERT INTO hpcha_test.rows VALUES (-1)"');
    await startWriting(lab, 'server1');
    await untilWritten(lab, 'server1', 20);

    await untilHolds(
      'the split brain to be seen',
      async () => (await statusOf(lab.config)).status.findings.some(({code}) => code === 'GaleraSplitBrain'),
      60_000,
    );
    const refusal = /two separate clusters accept writes \(server1, server2 \(UUID \w{8}\); server3 \(UUID \w{8}\)\)/;
    for (const command of commandsForOneCluster)
      await refusedFor(lab.config, cluster, command.split(' '), [refusal, /resolve-split-brain/]);
    expect(await cli(['can-stop', 'server3', '--config', lab.config])).toMatchObject({
      exitCode: 2,
      stdout: expect.stringMatching(refusal),
    });
    await refusedFor(
      lab.config,
      cluster,
      ['resolve-split-brain'],
      [new RegExp(kept.slice(0, 8)), new RegExp(lost.slice(0, 8))],
    );
    await acted(lab.config, cluster, 'resolve-split-brain', '--keep', kept.slice(0, 8));
    await stopWriting(lab, 'server1');

    for (const node of nodes) {
      expect(await historyOn(node)).toBe(kept);
      expect(await missingRows(lab, 'server1', node)).toEqual([]);
      expect(await on(node, 'mariadb -N -B -e "SELECT COUNT(*) FROM hpcha_test.rows WHERE id = -1"')).toBe('0');
    }
    expect(await on('server3', 'ls -d /var/lib/hpcha-aside/mysql-*/hpcha_test')).toContain(lost.slice(0, 8));
    await untilCalm(lab.config, 120_000);
  });

  it('leaves a server that can receive another SST', async () => {
    await on('server3', 'set -e; systemctl stop mariadb; rm /var/lib/mysql/grastate.dat; systemctl start mariadb');
    expect(await missingRows(lab, 'server1', 'server3')).toEqual([]);
    await untilCalm(lab.config, 120_000);
  });
});
