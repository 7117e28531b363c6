// The plan of `test`: every controller writes, all controllers read, and the test data is removed.

import {describe, expect, it} from 'vitest';
import {testOfStage} from '../../src/actions/test/scenario.ts';
import {planTest, type TestInput} from '../../src/actions/test.ts';
import type {KeepalivedFacts} from '../../src/base/core/facts/keepalived.ts';
import type {PlanResult} from '../../src/base/core/plan.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {bareSnapshot, codesOf, configOf, lost, planOf, seen, unit, withReadings} from './support/cluster.ts';
import {expectWords, findingOf} from './support/words.ts';

const config = configOf();

function keepalived(vipOn: string | null): KeepalivedFacts {
  return {
    ...{unit: unit('keepalived.service', 'active'), vipOn, mac: null, neighbourMac: null, neighbourState: null},
    ...{vrrpState: vipOn === null ? 'BACKUP' : 'MASTER', lastTransitionAt: null, transitions10min: 0, transitions: []},
    ...{maintenance: null, checks: {}, now: 0},
  };
}

const snapshot = withReadings(bareSnapshot(config), 'keepalived', {
  server1: seen(keepalived(null)),
  server2: seen(keepalived('eth0')),
  server3: seen(keepalived(null)),
});

function plan(test: TestInput['test'], of = snapshot) {
  return planTest({snapshot: of, config, input: {test}, overrides: []});
}

describe('test --skip-test', () => {
  it('omits exactly the named tests', () => {
    const input = {test: 'all', skip: ['web', 'backup', 'keepalived']} as const;
    const {stages, danger} = planOf(planTest({snapshot, config, input, overrides: []}));
    expect([...new Set(stages.map(({id}) => testOfStage(id)))]).toEqual(['glusterfs', 'mariadb', 'redis', 'slurm']);
    expect(danger).toBe('safe');
  });
});

describe('test --all', () => {
  const {steps, stages, notes} = planOf(plan('all'));

  it('covers all six services and the database backup', () => {
    const tests = new Set(stages.map(({id}) => testOfStage(id)));
    expect([...tests]).toEqual(['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'backup']);
    expect(notes.map(({code, params}) => `${code} ${params['test']}`)).toEqual(['TestWebTraces web']);
  });

  it('writes on every controller and reads on all of them', () => {
    for (const test of ['glusterfs', 'mariadb', 'slurm']) {
      const writers = steps.filter(
        ({stage, after}) => testOfStage(stage) === test && after.some(({args}) => 'hosts' in args),
      );
      expect(new Set(writers.map(({on}) => on))).toEqual(new Set(['server1', 'server2', 'server3']));
    }
  });

  it('removes its test data even after a failure, and verifies the removal', () => {
    const clean = stages.filter(({id}) => id.endsWith('-clean'));
    expect(clean).toHaveLength(7);
    expect(clean.every(({when}) => when === 'always')).toBe(true);
    expect(stages.find(({id}) => id === 'test-keepalived-start')?.when).toBe('always');
  });

  it('counts as no change', () => {
    expect(steps.every(({operation}) => operation.kind === 'verify')).toBe(true);
  });

  it('returns the VIP to its original owner', () => {
    expect(steps.filter(({stage}) => stage === 'test-keepalived-move').map(({on}) => on)).toEqual(['server2']);
    expect(steps.filter(({stage}) => stage === 'test-keepalived-back').map(({on}) => on)).toEqual([
      'server1',
      'server3',
    ]);
  });
});

it('only the VIP test interrupts users', () => {
  expect(planOf(plan('mariadb')).danger).toBe('safe');
  expect(planOf(plan('keepalived'))).toMatchObject({danger: 'disruptive', target: 'server2'});
});

describe('a service that is not enabled', () => {
  const off = {glusterfs: false, mariadb: false, redis: false, slurm: false, keepalived: false, web: false};
  const tested = ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web'] as const;
  const without = (test: string) =>
    configOf(
      3,
      {},
      Array.from({length: 3}, () => ({[test]: false})),
    );
  const planned = (test: TestInput['test'], of: ClusterConfig) =>
    planTest({snapshot: bareSnapshot(of), config: of, input: {test}, overrides: []});
  const expectNamed = (result: PlanResult, test: string): void => {
    const finding = findingOf(result, 'TestNotEnabled');
    expect(finding).toMatchObject({level: 'info', where: 'cluster', params: {test}});
    expectWords(finding, {
      en: [new RegExp(`The ${test} test was skipped .*does not enable`), /enable the service and run hpcha-tui setup/],
      ko: [new RegExp(`${test} 테스트를 건너뛰었습니다`), /켜고 hpcha-tui setup을 실행하십시오/],
    });
  };

  it.each(tested)('%s is reported as skipped when other tests run', (test) => {
    const result = planned('all', without(test));
    expect(planOf(result).stages.filter(({id}) => testOfStage(id) === test)).toEqual([]);
    const named = planOf(result).notes.filter(({code}) => code === 'TestNotEnabled');
    // Without a database there is no backup to test either.
    expect(named.map(({params}) => params['test'])).toEqual(test === 'mariadb' ? ['mariadb', 'backup'] : [test]);
  });

  it.each(tested)('%s alone is refused, because an empty run would look like a passed test', (test) => {
    const result = planned(test, without(test));
    expect(codesOf(result)).toEqual(['TestNotEnabled@cluster']);
    expectNamed(result, test);
  });

  it('slurm is not tested without a compute node', () => {
    const nodeless = {...config, nodes: {...config.nodes, compute_nodes: []}};
    expectNamed(planned('all', nodeless), 'slurm');
    expectNamed(planned('slurm', nodeless), 'slurm');
  });

  it('refuses --all if no test is left', () => {
    const codes = codesOf(planned('all', configOf(3, {}, [off, off, off])));
    expect(new Set(codes)).toEqual(new Set(['TestNotEnabled@cluster']));
    expect(codes).toHaveLength(7);
  });
});

it('refuses if a controller is unreachable', () => {
  const dark = withReadings(snapshot, 'reach', {server3: lost('no route')});
  expect(codesOf(plan('redis', dark))).toEqual(['ControllerUnseen@server3']);
});
