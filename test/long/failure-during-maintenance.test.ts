// One controller fails while another is in maintenance. Both ways out that `status` names restore the service.

import {afterAll, afterEach, beforeAll, beforeEach, expect, it} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {acted} from '../lab/support/acts.ts';
import {statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;
let job = '';

const file = '/mnt/glusterfs/during-maintenance';
/** Gluster heals no new file while a brick is offline, so this one is read only when all controllers are back. */
const newFile = () => `${file}-${job}`;
const gcache = '/var/lib/mysql/galera.cache';
const oldWrite = 'written-under-the-first-uuid';
const cachesOldWrite = async (host: string) =>
  (await on(lab, host, `grep -ac ${oldWrite} ${gcache} || [ $? = 1 ]`)) !== '0';
const slowly = {timeout: 240_000, interval: 3000};
const status = async () => (await statusOf(lab.config)).status;
const sql = (host: string, text: string) => on(lab, host, 'mariadb -NB', text);
const remedyOf = async (code: string) => (await status()).findings.find((each) => each.code === code)?.remedy;
const criticalCodes = async () =>
  (await status()).findings.flatMap(({level, code}) => (level === 'critical' ? code : []));
const endMaintenance = () => acted(lab.config, 'server2', 'maintenance', 'off', 'server2');

async function expectLatestWrites(host: string) {
  expect(await on(lab, host, `cat ${file} && squeue -h -j ${job} -o %T`)).toBe(`${job}\nPENDING`);
  expect(await sql(host, 'SELECT id FROM latest.t')).toBe(job);
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  await untilCalm(lab.config, 300_000);
  // The padding keeps the next write sets from overwriting the marker.
  await sql(
    'server3',
    `CREATE OR REPLACE DATABASE latest; CREATE TABLE latest.old (id INT KEY, text LONGTEXT);
    INSERT latest.old VALUES (1, CONCAT(REPEAT('.', 4000000), '${oldWrite}'))`,
  );
  await on(lab, 'server3', `touch ${file}; sync ${gcache}`);
  expect(await cachesOldWrite('server3')).toBe(true);
});

beforeEach(async () => {
  job = await on(lab, 'server1', 'sbatch --parsable --hold -D /tmp -o /dev/null --wrap true');
  await acted(lab.config, 'server2', 'maintenance', 'on', 'server2');
  await on(lab, 'server3', `echo ${job} | tee ${file} >${newFile()} && sync ${file} ${newFile()}`);
  await sql(
    'server3',
    `CREATE OR REPLACE DATABASE latest; CREATE TABLE latest.t (id INT KEY); INSERT latest.t SET id=${job}`,
  );
  await lab.poweroff('server3');
});

afterEach(async () => {
  await lab.poweron('server3');
  await untilCalm(lab.config, 420_000);
  for (const host of ['server2', 'server3']) await expectLatestWrites(host);
  expect(await on(lab, 'server2', `cat ${newFile()}`)).toBe(job);
  await acted(lab.config, (await lab.state()).name, 'compare-galera');
  await on(lab, 'server1', `scancel ${job}; rm ${newFile()}`);
});

afterAll(async () => {
  await on(lab, 'server1', `rm ${file}`);
  await sql('server1', 'DROP DATABASE latest');
});

it('serves again without the failed controller after the remedies', async () => {
  await expect.poll(() => remedyOf('QuorumLostInMaintenance'), slowly).toBe('maintenance off server2');
  await endMaintenance();
  const recovery = 'bootstrap-galera --override GaleraUnseen:server3';
  await expect.poll(() => remedyOf('GaleraMembersMissing'), slowly).toBe(recovery);
  await acted(lab.config, (await lab.state()).name, ...recovery.split(' '));
  await expect.poll(criticalCodes, slowly).toEqual([]);
  await expectLatestWrites('server2');
});

it('serves again when the failed controller returns', async () => {
  await expect.poll(criticalCodes, slowly).toContain('QuorumLostInMaintenance');
  await lab.poweron('server3');
  await expect.poll(criticalCodes, slowly).toEqual([]);
  // The previous test has changed the state UUID. server3 could send such an old write set to server2 as a new one.
  expect(await cachesOldWrite('server3')).toBe(false);
  await expectLatestWrites('server1');
  await endMaintenance();
});
