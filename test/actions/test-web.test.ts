// `test --test web` reaches every service by every path, runs one session at a time, cleans up, and reports what it
// skips.

import {describe, expect, it} from 'vitest';
import {planTest} from '../../src/actions/test.ts';
import {bareSnapshot, codesOf, configOf, planOf} from './support/cluster.ts';
import {expectWords, findingOf} from './support/words.ts';

const plan = (of = configOf()) =>
  planTest({snapshot: bareSnapshot(of), config: of, input: {test: 'web'}, overrides: []});
const hosts = ['server1', 'server2', 'server3'];
const program = '/usr/local/lib/hpcha/hpcha-tui';

describe('test --test web', () => {
  const {steps, stages, danger} = planOf(plan());

  it('interrupts no user and counts as no change', () => {
    expect(danger).toBe('safe');
    expect(steps.every(({operation}) => operation.kind === 'verify')).toBe(true);
  });

  it('checks all eight services through the local nginx and through the VIP, from every controller', () => {
    const seen = steps.flatMap(({on, after}) =>
      after.map(({name, args}) => [name, on, args['address'], [args['services']].flat().length]),
    );
    const ways = hosts.flatMap((on, index) => [
      ['web-site-answers', on, `10.0.0.10${index + 1}`, 8],
      ['web-site-answers', on, '10.0.0.100', 8],
    ]);
    expect(seen).toEqual(ways);
  });

  it('runs a session through the VIP from one controller at a time, with no password in any command', () => {
    const visits = steps.filter(({stage}) => stage === 'test-web-visit');
    expect(visits.map(({on}) => on)).toEqual(hosts);
    expect(stages.find(({id}) => id === 'test-web-visit')?.mode).toBe('rolling');
    for (const {operation} of visits) {
      const argv = [program, 'web-round-trip', '10.0.0.100', '--account', 'hpcha-test', '--partition', 'normal'];
      expect(operation).toEqual({kind: 'verify', act: {via: 'exec', argv}});
    }
  });

  it('removes its users even after a failure', () => {
    expect(stages.find(({id}) => id === 'test-web-clean')?.when).toBe('always');
    expect(steps.filter(({stage}) => stage === 'test-web-clean').map(({on}) => on)).toEqual(hosts);
  });

  it('creates the account on each controller and cleans up earlier tests before the first session', () => {
    const prepared = steps.filter(({stage}) => stage === 'test-web-prepare');
    expect(prepared.map(({on}) => on)).toEqual(hosts);
    for (const {operation} of prepared) {
      const argv = [program, 'web-round-trip', 'prepare', '--account', 'hpcha-test', '--partition', 'normal'];
      expect(operation).toEqual({kind: 'verify', act: {via: 'exec', argv}});
    }
    expect(stages.map(({id}) => id)).toEqual(['prove', 'prepare', 'visit', 'clean'].map((part) => `test-web-${part}`));
  });

  it('uses only the given account if there is one', () => {
    const of = configOf();
    const named = planTest({
      snapshot: bareSnapshot(of),
      config: of,
      input: {test: 'web', webUser: 'tester'},
      overrides: [],
    });
    const words = planOf(named).steps.flatMap(({operation}) =>
      operation.kind === 'verify' && operation.act.via === 'exec' ? [operation.act.argv.join(' ')] : [],
    );
    expect(words.filter((line) => line.includes('--account tester'))).toHaveLength(9);
    expect(words.join('\n')).not.toContain('hpcha-test');
  });

  it('reports what it leaves behind and what it does not test', () => {
    expectWords(findingOf(plan(), 'TestWebTraces'), {
      en: [/account hpcha-test .* Its jobs remain in Slurm's accounting/, /external provider by hand/],
      ko: [/Unix 계정 hpcha-test.*Slurm 어카운팅/, /직접 테스트하십시오/],
    });
  });

  it('skips the job without a compute node, and the files without shared storage', () => {
    const of = configOf();
    const bare = plan({...of, nodes: {...of.nodes, compute_nodes: []}});
    expect(planOf(bare).notes.map(({code}) => code)).toEqual(['TestWebWithoutJob']);
    expect(JSON.stringify(planOf(bare).steps)).not.toContain('--partition');
    const off = configOf(
      3,
      {},
      hosts.map(() => ({glusterfs: false})),
    );
    expect(planOf(plan(off)).notes.map(({code}) => code)).toEqual(['TestWebPartly']);
    expect(JSON.stringify(planOf(plan(off)).steps)).not.toContain('--account');
  });

  it('uses only the controllers’ own addresses without keepalived', () => {
    const off = configOf(
      3,
      {},
      hosts.map(() => ({keepalived: false})),
    );
    const addresses = planOf(plan(off)).steps.flatMap(({after}) => after.map(({args}) => args['address']));
    expect(addresses).toEqual(['10.0.0.101', '10.0.0.102', '10.0.0.103']);
  });

  it('is refused without web services, because an empty run would look like a passed test', () => {
    const off = configOf(
      3,
      {},
      hosts.map(() => ({web: false})),
    );
    expect(codesOf(plan(off))).toEqual(['TestNotEnabled@cluster']);
  });
});
