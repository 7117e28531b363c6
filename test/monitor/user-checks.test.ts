// Reads and judges the results of the user checks. test/long/outages.test.ts causes the failures on real services.

import {readFileSync} from 'node:fs';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {findingText} from '../../src/engine/findings/catalogue.ts';
import {userActivityLevels} from '../../src/engine/monitor/user-checks/activities.ts';
import {userCheckFindings} from '../../src/engine/monitor/user-checks/findings.ts';
import {parseExplanation, parseUserChecks} from '../../src/probes/host/read-user-checks.ts';
import {configOf, seen} from '../probes/support/readings.ts';

const passed = (name) => ({name, ageSeconds: 5, failures: 0, error: '', logs: []});
const failed = (name, error, more = {}) => ({...passed(name), failures: 2, error, ...more});
const allUnknown = {login: 'unknown', submit: 'unknown', run: 'unknown', store: 'unknown', database: 'unknown'};
const other = (code, service, level = 'warning') => ({code, service, level, where: 'cluster', params: {}});

/** Each argument holds the results of one controller. */
function observed(...results) {
  const host = Object.fromEntries(results.map((userChecks, index) => [`server${index + 1}`, seen({userChecks})]));
  return {config: configOf(), snapshot: {hosts: {host}}};
}

const judged = (input, others = []) =>
  userCheckFindings(input, others).map(({level, code, where, params}) =>
    [level, code, where, params.reason ?? ''].join(' ').trim(),
  );

it.each([
  ['GaleraNonPrimary', 'critical', 'database', 'database'],
  ['GaleraUnobservable', 'unknown', 'database', 'database'],
  ['RedisWritesRefused', 'critical', 'redis', 'database'],
  ['SlurmNobodyInControl', 'critical', 'slurm', 'submit'],
])('%s makes the activity %s although the %s check passed just before', (code, level, check, activity) => {
  expect(userActivityLevels(observed([passed(check)]), [other(code, undefined, level)])[activity]).toBe(level);
});

it.each([
  [['server1'], 'warning'],
  [['server1', 'server2'], 'critical'],
])('storing files without the mount on %s is %s, although no write has failed', (hosts, level) => {
  const unmounted = hosts.map((where) => ({...other('GlusterMountMissing', 'glusterfs'), where}));
  expect(userActivityLevels(observed([passed('store')], [passed('store')]), unmounted).store).toBe(level);
});

it('running jobs is unknown until the controller that took over slurmctld has checked it', () => {
  const input = observed([], [passed('slurm')], [passed('slurm')]);
  expect(userActivityLevels(input, [])).toMatchObject({submit: 'ok', run: 'unknown'});
  const withoutCheck = {...input, config: {...input.config, health: {skip: ['job']}}};
  expect(userActivityLevels(withoutCheck, [])).not.toHaveProperty('run');
});

