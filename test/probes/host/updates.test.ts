// Pending updates, from the program on each host to the findings and the table.

import {describe, expect, it} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {tableRecords} from '../../../src/base/text/table-cells.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {readUpdates} from '../../../src/engine/workload/read-updates.ts';
import {parseUpdateSummary} from '../../../src/probes/host/read-updates.ts';
import {configOf, seen, withReadings} from '../../actions/support/cluster.ts';
import {createRandom} from '../../simulation/random.ts';
import {recordedCluster} from '../../support/recorded-cluster.ts';
import {scratchHost} from '../../support/scratch-host.ts';

const day = 86_400;
const {snapshot: healthy} = await recordedCluster();
const now = Math.floor(healthy.at / 1000);
const config = configOf(3);

const simulation = `Inst openssl [3.0.1] (3.0.3 Debian:12.9/stable [amd64])
Inst tzdata [2024a] (2025a Debian:12.9/stable-updates [all])
Inst curl [7.2] (7.3 Debian:12.9/stable [amd64])
Inst linux-image-6.1.0-30-amd64 (6.1.124-1 Debian-Security:12/stable-security [amd64])
`;
const versions = `   openssl | 3.0.3 | http://deb.debian.org/debian bookworm/main amd64 Packages
   openssl | 3.0.2 | http://deb.debian.org/debian-security bookworm-security/main amd64 Packages
    tzdata | 2025a | http://deb.debian.org/debian bookworm-updates/main amd64 Packages
      curl | 7.3 | http://deb.debian.org/debian bookworm/main amd64 Packages
      curl | 7.2 | http://deb.debian.org/debian-security bookworm-security/main amd64 Packages
`;

function reporter(files = {}) {
  const host = scratchHost(
    {
      'apt-get': 'cat simulation',
      'apt-cache': 'cat versions',
      hostname: 'cat name',
      date: 'cat now',
      findmnt: '',
      pgrep: 'exit 1',
    },
    {
      ...{'/simulation': simulation, '/versions': versions, '/now': `${now}\n`, '/reboot': ''},
      ...{'/var/lib/dpkg/status': '', '/var/lib/apt/lists/debian_dists_bookworm-security_InRelease': '', ...files},
    },
  );
  const report = (name: string, role: string) => {
    host.write('/name', name);
    const args = [`${host.root}/reboot`, role, `${host.root}/mnt`, 'once'];
    expect(host.run(programText('upgrade/report-updates.sh'), ...args)).toMatchObject({status: 0, stderr: ''});
  };
  const groups = () => {
    report('server1', 'controller');
    return parseUpdateSummary(host.read('/run/hpcha-updates/summary')).groups;
  };
  return {...host, report, groups};
}

describe('the report of a host', () => {
  it('counts an update as a security update if any newer version comes from a security suite', () => {
    expect(reporter().groups()).toMatchObject([
      {hosts: 'server1', updates: 4, securityUpdates: 1, securityPackages: ['openssl'], error: null, rebootSince: null},
    ]);
  });

  it('keeps the time at which an update first appeared, until it is installed', () => {
    const {groups, write} = reporter();
    groups();
    write('/now', `${now + day}\n`);
    expect(groups()[0].securitySince).toBe(now * 1000);
    write('/simulation', '');
    expect(groups()[0]).toMatchObject({updates: 0, securitySince: null});
  });

  it("quotes apt's error instead of reporting no updates", () => {
    const {groups, write} = reporter();
    write('/bin/apt-get', '#!/bin/sh\necho "E: Unmet | dependencies" >&2; exit 100', 0o755);
    expect(groups()[0].error).toBe('E: Unmet / dependencies');
  });

  it('folds equal nodes into ranges, and drops old and half-written reports', () => {
    const line = (host: string, at: number) => `1|${host}|${at}|0|0|0|0|||0||.\n`;
    const {groups, report, write} = reporter({
      '/mnt/.hpcha/updates/old': line('old', now - day),
      '/mnt/.hpcha/updates/torn': line('torn', now).slice(0, -4),
    });
    for (const name of ['node008', 'node009', 'node010', 'node012', 'login']) report(name, 'node');
    write('/reboot', 'echo vmlinuz-6.1.0-30-amd64');
    const found = groups().map(({hosts, rebootReasons}) => `${hosts} ${rebootReasons}`);
    expect(found.sort()).toEqual(['login,node[008-010],node012 ', 'server1 vmlinuz-6.1.0-30-amd64']);
  });
});

