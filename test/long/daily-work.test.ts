// An administrator's daily work on a real cluster, in the console and with keys only, and the report that follows it.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';
import {afterAll, beforeAll, expect, it, onTestFinished, vi} from 'vitest';
import {cli, program} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {administrator, makeUnixAccount, person} from '../lab/support/web-people.ts';
import {openScreen} from '../screen/terminal.ts';
import {loadAccountingSql} from './support/accounting-rows.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('daily', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  site.edit((file) => void file.deleteIn(['nodes', 'compute_nodes', 1]));
  await site.run('setup');
  await site.calm();
});
afterAll(() => site.end());

const json = async (...words: string[]) =>
  JSON.parse((await cli(['--config', site.config, '--json', ...words])).stdout);

async function openConsole(...options: string[]) {
  const screen = await openScreen({command: [program, '--config', site.config, ...options]});
  onTestFinished(() => screen.close());
  await screen.see(/fault tolerance: \d/);
  return {
    ...screen,
    async step(keys: string, expected: RegExp, timeoutMs = 60_000) {
      screen.press(keys);
      await screen.see(expected, timeoutMs);
    },
    /** The console ignores a `y` that comes before anyone could have read the plan. */
    async confirm(expected: RegExp) {
      await pause(800);
      await this.step('y', expected);
    },
  };
}

it('a failing array is found, read and cancelled, its node is drained, and a node is added', async () => {
  const array = await site.on(
    'server1',
    `install -d -o nobody /mnt/glusterfs/work; cd /mnt/glusterfs/work; submit='runuser -u nobody -- sbatch --parsable --mem=10M'
    $submit -J other --hold --wrap true >/dev/null; $submit -J 학습 -a 1-200%1 --wrap 'sleep 3; echo disk quota exceeded; exit 3'`,
  );
  const console = await openConsole('--operate');
  await console.step('J', /FAILED/);
  await console.step('/user=nobody failed\r', /0 running, 0 pending, [1-9]/);
  await console.step('\r', /exit code 3.*disk quota exceeded/s);
  await console.step('\x1b', /\[queue\]/);
  await console.step('A', /\d+ selected/);
  await console.step('C', new RegExp(`plan: cancel job ${array} [^]*1 would change`));
  await console.confirm(/type \d+/);
  await console.step(array, new RegExp(`type ${array} +${array}`));
  await console.step('\r', /✔ done/);
  expect(await site.on('server2', 'squeue -h -t pending,running -o %j | grep -vx hpcha-probe')).toBe('other');

  await console.step('\x1b', /\[queue\]/);
  await console.step('N', /› node001/);
  await console.step('D', /reason shown by sinfo/);
  await console.step('quota\r', /plan: drain node001: quota.*press y/s);
  await console.confirm(/✔ done/);
  await console.step('\x1b', /node001 drained.*quota/s);

  await console.step('a', /Configure and deploy/);
  await console.step('/node add\r', /› node add/);
  await console.step('\r', /hosts, such as/);
  await console.step('node002\r', /IP address of the first/);
  await console.step(`${site.net}.202\r`, /settings are copied/);
  await console.step('node001\r', /storage network/);
  await console.step('\r', /run this plan\?/, 120_000);
  await console.step('y\r', /Exit code \d+/, 600_000);
  await console.see(/Exit code 0/);
  await console.step('\r', /3 controllers · 2 nodes/);
  await console.step('N', /node002/);
  expect(await site.on('server3', 'srun -w node002 hostname')).toBe('node002');
});

it('exec folds the outputs of all hosts, and is in the audit log', async () => {
  const command = 'hostname | tr -d 0-9; [ $(hostname) != node002 ]';
  const {results} = await json('exec', '@all', '--yes', '--confirm', '@all', '--reason', 'a long test', '--', command);
  expect(results).toMatchObject([
    {hosts: ['server1', 'server2', 'server3'], exitCode: 0, output: 'server'},
    {hosts: ['node001'], exitCode: 0, output: 'node'},
    {hosts: ['node002'], exitCode: 1, output: 'node'},
  ]);
  expect(await site.on('server2', 'tail -1 /var/log/hpcha/audit.jsonl')).toContain(command);
});

