// Job mail, licences, current use and cost with real Slurm, from the keys of the file to their removal.

import {readFileSync, writeFileSync} from 'node:fs';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {parseDocument} from 'yaml';
import type {Lab} from '../../src/lab/handle.ts';
import {cli} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {type Mail, mailPort, receiveMail} from '../lab/support/mail-server.ts';
import {on} from '../lab/support/run-on.ts';

const controllers = ['server1', 'server2', 'server3'];
const mails: Mail[] = [];
const soon = {timeout: 90_000, interval: 1000};
const submit = 'cd /tmp; runuser -u nobody -- sbatch --parsable -o /dev/null --mem=100M';
let lab: Lab;
let stopMailServer: () => Promise<void>;

const onControllers = (command: string) => Promise.all(controllers.map((host) => on(lab, host, command)));
const json = async (...words: string[]) => JSON.parse((await cli(['--config', lab.config, '--json', ...words])).stdout);

/** A value of undefined deletes the key. */
async function apply(keys: Readonly<Record<string, unknown>>) {
  const file = parseDocument(readFileSync(lab.config, 'utf8'));
  for (const [key, value] of Object.entries(keys)) {
    if (value === undefined) file.deleteIn(key.split('.'));
    else file.setIn(key.split('.'), file.createNode(value));
  }
  writeFileSync(lab.config, String(file));
  const run = await cli(['start', '--phase', '4', '--yes', '--config', lab.config], {timeoutMs: 600_000});
  expect(run.exitCode, run.stdout.slice(-2500) + run.stderr).toBe(0);
}

beforeAll(async () => {
  ({lab} = await deployedLab());
  const host = `${/vip: ([\d.]+)\.100/.exec(readFileSync(lab.config, 'utf8'))?.[1]}.1`;
  stopMailServer = await receiveMail(host, mails);
  await onControllers('echo 5 >/tmp/seats');
  await apply({
    alerts: {
      channels: [{type: 'email', to: 'admin@example.org', smtp_host: host, smtp_port: mailPort, tls: 'optional'}],
    },
    'slurm.licenses': {lsdyna: {count: 8, command: ['/bin/cat', '/tmp/seats']}},
    'slurm.prices': {currency: 'USD', license_hour: {lsdyna: 3600}},
  });
});
afterAll(() => stopMailServer());

it('refuses a job that can never run, and accepts one for a partition that is only down', async () => {
  await on(lab, 'server1', 'scontrol create PartitionName=brief Nodes=node001 MaxTime=10 State=DOWN');
  const refusal = (options: string) => on(lab, 'server1', `! (${submit} ${options} --wrap true) 2>&1`);
  expect(await refusal('-p brief -t 11')).toContain('time limit');
  expect(await refusal('-N 50')).toMatch(/Node count|node configuration|More processors/);
  expect(await refusal('-L lsdyna:9')).toContain('license');
  await on(lab, 'server1', `scancel $(${submit} -p brief -t 5 --wrap true) && scontrol delete PartitionName=brief`);
});

it('a job waits for seats that are taken outside Slurm, is measured, causes a mail, and is charged', async () => {
  const count = (seats: string) => onControllers(`echo ${seats} >/tmp/seats; systemctl start hpcha-licenses.service`);
  await count('5');
  const busy = await on(lab, 'server1', `${submit} -L lsdyna:2 --wrap 'timeout 240 sha1sum /dev/zero'`);
  const idle = await on(
    lab,
    'server1',
    `${submit} -L lsdyna:2 -J '학습; $(id)' --mail-type=END --mail-user=kim@example.org --wrap 'sleep 240'`,
  );
  await expect
    .poll(async () => (await json('licenses')).licenses, soon)
    .toEqual([{name: 'lsdyna', total: 8, used: 2, outside: 5, free: 1, users: ['nobody:2'], waiting: ['nobody:2']}]);
  await count('unknown');
  expect(await json('licenses')).toMatchObject({
    licenses: [{outside: 5}],
    problems: [expect.stringContaining('one number')],
  });
  await count('1');
  expect((await json('licenses')).licenses).toMatchObject([{outside: 1}]);
  await count('0');
  // A submission makes Slurm schedule at once.
  await on(lab, 'server1', `${submit} --wrap true`);
  const measured = async () => (await json('jobs', '--sort', 'waste', '--user', 'nobody')).jobs.filter(({use}) => use);
  await expect.poll(async () => (await measured()).map(({id}) => id), soon).toEqual([idle, busy]);
  expect((await measured()).map(({use}) => use.cpus > 0.05)).toEqual([false, true]);
  expect((await json('nodes', '--use')).nodes[0].use.cpus).toBeGreaterThan(0.05);

  await on(lab, 'server1', `scancel ${busy} ${idle}`);
  await expect
    .poll(() => mails.find(({text}) => text.includes('To: kim@example.org'))?.text, soon)
    .toMatch(/CPU efficiency: \d% .*Memory efficiency/s);
  const seconds = await on(lab, 'server1', `sacct -nXP -j ${busy},${idle} -o ElapsedRaw`);
  const {usage, incidents} = await json('report', '--usage', '--user', 'nobody');
  expect(usage.total.cost).toBeGreaterThanOrEqual(
    seconds.split('\n').reduce((sum, each) => sum + 2 * Number(each), -0.01),
  );
  expect(incidents).toBeNull();
});

it('removes both services with their keys', async () => {
  await apply({alerts: undefined, 'slurm.licenses': undefined, 'slurm.prices': undefined});
  const remains =
    "ls /etc /var/lib /etc/systemd/system /etc/systemd/system/*.wants; systemctl list-units --plain 'hpcha-*'";
  expect((await onControllers(remains)).join()).not.toMatch(/hpcha-(job-mail|licenses)/);
});
