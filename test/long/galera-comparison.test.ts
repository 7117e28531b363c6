// Servers that are Synced but have different data are found and repaired, while clients write on all of them.

import {afterAll, beforeAll, expect, it} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {act, acted, refusedFor} from '../lab/support/acts.ts';
import {cli, statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab, labName} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;

const servers = ['server1', 'server2', 'server3'];
const oddName = "`연구 ``a'b\\.c`";
const sql = (host: string, text: string) => on(lab, host, 'mariadb -NB --default-character-set=utf8mb4', text);
const onlyOn = (host: string, text: string) => sql(host, `SET wsrep_on = 0; USE compared; ${text}`);
const nightly = () => on(lab, 'server1', 'systemctl start hpcha-galera-compare.service');
const stored = async () => JSON.parse(await on(lab, 'server1', 'cat /var/lib/hpcha/galera-comparison.json'));
const finding = async () => (await statusOf(lab.config)).status.findings.find(({code}) => code === 'GaleraDataDiffers');
const written = async () => Number(await sql('server1', 'SELECT COUNT(*) FROM compared.busy'));

async function startWriter(host: string) {
  const script = `yes 'INSERT busy SET n = 1; UPDATE busy SET n = n + 1 WHERE id = -${host.at(-1)}; DO SLEEP(0.01);' | mariadb compared`;
  await on(
    lab,
    host,
    'cat >/run/writer && systemd-run --collect --unit writer -p Restart=always -p RestartSec=3 sh /run/writer',
    script,
  );
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  await untilCalm(lab.config, 300_000);
  await sql(
    'server1',
    `CREATE OR REPLACE DATABASE compared; USE compared;
    CREATE TABLE busy (id INT KEY AUTO_INCREMENT, n INT); INSERT busy SELECT -seq, 0 FROM seq_1_to_5000;
    CREATE TABLE types (id INT KEY, a LONGBLOB, b POINT, c BIT(9), d DOUBLE, e TIMESTAMP(6), f JSON, g ENUM('x'), h INET6,
      i TEXT CHARSET euckr, j TEXT CHARSET utf16, k DOUBLE AS (RAND()) VIRTUAL, l INT INVISIBLE);
    INSERT types VALUES (1, REPEAT(x'00ff', 4000000), POINT(1, 2), 300, PI(), NOW(6), '{}', 'x', '::1', '한글', '한글', DEFAULT);
    CREATE TABLE ${oddName} (id INT KEY, ${oddName} TEXT); INSERT ${oddName} VALUES (1, NULL);
    CREATE TABLE no_key (n INT); INSERT no_key VALUES (1);
    CREATE TABLE NO_KEY (other INT);
    CREATE TABLE versioned (id INT KEY) WITH SYSTEM VERSIONING; INSERT versioned VALUES (1);
    CREATE TABLE dropped (id INT KEY); CREATE TABLE altered LIKE dropped; CREATE TABLE damaged LIKE dropped;
    CREATE TABLE not_replicated (id INT) ENGINE MEMORY; INSERT not_replicated VALUES (1);
    CREATE VIEW clock AS SELECT NOW(6)`,
  );
  for (const host of servers) await startWriter(host);
});

afterAll(async () => {
  for (const host of servers) await on(lab, host, 'systemctl stop writer');
  await sql('server1', 'DROP DATABASE compared');
});

it('status warns if the nightly comparison has never produced a result', async () => {
  const codes = async () => (await statusOf(lab.config)).status.findings.map(({code}) => code);
  await on(lab, 'server1', 'rm -f /var/lib/hpcha/galera-comparison.json');
  await on(lab, 'server1', "touch -d '4 days ago' /etc/systemd/system/hpcha-galera-compare.timer");
  expect(await codes()).toContain('GaleraComparisonOld');
  await nightly();
  expect(await codes()).not.toContain('GaleraComparisonOld');
});

it('finds no difference in tables that all servers write to', async () => {
  const before = await written();
  for (let run = 0; run < 3; run += 1) await acted(lab.config, labName, 'compare-galera');
  expect(await written()).toBeGreaterThan(before + 100);
  expect(await stored()).toMatchObject({sides: [servers], counts: {different: 0, undecided: 0}});
  expect(await on(lab, 'server1', 'systemctl is-active hpcha-galera-compare.timer')).toBe('active');
});

it('reports each kind of difference after the nightly run', async () => {
  for (const host of ['server1', 'server3'])
    await onlyOn(host, 'UPDATE busy SET n = 7 WHERE id = -4000; DROP TABLE dropped; INSERT no_key VALUES (1), (1)');
  await onlyOn(
    'server3',
    `UPDATE ${oddName} SET ${oddName} = ''; ALTER TABLE altered ADD n INT; UPDATE types SET l = 1`,
  );
  // A power failure at the end of an SST leaves such files.
  await on(lab, 'server3', 'truncate -s 0 /var/lib/mysql/compared/damaged.frm');
  await onlyOn('server3', 'FLUSH LOCAL TABLES damaged');
  expect(await finding()).toBeUndefined();
  await nightly();
  expect(await finding()).toMatchObject({level: 'critical', params: {sides: 'server1 / server2 / server3', count: 7}});
  expect((await cli(['status', '--config', lab.config])).stdout).toMatch(/^mariadb( +\S+ differs){3}/m);
  expect((await stored()).different).toMatchObject([
    {table: 'compared.altered'},
    {table: 'compared.busy'},
    {table: 'compared.damaged', copies: {server2: 0, server3: 'unreadable'}},
    {table: 'compared.dropped', copies: {server1: 'missing', server2: 0, server3: 'missing'}},
    {table: 'compared.no_key', copies: {server1: 3, server2: 1, server3: 3}},
    {table: 'compared.types'},
    {table: "compared.연구 `a'b\\.c"},
  ]);
  expect(await act(lab.config, labName, 'compare-galera')).toMatchObject({exitCode: 1});
});

it('keeps the result, and discards nothing, while the correct server is stopped', async () => {
  const before = await stored();
  await on(lab, 'server2', 'systemctl stop mariadb');
  await nightly();
  expect(await stored()).toEqual(before);
  for (const words of [['compare-galera'], ['resolve-split-brain', '--keep', 'server2']])
    await refusedFor(lab.config, labName, words, [/server2 is unreachable or not Synced/]);
  await acted(lab.config, labName, 'bootstrap-galera');
});

it('rebuilds the majority from the one correct server', async () => {
  const before = await written();
  await acted(lab.config, labName, 'resolve-split-brain', '--keep', 'server2');
  for (const host of servers)
    expect(
      await sql(host, 'USE compared; SELECT COUNT(*) FROM dropped, damaged; SELECT n FROM busy WHERE id = -4000'),
    ).toBe('0\n0');
  expect(await written()).toBeGreaterThan(before);
  expect(await finding()).toBeUndefined();
  await untilCalm(lab.config, 300_000);
});