function summary(own: string, node: string, started = now) {
  return (host: string) => `started|${started}\n1|${host}|${now}|${own}|.\n${node && `1|node001|${now}|${node}|.\n`}`;
}
const current = `${now}|0|0|0|||0|`;
const pendingFor = (days: number) => `${now}|3|2|${now - days * day}|munge openssl||0|`;

describe('status', () => {
  function findings(summaryOf) {
    const hosts = Object.entries(healthy.hosts.host).map(([host, {value}]) => [
      host,
      seen({...value, updates: parseUpdateSummary(summaryOf(host))}),
    ]);
    const snapshot = withReadings(healthy, 'host', Object.fromEntries(hosts));
    const codes = ['SecurityUpdatesPending', 'RebootNeeded', 'UpdatesUnknown'];
    return judge({snapshot, config, history: []})
      .findings.filter(({code}) => codes.includes(code))
      .map((finding) => `${finding.level} ${findingText(finding)}`);
  }

  it.each([
    ['all hosts are up to date', summary(current, current), []],
    ['a node has had no time to report', summary(current, ''), []],
    ['a node has not reported', summary(current, '', now - day), [/^info .*unknown.* node001: no recent report/]],
    [
      'updates are new',
      summary(pendingFor(0), pendingFor(2)),
      [/^info .* node001,.*server\[1-3\].* 2 d.*munge, openssl/],
    ],
    ['updates are overdue on a node', summary(current, pendingFor(14)), [/^warning .* node001 \(oldest: 14 d/]],
    ['a node needs a reboot', summary(current, `${now}|0|0|0|||${now}|libc6`), [/^info A reboot .* node001 .*libc6/]],
    [
      'its package lists are old',
      summary(current, `${now - 20 * day}|0|0|0|||0|`),
      [/^info .* node001: .*20 days old/],
    ],
  ])('reports what is pending if %s', (_, summaryOf, expected) => {
    expect(findings(summaryOf)).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  });
});

describe('the table', () => {
  const tableOf = (summaryOf) => {
    const connection = (host) => ({reader: {read: async () => ({stdout: summaryOf(host)})}});
    return readUpdates({config, transport: {connection}}, new AbortController().signal);
  };

  it('has one row for equal hosts, and no count of security updates without a security suite', async () => {
    const table = await tableOf(summary('0|1|0|0|||0|', pendingFor(1)));
    expect(tableRecords(table)).toMatchObject([
      {hosts: 'node001', security: 2, updates: 3, packages: ['munge', 'openssl'], rebootFor: []},
      {hosts: 'server[1-3]', security: null, updates: 1, since: null},
    ]);
    expect(table.problems).toEqual([]);
  });

  it('names the hosts that have not reported', async () => {
    expect((await tableOf(summary(current, ''))).problems.join()).toMatch(/no recent report from node001/);
  });
});

it('a summary that is cut off anywhere yields only whole groups', () => {
  const random = createRandom(97);
  const whole = summary(pendingFor(3), `${now}|0|0|0|||${now}|libc6`)('server1');
  const {groups} = parseUpdateSummary(whole);
  for (let round = 0; round < 300; round += 1) {
    const parsed = parseUpdateSummary(whole.slice(0, random.integer(0, whole.length)))?.groups ?? [];
    expect(parsed).toEqual(groups.slice(0, parsed.length));
  }
});
