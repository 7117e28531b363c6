// The checks of `doctor`, on constructed output of programs/doctor/inspect.sh.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import {doctorJson, doctorText} from '../../src/terminal/cli/doctor.ts';
import {makePaint} from '../../src/terminal/cli/paint.ts';
import {problemsBeforeSetup, runChecks} from '../../src/terminal/doctor/checks.ts';
import {inspectHosts} from '../../src/terminal/doctor/inspect-hosts.ts';
import {parseInspection} from '../../src/terminal/doctor/inspection.ts';
import {portFindings} from '../../src/terminal/doctor/judge-network.ts';
import {peerFindings} from '../../src/terminal/doctor/judge-peers.ts';
import {bareSnapshot, configOf, lost, seen, survey, withReadings} from '../actions/support/cluster.ts';

const config = configOf();
const names = [1, 2, 3].map((n) => `name server${n} 10.0.0.10${n}\nlink server${n} 0.2 1500 yes`).join('\n');
const healthy = `deployed\nbrick-mount /data\nfsync 0.8\n${names}\nsynchronized yes\nsockets-read
listener 3306 mariadbd\nlistener 22 sshd\nvip free\n`;
const plain = makePaint({tty: false, color: false, noColor: ''});

type Second = {from?: string; to?: string; offsetMs?: number; rttMs?: number; facts?: object; fails?: boolean};

/** Only server2 differs from a healthy host. */
function examine({from = '', to = '', offsetMs = 0, rttMs = 1, facts = {}, fails = false}: Second, over = {}) {
  const snapshot = withReadings(bareSnapshot(config), 'survey', {server2: seen(survey('10.0.0.102', facts)), ...over});
  const connection = (host: string) => ({
    reader: {
      ping: async () => (host === 'server2' ? {clockOffsetMs: offsetMs, rttMs} : {clockOffsetMs: 0, rttMs: 1}),
      read: async () => {
        if (host === 'server2' && fails) throw new HpchaError({code: 'auth', where: host, what: 'sudo refused'});
        return {stdout: host === 'server2' ? healthy.replace(from, to) : healthy};
      },
    },
  });
  return inspectHosts(config.nodes.controllers, {config, snapshot}, {connection}, AbortSignal.timeout(5000));
}

const found = async (second: Second, over = {}) =>
  runChecks(await examine(second, over)).flatMap(({findings}) =>
    findings.map(({code, level, where}) => `${code} ${level} ${where}`),
  );
const oldMunge = {packages: {munge: '0.5.14-4'}};

it('passes every check on healthy hosts', async () => {
  expect(await found({})).toEqual([]);
  expect(JSON.parse(doctorJson(runChecks(await examine({})), 'en')).level).toBe('ok');
});

it.each([
  ['BrickOnRootFileSystem warning', {from: 'brick-mount /data', to: 'brick-mount /'}],
  ['FsyncSlow warning', {from: 'fsync 0.8', to: 'fsync 31.5'}],
  ['NameResolvesWrongly warning', {from: 'server3 10.0.0.103', to: 'server3 10.9.9.9'}],
  ['NameResolvesWrongly warning', {from: 'server3 10.0.0.103', to: 'server3 '}],
  ['HostsFileRewritten warning', {to: 'hosts-rewritten\n'}],
  ['HostsFileRewritten info', {from: 'deployed', to: 'hosts-rewritten'}],
  ['ClockDiffers warning', {offsetMs: 90_000}],
  ['ClockSyncUnconfirmed warning', {from: 'synchronized yes', to: 'synchronized no'}],
  ['ControllerLinkSlow warning', {from: 'server1 0.2', to: 'server1 12.1'}],
  ['PathMtuTooSmall critical', {from: '1500 yes', to: '9000 no'}],
  ['VipUsedElsewhere critical', {from: 'vip free', to: 'vip used'}],
  ['PortTaken critical', {to: 'listener 443 apache2\n'}],
  ['PortTaken critical', {to: 'listener [::]:5001 nginx\n'}],
  ['AutomaticRestarts warning', {to: 'restarts needrestart\n'}],
  ['MungeVulnerable critical', {to: 'munge-changelog unfixed\n', facts: oldMunge}],
  ['AppArmorDeniesSst critical', {to: 'sst-denied\n'}],
  ['PlatformUntested info', {facts: {os: {id: 'ubuntu', version: '24.04', codename: 'noble'}}}],
  ['DoctorNotChecked unknown', {facts: oldMunge}],
  ['DoctorNotChecked unknown', {from: 'fsync 0.8'}],
  ['DoctorNotChecked unknown', {from: 'sockets-read'}],
  ['DoctorNotChecked unknown', {from: 'link server1 0.2 1500 yes'}],
  ['DoctorHostUnread unknown', {fails: true}],
])('reports only %s for %j', async (expected, second) => {
  expect(await found(second)).toEqual([`${expected} server2`]);
});