it("the report's totals equal those of sreport", async () => {
  const cluster = await site.on('server1', 'sacctmgr -nP show cluster format=cluster');
  const users = ['daemon', 'bin', 'sys'];
  await site.on(
    'server1',
    `sacctmgr -i add account physics,biology
    sacctmgr -i add user daemon,bin account=physics; sacctmgr -i add user bin,sys account=biology`,
  );
  const from = Date.UTC(2026, 0, 25) / 1000;
  await site.on(
    'server1',
    'mariadb slurm_acct_db',
    loadAccountingSql({cluster, jobs: 3000, from, seconds: 12 * 86_400}),
  );
  await site.on('server1', 'sacctmgr -i rollup 2026-01-25 2026-02-10');
  for (const [month, start, end] of [
    ['2026-01', '2026-01-25', '2026-02-01'],
    ['2026-02', '2026-02-01', '2026-02-05'],
  ]) {
    const sreport = await site.on(
      'server1',
      `sreport -nP -t seconds -T cpu cluster UserUtilizationByAccount start=${start} end=${end} format=account,login,used`,
    );
    const {usage} = await json('report', '--from', '2026-01-25', '--to', '2026-02-04');
    const ours = usage.details
      .filter((row) => row.month === month)
      .map((row) => `${row.account}|${row.user}|${Math.round(row.cpuHours * 3600)}`);
    expect(ours.length).toBeGreaterThan(users.length);
    expect(ours.sort()).toEqual(
      sreport
        .split('\n')
        .filter((row) => !row.includes('|hpcha-probe|'))
        .sort(),
    );
  }
});

it('with the active controller off, the pages work in watch mode, and a new console knows the incident afterwards', async () => {
  const active = (await json('status')).services.slurm.facts.inControl;
  await site.lab.poweroff(active);
  const console = await openConsole('--watch', '--lang', 'en');
  await console.step('J', /PENDING.*other/, 90_000);
  await console.step('N', /node001 +. node002/);
  await site.lab.poweron(active);
  await vi.waitFor(
    async () => expect((await json('incidents')).incidents.filter(({cause}) => cause.where === active)).not.toEqual([]),
    {timeout: 120_000, interval: 5000},
  );
  await site.run('slurm-node --nodes node001 --mode resume');
  await site.calm();
  await (await openConsole()).step('i', new RegExp(active));
  await site.run('backup');
  await site.run('backup verify');
  await vi.waitFor(
    async () => expect((await json('report')).verifications).toContainEqual(expect.objectContaining({passed: true})),
    {timeout: 120_000, interval: 5000},
  );
  const page = join(site.lab.paths.dir, 'report.html');
  expect((await cli(['--config', site.config, 'report', '--from', '2026-01', '--output', page])).exitCode).toBe(0);
  expect(readFileSync(page, 'utf8')).toMatch(
    new RegExp(`physics[^]*Availability[^]*Incidents[^]*${active}[^]*database dump`),
  );
});

it('the portal gives an administrator the same usage as the command, and a user only their own', async () => {
  const admin = await administrator(site.config, (await json('status')).vip.address);
  await makeUnixAccount(site.lab, 'idle', 2101);
  const user = await person(admin, {name: 'idle', role: 'user', unix: 'idle'});
  const period = 'from=2026-01&to=2026-02';
  const {usage} = await json('report', '--from', '2026-01', '--to', '2026-02');
  const all = await admin.visitor.expect(200, 'GET', `/api/monitoring/report?${period}`);
  expect(all.field('warnings')).toEqual([]);
  expect(all.field('sections', 0, 'total', 2)).toBe(usage.total.cpuHours);
  const own = await user.visitor.expect(200, 'GET', `/api/jobs/report?${period}`);
  expect(own.field('sections', 0, 'total', 1)).toBe(0);
});