describe('a failed check', () => {
  it.each([
    ['store', 'sh: 2: cannot create /mnt/x: No space left on device', 'critical', 'no-space'],
    ['store', "stat: cannot statx '/home/.': Permission denied", 'critical', 'permissions'],
    ['redis', "OOM command not allowed when used memory > 'maxmemory'.", 'critical', 'redis-memory'],
    ['login', '/etc/nologin exists', 'warning', 'nologin'],
  ])('%s with "%s" names the cause and quotes the error', (name, error, level, reason) => {
    const input = observed([failed(name, error)]);
    expect(judged(input)).toEqual([`${level} UserCheckFailed server1 ${reason}`]);
    for (const language of ['en', 'ko'])
      expect(findingText(userCheckFindings(input, [])[0], language)).toContain(error);
  });

  it('means a full job table only if sbatch itself reports the temporary error', () => {
    const logs = ['error: Sending message type DBD_REGISTER_CTLD: 11: Resource temporarily unavailable'];
    const drained = observed([failed('job', 'allocation failure: odd', {logs})]);
    expect(judged(drained)).toEqual(['info UserCheckJobRefused server1']);
    const full = observed([failed('job', 'allocation failure: Resource temporarily unavailable')]);
    expect(judged(full)).toEqual(['critical UserCheckFailed server1 job-table']);
  });

  it('is reported on the controller whose log shows the cause', () => {
    const logs = ["[2026-12-29T08:20:00.000] error: 1045 Access denied for user 'slurm'@'localhost'"];
    const input = observed([failed('accounting', 'sacct: error')], [failed('accounting', 'sacct: error', {logs})]);
    expect(judged(input, [other('ControllerLost', 'host')])).toEqual([
      'warning UserCheckFailed server2 database-login',
    ]);
  });

  it('shares one finding with the other checks that have the same cause', () => {
    const logs = ['packets of 9000 bytes do not reach 10.0.0.2'];
    const input = observed(['login', 'portal', 'slurm'].map((name) => failed(name, 'no response', {logs})));
    expect(judged(input)).toEqual(['critical UserCheckFailed server1 path-mtu']);
  });

  it.each(['info', 'critical'])('of the nodes is %s if their share is', (level) => {
    const input = observed([failed('nodes', 'c1', {logs: ['c1 responds to ping, but port 6818 times out']})]);
    expect(judged(input, [other('SlurmNodesDown', 'slurm', level)])).toEqual([
      `${level} UserCheckFailed cluster node-filtered`,
    ]);
  });

  it.each([
    ['node001', 'node001'],
    ['node[001-002]', 'cluster'],
  ])('of the unresponsive %s is located at %s', (nodes, where) => {
    const input = observed([failed('nodes', nodes, {logs: ['node001 responds to ping, but port 6818 times out']})]);
    const config = {...input.config, nodes: {...input.config.nodes, compute_nodes: [{hostname: 'node001'}]}};
    expect(judged({...input, config})).toEqual([`info UserCheckFailed ${where} node-filtered`]);
  });

  it('is not reported again if another finding names its cause', () => {
    const input = observed([failed('database', 'ERROR 1040: Too many connections')]);
    expect(judged(input, [other('GaleraConnections', 'mariadb')])).toEqual([]);
  });

  it.each([
    [[], ['critical UserCheckUnexplained cluster']],
    [
      [other('RedisNodeDown', 'redis'), other('SlurmNodesDrained', 'slurm', 'info')],
      ['critical UserCheckUnexplained cluster'],
    ],
    [[other('SlurmctldDown', 'slurm')], []],
    [[other('ControllerLost', 'host')], []],
  ])('without a known cause is reported unless %j explains it', (others, expected) => {
    expect(judged(observed([failed('slurm', 'odd')], [failed('slurm', 'odd')]), others)).toEqual(expected);
  });

  it('without a known cause is a warning if it passes on another controller', () => {
    expect(judged(observed([failed('redis', 'odd')], [passed('redis')]))).toEqual([
      'warning UserCheckUnexplained server1',
    ]);
  });

  it.each([{failures: 1}, {ageSeconds: 151}])('with %j is no finding, and is not shown as ok', (more) => {
    const input = observed([failed('slurm', 'odd', more)]);
    expect([judged(input), userActivityLevels(input, [])]).toEqual([[], allUnknown]);
  });
});

it("a refusal of the test job is info for the built-in user, and critical for the site's own user", () => {
  const input = observed([failed('job', 'allocation failure: Invalid account or account/partition combination')]);
  expect([judged(input), userActivityLevels(input, [])]).toEqual([['info UserCheckJobRefused server1'], allUnknown]);
  const withUser = {...input, config: {...input.config, health: {user: 'monitor'}}};
  expect(judged(withUser)).toEqual(['critical UserCheckUnexplained server1']);
});

it('an activity is critical if it fails everywhere or a finding rules it out, and a warning if it fails somewhere', () => {
  const input = observed(
    [passed('login'), passed('job'), failed('store', 'odd'), failed('redis', 'odd')],
    [passed('login'), failed('store', 'odd'), passed('redis')],
  );
  const levels = {login: 'ok', submit: 'ok', run: 'critical', store: 'critical', database: 'warning'};
  expect(userActivityLevels(input, [other('SlurmAllNodesReserved', 'slurm')])).toEqual(levels);
  expect(userActivityLevels(observed([]), [])).toBeUndefined();
});

it('a stall of Galera rules out the databases once it is confirmed, although their check passes', () => {
  const during = (level) =>
    userActivityLevels(observed([passed('database')]), [other('GaleraStalled', 'mariadb', level)]);
  expect([during('info'), during('critical')]).toEqual([
    {...allUnknown, database: 'ok'},
    {...allUnknown, database: 'critical'},
  ]);
});

it.each(['GaleraNotApplying', 'GaleraDataDiffers'])('%s makes the databases a warning', (code) => {
  const levels = userActivityLevels(observed([passed('database')]), [other(code, 'mariadb', 'warning')]);
  expect(levels).toEqual({...allUnknown, database: 'warning'});
});

