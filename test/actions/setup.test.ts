// The plan of `setup` can be computed for new hosts, is pure data, and is refused as a whole if anything blocks it.

import {describe, expect, it} from 'vitest';
import {planPhases} from '../../src/actions/setup.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {laneGroups} from '../../src/engine/runner/execute-plan.ts';
import {secretNames} from '../../src/engine/runner/secret-names.ts';
import {checks} from '../../src/probes/checks.ts';
import {
  bareSnapshot,
  codesOf,
  configOf,
  lost,
  planOf,
  rested,
  running,
  seen,
  stepTitles,
  survey,
  withReadings,
} from './support/cluster.ts';

function plan(snapshot: Snapshot, config: ClusterConfig, from = 0, to = 7) {
  return planPhases({snapshot, config, input: {from, to}, overrides: []});
}

const config = configOf();
const bare = bareSnapshot(config);

describe('a setup without some phases', () => {
  const phasesOf = (input: Parameters<typeof planPhases>[0]['input']): readonly (number | undefined)[] => {
    const {stages} = planOf(planPhases({snapshot: bare, config, input, overrides: []}));
    return [...new Set(stages.map(({phase}) => phase))];
  };

  it('omits exactly those, and has another hash than the full plan', () => {
    expect(phasesOf({from: 0, to: 5, skip: [1, 3]})).toEqual([0, 2, 4, 5]);
    const whole = planOf(plan(bare, config, 0, 5));
    const none = planOf(planPhases({snapshot: bare, config, input: {from: 0, to: 5, skip: []}, overrides: []}));
    expect(planHash(none)).toBe(planHash(whole));
    const part = planOf(planPhases({snapshot: bare, config, input: {from: 0, to: 7, skip: [6]}, overrides: []}));
    expect([part.action, part.title.toString().includes('web')]).toEqual(['start', false]);
  });
});

describe('a setup of new hosts', () => {
  const whole = planOf(plan(bare, config));

  it('is planned from the snapshot alone', () => {
    expect(whole.steps.length).toBeGreaterThan(100);
    expect(whole.action).toBe('setup');
  });

  it('installs all packages of a host in one step', () => {
    const installs = whole.steps.filter(({operation}) => operation.kind === 'package');
    expect(installs.map(({on}) => on).sort()).toEqual(['node001', 'server1', 'server2', 'server3']);
    const names = installs.find(({on}) => on === 'server1')?.operation;
    expect(names).toMatchObject({
      names: expect.arrayContaining(['chrony', 'glusterfs-server', 'mariadb-server', 'galera-4']),
    });
  });

  it('refers to secrets only where the Runner finds them', () => {
    const named = JSON.stringify(whole.steps).matchAll(/"secret":"([^"]+)"/g);
    const found = new Set(whole.steps.flatMap(({operation}) => secretNames(operation)));
    expect([...new Set([...named].map(([, name]) => name))].sort()).toEqual([...found].sort());
    expect(found).toContain('generated.web_cluster');
  });

  it('runs independent phases concurrently, but only on a cluster that has no users yet', () => {
    const groups = laneGroups(whole.stages).filter((lanes) => lanes.length > 1);
    expect(groups.map((lanes) => lanes.map(([first]) => first?.lane))).toEqual([
      ['glusterfs', 'mariadb', 'redis', 'web'],
      ['slurm', 'keepalived'],
    ]);
    const serving = planOf(
      plan(
        withReadings(bare, 'mariadb', {server1: seen(running()), server2: seen(running()), server3: seen(running())}),
        config,
      ),
    );
    expect(serving.stages.filter(({lane}) => lane !== undefined)).toEqual([]);
  });

  it('gives every step a unique ID and an existing stage', () => {
    const ids = whole.steps.map(({id}) => id);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    const stages = new Set(whole.stages.map(({id}) => id));
    expect(whole.steps.filter(({stage}) => !stages.has(stage))).toEqual([]);
  });

  it('names only checks that exist', () => {
    const named = whole.steps.flatMap(({before, after}) => [...before, ...after]).map(({name}) => name);
    expect([...new Set(named)].filter((name) => !checks.has(name))).toEqual([]);
  });

  it('contains no secret, even as JSON', () => {
    const json = JSON.stringify(whole);
    for (const secret of ['p-admin', 'p-auth', 'p-slurm', 'p-redis']) expect(json).not.toContain(secret);
  });

  it('has the same hash when it is planned again', () => {
    expect(planHash(planOf(plan(bare, config)))).toBe(planHash(whole));
  });

  it('assigns each stage to its phase, in order', () => {
    const phases = whole.stages
      .filter(({id, lane}) => lane !== 'web' && id !== 'mariadb-recovery')
      .map(({phase}) => phase ?? -1);
    expect(phases).toEqual([...phases].sort((a, b) => a - b));
  });
});

describe('a range of phases', () => {
  it('installs its own packages when it runs alone', () => {
    const phase1 = planOf(plan(bare, config, 1, 1));
    expect(phase1.action).toBe('start');
    const packages = phase1.steps.flatMap(({operation}) => (operation.kind === 'package' ? operation.names : []));
    expect(new Set(packages)).toEqual(new Set(['glusterfs-cli', 'glusterfs-client', 'glusterfs-server']));
  });
});

