// A damaged table is restored on every controller, and verifying a backup leaves nothing behind.

import {execFileSync} from 'node:child_process';
import {join} from 'node:path';
import {beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {acted} from '../support/acts.ts';
import {cli, type Status, untilGreen} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';

const hosts = ['server1', 'server2', 'server3'] as const;
let lab: Lab;
let status: Status;

beforeAll(async () => {
  ({lab, status} = await deployedLab());
});

async function sql(host: string, statement: string): Promise<string> {
  const {stdout, stderr} = await lab.ssh(host, `mariadb --batch --skip-column-names -e "${statement}"`);
  return (stdout + stderr).trim();
}

const done = async (...words: readonly string[]) => (await acted(lab.config, status.cluster, ...words)).stdout;

describe('database backups', () => {
  it('restore a damaged table on all controllers, after backing up the current data', async () => {
    onTestFinished(() => sql('server1', 'DROP DATABASE IF EXISTS keepsake').then(() => undefined));
    await sql('server1', 'CREATE DATABASE keepsake; CREATE TABLE keepsake.one (id INT PRIMARY KEY, what VARCHAR(20))');
    await sql('server1', "INSERT INTO keepsake.one VALUES (1, 'kept 값')");
    expect(await done('backup')).toMatch(/server2\/\d{8}T\d{6}Z: .*databases: .*keepsake/);
    await sql('server2', "UPDATE keepsake.one SET what = 'spoilt'; CREATE TABLE keepsake.two (id INT PRIMARY KEY)");

    await done('restore', '--database', 'keepsake');
    for (const host of hosts) {
      expect(await sql(host, 'SELECT what FROM keepsake.one')).toBe('kept 값');
      expect(await sql(host, 'SHOW TABLES IN keepsake')).toBe('one');
    }
    // The current data was backed up first, so the restore can be undone.
    const listed = await cli(['restore', '--dry-run', '--json', '--config', lab.config]);
    const copies: readonly string[] = listed.stdout.match(/\d{8}T\d{6}Z/g) ?? [];
    await done('restore', '--database', 'keepsake', '--from', [...copies].sort().at(-1) ?? '');
    expect(await sql('server3', 'SELECT what FROM keepsake.one')).toBe('spoilt');
    await untilGreen(lab.config, 60_000);
  });

  it('taken by 7729b70 are restored, and their web accounts are migrated to the current schema', async () => {
    const name = '20200101T000000Z';
    const places = `/var/backups/hpcha/server1/${name} /var/lib/hpcha/backups/${name}`;
    onTestFinished(async () => {
      await lab.ssh('server1', `rm -r ${places}; mariadb -e 'DROP DATABASE old_auth'`);
    });
    const input = execFileSync('tar', [
      '-c',
      '-C',
      join(import.meta.dirname, '../../compat/7729b70/backup'),
      '.',
    ]).toString('base64');
    await lab.ssh('server1', `set -- ${places}; mkdir $1; base64 -d | tar -xC $1; touch $2`, {input});
    await done('restore', '--database', 'old_auth', '--from', name);
    expect(await sql('server1', 'SELECT display_name, role FROM old_auth.users')).toBe('김민수\toperator');
    expect(await sql('server1', 'DESCRIBE old_auth.users')).toBe(await sql('server1', 'DESCRIBE auth_db.users'));
  });

  it('are verified in a separate server that leaves nothing behind', async () => {
    expect(await done('test', '--test', 'backup')).toContain('tables were restored into a temporary server');
    expect(await sql('server1', "SHOW DATABASES LIKE 'hpcha_backup%'")).toBe('');
    const left = await lab.ssh(
      'server3',
      'ls -A /var/backups/hpcha/server3 | grep -v Z; ps -C mariadbd --no-headers | wc -l',
    );
    expect(left.stdout.trim()).toBe('1');
  });
});