describe('the probe user', () => {
  const tried = (name, more = {}) => ({...passed(name), ms: 50, stage: 'any', hasPassed: true, ...more});
  const broken = (name, stage, more = {}) =>
    tried(name, {failures: 2, error: 'odd', stage, lastedSeconds: 20, ...more});
  const textOf = (input, language = 'en') => findingText(userCheckFindings(input, [])[0], language);

  it('makes running jobs ok only after a real job', () => {
    const level = (...results) => userActivityLevels(observed([tried('job'), ...results]), []).run;
    expect([level(), level(tried('srun', {place: 'c1'}))]).toEqual(['unknown', 'ok']);
  });

  it('says that no job could be tried on a full cluster, which is no outage', () => {
    const input = observed([tried('job'), tried('run', {untried: 'full'})]);
    expect(judged(input)).toEqual(['info UserCheckNoRoom cluster']);
    expect(userActivityLevels(input, [])).toMatchObject({submit: 'ok', run: 'unknown'});
  });

  it('takes a refused login for an outage only if it has passed before', () => {
    const input = (hasPassed) => observed([broken('login', 'ssh', {hasPassed}), tried('portal')]);
    expect([true, false].map((each) => [judged(input(each)), userActivityLevels(input(each), []).login])).toEqual([
      [['critical UserCheckUnexplained server1'], 'critical'],
      [['info UserCheckRefused cluster'], 'ok'],
    ]);
  });

  it('takes a rejected job for an outage once one was accepted, whatever unrelated warning exists', () => {
    const input = observed([
      broken('job', 'sbatch', {error: 'allocation failure: Unspecified error', worksForRoot: true}),
    ]);
    expect(judged(input, [other('SlurmConfigDrift', 'slurm')])).toEqual(['critical UserCheckUnexplained server1']);
    expect(textOf(input)).toMatch(/Unspecified error". Stage: sbatch. It works for root.$/);
    expect(userActivityLevels(input, []).submit).toBe('critical');
  });

  it('reports only the home if the login and the jobs fail with it', () => {
    const input = observed([broken('login', 'ssh'), broken('store', 'write'), broken('run', 'write', {place: 'c1'})]);
    expect(userCheckFindings(input, []).map(({params}) => params.name)).toEqual(['store']);
  });

  it('does not contrast a failure with a success from before it', () => {
    const text = (ageSeconds) => textOf(observed([broken('slurm', 'sinfo')], [tried('slurm', {ageSeconds})]));
    expect([text(5), text(50)].map((each) => each.includes('It works on server2'))).toEqual([true, false]);
  });

  it('names the slow disk when storing a file is much slower than usual', () => {
    const slow = tried('store', {stage: 'write', ms: 7000, usualMs: 100});
    const input = observed([slow, tried('disks')], [tried('disks', {ms: 6500})]);
    expect(judged(input)).toEqual(['warning UserCheckSlow server1']);
    expect(textOf(input)).toMatch(/7 s instead of the usual 0.1 s.*disks of server2 take 6500 ms/);
  });

  it('explains a failure from the files of format 2', () => {
    const lines = (name) =>
      readFileSync(new URL(`../compat/user-checks-2/${name}`, import.meta.url), 'utf8')
        .trim()
        .split('\n');
    const [first, second] = parseUserChecks(
      lines('run')
        .map((line) => `/run/hpcha-user-checks/run:${line}`)
        .join('\n'),
      5000,
    );
    const input = observed([{...first, ...parseExplanation(lines('logs/run'), first)}, second]);
    expect(textOf(input)).toBe(
      `Batch jobs fail (node001): "${first.error}". Stage: scratch. It works on node002. Changed on node001 since the last success: directory /tmp 1777 root:root → 700 root:root. Log: "slurmd: error: something"`,
    );
    expect(textOf(input, 'ko')).toContain('node002에서는 정상입니다');
  });

  it('leaves no placeholder in a finding that was stored without clues', () => {
    const params = {effect: 'Slurm commands fail', hosts: 'server1', error: 'odd'};
    expect(findingText({code: 'UserCheckUnexplained', where: 'server1', params})).toBe(
      'Slurm commands fail (server1): "odd".',
    );
  });
});

describe('the result files', () => {
  it('of format 1 preserve any error text', () => {
    fc.assert(
      fc.property(fc.nat(1000), fc.nat(1000), fc.string(), (ageSeconds, failures, error) => {
        const text = `/run/hpcha-user-checks/store:1 ${5000 - ageSeconds} ${failures} ${error}\n`;
        expect(parseUserChecks(text, 5000.2)).toEqual([
          {name: 'store', ageSeconds, failures, error: error.trim(), logs: []},
        ]);
      }),
      {seed: 1},
    );
  });

  it.each(['store:3 10 0 ', 'store:1 10', 'other:1 10 0 '])('are ignored if they read %j', (line) => {
    expect(parseUserChecks(`/run/hpcha-user-checks/${line}\n`, 20)).toEqual([]);
  });
});
