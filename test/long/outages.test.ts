// Outages in which every daemon runs and users still cannot work. `status` must name the cause within 90 s.

import {afterAll, afterEach, beforeAll, expect, it, onTestFinished} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {controllers} from '../lab/support/slurm-lease.ts';

let site: OwnLab;

const submit = 'runuser -u nobody -- sbatch -Q -D /tmp -t 1 --mem=10M -o /dev/null --wrap true';

function expectOnlyProblem(level, what) {
  const problems = async () => (await statusOf(site.config)).status.findings.filter((each) => each.level !== 'info');
  return expect
    .poll(problems, {timeout: 90_000, interval: 3000})
    .toMatchObject([{level, what: expect.stringMatching(what)}]);
}

beforeAll(async () => {
  site = await ownLab('outages', '--controllers', '3', '--compute', '1', '--traits', 'quick');
  await site.on(
    'node001',
    "printf '#!/bin/sh\\n[ ! -e /run/fail-prolog ]\\n' >/usr/local/sbin/prolog; chmod 755 /usr/local/sbin/prolog",
  );
  site.edit((file) => file.setIn(['slurm', 'options', 'Prolog'], '/usr/local/sbin/prolog'));
  await site.run('setup');
  await site.calm();
});
afterEach(() => site.on('server1', 'scancel -u nobody'));
afterAll(() => site.end());

it('a prolog that fails on the only node is critical, until the node is resumed', async () => {
  await site.on('node001', `touch /run/fail-prolog; ${submit}`);
  await expectOnlyProblem('critical', /Prolog error.*node001/);
  await site.on('node001', 'rm /run/fail-prolog');
  await site.run('slurm-node --nodes node001 --mode resume');
  await site.calm();
});

it('a reservation of all nodes is a warning that names it', async () => {
  const settings = 'starttime=now duration=infinite users=root flags=maint,ignore_jobs nodes=ALL';
  await site.on('server1', `scontrol create reservation reservationname=forgotten ${settings}`);
  onTestFinished(() => site.on('server1', 'scontrol delete reservationname=forgotten'));
  await expectOnlyProblem('warning', /every usable node is reserved.*forgotten → 20/);
});

it("status leaves no aborted connection in MariaDB's counters", async () => {
  const aborted = () =>
    Promise.all(controllers.map((host) => site.on(host, `mariadb -Ne "SHOW GLOBAL STATUS LIKE 'Aborted_clients'"`)));
  const before = await aborted();
  await statusOf(site.config);
  expect(await aborted()).toEqual(before);
});

it('a full job table is critical, and the user who filled it is named', async () => {
  await site.on(
    'server1',
    `for size in 1000 100 10; do while timeout 5 ${submit} -H --array=1-$size; do :; done; done`,
  );
  await expectOnlyProblem('critical', /accepts no more jobs.*MaxJobCount is 10000, and the user nobody has \d{4}/);
});
