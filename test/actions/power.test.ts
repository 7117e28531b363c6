// The plans and refusals of `power`, and the BMC as evidence for Galera. test/long/power.test.ts runs them.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {bareSnapshot, configOf, lost, planOf, rested, seen, withReadings} from './support/cluster.ts';
import {healthy} from './support/healthy.ts';

const config = configOf(3, {power: [{hosts: 'server[1-3]', address: '192.0.2.1', user: 'a', password: 'b'}]});
const noSsh = {code: 'unreachable', what: 'no route'};
const states = {
  up: {bmc: {state: 'on'}, sshError: null},
  off: {bmc: {state: 'off'}, sshError: noSsh},
  hung: {bmc: {state: 'on'}, sshError: noSsh},
  dark: {bmc: {state: 'unknown', why: 'no response'}, sshError: noSsh},
  wrongBmc: {bmc: {state: 'off'}, sshError: {code: 'auth', what: 'denied'}},
  otherMachine: {bmc: {state: 'on'}, sshError: noSsh, isOwnBmc: false},
  otherMachineOff: {bmc: {state: 'off'}, sshError: noSsh, isOwnBmc: false},
  identified: {bmc: {state: 'on'}, sshError: noSsh, isOwnBmc: true},
  noBmc: {bmc: {state: 'unconfigured'}, sshError: null},
};
const controllers = ['server1', 'server2', 'server3'];

function ask(input: object, hosts = {}, {overrides = [], base = healthy(), jobs = {count: 0}, ...more} = {}) {
  const all = [...controllers, 'node001'].map((host) => [host, states[hosts[host] ?? 'up']]);
  const snapshot = {...base, jobCount: jobs, power: {hosts: Object.fromEntries(all), ...more}};
  return plannerOf('power').plan({config, snapshot, input, overrides});
}

const codesOf = (result) => result.findings.map(({code}) => code);
const stagesOf = (result) => planOf(result).stages.map(({id}) => id);
const hostsIn = (result, stage: string) =>
  planOf(result).steps.flatMap((step) => (step.stage === stage ? step.on : []));
const notesOf = (result) => planOf(result).notes.map(({code}) => code);
const offNode = {state: 'off', hosts: 'node001'};
const offAll = {state: 'off', all: true};

describe('power off', () => {
  it('drains a node and checks for jobs again before it shuts it down', () => {
    expect(stagesOf(ask(offNode))).toEqual(['power-drain', 'power-shutdown', 'power-halt']);
    expect(planOf(ask(offNode)).steps[1].before).toHaveLength(1);
  });

  it.each([
    [{jobs: {count: 2}}, 'PowerJobsRunning'],
    [{jobs: {why: 'timed out'}}, 'PowerJobsUnknown'],
  ])('refuses with %j, and evicts the jobs on override', (more, code) => {
    expect(codesOf(ask(offNode, {}, more))).toEqual([code]);
    const plan = planOf(ask(offNode, {}, {...more, overrides: [code]}));
    expect([plan.danger, plan.steps[1].title]).toEqual(['destructive', 'requeue or cancel the jobs on node001']);
  });

  it('asks the nodes for their jobs while Slurm is stopped, and refuses only if they have some', () => {
    const base = bareSnapshot(config);
    const snapshot = {...base, power: {hosts: {node001: states.up}}};
    expect(plannerOf('power').needsJobCount({config, snapshot, input: offNode})).toMatchObject([{on: 'node001'}]);
    expect(stagesOf(ask(offNode, {}, {base}))).toEqual(['power-shutdown', 'power-halt']);
    expect(codesOf(ask(offNode, {}, {base, jobs: {count: 1}}))).toEqual(['PowerJobsWithoutSlurm']);
  });

  it('never cuts the power of a hung host without --force', () => {
    expect(codesOf(ask(offNode, {node001: 'hung'}))).toEqual(['PowerNoShutdown']);
    expect(codesOf(ask(offAll, {node001: 'hung'}))).toEqual(['PowerNoShutdown']);
    expect(hostsIn(ask({...offNode, force: true}, {node001: 'hung'}), 'power-off')).toEqual(['node001']);
  });

  it.each(['dark', 'wrongBmc', 'noBmc', 'otherMachine', 'otherMachineOff'])(
    'refuses --force for a host that is %s',
    (node001) => {
      expect(codesOf(ask({...offNode, force: true}, {node001}))).toEqual(['PowerBmcUnusable']);
    },
  );

  it.each([false, true])('refuses a controller that is in service (--force: %s)', (force) => {
    expect(codesOf(ask({state: 'off', hosts: 'server2', force}))).toEqual(['PowerControllerInService']);
  });

  it('says before it cuts the power whether the BMC could not be identified', () => {
    const loss = (node001: string) => String(planOf(ask({...offNode, force: true}, {node001})).mayLose);
    expect(loss('hung')).toContain('could not be identified');
    expect(loss('identified')).not.toContain('could not be identified');
  });

  it('still powers on a host that differs from its record, as after a new mainboard', () => {
    expect(hostsIn(ask({state: 'on', hosts: 'node001'}, {node001: 'otherMachineOff'}), 'power-on')).toEqual([
      'node001',
    ]);
  });

  it('warns that a host without a BMC must be powered on by hand', () => {
    expect(notesOf(ask(offNode, {node001: 'noBmc'}))).toEqual(['PowerByHand']);
  });

  it('shuts down the nodes and stops the services under the lock, and leaves the controllers to a second plan', () => {
    const first = ask(offAll);
    expect(planOf(first)).toMatchObject({continues: true, without: []});
    expect(stagesOf(first).slice(0, 4)).toEqual(['power-drain', 'power-shutdown', 'power-halt', 'stop-keepalived']);
    expect(hostsIn(first, 'power-shutdown')).toEqual(['node001']);
    const second = ask(offAll, {node001: 'off'}, {base: bareSnapshot(config), ownHost: 'server2'});
    expect(planOf(second).continues).toBeUndefined();
    expect(hostsIn(second, 'power-halt')).toEqual(['server1', 'server3']);
    expect(planOf(second).steps.at(-1)).toMatchObject({stage: 'power-own-host', on: 'server2'});
  });

  it('leaves a dead node out of the shutdown of the site', () => {
    expect(hostsIn(ask(offAll, {node001: 'dark'}), 'power-shutdown')).toEqual([]);
  });

  it.each([
    [{state: 'off'}, /either host names or --all/],
    [{...offAll, hosts: 'node001'}, /either host names or --all/],
    [{...offAll, force: true}, /needs host names/],
    [{state: 'off', hosts: 'node9'}, /no host "node9"/],
    [{...offNode, force: true}, /this command runs there/],
  ])('rejects the input %j', (input, error) => {
    expect(() => ask(input, {}, {ownHost: 'node001'})).toThrow(error);
  });
});

