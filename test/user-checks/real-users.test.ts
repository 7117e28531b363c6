// What the watch over real users reports, and what it takes for a user's own mistake or a full cluster.

import {describe, expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {accountTroubles} from '../../src/controller/user-checks/real-users/accounts.ts';
import {failingJobs} from '../../src/controller/user-checks/real-users/failing-jobs.ts';
import {parseHostPeople} from '../../src/controller/user-checks/real-users/host-people.ts';
import {parseJobs} from '../../src/controller/user-checks/real-users/queue.ts';
import {refusedLogins} from '../../src/controller/user-checks/real-users/refused-logins.ts';
import {stuckJobs} from '../../src/controller/user-checks/real-users/stuck-jobs.ts';
import {parseRejections} from '../../src/controller/user-checks/real-users/submissions.ts';
import {findingText} from '../../src/engine/findings/catalogue.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {parseUserChecks} from '../../src/probes/host/read-user-checks.ts';
import {configOf, seen, withReadings} from '../actions/support/cluster.ts';
import {createRandom} from '../simulation/random.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';
import {scratchHost} from '../support/scratch-host.ts';

const now = 10_000;
const summary = (troubles) => troubles.map(({kind, place = 'cluster', users}) => `${kind} ${place} ${users}`);
const base = {id: '1', account: 'a', qos: 'normal', partition: 'p', cpus: 1, submittedAt: 0, status: 0, program: ''};

describe('jobs that fail within seconds', () => {
  /** `kim-n1` failed on n1 and `kim+n2` completed on n2. They started one second apart. */
  const history = (text: string, more = {}) =>
    text.split(' ').map((word, index) => {
      const [user, sign, node] = word.split(/([+-])/);
      const outcome = sign === '+' ? {state: 'COMPLETED'} : {state: 'FAILED', reason: 'NonZeroExitCode', status: 256};
      return {...base, user, node, startedAt: now - 100 + index, endedAt: now - 99 + index, ...outcome, ...more};
    });
  const script = {program: '/home/kim/run.sh'};

  it.each([
    ['three users fail on one node', history('kim-n1 lee-n1 joe+n2 joe-n1'), ['node n1 joe,kim,lee']],
    ['three users fail on all nodes', history('kim-n1 lee-n2 joe-n1'), ['partition cluster joe,kim,lee']],
    ['one array fails on one node only', history('kim-n1 kim+n2 kim+n2 kim-n1 kim+n2 kim-n1', script), ['node n1 kim']],
    ['one user debugs a script', history('kim-n1 kim-n1 kim-n1 kim-n1 kim+n2 kim+n2 kim+n2', script), []],
    ['one user tries commands', history('kim-n1 kim+n2 kim+n2 kim-n1 kim+n2 kim-n1'), []],
    ['two users debug', history('kim-n1 lee-n1 kim-n1 lee-n1'), []],
    ['a job has worked there since', history('kim-n1 lee-n1 joe-n1 ann+n1'), []],
    ['the failures took minutes', history('kim-n1 lee-n1 joe-n1', {endedAt: now}), []],
  ])('if %s', (_, jobs, expected) => {
    expect(summary(failingJobs(jobs, now))).toEqual(expected);
  });
});

describe('jobs that wait', () => {
  const pending = (user, reason, more = {}) => ({...base, user, reason, state: 'PENDING', ...more});
  const running = (user) => ({...base, user, reason: 'None', state: 'RUNNING'});

  it.each([
    ['Slurm has held one after a failed launch', [pending('kim', 'launch failed requeued held')], true],
    ['a limit stops one core while nothing runs', [pending('kim', 'AssocGrpCpuLimit')], true],
    ["a user's limit is reached by nothing", [pending('kim', 'QOSMaxJobsPerUserLimit'), running('lee')], true],
    ['two users exceed the same limit', ['kim', 'lee'].map((user) => pending(user, 'PartitionTimeLimit')), true],
    ['one user exceeds a limit twice', ['kim', 'kim'].map((user) => pending(user, 'PartitionTimeLimit')), false],
    ['one user asks for more than the account has', [pending('kim', 'AssocGrpCpuLimit', {cpus: 999})], false],
    ['one user asks for too much memory', [pending('kim', 'QOSMaxMemoryPerUser')], false],
    ["the user's running jobs have reached the limit", [pending('kim', 'AssocMaxJobsLimit'), running('kim')], false],
    ['their partition has no idle node', [pending('kim', 'AssocGrpCpuLimit', {partition: 'full'})], false],
    ...['Resources', 'Priority', 'JobHeldUser', 'JobHeldAdmin', 'DependencyNeverSatisfied', 'Licenses'].map(
      (reason) => [`the reason is ${reason}`, ['kim', 'lee', 'joe'].map((user) => pending(user, reason)), false],
    ),
  ])('if %s', (_, jobs, isReported) => {
    expect(stuckJobs(jobs, new Set(['p']), now)).toHaveLength(Number(isReported));
  });
});

const accountLine = (name, ids = '2001:2001', shell = '/bin/bash') =>
  `account\t${name}\t${ids}\t/home/${name}\t${shell}\n`;
const viewOf = (host, text) => ({...parseHostPeople(`${text}end\n`), host, takesLogins: host.startsWith('server')});

describe('accounts', () => {
  const [kim, lee] = [accountLine('kim'), accountLine('lee', '2002:2002')];
  function troubles(texts, {active = [], home = {}, orphanedIds = [], hasDirectory = true} = {}) {
    const homes = new Map([
      ['/home/kim', {uid: '2001', mode: 0o700, ...home}],
      ['/home/lee', {uid: '2002', mode: 0o700}],
    ]);
    const users = {names: ['kim', 'lee'], hasDirectory, orphanedIds: new Set(orphanedIds), homes};
    const views = ['server1', 'server2', 'node001'].map((host) => viewOf(host, texts[host] ?? texts.all ?? kim + lee));
    return summary(accountTroubles({homes: {directory: '/home'}, people: {active}}, users, views));
  }
  const closed = accountLine('kim', '2001:2001', '/usr/sbin/nologin') + lee;

  it.each([
    ['all hosts agree', {}, {}, []],
    ['a node lacks a user', {node001: lee}, {}, ['unknown node001 kim']],
    ['a node has another UID', {node001: accountLine('kim', '2009:2001') + lee}, {}, ['ids node001 kim']],
    ['the lookup hangs on a node', {node001: 'timeout\n'}, {}, ['lookup node001 kim,lee']],
    ['an account has expired everywhere', {all: `${kim}${lee}expired\tkim\n`}, {}, ['expired cluster kim']],
    ['a controller lacks the shell', {server2: `${kim}${lee}no-shell\t/bin/bash\n`}, {}, ['shell server2 kim,lee']],
    ['a home belongs to root', {}, {home: {uid: '0', mode: 0o755}}, ['home cluster kim']],
    ['a home is granted through its group', {}, {home: {uid: '0', mode: 0o770}}, []],
    ['a user was disabled by hand', {all: closed}, {}, []],
    ['nodes allow no login', {node001: closed}, {}, []],
    ['the owner of a home was deleted', {all: lee}, {orphanedIds: ['2001']}, []],
    ['a configured user was deleted', {all: lee}, {active: ['kim']}, ['unknown cluster kim']],
    ['all owners have vanished', {all: ''}, {orphanedIds: ['2001', '2002']}, ['unknown cluster kim,lee']],
    ['two local users were deleted', {all: ''}, {orphanedIds: ['2001', '2002'], hasDirectory: false}, []],
    ['the directories belong to projects', {all: ''}, {}, []],
  ])('if %s', (_, texts, more, expected) => {
    expect(troubles(texts, more)).toEqual(expected);
  });

  it('are read on a host without any password hash', () => {
    const passwd = 'kim:x:2001:2001::/home/kim:/bin/sh\\nlee:x:2002:2002::/home/lee:/bin/gone\\n';
    const shadow = 'kim:HASH:19000:0:99999:7::1:\\nlee:HASH:19000:0:99999:7:::\\n';
    const getent = `if [ $1 = passwd ]; then printf '${passwd}'; else printf '${shadow}'; fi`;
    const {run} = scratchHost({getent, journalctl: "echo '1.5 sshd[7]: Accepted publickey for kim from 10.0.0.1'"});
    const {stdout} = run(`#!/bin/bash\nwork=.\n${programText('health/people.sh')}\npeople logins <<<'kim lee'`);
    const {accounts, sshd} = parseHostPeople(stdout);
    expect([...accounts.values()]).toMatchObject([
      {name: 'kim', ids: '2001:2001', isExpired: true, isShellMissing: false},
      {name: 'lee', isExpired: false, isShellMissing: true},
    ]);
    expect([sshd.length, stdout.includes('HASH')]).toEqual([1, false]);
  });
});

describe('logins', () => {
  const denied = (user) => [
    `pam_access(sshd:account): access denied for user \`${user}' from \`10.0.0.9'`,
    `fatal: Access denied for user ${user} by PAM account configuration [preauth]`,
  ];
  const accepted = (user) => [`Accepted publickey for ${user} from 10.0.0.9 port 5 ssh2`];
  const noSession = [...accepted('kim'), 'error: PAM: pam_open_session(): Permission denied'];
  const wrongPassword = ['pam_unix(sshd:auth): authentication failure; rhost=10.0.0.9  user=kim'];

  it.each([
    ['PAM denies an account twice', [denied('kim'), denied('kim')], ['pam_access']],
    ['a session does not open', [noSession, noSession], ['pam_open_session']],
    ['the user has logged in since', [denied('kim'), denied('kim'), accepted('kim')], []],
    ['it happened once', [denied('kim')], []],
    ['the user is disabled or a stranger', [denied('eve'), denied('eve')], []],
    ['a password is mistyped', [wrongPassword, wrongPassword, wrongPassword], []],
    ['the user has no job on that host', [1, 2].map(() => ['pam_slurm_adopt(sshd:account): no', ...denied('kim')]), []],
  ])('if %s', (_, logins, expected) => {
    const text = logins.flatMap((lines, pid) => lines.map((line) => `sshd\t1.0 sshd[${pid}]: ${line}\n`)).join('');
    const details = refusedLogins(viewOf('server1', text), new Set(['kim'])).map(({detail}) => detail);
    expect(details).toEqual(expected.map((word) => expect.stringContaining(word)));
    expect(details.join()).not.toContain('10.0.0.9');
  });
});

describe('the parsers', () => {
  const random = createRandom(98);

  it('let no name of a program forge a job', () => {
    for (let round = 0; round < 300; round += 1) {
      const program = Array.from({length: random.integer(1, 40)}, () =>
        random.pick(['|', '\n', 'FAILED', '7', ' ']),
      ).join('');
      const row = `${[7, 'kim', 'FAILED', 'None', 'a', 'q', 'p', 'n1', 1, 1, 2, 3, '1:0', program].join('|s|')}|s||s|\n`;
      expect(parseJobs(row + row, '|s|')).toMatchObject([1, 2].map(() => ({user: 'kim', status: 256, program})));
    }
  });

  it("take no part of a host's output for the whole", () => {
    const whole = `${accountLine('kim')}${accountLine('end')}end\n`;
    for (let round = 0; round < 300; round += 1)
      expect(parseHostPeople(whole.slice(0, random.integer(0, whole.length - 1)))).toBeUndefined();
  });

  it('find the rejections of real submissions only', () => {
    const log = `[2027-01-08T18:00:00.123] _slurm_rpc_submit_batch_job: JobId=7 InitPrio=1 usec=5
[2027-01-08T18:00:01.123] _slurm_rpc_submit_batch_job: Invalid qos specification
[2027-01-08T18:00:02.123] _slurm_rpc_allocate_resources: Unspecified error 
[2027-01-08T18:00:03.123] _slurm_rpc_job_will_run: Unspecified error
`;
    expect(parseRejections(log).map(({message}) => message)).toEqual([
      'Invalid qos specification',
      'Unspecified error',
    ]);
  });
});

const {snapshot: healthy} = await recordedCluster();

it.each([
  ['accounts', {stage: 'unknown', place: 'node001', share: 1}, /^UserAccountUnusable critical node001 .*kim.*unknown/],
  ['accounts', {stage: 'expired', share: 0.1}, /^UserAccountUnusable warning cluster .*expired/],
  ['associations', {share: 1}, /^UserHasNoAssociation critical cluster /],
  ['submissions', {share: 0.1}, /^UserJobsRejected warning cluster /],
  ['launches', {place: 'node001', share: 1}, /^UserJobsFailAtStart warning node001 /],
  ['waiting', {share: 1}, /^UserJobsNeverStart warning cluster /],
  ['refusals', {place: 'server2', share: 1}, /^UserLoginsRefused critical server2 /],
])('status reports the result of %s once', (name, outcome, expected) => {
  const line = `/run/hpcha-user-checks/${name}:2 100 2 ${JSON.stringify({error: 'No space left on device', users: 'kim', ms: 0, ...outcome})}\n`;
  const server1 = seen({...healthy.hosts.host.server1.value, userChecks: parseUserChecks(line, 100)});
  const {findings} = judge({snapshot: withReadings(healthy, 'host', {server1}), config: configOf(3), history: []});
  const lines = findings.map((each) => `${each.code} ${each.level} ${each.where} ${findingText(each)}`);
  expect(lines.filter((each) => each.startsWith('User'))).toEqual([expect.stringMatching(expected)]);
});
