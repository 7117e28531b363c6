// While one controller is off, the commands that `status` names start the stopped services on the other two.

import {afterAll, beforeAll, expect, it} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {act, acted, refusedFor} from '../lab/support/acts.ts';
import {statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;
let cluster = '';
let job = '';

const controllers = ['server1', 'server2', 'server3'];
const file = '/mnt/glusterfs/degraded-start';
const slowly = {timeout: 180_000, interval: 3000};
const status = async () => (await statusOf(lab.config)).status;
const sql = (host: string, text: string) => on(lab, host, 'mariadb -NB', text);

async function runRemedyOf(code: string, where: string, expected: string): Promise<void> {
  const remedy = async () =>
    (await status()).findings.find((each) => each.code === code && each.where === where)?.remedy;
  await expect.poll(remedy, slowly).toBe(expected);
  await acted(lab.config, cluster, ...expected.split(' '));
}

async function expectUsersToWork(): Promise<void> {
  const state = async () => {
    const {users, findings} = await status();
    const stopped = findings.filter(({code, where}) => /Down$|Missing$/.test(code) && where !== 'server1');
    return {users, stopped: stopped.map(({code, where}) => `${code} ${where}`)};
  };
  const users = {login: 'ok', submit: 'ok', run: 'ok', store: 'ok', database: 'ok'};
  await expect.poll(state, slowly).toEqual({users, stopped: []});
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  cluster = (await lab.state()).name;
  await untilCalm(lab.config, 120_000);
  // The hardest case: the missing controller is the Redis master, and the Galera server that stops last.
  if (!(await status()).services.redis.line.includes('master server1'))
    await acted(lab.config, 'server1', 'switch-redis', '--to', 'server1');
  job = await on(lab, 'node001', `echo before >${file}; sbatch --parsable --hold -D /tmp -o /dev/null --wrap true`);
  await sql(
    'server1',
    'CREATE OR REPLACE DATABASE kept; CREATE TABLE kept.t (id INT PRIMARY KEY); INSERT kept.t SET id=1',
  );
});

afterAll(async () => {
  await on(lab, 'server2', `rm -f ${file}; scancel ${job}`);
  await sql('server2', 'DROP DATABASE kept');
});

it('starts a stopped cluster although one controller does not return', async () => {
  await acted(lab.config, cluster, 'stop');
  await lab.poweroff('server1');
  const refused = await act(lab.config, cluster, 'start');
  expect(refused.exitCode).toBe(69);
  expect(refused.stderr).toContain('start --degraded');

  await expect.poll(async () => (await status()).users.store, slowly).toBe('critical');
  await runRemedyOf('GlusterdDown', 'server2', 'start --degraded');
  expect(await on(lab, 'server2', `cat ${file}; squeue -h -j ${job} -o %T`)).toBe('before\nPENDING');
  await runRemedyOf('GaleraMembersMissing', 'cluster', 'bootstrap-galera --override GaleraUnseen:server1');
  await expectUsersToWork();
  await on(lab, 'node001', `echo during >>${file}`);
  await sql('server2', 'INSERT kept.t SET id=2');
});

it('starts single services that were stopped on a remaining controller, and then has nothing to do', async () => {
  await on(lab, 'server3', 'systemctl stop hpcha-etcd redis-sentinel nginx keepalived mariadb');
  await runRemedyOf('SlurmLeaseNoQuorum', 'cluster', 'start --degraded');
  await runRemedyOf('GaleraNodeDown', 'server3', 'bootstrap-galera');
  await expectUsersToWork();
  expect((await acted(lab.config, cluster, 'start', '--degraded')).stdout).toMatch(/^0 changed/m);
});

it('heal-gluster starts a stopped brick, and is then refused because the heal needs the missing controller', async () => {
  // After SIGKILL, the brick would be restarted automatically.
  await on(lab, 'server3', 'kill -TERM $(pgrep -x glusterfsd)');
  await expect.poll(async () => (await status()).findings.map(({code}) => code), slowly).toContain('GlusterQuorumLost');
  await acted(lab.config, cluster, 'heal-gluster');
  await expectUsersToWork();
  await refusedFor(lab.config, cluster, ['heal-gluster'], [/cannot finish while server1 is down/]);
});

it('stops the remaining controllers with the override that the refusal names, and starts them again', async () => {
  const {exitCode, stderr} = await act(lab.config, cluster, 'stop');
  expect([exitCode, stderr]).toEqual([69, expect.stringContaining('--override ControllerUnseen:server1')]);
  await acted(lab.config, cluster, 'stop', '--override', 'ControllerUnseen:server1');
  await runRemedyOf('GlusterdDown', 'server2', 'start --degraded');
  await runRemedyOf('GaleraMembersMissing', 'cluster', 'bootstrap-galera --override GaleraUnseen:server1');
  await expectUsersToWork();
});

it('lets the missing controller rejoin without a command, with the data that was written meanwhile', async () => {
  await lab.poweron('server1');
  await untilCalm(lab.config, 420_000);
  expect(await on(lab, 'server1', `cat ${file}; squeue -h -j ${job} -o %T`)).toBe('before\nduring\nPENDING');
  expect(await sql('server1', 'SELECT id FROM kept.t')).toBe('1\n2');
});

it('starts after a planned shutdown from which only two controllers boot', async () => {
  // Like a health check, this process keeps the mount busy just when `stop` unmounts it.
  const holdMount = 'while systemctl is-active -q hpcha-gluster-write-check; do sleep 0.5; done; sleep 5';
  await on(lab, 'server3', `systemd-run -q --collect --working-directory=/mnt/glusterfs sh -c '${holdMount}'`);
  await acted(lab.config, cluster, 'stop');
  for (const host of controllers) await on(lab, host, 'sync');
  await lab.poweroff(controllers);
  await lab.poweron('server2');
  await expect.poll(async () => (await status()).findings[0]?.code, slowly).toBe('ControllerMajorityLost');
  expect((await act(lab.config, cluster, 'start', '--degraded')).exitCode).toBe(69);
  await lab.poweron('server3');

  await runRemedyOf('GlusterVolumeStopped', 'cluster', 'start --degraded');
  await runRemedyOf('GaleraMembersMissing', 'cluster', 'bootstrap-galera --override GaleraUnseen:server1');
  await expectUsersToWork();
  expect(await on(lab, 'node001', `head -1 ${file}; squeue -h -j ${job} -o %T`)).toBe('before\nPENDING');
  expect(await sql('server3', 'SELECT MIN(id) FROM kept.t')).toBe('1');

  await lab.poweron('server1');
  await untilCalm(lab.config, 420_000);
});
