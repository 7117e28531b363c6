// What status says about a Slurm that runs under the lease.

import fc from 'fast-check';
import {expect, test} from 'vitest';
import {HpchaError} from '../../../src/base/core/error.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';
import {judgeSlurm} from '../../../src/probes/slurm/judge.ts';
import {parseLeaseStatus} from '../../../src/probes/slurm/read-lease.ts';
import {lost, unit, withReadings} from '../../actions/support/cluster.ts';
import {config} from '../../actions/support/healthy.ts';
import {leased, lostJobs} from '../../support/slurm-lease.ts';

const judged = (snapshot) =>
  judgeSlurm({snapshot, config: {...config, slurm: {...config.slurm, accounting: false}}, history: []});
const found = (snapshot) =>
  judged(snapshot)
    .findings.filter(({code}) => code !== 'SlurmNotCompared')
    .map(({level, code, where, remedy = ''}) => `${level} ${code} ${where} ${remedy}`.trim());

const standby = {role: 'standby'};
const failing = (kind: string, detail: string, role = 'standby') => ({supervisor: {role, problem: {kind, detail}}});
const noQuorum = {quorumError: 'timed out', votingHosts: []};

test('standbys without a slurmctld are healthy, and three voters tolerate one failure', () => {
  expect(found(leased())).toEqual([]);
  expect(judged(leased()).verdict).toMatchObject({
    level: 'ok',
    tolerance: 1,
    facts: {inControl: 'server1', leaseHolder: 'server1'},
  });
});

test.each([
  ['a voter is missing', {store: {votingHosts: ['server1', 'server2']}}, ['warning SlurmLeaseVoterDown server3 start']],
  ['no store reaches etcd', {supervisor: standby, store: noQuorum}, ['critical SlurmLeaseNoQuorum cluster start']],
  [
    'the holder is still starting',
    {on: {server1: {supervisor: {role: 'starting'}}}},
    ['critical SlurmNobodyInControl cluster'],
  ],
  [
    'the holder was killed',
    {on: {server1: {supervisor: null, facts: {slurmctld: unit('slurmctld.service', 'failed')}}}},
    ['critical SlurmTakeoverUnderWay cluster', 'warning SlurmctldDown server1 start'],
  ],
  [
    'slurmctld does not save',
    {on: {server1: failing('save', 'does not write job_state', 'active')}},
    ['critical SlurmStateNotSaved server1'],
  ],
  [
    'the state is damaged',
    {on: {server1: failing('state', 'no intact pack')}},
    ['critical SlurmStateDamaged server1 restore-slurm-state'],
  ],
  [
    'slurmctld rejects the state',
    {on: {server1: failing('start', "fatal: Incomplete job state save file, start with '-i' to ignore this")}},
    ['critical SlurmNobodyInControl cluster', 'critical SlurmStateDamaged server1 restore-slurm-state'],
  ],
  [
    'a standby has just crashed',
    {on: {server2: failing('start', 'exited (SIGSEGV)')}},
    ['warning SlurmctldFailed server2'],
  ],
  ['a supervisor hangs', {on: {server2: {supervisor: null}}}, ['warning SlurmSupervisorUnresponsive server2']],
  [
    'a replica is behind',
    {on: {server3: {store: {replicaError: 'ENOSPC'}}}},
    ['warning SlurmReplicaIncomplete server3'],
  ],
  [
    'the disk of a standby hangs',
    {on: {server3: {supervisor: {isDiskHung: true}}}},
    ['critical SlurmDiskHung server3'],
  ],
  ['a disk is shared', {on: {server3: {store: {sharesDisk: true}}}}, ['warning SlurmDiskShared server3']],
  ['a disk is full', {on: {server3: {store: {usesReserve: true}}}}, ['warning SlurmDiskReserveInUse server3']],
  [
    'a failover lost jobs',
    {store: {lostJobs: [lostJobs]}},
    ['warning SlurmJobsNotSaved cluster acknowledge-lost-jobs'],
  ],
  ['the hook does not work', {on: {server1: {supervisor: {hookFault: 'x'}}}}, ['warning SlurmJobsUnprotected server1']],
  [
    'a restore dropped jobs',
    {store: {lostJobs: [{...lostJobs, cause: 'restore'}]}},
    ['critical SlurmQueueShrank cluster acknowledge-lost-jobs'],
  ],
])('when %s', (_, change, expected) => {
  expect(found(leased(change)).toSorted()).toEqual(expected);
});

test('a missing voter leaves no fault tolerance, although two standbys are ready', () => {
  expect(judged(leased({store: {votingHosts: ['server1', 'server2']}})).verdict.tolerance).toBe(0);
});

test('a controller that is cut off does not prove that the unreachable ones have no majority', () => {
  const alone = leased({supervisor: standby, store: noQuorum});
  const slurm = {...alone.hosts.slurm, server1: lost('timed out'), server2: lost('timed out')};
  expect(found(withReadings(alone, 'slurm', slurm))).toContain('unknown SlurmLeaseNoQuorum cluster');
});

test('lost jobs are named with their owners and the place of their scripts', () => {
  const finding = judged(leased({store: {lostJobs: [lostJobs]}})).findings.find(
    ({code}) => code === 'SlurmJobsNotSaved',
  );
  expect(findingText(finding)).toContain(
    '50 (jisu), 51 (?). Their scripts are in server2:/var/lib/hpcha-slurm/lost-jobs',
  );
});

const output = (status: string) => `/proc/uptime:100.5 7.0\n/run/hpcha-slurm/supervisor.json:${status}\n`;
const published = (uptime: number) => JSON.stringify({format: 1, uptime, role: 'active', problem: null});

test('a status counts only while its process renews it', () => {
  expect(parseLeaseStatus(output(published(99.5)), 'h')).toEqual({
    supervisor: {role: 'active', problem: null, ageSeconds: 1},
    store: null,
  });
  expect(parseLeaseStatus(output(published(90)), 'h').supervisor).toBeNull();
});

test('a status that is cut off or is other JSON is an error, never an absent status', () => {
  const truncated = fc.integer({min: 1, max: published(99).length - 1}).map((length) => published(99).slice(0, length));
  fc.assert(
    fc.property(fc.oneof(truncated, fc.json()), (status) => {
      expect(() => parseLeaseStatus(output(status), 'h')).toThrow(HpchaError);
    }),
    {seed: 34},
  );
  expect(() => parseLeaseStatus('', 'h')).toThrow('/proc/uptime');
});
