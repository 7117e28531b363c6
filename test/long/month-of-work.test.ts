// A month's work of a site, with only the commands and keys of the manual. The tests run in order.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {softwarePackages} from '../../src/base/core/software.ts';
import {cli} from '../lab/support/cli.ts';
import {type Mail, mailPort, receiveMail} from '../lab/support/mail-server.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {offerPackages} from './support/offer-packages.ts';
import {asUser, type Login, newKey, userSsh} from './support/user-ssh.ts';

const name = 'minho';
const hosts = ['server1', 'server2', 'server3', 'node001', 'node002'];
const modules = '/mnt/glusterfs/software/modules';
const soon = {timeout: 120_000, interval: 2000};
const mails: Mail[] = [];
let site: OwnLab;
let login: Login;
let job = '';
let stopMailServer: () => Promise<void>;

const json = async (...words: string[]) =>
  JSON.parse((await cli([...words, '--json', '--config', site.config])).stdout);

beforeAll(async () => {
  site = await ownLab('month', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  stopMailServer = await receiveMail(`${site.net}.1`, mails);
  await offerPackages(site.lab, hosts, Object.values(softwarePackages).flat());
  site.edit((file) => {
    const email = {
      type: 'email',
      to: 'admin@example.org',
      smtp_host: `${site.net}.1`,
      smtp_port: mailPort,
      tls: 'optional',
    };
    file.set('alerts', {channels: [email]});
    file.set('software', {modules: true, mpi: true});
    file.setIn(['storage', 'quotas'], {default: '20M'});
    file.setIn(['slurm', 'licenses'], {solver: {count: 8}});
    // A licence costs 1 per second.
    file.setIn(['slurm', 'prices'], {currency: 'USD', license_hour: {solver: 3600}});
  });
  await site.run('setup');
  await site.on('server1', `mkdir -p ${modules}/solver && cat >${modules}/solver/14.lua`, 'setenv("SOLVER", "14")\n');
});
afterAll(async () => {
  await stopMailServer();
  await site.end();
});

it('a new person logs in by ssh through the VIP, and loads a module', async () => {
  const key = await newKey(site, name);
  login = {name, key: key.path};
  await site.run(`user add ${name} --ssh-key ${key.publicPath} --account crash`);
  expect(await asUser(site, login, 'module load solver/14 && echo $SOLVER')).toBe('14');
});

it('runs an MPI job on two nodes that takes two licences', async () => {
  job = await asUser(
    site,
    login,
    `mpicc -o sum -x c - <<'END' && sbatch --parsable <<'END'
#include <mpi.h>
#include <stdio.h>
int main(void) {
  int one = 1, sum;
  MPI_Init(NULL, NULL);
  MPI_Allreduce(&one, &sum, 1, MPI_INT, MPI_SUM, MPI_COMM_WORLD);
  printf("%d ranks\\n", sum);
  return MPI_Finalize();
}
END
#!/bin/bash
#SBATCH --nodes=2 --ntasks=2 --time=5 --licenses=solver:2 --output=result
#SBATCH --mail-type=END --mail-user=${name}@example.org
module load solver/14 && echo solver $SOLVER && srun --mpi=pmix ./sum || exit
until [ -e finish ]; do sleep 1; done
END`,
  );
  await expect
    .poll(async () => (await json('licenses')).licenses, soon)
    .toMatchObject([{name: 'solver', total: 8, used: 2, users: [`${name}:2`]}]);
  await asUser(site, login, 'touch finish');
  const state = () => asUser(site, login, `sacct -nXP --jobs=${job} --format=state,nnodes`);
  await expect.poll(state, soon).toBe('COMPLETED|2');
  expect(await asUser(site, login, 'cat result')).toBe('solver 14\n2 ranks\n2 ranks');
});

it('gets the mail about the job, with its efficiency', async () => {
  const mail = () => mails.find(({subject}) => subject.includes(`Job_id=${job} `))?.text ?? '';
  await expect.poll(mail, soon).toContain(`To: ${name}@example.org`);
  expect(mail()).toMatch(/CPU efficiency:.*Memory efficiency:/s);
});

it('hits the quota, which status reports', async () => {
  await expect.poll(() => asUser(site, login, 'df --output=size -BM . | tail -n 1'), soon).toBe('20M');
  const fill = 'for i in $(seq 100); do dd if=/dev/zero of=big$i bs=1M count=5 conv=fsync status=none || exit; done';
  expect((await userSsh(site, login, fill)).stderr).toContain('Disk quota exceeded');
  await expect
    .poll(async () => (await json('status')).findings, soon)
    .toContainEqual(expect.objectContaining({code: 'QuotaFilling', what: expect.stringContaining(name)}));
});

it('is disabled, which cancels the next job and keeps the files', async () => {
  await asUser(site, login, "rm big* && sbatch --output=/dev/null --wrap 'sleep 900'");
  await site.run(`user disable ${name}`);
  expect((await userSsh(site, login, 'true')).exitCode).toBe(255);
  expect(await site.on('server1', `squeue --noheader --user=${name}; head -n 1 ~${name}/result`)).toBe('solver 14');
  expect((await json('user', 'list')).users).toContainEqual(expect.objectContaining({name, state: 'disabled'}));
});

it('the report still shows the cost, for the person and for the account', async () => {
  const seconds = Number(await site.on('server1', `sacct -nXP --jobs=${job} --format=elapsedraw`));
  const {users, accounts} = (await json('report', '--usage')).usage;
  const cost = expect.closeTo(2 * seconds, 0);
  expect(seconds).toBeGreaterThan(0);
  expect(users).toContainEqual(expect.objectContaining({name, cost}));
  expect(accounts).toContainEqual(expect.objectContaining({name: 'crash', cost}));
});
