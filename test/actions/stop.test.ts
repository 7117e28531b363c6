// `stop` uses a safe order, records the last database node, and refuses while a controller is unreachable.

import {describe, expect, it} from 'vitest';
import {planStop} from '../../src/actions/stop.ts';
import {webPhase} from '../../src/actions/web/deploy.ts';
import {translate} from '../../src/base/core/message.ts';
import {type ServiceId, services} from '../../src/base/core/service.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {forms} from '../../src/base/text/action-forms.ts';
import {checks} from '../../src/probes/checks.ts';
import {
  bareSnapshot,
  codesOf,
  configOf,
  gluster,
  lost,
  planOf,
  rested,
  running,
  seen,
  withReadings,
} from './support/cluster.ts';

const config = configOf();

function up(): Snapshot {
  const snapshot = bareSnapshot(config);
  const hosts = ['server1', 'server2', 'server3'];
  const database = withReadings(snapshot, 'mariadb', Object.fromEntries(hosts.map((host) => [host, seen(running())])));
  return withReadings(database, 'glusterfs', Object.fromEntries(hosts.map((host) => [host, seen(gluster())])));
}

function stop(snapshot: Snapshot, service?: ServiceId, overrides: readonly string[] = []) {
  return planStop({snapshot, config, input: service === undefined ? {} : {service}, overrides});
}

describe('a full stop', () => {
  const plan = planOf(stop(up()));

  it('stops the VIP first and the volume last', () => {
    expect(plan.stages.map(({id}) => id)).toEqual([
      'stop-keepalived',
      ...['stop-web-front', 'stop-web-services'],
      ...['stop-slurmctld', 'stop-slurmdbd', 'stop-mariadb', 'stop-mariadb-record'],
      ...['stop-sentinels', 'stop-redis-replicas', 'stop-gluster-mounts', 'stop-gluster-volume', 'stop-glusterd'],
    ]);
  });

  it('is destructive and must be confirmed by the name of the cluster', () => {
    expect(plan).toMatchObject({danger: 'destructive', target: 'test'});
  });

  it('stops the database nodes one at a time, and the first controller last', () => {
    const nodes = plan.steps.filter(({stage}) => stage === 'stop-mariadb');
    expect(nodes.map(({on}) => on)).toEqual(['server3', 'server2', 'server1']);
    expect(nodes.at(-1)?.before).toEqual([{name: 'galera-size', args: {size: 1}}]);
    expect(nodes.at(-1)?.after.map(({name}) => name)).toEqual(['galera-at-rest', 'galera-safe-to-bootstrap']);
  });

  it.each([
    ['server1', 'GaleraRemainingServerStalled'],
    ['server2', 'GaleraStoppingServerStalled'],
    ['server3', 'GaleraStoppingServerStalled'],
  ])('is refused while the database on %s is stalled', (host, code) => {
    expect(codesOf(stop({...up(), stalledDatabases: [host]}))).toEqual([`${code}@${host}`]);
  });

  it('compares each database node with those that still run, in both directions, before it stops', () => {
    const comparisons = plan.steps
      .filter(({stage}) => stage === 'stop-mariadb')
      .map(({before}) =>
        before.filter(({name}) => name === 'galera-caught-up').map(({on, args}) => `${on} with ${args.with}`),
      );
    expect(comparisons).toEqual([
      ['server1 with server3', 'server3 with server1', 'server2 with server3', 'server3 with server2'],
      ['server1 with server2', 'server2 with server1'],
      [],
    ]);
  });

  it('records the last database node on every controller', () => {
    const records = plan.steps.filter(({stage}) => stage === 'stop-mariadb-record');
    expect(records.map(({on}) => on)).toEqual(['server1', 'server2', 'server3']);
    expect(records[0]?.operation).toMatchObject({
      kind: 'file',
      path: '/var/lib/hpcha/galera-last-out',
      content: ['server1\n'],
    });
  });

  it('stops the standby slurmctld daemons before the primary, so that none takes over', () => {
    const order = plan.steps.filter(({title}) => String(title) === 'stop slurmctld').map(({on}) => on);
    expect(order).toEqual(['server3', 'server2', 'server1']);
  });

  it('leaves compute nodes alone and names only checks that exist', () => {
    expect(plan.steps.some(({on}) => on === 'node001')).toBe(false);
    const named = plan.steps.flatMap(({before, after}) => [...before, ...after]).map(({name}) => name);
    expect([...new Set(named)].filter((name) => !checks.has(name))).toEqual([]);
  });
});

describe('a stop of a stopped cluster', () => {
  it('records no last database node', () => {
    const down = withReadings(up(), 'mariadb', {
      server1: seen(rested(5n, true)),
      server2: seen(rested(4n, false)),
      server3: seen(rested(4n, false)),
    });
    const stages = planOf(stop(down)).stages.map(({id}) => id);
    expect(stages).not.toContain('stop-mariadb');
    expect(stages).not.toContain('stop-mariadb-record');
  });
});

