// Faults that hit real users but spare the probe user are reported, and the users' own mistakes are not.

import {afterAll, beforeAll, expect, it, onTestFinished} from 'vitest';
import {statusOf} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

const users = ['real1', 'real2', 'real3'];
const homes = '/mnt/glusterfs/home';
let lab: Awaited<ReturnType<typeof deployedLab>>['lab'];
let everywhere: readonly string[];
const onEach = (hosts: readonly string[], command: string) => Promise.all(hosts.map((host) => lab.ssh(host, command)));
const as = (user: string, command: string) => `(cd /tmp; runuser -u ${user} -- ${command});`;
const sbatch = 'sbatch --job-name=real --time=1 --mem=10 --output=/dev/null';
const ssh = 'ssh -i /run/real -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null';

/** Starts a round now instead of in a minute. */
async function findings() {
  await onEach(controllers, 'systemctl reload hpcha-user-checks');
  const all = (await statusOf(lab.config)).status.findings;
  return all.filter(({code}) => /^User(?!Check)/.test(code)).map(({code, where, what}) => `${code} ${where}: ${what}`);
}
const soon = {timeout: 150_000, interval: 2000};

beforeAll(async () => {
  ({lab} = await deployedLab());
  everywhere = (await lab.state()).machines.map(({name}) => name);
  const add = users.map((user, index) => `useradd -u ${2910 + index} -M -d ${homes}/${user} -s /bin/bash ${user}`);
  await onEach(everywhere, add.join(';'));
  await slurmOn(lab).on(
    'server1',
    `set -e; rm -f /run/real; ssh-keygen -q -t ed25519 -N '' -f /run/real; for user in ${users.join(' ')}; do
      install -d -m 700 -o $user ${homes}/$user ${homes}/$user/.ssh; install -o $user /run/real.pub ${homes}/$user/.ssh/authorized_keys
    done`,
  );
});

afterAll(async () => {
  await lab.ssh('server1', `scancel --name=real; rm -rf ${homes}/real[1-3] /run/real /run/real.pub`);
  await onEach(everywhere, users.map((user) => `userdel --force ${user}`).join(';'));
});

const refuseReal2 = 'account requisite pam_succeed_if.so user != real2';
const faults = [
  {
    name: 'a node loses an account',
    hosts: ['node001'],
    fault: "grep ^real1: /etc/passwd >/run/real-line; sed -i '/^real1:/d' /etc/passwd",
    undo: 'grep -q ^real1: /etc/passwd || cat /run/real-line >>/etc/passwd',
    expected: /^UserAccountUnusable node001: .*real1.*unknown/,
  },
  {
    name: 'an account expires',
    hosts: controllers,
    fault: 'chage --expiredate 2020-01-01 real3',
    undo: 'chage --expiredate -1 real3',
    expected: /^UserAccountUnusable cluster: .*real3.*expired/,
  },
  {
    name: 'PAM refuses one user',
    hosts: ['server2'],
    fault: `sed -i '1i ${refuseReal2}' /etc/pam.d/sshd`,
    work: `${ssh} real2@server2 true; ${ssh} real2@server2 true`,
    undo: `sed -i '/${refuseReal2}/d' /etc/pam.d/sshd`,
    recovery: `${ssh} real2@server2 true`,
    expected: /^UserLoginsRefused server2: .*real2.*pam_succeed_if/,
  },
  {
    name: 'the partition admits only the probe user',
    hosts: ['server1'],
    fault: 'scontrol update PartitionName=normal AllowGroups=$(id -gn hpcha-probe),real1,real2',
    work: as('real3', `${sbatch} --wrap true`),
    undo: 'scontrol update PartitionName=normal AllowGroups=ALL',
    expected: /^UserJobsRejected cluster: .*real3.*group not permitted/,
  },
  {
    name: "a node lacks the users' program",
    hosts: [],
    work: users.map((user) => as(user, `${sbatch} --nodelist=node001 --wrap /opt/solver`)).join(''),
    recovery: `sleep 1; ${as('real1', `${sbatch} --nodelist=node001 --wait --wrap true`)}`,
    expected: /^UserJobsFailAtStart node001: .*real1, real2, real3.*ExitCode=127/,
  },
];

it.each(faults)('reports it if $name', async ({hosts, fault, work = 'true', undo, recovery = 'true', expected}) => {
  onTestFinished(async () => void (await onEach(hosts, undo)));
  await onEach(hosts, fault);
  await lab.ssh('server1', work);
  await expect.poll(findings, soon).toEqual([expect.stringMatching(expected)]);
  await onEach(hosts, undo);
  await lab.ssh('server1', recovery);
  await expect.poll(findings, soon).toEqual([]);
});

it("reports none of one user's mistakes", async () => {
  const mistakes = [
    '--partition=nosuch --wrap true',
    '--mem=9T --wrap true',
    '--wrap nosuch',
    '--chdir=/root --wrap true',
  ];
  await lab.ssh('server1', mistakes.map((options) => as('real1', `${sbatch} ${options}`).repeat(3)).join(''));
  const active = await slurmOn(lab).active();
  const {exitCode, stdout} = await lab.ssh(
    active,
    'for check in submissions launches waiting; do /usr/local/lib/hpcha/user-checks $check || exit; done',
  );
  expect({exitCode, stdout}).toEqual({exitCode: 0, stdout: ''});
});
