// A small site of its own: two head nodes and a witness, its slurm.conf, GPUs, users, files and alarms.

import {mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import type {Finding} from '../../src/base/core/finding.ts';
import {userChecksDirectory} from '../../src/base/core/user-checks.ts';
import {cli, statusOf} from '../lab/support/cli.ts';
import {type Mail, mailPort, receiveMail} from '../lab/support/mail-server.ts';
import type {OwnLab} from '../lab/support/own-lab.ts';
import {ownLab, startLoad} from '../lab/support/own-lab.ts';
import {slurmOn} from '../lab/support/slurm-lease.ts';
import {openSite, signInOn} from '../lab/support/web-browser.ts';
import {administrator, person} from '../lab/support/web-people.ts';

let site: OwnLab;
let stopMailServer: () => Promise<void>;
const mails: Mail[] = [];
/** A sender that is powered off just after a delivery has not told its peers, which then repeat that mail. */
const earlierMailIds = new Set<string>();
const newMails = () => mails.filter(({id}) => !earlierMailIds.has(id));
const subjects = () => newMails().map(({subject}) => subject);
const asKim = (command: string) => site.on('server1', 'runuser -l kim', command);
const activeController = () => slurmOn(site.lab).active(['server1', 'server2']);
const soon = {timeout: 90_000, interval: 1000};

/** The lab's clocks are in UTC. The time of day is taken to be the most recent one. */
function startTimeIn(text: string) {
  const clock = /since (\d\d:\d\d:\d\d)/.exec(text)?.[1];
  if (clock === undefined) return undefined;
  const today = Date.parse(`${new Date().toISOString().slice(0, 10)}T${clock}Z`);
  return today > Date.now() ? today - 24 * 3_600_000 : today;
}

beforeAll(async () => {
  site = await ownLab('site');
  stopMailServer = await receiveMail(`${site.net}.1`, mails);
  if (!site.isNew) return;
  const {dir} = site.lab.paths;
  mkdirSync(join(dir, 'images'));
  const files = {
    'prolog.sh': '\uFEFF#!/bin/sh\r\necho $SLURM_JOB_USER >/run/prolog\r\n',
    'topology.conf': 'SwitchName=s1 Nodes=node001',
    'submit.lua': `function slurm_job_submit(job, _, uid)
  if uid == 61101 then slurm.log_error('no project'); return slurm.ERROR end
  if job.name == 'breaks-lua' then error('a bug of the site') end
  return slurm.SUCCESS
end
function slurm_job_modify() return slurm.SUCCESS end
`,
    'more.conf': 'MessageTimeout=11',
    'own.nginx': 'location = /own { return 200 "ours"; }',
    'images/a b.sif': 'x'.repeat(3_000_000),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  site.edit((file) => {
    file.deleteIn(['nodes', 'controllers', 2]);
    const keys = {
      'nodes.witness': {hostname: 'server3', ip_address: `${site.net}.103`},
      'nodes.compute_nodes.0.gres': 'gpu:a100:2',
      'nodes.compute_nodes.0.features': ['a100'],
      'nodes.compute_nodes.0.weight': 5,
      slurm: {
        prolog: 'prolog.sh',
        job_submit: 'submit.lua',
        topology: 'topology.conf',
        include: ['more.conf'],
        options: {AccountingStorageEnforce: 'limits,qos'},
        qos: {high: {Priority: 10, MaxWall: '1-0', MaxTRESPerUser: 'mem=65536'}},
        accounts: {science: {}, physics: {parent: 'science', fairshare: 20, qos: ['high'], limits: {MaxJobs: 9}}},
      },
      users: [{name: 'kim', uid: 2001, groups: ['users', 'hpc'], account: 'physics'}],
      files: [{source: 'images', to: '/opt/apptainers'}],
      alerts: {
        channels: [
          {type: 'email', smtp_host: `${site.net}.1`, smtp_port: mailPort, tls: 'optional', to: 'admin@site.test'},
        ],
      },
      'database.options': {max_connections: 321},
      'redis.options': {'repl-backlog-size': '4mb'},
      'web.nginx_include': 'own.nginx',
    };
    for (const [key, value] of Object.entries(keys)) file.setIn(key.split('.'), file.createNode(value));
  });
});

afterAll(async () => {
  await stopMailServer();
  await site.end();
});

it('setup applies all site-specific settings', async () => {
  await site.run('setup');
  expect(await site.on('server2', 'mariadb -Ne "SELECT @@max_connections"; curl -sk https://localhost/own')).toBe(
    '321\nours',
  );
  expect(await site.on('node001', 'id -Gn kim; wc -c <"/opt/apptainers/a b.sif"')).toBe('kim users hpc\n3000000');
  expect(
    await site.on('server1', 'sacctmgr -nP show assoc account=physics format=parentname,user,fairshare,maxjobs,qos'),
  ).toBe('science||20|9|high,normal\n|kim|1|9|high,normal');
});

it('gives a job exactly its GPUs, once the driver has made their files', async () => {
  // The numbers of /dev/full and /dev/random: they can be opened, and no job needs them.
  await site.on(
    'node001',
    'cat >/etc/tmpfiles.d/gpus.conf; systemd-tmpfiles --create gpus.conf',
    'c /dev/nvidia0 0666 - - - 1:7\nc /dev/nvidia2 0666 - - - 1:8\n',
  );
  // On a host with cgroup v1 machines get its controllers read-only: this one is given a group of its own in two of them.
  const inBoth = (command: string) =>
    site.on(
      'node001',
      `set -e; for each in freezer devices; do [ -d /sys/fs/cgroup/$each ] || continue; own=/run/$each/hpcha-lab-gpus; ${command}; done`,
    );
  await inBoth(
    'mkdir -p /run/$each; mount -t cgroup -o $each cgroup /run/$each; mkdir -p $own; mount --bind $own /sys/fs/cgroup/$each',
  );
  const track = (how: string) => site.edit((file) => file.setIn(['slurm', 'process_tracking'], how));
  onTestFinished(async () => {
    track('auto');
    await inBoth('umount /sys/fs/cgroup/$each; find $own -depth -type d -delete; umount /run/$each');
    await site.run('start --phase 4');
  }, 300_000);
  track('cgroup');
  site.edit((file) => {
    file.setIn(['slurm', 'cgroup'], {ConstrainCores: 'no', ConstrainRAMSpace: 'no'});
    file.setIn(['slurm', 'options', 'JobAcctGatherType'], 'jobacct_gather/linux');
  });
  // Phase 2 keeps a copy of the configuration for the automatic recovery.
  await site.run('start --end-phase 4');
  const opened = (gres: string) =>
    asKim(`srun ${gres} sh -c 'for each in /dev/nvidia?; do head -c1 $each >/dev/null 2>&1 && echo $each; done; true'`);
  expect([await opened(''), await opened('--gres=gpu:1'), await opened('--gres=gpu:a100:2')]).toEqual([
    '',
    '/dev/nvidia0',
    '/dev/nvidia0\n/dev/nvidia2',
  ]);
  expect(await site.on('node001', 'cat /run/prolog')).toBe('kim');
  expect(await site.run('start --end-phase 4')).toMatch(/^0 changed/m);
});

const codes = async () => (await statusOf(site.config)).status.findings.map(({code}) => code);

// The node is invalid until the previous test has created its GPU files.
it('counts as available although its rules refuse the test job', async () => {
  await expect.poll(codes, soon).toContain('UserCheckJobRefused');
  const availableMs = async () => {
    const {stdout} = await cli(['report', '--json', '--config', site.config]);
    return (JSON.parse(stdout).availability ?? []).reduce((sum, {upMs}) => sum + upMs, 0);
  };
  const before = await availableMs();
  // The controllers write their history once a minute.
  await expect.poll(availableMs, {timeout: 180_000, interval: 10_000}).toBeGreaterThan(before + 30_000);
});

it("does not blame the refusal of the test job on an error of somebody else's job", async () => {
  await expect.poll(codes, soon).toContain('UserCheckJobRefused');
  const active = await activeController();
  await asKim('sbatch --test-only --job-name=breaks-lua --wrap true');
  await site.on(active, "grep -aq 'error: .*a bug of the site' /var/log/slurm/slurmctld.log");
  // The log is read at every tenth attempt, and the job may have been submitted during one.
  const attempts = async () =>
    Number(
      await site.on(
        active,
        `systemctl reload hpcha-user-checks; head -n 1 ${userChecksDirectory}/job | cut -d ' ' -f 3`,
      ),
    );
  await expect.poll(attempts, soon).toBeGreaterThan((await attempts()) + 11);
  expect(await codes()).toContain('UserCheckJobRefused');
  expect(await site.on(active, `cat ${userChecksDirectory}/logs/job`)).toContain('no project');
});

it('keeps what was written into slurm.conf by hand', async () => {
  const lines = readFileSync(join(import.meta.dirname, '../fixtures/site-slurm.conf'), 'utf8');
  for (const host of ['server1', 'server2', 'node001'])
    await site.on(host, 'grep -q ansys /etc/slurm/slurm.conf || cat >>/etc/slurm/slurm.conf', lines);
  await site.on(await activeController(), 'systemctl restart slurmctld');
  // A program of the site is run by a script of ours, whose name ends with that program's path.
  const chainedProgram = /\/usr\/local\/lib\/hpcha\/[a-z-]+(\+\S+)/g;
  // Some lines name the active controller, which any restart can change.
  const meaning = async () =>
    (
      await site.lab.ssh(
        'server1',
        'scontrol show config | grep -vE "^(Configuration data|BOOT_TIME|NEXT_JOB_ID|HASH_VAL|SlurmctldHost|Slurmctld[(]|[*])"; scontrol -a show partition; scontrol show topology',
      )
    ).stdout.replaceAll(chainedProgram, (_, path) => path.replaceAll('+', '/'));
  await expect.poll(meaning, soon).toContain('ansys');
  const before = await meaning();
  expect(await site.attempt('start --phase 4')).toMatchObject({
    exitCode: 77,
    stderr: expect.stringContaining('config absorb'),
  });
  const absorbed = await cli(['config', 'absorb', '--config', site.config]);
  expect(absorbed.exitCode, absorbed.stdout + absorbed.stderr).toBe(0);
  await site.run('start --phase 4');
  await expect.poll(meaning, soon).toBe(before);
});

it.each([
  ['slurm', 4],
  ['database', 2],
])('changes nothing for a key that %s does not know', async (section, phase) => {
  site.edit((file) => file.setIn([section, 'options', 'NoSuchKey'], 1));
  const {stdout} = await site.attempt(`start --phase ${phase}`);
  site.edit((file) => file.deleteIn([section, 'options', 'NoSuchKey']));
  expect(stdout).toMatch(/NoSuchKey[\s\S]*^0 changed, \d+ unchanged, [12] failed/m);
});

it('controls jobs, nodes and reservations from the command line', async () => {
  const job = await asKim('sbatch --parsable --array=1-4%1 --gres=gpu:1 --wrap "sleep 600"');
  const shown = (format: string) => site.on('server1', `squeue -h -j ${job} -S i -o ${format} | sort | xargs`);
  await expect.poll(() => shown('%T'), soon).toBe('PENDING RUNNING');
  expect((await statusOf(site.config)).status.services['slurm']?.facts).toMatchObject({gpusUsed: 1, gpusTotal: 2});
  for (const order of ['hold', 'release', 'limit --time 2h'])
    await site.run(`slurm-job --job ${job} --mode ${order}`, job);
  expect(await shown('%l')).toBe('2:00:00 2:00:00');
  await site.run(`slurm-job --job ${job}_1 --mode requeue`, `${job}_1`);
  await site.run(`slurm-job --job ${job} --mode cancel`, job);
  for (const order of ['drain --why fan', 'resume']) await site.run(`slurm-node --nodes node001 --mode ${order}`);
  for (const order of ['create --nodes node001 --time 1h --start now+1hours', 'delete'])
    await site.run(`slurm-reservation --name fans --mode ${order}`);
});

it('holds, releases, shortens and cancels an array in a browser', async () => {
  const kim = await person(await administrator(site.config, `${site.net}.100`), {
    name: 'kim',
    role: 'user',
    unix: 'kim',
  });
  const job = await asKim('sbatch --parsable --array=1-4 --begin=now+1hour --time=60 --wrap true');
  const browser = await openSite(`${site.net}.100`);
  onTestFinished(() => browser.close());
  const {page} = await browser.page();
  await signInOn(page, `${browser.origin}/jobs/${job}`, kim.name, kim.password);
  const press = (name: string) => page.getByRole('button', {name, exact: true}).click();
  await press('Hold');
  await page.getByText('held by its owner').waitFor();
  await press('Release');
  await press('Limits');
  await page.locator('input[name=timeLimit]').fill('10m');
  await page.keyboard.press('Enter');
  await expect.poll(() => site.on('server1', `squeue -h -j ${job} -o %l,%r`), soon).toBe('10:00,BeginTime');
  await press('Cancel');
  await page.getByRole('dialog').getByRole('button').last().click();
  await expect.poll(() => site.on('server1', `squeue -h -t pending -j ${job}`), soon).toBe('');
});

it('survives the failure of each host and sends one alert for it', async () => {
  await site.calm();
  expect((await statusOf(site.config)).status.tolerance['cluster']).toBe(1);
  // The services that alert may read less than a console does.
  for (const host of ['server1', 'server2', 'server3'])
    await expect
      .poll(
        async () =>
          JSON.parse(await site.on(host, 'curl -s localhost:5010/internal/snapshot')).judgement.findings.filter(
            ({level}: Finding) => level === 'unknown',
          ),
        soon,
      )
      .toEqual([]);
  await site.run('test-alerts');
  expect(subjects().filter((each) => each?.includes('Test alert from'))).toHaveLength(3);
  const load = await startLoad(site, ['server1', 'server2']);
  const {poweroff, poweron, cut, mend} = site.lab;
  for (const [host, lose, regain] of [
    ['server1', cut, mend],
    ['server3', cut, mend],
    ['server3', poweroff, poweron],
    ['server1', poweroff, poweron],
    ['server2', poweroff, poweron],
  ] as const) {
    for (const {id} of mails) earlierMailIds.add(id);
    const since = Date.now();
    await lose(host);
    await expect.poll(() => newMails().length, soon).toBeGreaterThan(0);
    const tookMs = (newMails()[0]?.at ?? 0) - since;
    await load.serves();
    expect.soft(tookMs).toBeLessThan(30_000);
    await expect
      .poll(async () => {
        const {status} = await statusOf(site.config);
        return [
          status.verdict,
          status.tolerance['cluster'],
          status.findings.filter(({level}) => level === 'critical' || level === 'unknown').map(({what}) => what),
        ];
      }, soon)
      .toEqual(['warning', 0, []]);
    const job = await site.on(
      host === 'server1' ? 'server2' : 'server1',
      'runuser -l kim',
      'sbatch --parsable --hold --wrap true',
    );
    await regain(host);
    await site.calm();
    expect(await site.on('server1', `squeue -h -j ${job} -o %T`)).toBe('PENDING');
    await expect.poll(() => subjects().join(), {timeout: 180_000}).toContain(`resolved: ${host}`);
    process.stdout.write(
      `${host} ${lose === cut ? 'cut' : 'off'}: mail after ${tookMs} ms, over after ${Date.now() - since} ms: ${subjects().join(' | ')}\n`,
    );
    // A controller that was cut off in the round before saw this host as failed then. That is not when it failed.
    for (const {text} of newMails().filter(({subject}) => subject.includes(`: ${host} `))) {
      const start = startTimeIn(text);
      if (start !== undefined) expect.soft(since - start, text).toBeLessThan(15_000);
    }
    // A second mail is sent if the incident becomes critical. Mails about single services are not counted.
    expect
      .soft(
        subjects()
          .flatMap((each) => /(\w+): server\d /.exec(each ?? '')?.[0] ?? [])
          .join(''),
      )
      .toMatch(new RegExp(`^(warning: ${host} )?(critical: ${host} )?resolved: ${host} $`));
    for (const head of ['server1', 'server2']) await site.on(head, ': >/var/log/hpcha/vrrp-events.log');
  }
  process.stdout.write(`${mails.length - new Set(mails.map(({id}) => id)).size} mails were repeated\n`);
  await load.withoutQuorum(async () => {
    for (const host of ['server1', 'server2']) await cut(host);
    await expect.poll(async () => (await statusOf(site.config)).status.verdict, soon).toBe('critical');
    for (const host of ['server1', 'server2']) await mend(host);
    await site.calm();
    await site.lab.save('cut');
    await site.calm();
    await load.serves();
  });
  await load.end('server2');
});