describe('a stop of one service', () => {
  it('stops only that service, and is confirmed with the name of the cluster', () => {
    const plan = planOf(stop(up(), 'redis'));
    expect(new Set(plan.stages.map(({id}) => id))).toEqual(new Set(['stop-sentinels', 'stop-redis-replicas']));
    expect(plan.danger).toBe('disruptive');
  });

  it('refuses to stop the volume while slurmctld writes to it', () => {
    const active = {
      slurmctld: {unit: 'slurmctld.service', active: 'active', sub: '', mainPid: 5, restarts: 0, enabled: ''},
    };
    const snapshot = withReadings(up(), 'slurm', {server2: seen(active) as never});
    expect(codesOf(stop(snapshot, 'glusterfs'))).toEqual(['GlusterStillUsed@server2']);
    expect(stop(snapshot).kind).toBe('plan');
  });

  it('is refused for a service that cannot be stopped', () => {
    expect(codesOf(stop(up(), 'host'))).toEqual(['ServiceNotStoppable@cluster']);
  });
});

describe('a stop of web', () => {
  const mark = '/etc/hpcha/web/in-service';
  const marksIn = (given: ReturnType<typeof stop>) =>
    planOf(given).steps.filter(({operation}) => operation.kind === 'exec' && operation.argv.includes(mark));

  it('removes the in-service marker everywhere before any nginx stops, so that no VIP health check fails', () => {
    const plan = planOf(stop(up(), 'web'));
    expect(plan.stages.map(({id}) => id)).toEqual(['stop-web-mark', 'stop-web-front', 'stop-web-services']);
    const marks = marksIn(stop(up(), 'web'));
    expect(marks.map(({stage, on}) => `${stage} ${on}`)).toEqual(
      ['server1', 'server2', 'server3'].map((host) => `stop-web-mark ${host}`),
    );
    expect(plan.danger).toBe('disruptive');
  });

  it('makes every start of nginx restore the marker, before it removes it', () => {
    const [{operation}] = planOf(stop(up(), 'web')).steps;
    expect(operation).toMatchObject({kind: 'file', path: expect.stringContaining('/nginx.service.d/hpcha')});
    expect(operation.content.join('')).toContain(`ExecStartPre=-/bin/touch ${mark}\n`);
  });

  it('skips the removal if the marker is already absent', () => {
    for (const {operation} of marksIn(stop(up(), 'web'))) {
      expect(operation).toMatchObject({
        argv: ['rm', '-f', mark],
        unless: {argv: ['test', '!', '-e', mark], expect: {kind: 'exit', codes: [0]}},
      });
    }
  });

  it('keeps the marker if an excluded controller may still serve', () => {
    const away = withReadings(up(), 'reach', {server3: lost('no route')});
    const plan = stop(away, 'web', ['ControllerUnseen:server3']);
    expect(marksIn(plan)).toEqual([]);
    expect(planOf(plan).stages.map(({id}) => id)).toEqual(['stop-web-front', 'stop-web-services']);
  });

  it('keeps the marker in a full stop, because the services start again at boot', () => {
    expect(marksIn(stop(up()))).toEqual([]);
  });

  it('is reversed by phase 6, whose last change on each controller creates the marker', () => {
    const part = webPhase.plan(up(), config);
    if (part.kind !== 'part') throw new Error('refused');
    for (const host of ['server1', 'server2', 'server3']) {
      const changes = part.steps.filter(({on, operation}) => on === host && operation.kind !== 'verify');
      expect(changes.at(-1)?.operation).toMatchObject({kind: 'file', path: mark});
    }
  });

  it('is offered in the console too', () => {
    const field = forms.find(({id}) => id === 'stop')?.fields.find(({name}) => name === 'service');
    const stoppable = services.filter((service) => service !== 'host');
    expect([...(field !== undefined && 'choices' in field ? field.choices : [])].sort()).toEqual([...stoppable].sort());
  });

  it('has Korean titles', () => {
    for (const {title} of [...planOf(stop(up(), 'web')).stages, ...marksIn(stop(up(), 'web'))])
      expect(translate(title, 'ko')).toMatch(/[가-힣]/);
  });
});

describe('an unreachable controller', () => {
  const away = withReadings(up(), 'reach', {server3: lost('no route')});

  it('blocks a stop', () => {
    expect(codesOf(stop(away))).toEqual(['ControllerUnseen@server3']);
  });

  it('is excluded by an override that names it', () => {
    const plan = planOf(stop(away, undefined, ['ControllerUnseen:server3']));
    expect(plan.steps.some(({on}) => on === 'server3')).toBe(false);
    expect(plan.danger).toBe('destructive');
  });
});

describe('a state transfer', () => {
  it('is not interrupted, because the joiner would lose its data', () => {
    const receiving = {...running(), process: 'sst' as const};
    expect(codesOf(stop(withReadings(up(), 'mariadb', {server2: seen(receiving)})))).toEqual([
      'GaleraStartBusy@server2',
    ]);
  });
});
