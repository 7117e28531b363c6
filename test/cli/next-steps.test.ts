// `status` and refusals say what to do next, and their commands can be pasted into a shell.

import {expect, it} from 'vitest';
import {nextStep} from '../../src/engine/findings/advice.ts';
import {catalogue} from '../../src/engine/findings/catalogue.ts';
import {refusalText} from '../../src/terminal/cli/run/plan-text.ts';
import {statusText} from '../../src/terminal/cli/status-text.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

const paint = {level: (_level, text) => text, dim: (text) => text, bold: (text) => text};
const finding = (code, rest = {}) => ({code, level: 'warning', where: 'server2', params: {}, ...rest});
const nextSteps = (text) => text.match(/(?<=^ +(do|조치): ).*/gm) ?? [];

async function statusSteps(given, language = 'en') {
  const {judgement} = await recordedCluster();
  return nextSteps(statusText({...judgement, findings: [given]}, {language, paint, all: false}));
}

it.each([
  ['backup verify', 'hpcha-tui backup verify'],
  ['start --degraded', 'hpcha-tui start --degraded'],
  ['systemctl status munge.service', 'systemctl status munge.service'],
])('status prints the remedy %s as a complete command', async (remedy, command) => {
  expect(await statusSteps(finding('UnitFailed', {remedy}))).toEqual([command]);
});

it('status gives advice for a problem that no command repairs', async () => {
  expect(await statusSteps(finding('DiskFilling'))).toEqual(['Free some space or enlarge the file system.']);
});

it.each(['en', 'ko'])('the advice in %s leaves out a command that the diagnosis has withheld', async (language) => {
  const [step] = await statusSteps(finding('GaleraPartitionMinority'), language);
  expect(step).toContain('journalctl -u mariadb');
  expect(step).not.toContain('bootstrap-galera');
  expect(await statusSteps(finding('GlusterMountMissing'), language)).toEqual([]);
});

it.each([
  ['GlusterQuorumLost', 'Do not disable quorum'],
  ['SlurmNoController', 'journalctl -u slurmctld'],
  ['VipDuplicate', 'IP protocol 112'],
  ['SlurmJobTableFull', 'scancel'],
])('%s without a remedy still has a next step', async (code, words) => {
  expect(await statusSteps(finding(code))).toEqual([expect.stringContaining(words)]);
});

it.each(['en', 'ko'])('advice in %s names a repair command only to apply a changed configuration', (language) => {
  // These commands only diagnose, or the operator must choose their arguments.
  const repair =
    /`hpcha-tui (?!status|health|logs|journal|runs list|drill report|test-alerts|slurm-node|settle-gluster)/;
  const codes = Object.keys(catalogue).filter((code) => repair.test(nextStep(finding(code), language) ?? ''));
  expect(codes.sort()).toEqual([
    'HostBehind',
    'RedisEvicting',
    'RedisMemoryHigh',
    'RevisionNotApplied',
    'SettingsEdited',
    'SlurmJobTableFilling',
    'SlurmJobTableFull',
    'SlurmNodesInvalid',
  ]);
});

it('consequences of one kind share their next step', async () => {
  const {judgement} = await recordedCluster();
  const consequence = (code, remedy) => finding(code, {level: 'critical', follows: 'outage', remedy});
  const findings = [
    finding('DiskFilling', {heads: 'outage', remedy: 'status'}),
    ...['start', 'start', 'health'].map((remedy) => consequence('WebServiceNowhere', remedy)),
  ];
  const text = statusText({...judgement, findings}, {language: 'en', paint, all: false});
  expect(nextSteps(text)).toEqual(['hpcha-tui status', 'hpcha-tui start', 'hpcha-tui health']);
  expect(text.match(/WebServiceNowhere/g)).toHaveLength(3);
});

it('a note needs no next step', async () => {
  expect(await statusSteps(finding('OrderedChange', {level: 'info'}))).toEqual([]);
});

it('a refusal names the next step unless its message does', () => {
  const stepsOf = (...args) => nextSteps(refusalText([finding(...args)], 'en'));
  expect(stepsOf('GaleraPartitionMinority')).toEqual([expect.stringContaining('port 4567')]);
  expect(stepsOf('GaleraPartitionMinority', {remedy: 'bootstrap-galera'})).toEqual(['hpcha-tui bootstrap-galera']);
  expect(stepsOf('ClusterOfOthers', {remedy: 'adopt'})).toEqual([]);
});