describe('power on', () => {
  const onNode = {state: 'on', hosts: 'node001'};

  it('resumes a node after its boot', () => {
    expect(stagesOf(ask(onNode, {node001: 'off'}))).toEqual(['power-on', 'power-boot', 'power-resume']);
  });

  it('says that it cannot resume a node while Slurm is down', () => {
    expect(notesOf(ask(onNode, {node001: 'off'}, {base: bareSnapshot(config)}))).toEqual(['PowerNodesNotResumed']);
  });

  it('needs no lock on controllers that are off', () => {
    const result = ask(
      {state: 'on', all: true, part: 'controllers'},
      {server1: 'off', server2: 'off', server3: 'dark'},
    );
    expect(planOf(result).without).toEqual(controllers);
    expect([hostsIn(result, 'power-on'), notesOf(result)]).toEqual([['server1', 'server2'], ['PowerByHand']]);
  });
});

describe('bootstrap-galera with an unreachable server3', () => {
  function snapshotWith(state: string, {answers = false, hears = false, alsoDown = []} = {}) {
    const down = ['server3', ...alsoDown];
    const readings = (value: object) =>
      Object.fromEntries(controllers.map((host) => [host, down.includes(host) ? lost('no route') : seen(value)]));
    let snapshot = withReadings(bareSnapshot(config), 'mariadb', readings(rested(7n, false)));
    snapshot = withReadings(snapshot, 'reach', readings({hears: {server3: hears}}));
    snapshot = withReadings(snapshot, 'galeraRecovery', readings({recovered: null, answers: {server3: answers}}));
    return {...snapshot, power: {hosts: Object.fromEntries(down.map((host) => [host, states[state]]))}};
  }
  const bootstrap = (snapshot) => plannerOf('bootstrap-galera').plan({config, snapshot, input: {}, overrides: []});

  it('needs no override if its BMC reports off, and still says what may be lost', () => {
    const result = bootstrap(snapshotWith('off'));
    expect(planOf(result)).toMatchObject({danger: 'destructive', without: ['server3']});
    expect(String(planOf(result).mayLose)).toContain('may exist only on server3');
    expect(notesOf(result)).toEqual(['GaleraPoweredOff']);
  });

  it.each([
    ['hung', {}, 'GaleraUnseen'],
    ['dark', {}, 'GaleraUnseen'],
    ['wrongBmc', {}, 'GaleraUnseen'],
    ['off', {hears: true}, 'GaleraUnseen'],
    ['off', {answers: true}, 'GaleraUnseenAlive'],
    ['off', {alsoDown: ['server2']}, 'GaleraBelowMajority'],
  ])('refuses if it is %s, with %j', (state, more, code) => {
    expect(codesOf(bootstrap(snapshotWith(state, more)))).toEqual([code]);
  });

  it('queries only the BMC of that controller, and never for the automatic recovery', () => {
    const context = {config, snapshot: snapshotWith('off'), input: {}};
    expect(plannerOf('bootstrap-galera').needsPowerOf(context)).toEqual(['server3']);
    expect(plannerOf('auto-recover-galera').needsPowerOf(context)).toEqual([]);
  });
});

it.each([
  [{state: 'off', all: true}, true],
  [{state: 'off', hosts: 'server1', force: true}, false],
  [{state: 'on', all: true}, false],
])('power %j waits for the check for stalled databases: %s', (input, expected) => {
  expect(plannerOf('power').needsStalledDatabases(input)).toBe(expected);
});
