// Backs up and restores databases that have roles, nested views, large values or an invalid view.

import {beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {act, acted} from '../support/acts.ts';
import {statusOf, untilGreen} from '../support/cli.ts';
import {
  createDemandingData,
  describeDemandingData,
  dropDemandingData,
  onlyDemandingData,
} from '../support/demanding-data.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {on} from '../support/run-on.ts';
import {controllers} from '../support/slurm-lease.ts';

let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
});

const sql = (host: string, statement: string) => on(lab, host, 'mariadb -NB', statement);
const done = async (...words: readonly string[]) => (await acted(lab.config, lab.name, ...words)).stdout;

describe('database backups', () => {
  it('of a demanding database are verified, and restored identically with their accounts', async () => {
    onTestFinished(() => dropDemandingData(lab));
    await createDemandingData(lab);
    const before = await describeDemandingData(lab, 'server1');
    const name = /server1\/(\d{8}T\d{6}Z)/.exec(await done('backup'))?.[1];
    expect(await done('backup', 'verify')).toMatch(/tables were restored into a temporary server: .*a_reports/);

    await done('restore', '--host', 'server1', '--from', name, '--database', 'z_source');
    expect(await describeDemandingData(lab, 'server2')).toEqual(before);

    await dropDemandingData(lab);
    await onlyDemandingData(lab, name);
    await on(lab, 'server1', '/usr/local/lib/hpcha/backup restore-with-accounts demanding');
    for (const host of controllers) expect(await describeDemandingData(lab, host)).toEqual(before);
    await untilGreen(lab.config, 60_000);
  });

  it('fail their verification if a grant names a role that they lack', async () => {
    const name = /server1\/(\d{8}T\d{6}Z)/.exec(await done('backup'))?.[1];
    // A copy is changed, so that no finding about the newest backup remains for later tests.
    const copy = '/var/backups/hpcha/server1/lacks-role';
    onTestFinished(() => on(lab, 'server1', `rm -rf ${copy}`).then(() => undefined));
    const verifyCopy = () =>
      lab.ssh('server1', '/usr/local/lib/hpcha/backup rehearse lacks-role', {timeoutMs: 300_000});
    await on(lab, 'server1', `cp -r /var/backups/hpcha/server1/${name} ${copy}`);
    expect(await verifyCopy()).toMatchObject({exitCode: 0});

    await on(
      lab,
      'server1',
      `set -e; cd ${copy}; cat >>accounts.sql; rm SHA256SUMS; sha256sum -- * >SHA256SUMS`,
      'CREATE USER IF NOT EXISTS reader@localhost;\nGRANT absent_role TO reader@localhost;\n',
    );
    expect(await verifyCopy()).toMatchObject({
      exitCode: 1,
      stderr: expect.stringMatching(/accounts could not be created:\nERROR 1959 .*absent_role/),
    });
  });

  it('save everything except an invalid view, report it, and can still restore the table that it lacks', async () => {
    onTestFinished(() => sql('server1', 'DROP DATABASE IF EXISTS shop').then(() => undefined));
    await sql(
      'server1',
      'CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY); INSERT INTO shop.t VALUES (7)',
    );
    await sql('server1', 'CREATE VIEW shop.v AS SELECT * FROM shop.t');
    const name = /server1\/(\d{8}T\d{6}Z)/.exec(await done('backup'))?.[1];
    await sql('server1', 'DROP TABLE shop.t');

    const failed = await act(lab.config, lab.name, 'backup');
    expect(failed.exitCode).toBe(1);
    expect(failed.stdout).toMatch(/server3\/\d{8}T\d{6}Z: .*databases: auth_db shop slurm_acct_db/);
    expect(failed.stdout + failed.stderr).toContain('the view shop.v is invalid');
    expect((await statusOf(lab.config)).status.findings).toContainEqual(
      expect.objectContaining({code: 'BackupIncomplete', where: 'server2'}),
    );

    await done('restore', '--database', 'shop', '--from', name, '--host', 'server1');
    expect(await sql('server1', 'SELECT * FROM shop.v')).toBe('7');
    await done('backup');
    await untilGreen(lab.config, 60_000);
  });
});