describe('the preconditions of setup', () => {
  it('refuse an unreachable controller, with the reason', () => {
    const snapshot = withReadings(bare, 'survey', {server3: lost('connection refused')});
    expect(codesOf(plan(snapshot, config))).toEqual(['ControllerUnseen@server3']);
  });

  it('skip a compute node that is down, with a warning', () => {
    const snapshot = withReadings(bare, 'survey', {node001: lost('connection refused')});
    const left = planOf(plan(snapshot, config, 0, 0));
    expect(left.steps.some(({on}) => on === 'node001')).toBe(false);
    expect(left.notes).toContainEqual(expect.objectContaining({code: 'ComputeNodeSkipped', where: 'node001'}));
  });

  it('refuse an unsupported distribution', () => {
    const arch = seen(survey('10.0.0.102', {os: {id: 'arch', version: 'rolling', codename: ''}}));
    expect(codesOf(plan(withReadings(bare, 'survey', {server2: arch}), config))).toEqual([
      'DistributionUnsupported@server2',
    ]);
  });

  it('refuse a release that is too old, and name each enabled service that it cannot provide', () => {
    const focal = {os: {id: 'ubuntu', version: '20.04', codename: 'focal'}};
    const snapshot = withReadings(bare, 'survey', {server1: seen(survey('10.0.0.101', focal))});
    expect(codesOf(plan(snapshot, config))).toEqual([
      'DistributionLacks@server1',
      'DistributionLacks@server1',
      'DistributionLacks@server1',
    ]);
    const onlyGluster = configOf(3, {}, [{mariadb: false, redis: false, slurm: false}]);
    expect(plan(snapshot, onlyGluster, 0, 1).kind).toBe('plan');
  });

  it('refuse a controller that lacks its configured IP address', () => {
    const snapshot = withReadings(bare, 'survey', {server1: seen(survey('192.168.7.7'))});
    expect(codesOf(plan(snapshot, config))).toContain('AddressMissing@server1');
  });

  it('are reported all at once', () => {
    const used = seen(survey('10.0.0.102', {brick: 'used'}));
    const foreign = seen(rested(-1n, false));
    const snapshot = withReadings(withReadings(bare, 'survey', {server2: used}), 'mariadb', {server3: foreign});
    expect(codesOf(plan(snapshot, config, 0, 2))).toEqual(['GaleraNoSafeNode@cluster', 'GlusterBrickUsed@server2']);
  });
});

describe('the small hosts of a lab', () => {
  it('get a note and are never refused', () => {
    const small = seen(
      survey('10.0.0.101', {cpus: 2, memoryBytes: 2e9, rootDiskBytes: 8e9, virtualisation: 'systemd-nspawn'}),
    );
    const notes = planOf(plan(withReadings(bare, 'survey', {server1: small}), config, 0, 0)).notes;
    expect(notes.filter(({code}) => code === 'BelowMinimum').map(({params}) => params['what'])).toEqual([
      'CPUs',
      'memory',
      'disk',
    ]);
  });

  it('change neither the clock nor the kernel in a container', () => {
    const container = seen(survey('10.0.0.101', {virtualisation: 'lxc'}));
    const {steps} = planOf(plan(withReadings(bare, 'survey', {server1: container}), config, 0, 0));
    expect(stepTitles(steps, 'server1')).toContain('stop chronyd from setting the clock in this container');
    expect(stepTitles(steps, 'server1')).not.toContain('apply the sysctl settings');
    expect(stepTitles(steps, 'server2')).toContain('apply the sysctl settings');
  });
});

describe('the firewall', () => {
  const fileOf = (given: ClusterConfig) =>
    planOf(plan(bareSnapshot(given), given, 0, 0)).steps.flatMap(({operation}) =>
      operation.kind === 'file' && operation.path === '/etc/hpcha-firewall.nft' ? [operation.content.join('')] : [],
    );

  it('admits every host of the cluster, replaces only its own table, and has no rule for SSH', () => {
    const [rules = ''] = fileOf(config);
    for (const address of ['10.0.0.101', '10.0.0.102', '10.0.0.103', '10.0.0.201', '10.0.0.100'])
      expect(rules).toContain(address);
    expect(rules).not.toMatch(/flush ruleset/);
    expect(rules).not.toMatch(/\b22\b|ssh\b(?! is)/);
    expect(rules).toContain('policy accept');
  });

  it('admits only controllers to the helper that runs as root', () => {
    const [rules = ''] = fileOf(config);
    const [, controllers = ''] = /set controllers \{[^=]*= \{([^}]*)\}/.exec(rules) ?? [];
    expect(controllers.trim().split(', ')).toEqual(['10.0.0.101', '10.0.0.102', '10.0.0.103', '10.0.0.100']);
    const closed = rules.indexOf('tcp dport { 722, 5011, 5012, 5013, 5014, 5016, 7979 } drop');
    expect(closed).toBeGreaterThan(0);
    expect(closed).toBeLessThan(rules.indexOf('ip saddr @peers accept'));
  });

  it('is removed with network.firewall: off', () => {
    const off = configOf(3, {network: {vip: '10.0.0.100', firewall: 'off'}});
    expect(fileOf(off)).toEqual([]);
    expect(stepTitles(planOf(plan(bareSnapshot(off), off, 0, 0)).steps, 'server1')).toContain(
      'unload the nftables rules',
    );
  });
});

describe('danger', () => {
  it('is safe on new hosts, and disruptive if running databases may be restarted', () => {
    expect(planOf(plan(bare, config, 0, 2)).danger).toBe('safe');
    const up = withReadings(bare, 'mariadb', {
      server1: seen(running()),
      server2: seen(running()),
      server3: seen(running()),
    });
    expect(planOf(plan(up, config, 2, 2)).danger).toBe('disruptive');
  });
});