it.each([
  [
    'a name that setup has yet to add',
    {from: `deployed\nbrick-mount /data\nfsync 0.8\nname server1 10.0.0.101`, to: 'brick-mount /d\nfsync 1'},
  ],
  ["the portal's own relay", {to: 'listener 127.0.0.2:5001 nginx\n'}],
  ['a clock offset within the error of a slow link', {offsetMs: 3000, rttMs: 8000}],
  ['a fixed munge without a changelog', {facts: {packages: {munge: '0.5.15-2+deb12u1'}}}],
  ['a munge whose changelog names the fix', {to: 'munge-changelog fixed\n', facts: oldMunge}],
  [
    'a VIP that a controller holds',
    {
      from: 'vip free',
      to: 'vip used',
      facts: {interfaces: [{name: 'eth0', addresses: ['10.0.0.102/24', '10.0.0.100/24']}]},
    },
  ],
])('accepts %s', async (_, second) => {
  expect(await found(second)).toEqual([]);
});

it('calls no check ok, and does not blame another host for the VIP, while a controller is unreachable', async () => {
  const second = {from: 'vip free', to: 'vip used'};
  const down = {server3: lost('timed out')};
  expect(await found(second, down)).toEqual(['ControllerUnseen critical server3', 'DoctorNotChecked unknown server2']);
  const results = runChecks(await examine(second, down));
  expect(results.filter(({level}) => level === 'ok')).toEqual([]);
  expect(doctorText(results, 'en', plain)).toContain('? fsync latency: not checked on every controller\n');
});

it('prints each problem under its check, with the fix and the code', async () => {
  const results = runChecks(await examine({to: 'listener 80 apache2\n'}));
  expect(doctorText(results, 'en', plain)).toMatch(
    /✘ ports of the services\n {4}✘ On server2, apache2 listens on port 80, which web needs. Stop .* \[PortTaken]\n/,
  );
  expect(doctorText(results, 'ko', plain)).toContain('✘ 서비스 포트\n');
});

it.each([
  [{}, [8443, 8493]],
  [{domain: 'apps.example.net'}, [8443]],
])('reports other programs on the ports of apps with %j', async (apps, ports) => {
  const examination = await examine({
    to: 'listener 8443 java\nlistener 8450 nginx\nlistener 8493 java\nlistener 8494 java\n',
  });
  const findings = portFindings({...examination, config: configOf(3, {web: {domain: 'hpc.example.org', apps}})});
  expect(findings).toMatchObject(ports.map((port) => ({code: 'PortTaken', params: {port}})));
});

it('gives setup the warnings, but not what setup fixes itself', async () => {
  const examination = await examine({from: 'deployed\nbrick-mount /data', to: 'restarts needrestart\nbrick-mount /'});
  expect(problemsBeforeSetup(examination).map(({code}) => code)).toEqual(['BrickOnRootFileSystem']);
});

it('parses the same facts in any order of the lines, and ignores unknown lines', () => {
  const lines = healthy
    .trim()
    .split('\n')
    .filter((line) => line !== 'listener 22 sshd');
  const shuffled = fc.shuffledSubarray(lines, {minLength: lines.length});
  fc.assert(
    fc.property(shuffled, fc.string(), (order, noise) => {
      expect(parseInspection([`x${noise}`, ...order].join('\n'))).toEqual(parseInspection(lines.join('\n')));
    }),
    {seed: 35},
  );
});

it('reports a node whose versions differ from most nodes with the same hardware', () => {
  const compute_nodes = [
    {hostname: 'c[1-3]', ip_address: '10.0.1.1', cpus: 4, memory: 8000},
    {hostname: 'g1', ip_address: '10.0.2.1', cpus: 4, memory: 8000, gres: 'gpu:1'},
  ];
  const nodes = {controllers: [{hostname: 'server1', ip_address: '10.0.0.101'}], compute_nodes};
  const usual = 'version kernel 6.1.0-40\nversion munge 0.5.15-2';
  const hosts = Object.entries({c1: 'version kernel 6.1.0-39', c2: usual, c3: usual, g1: 'version kernel 6.12'}).map(
    ([host, text]) => ({host, ...parseInspection(text)}),
  );
  const findings = peerFindings({config: configOf(1, {nodes}), hosts});
  expect(findings.map(({code, where, params}) => [code, where, ...Object.values(params)].join(' '))).toEqual([
    'NodeDiffersFromPeers c1 kernel 6.1.0-39 6.1.0-40',
    'NodeDiffersFromPeers c1 munge not installed 0.5.15-2',
  ]);
});
