// The plan of `start --degraded`, and the findings that name it. test/long/degraded-start.test.ts runs it.

import {describe, expect, it} from 'vitest';
import {parseInput} from '../../src/actions/parse-input.ts';
import {planSetup} from '../../src/actions/setup.ts';
import {formActions} from '../../src/base/text/action-forms.ts';
import {withDegradedRemedy} from '../../src/engine/monitor/remedies.ts';
import {startRange} from '../../src/terminal/cli/setup.ts';
import {codesOf, lost, planOf, seen, withReadings} from './support/cluster.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

const config = configWith(3);
const plan = (snapshot, options = {}) =>
  planSetup({
    snapshot,
    config,
    input: parseInput('phases', formActions.phases.fields, startRange({degraded: true, ...options})),
    overrides: [],
  });

/** server1 has pinged these controllers, and no service has any evidence about them. */
function withUnreachable(hosts, {respondsToPing = false, snapshot = servingCluster()} = {}) {
  const each = (value) => Object.fromEntries(hosts.map((host) => [host, value]));
  const stopped = {...snapshot, hosts: {...snapshot.hosts, glusterfs: {}, mariadb: {}, redis: {}, slurm: {}}};
  const server1 = seen({...snapshot.hosts.reach.server1.value, hears: each(respondsToPing)});
  return withReadings(withReadings(stopped, 'survey', each(lost('off'))), 'reach', {server1, ...each(lost('off'))});
}

const hostsOf = ({steps}) => [
  ...new Set(steps.flatMap((step) => [step, ...step.before, ...step.after].flatMap(({on}) => on ?? []))),
];

describe('the plan', () => {
  it('needs nothing from the missing controller, writes no file and does not start MariaDB', () => {
    const {steps} = planOf(plan(withUnreachable(['server3'])));
    expect(hostsOf({steps})).toEqual(['server1', 'server2']);
    expect(new Set(steps.map(({operation}) => operation.kind))).toEqual(new Set(['unit', 'exec']));
    expect(JSON.stringify(steps)).not.toMatch(/mariadb|masked/);
  });

  it('checks for a blank disk on both controllers before it forces the bricks to start', () => {
    const forced = planOf(plan(withUnreachable(['server3']))).steps.find(({operation}) =>
      operation.argv?.includes('force'),
    );
    expect(forced.before.map(({name, on}) => `${name} ${on}`)).toEqual([
      'gluster-brick-known server1',
      'gluster-brick-known server2',
    ]);
  });

  it('starts only the service of --phase', () => {
    const {steps} = planOf(plan(withUnreachable(['server3']), {phase: '5'}));
    expect(steps.map(({operation}) => operation.unit)).toEqual(['keepalived.service', 'keepalived.service']);
  });

  it('leaves a controller in maintenance alone', () => {
    const snapshot = servingCluster();
    const server2 = seen({
      ...snapshot.hosts.keepalived.server2.value,
      maintenance: {owner: 'root', reason: '', since: 1},
    });
    const {steps} = planOf(plan(withReadings(snapshot, 'keepalived', {server2})));
    expect(new Set(steps.map(({on}) => on))).toEqual(new Set(['server1', 'server3']));
  });

  it('says which database servers it leaves to bootstrap-galera', () => {
    const snapshot = servingCluster();
    const server2 = seen({...snapshot.hosts.mariadb.server2.value, process: 'none', status: null});
    expect(planOf(plan(snapshot)).notes).toEqual([]);
    expect(planOf(plan(withReadings(snapshot, 'mariadb', {server2}))).notes).toMatchObject([
      {code: 'StartSkipsDatabase', params: {names: 'server2'}},
    ]);
  });

  it('is refused without a majority', () => {
    expect(codesOf(plan(withUnreachable(['server2', 'server3'])))).toEqual([
      'ControllerUnseen@server2',
      'ControllerUnseen@server3',
    ]);
  });

  it('is refused if the unreachable controller responds to its peers', () => {
    expect(codesOf(plan(withUnreachable(['server3'], {respondsToPing: true})))).toEqual(['ControllerUnseen@server3']);
  });

  it('is refused during an unfinished restore', () => {
    const snapshot = servingCluster({underWay: ['restore+all']});
    expect(codesOf(plan(withUnreachable(['server3'], {snapshot})))).toEqual(['WorkUnfinished@cluster']);
  });
});

it.each([
  [[], 'KeepalivedDown', 'server1', 'start'],
  [['server3'], 'KeepalivedDown', 'server1', 'start --degraded'],
  [['server3'], 'GlusterVolumeStopped', 'cluster', 'start --degraded'],
  [['server3'], 'GaleraNodeDown', 'server1', 'bootstrap-galera'],
  [['server3'], 'GlusterBrickDown', 'server3', undefined],
  [['server3'], 'GlusterOption', 'cluster', undefined],
  [['server2', 'server3'], 'KeepalivedDown', 'server1', undefined],
])('with %j down, %s on %s names the command %s', (downHosts, code, where, remedy) => {
  const down = downHosts.map((host) => ({code: 'ControllerLost', where: host}));
  expect(
    withDegradedRemedy({snapshot: servingCluster(), config}, [{code, where, remedy: 'start'}, ...down])[0].remedy,
  ).toBe(remedy);
});
