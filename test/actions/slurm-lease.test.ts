// Plans on a cluster whose Slurm runs under the lease, and the moves onto the lease and off it.

import {describe, expect, test} from 'vitest';
import {slurmPhase} from '../../src/actions/slurm/deploy.ts';
import {planAcknowledgeLostJobs} from '../../src/actions/slurm/lease/acknowledge-lost-jobs.ts';
import {planRestoreState} from '../../src/actions/slurm/lease/restore-state.ts';
import {stopSlurm} from '../../src/actions/slurm/stop.ts';
import {planTakeover} from '../../src/actions/slurm/takeover-slurm.ts';
import {generations, leased, lostJobs} from '../support/slurm-lease.ts';
import {bareSnapshot, codesOf, configOf, planOf} from './support/cluster.ts';
import {config, healthy} from './support/healthy.ts';
import {fileOn, partOf} from './support/parts.ts';

const context = (snapshot, input = {}) => ({snapshot, config, input, overrides: []});
const commandsOf = ({steps}) =>
  steps.flatMap(({on, operation: {argv = []}}) =>
    argv[1] === 'slurm-ha' ? [`${on}: ${argv.slice(2).join(' ')}`] : [],
  );
const stagesOf = ({stages}) => stages.map(({id}) => id);
const down = {role: 'standby'};

describe('setup', () => {
  test('stops native controllers only when the stores are ready, and imports their state before a supervisor starts', () => {
    const part = partOf(slurmPhase.plan(healthy(), config));
    const order = ['slurm-lease-restart', 'slurm-state-stop', 'slurm-state', 'slurm-primary'];
    expect(stagesOf(part).filter((id) => order.includes(id))).toEqual(order);
    expect(commandsOf(part)).toEqual(['server1: initialize /mnt/glusterfs/slurm/state']);
  });

  test('lets a host without Slurm vote and keep a replica, and gives it no supervisor', () => {
    const witnessed = configOf(3, {}, [{}, {}, {slurm: false}]);
    const {steps} = partOf(slurmPhase.plan(bareSnapshot(witnessed), witnessed));
    const started = steps.flatMap(({on, operation}) =>
      on === 'server3' && operation.kind === 'unit' ? operation.unit : [],
    );
    expect(started).toEqual(['hpcha-etcd.service', 'hpcha-slurm-store.service', 'hpcha-host-report.socket']);
    expect(fileOn(steps, 'node001', '/etc/hpcha-fence.nft')).toContain('ip saddr { 10.0.0.101, 10.0.0.102 }');
  });

  test('restarts changed supervisors first where none of them can start slurmctld, and last where one is active', () => {
    const early = (snapshot) =>
      partOf(slurmPhase.plan(snapshot, config)).steps.filter(({stage}) => stage === 'slurm-restart-idle');
    expect(early(leased({supervisor: down}))).toHaveLength(3);
    expect(early(leased())).toEqual([]);
  });

  test('warns that two controllers have no lease', () => {
    const two = configOf(2);
    expect(partOf(slurmPhase.plan(bareSnapshot(two), two)).notes.map(({code}) => code)).toContain(
      'SlurmTwoControllers',
    );
  });

  test('moves the state back to the volume before it rewrites slurm.conf for two controllers', () => {
    const part = partOf(slurmPhase.plan(leased(), configOf(2)));
    expect(stagesOf(part).slice(1, 5)).toEqual([
      'slurm-leave-stop',
      'slurm-leave-export',
      'slurm-leave-lease',
      'slurm-ground',
    ]);
    expect(commandsOf(part)).toEqual(['server1: export /mnt/glusterfs/slurm/state']);
  });
});

describe('takeover-slurm', () => {
  test('moves the lease and masks nothing', () => {
    const plan = planOf(planTakeover(context(leased(), {to: 'server3'})));
    expect(commandsOf(plan)).toEqual(['server3: switchover server3']);
    expect(plan.steps.filter(({operation}) => operation.kind === 'unit')).toEqual([]);
    expect(plan.notes).toEqual([]);
    expect(plan.steps.flatMap(({undo}) => undo?.argv.slice(2) ?? [])).toEqual(['switchover', 'server1']);
  });

  test('passes over a standby that cannot take the lease, and refuses it by name', () => {
    const snapshot = leased({on: {server2: {supervisor: {problem: {kind: 'quorum', detail: 'timed out'}}}}});
    expect(planOf(planTakeover(context(snapshot))).target).toBe('server3');
    expect(codesOf(planTakeover(context(snapshot, {to: 'server2'})))).toEqual(['SlurmTargetNotReady@server2']);
  });
});

test('stop takes the active controller last', () => {
  const snapshot = leased({supervisor: down, on: {server3: {supervisor: {role: 'active'}}}});
  const stops = stopSlurm(context(snapshot)).steps.filter(({stage}) => stage === 'stop-slurmctld');
  expect(stops.map(({on}) => on)).toEqual(['server2', 'server1', 'server3']);
});

describe('restore-slurm-state', () => {
  test('goes back to the save before the one that fails, and says what that loses', () => {
    const plan = planOf(planRestoreState(context(leased({supervisor: down}))));
    expect(commandsOf(plan)).toEqual(['server1: restore 3-4']);
    expect(`${plan.mayLose}`).toContain('after 2027-01-15 08:00:05 UTC (ID 40 and higher)');
    expect(plan.danger).toBe('destructive');
  });

  test('skips an older generation that is damaged on every controller, but not one that a single host has', () => {
    const between = {name: '3-7', savedAt: 1_800_000_008, nextJobId: 45};
    const listing = (isIncomplete) => ({generations: generations.toSpliced(2, 0, {...between, isIncomplete})});
    const restored = (on) =>
      commandsOf(planOf(planRestoreState(context(leased({supervisor: down, store: listing(true), on})))));
    expect(restored({})).toEqual(['server1: restore 3-4']);
    expect(restored({server3: {store: listing(undefined)}})).toEqual(['server3: restore 3-7']);
  });

  test('uses the newest generation where etcd has forgotten the head', () => {
    const plan = planOf(planRestoreState(context(leased({supervisor: down, store: {head: null}}))));
    expect(commandsOf(plan)).toEqual(['server1: restore 3-10']);
  });

  test.each([
    ['Slurm serves', leased(), {}, 'SlurmStateInUse@server1'],
    ['the generation is unknown', leased(), {generation: '1-1'}, 'SlurmNoSuchGeneration@cluster'],
    [
      'etcd has no majority',
      leased({supervisor: down, store: {quorumError: 'timed out'}}),
      {},
      'SlurmLeaseNoQuorum@cluster',
    ],
    ['the cluster has no lease', healthy(), {}, 'SlurmWithoutLease@cluster'],
  ])('is refused where %s', (_, snapshot, input, code) => {
    expect(codesOf(planRestoreState(context(snapshot, input)))).toEqual([code]);
  });
});

describe('acknowledge-lost-jobs', () => {
  test('lists each job with its script, and clears only the reports that it listed', () => {
    const plan = planOf(planAcknowledgeLostJobs(context(leased({store: {lostJobs: [lostJobs]}}))));
    expect(plan.evidence.rows.map((row) => [row[0], row[1], row[4]])).toEqual([
      ['50', 'jisu', 'server2:/var/lib/hpcha-slurm/lost-jobs/50/script'],
      ['51', '?', 'server2:/var/lib/hpcha-slurm/lost-jobs/51/script'],
    ]);
    expect(commandsOf(plan)).toEqual(['server1: acknowledge-lost-jobs 1800000020']);
  });
});
