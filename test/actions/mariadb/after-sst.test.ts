// The record of the last mariadb-upgrade is restored only after an SST has deleted it.

import {mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import {expect, it, onTestFinished} from 'vitest';
import {render} from '../../../src/actions/render.ts';

const donor = (version: string) => `tool_version = 1.2.3-MariaDB\nserver_version = ${version}-MariaDB-0+deb1-log\n`;

it.each([
  ['an SST of version 10', {xtrabackup_info: donor('10.6.4')}, {mysql_upgrade_info: '10.6.4-MariaDB\n'}],
  ['an SST of version 11', {mariadb_backup_info: donor('11.8.2')}, {mariadb_upgrade_info: '11.8.2-MariaDB\n'}],
  ['an upgrade to 11 since the last SST', {xtrabackup_info: donor('10.6.4'), mariadb_upgrade_info: '11.8.2'}, {}],
  ['an interrupted mariadb-upgrade', {xtrabackup_info: donor('10.6.4'), mysql_upgrade_info: ''}, {}],
  ['a power failure that emptied the record of the SST', {xtrabackup_info: ''}, {}],
  ['a start without an SST', {}, {}],
])('writes only what is missing after %s', async (_, before, added) => {
  const datadir = mkdtempSync(join(tmpdir(), 'after-sst-'));
  onTestFinished(() => rmSync(datadir, {recursive: true}));
  for (const [name, text] of Object.entries(before)) writeFileSync(join(datadir, name), text);
  const script = [render('mariadb/after-sst.sh', {})].flat().join('');
  await execa('sh', ['-euc', script.replaceAll('/var/lib/mysql', datadir)]);
  const after = readdirSync(datadir).map((name) => [name, readFileSync(join(datadir, name), 'utf8')]);
  expect(Object.fromEntries(after)).toEqual({...before, ...added});
});
