// A host that is both a controller and a compute node gets everything that each role needs, and nothing twice.

import {describe, expect, it} from 'vitest';
import {planMaintenance} from '../../src/actions/maintenance.ts';
import {planPhases} from '../../src/actions/setup.ts';
import {planStop} from '../../src/actions/stop.ts';
import type {Step} from '../../src/base/core/plan.ts';
import {allHosts} from '../../src/engine/config/hosts.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {bareSnapshot, configOf, planOf} from './support/cluster.ts';
import {healthy} from './support/healthy.ts';

const node = (hostname: string, ip_address: string) => ({hostname, ip_address, cpus: 4, memory: 8000});
const names = ['server1', 'server2', 'server3'];
const both = configOf(3, {
  nodes: {
    controllers: names.map((hostname, index) => ({hostname, ip_address: `10.0.0.${101 + index}`, ssh: {user: 'ops'}})),
    compute_nodes: [node('server3', '10.0.0.103'), node('node001', '10.0.0.201')],
  },
});
const plan = planOf(planPhases({snapshot: bareSnapshot(both), config: both, input: {from: 0, to: 7}, overrides: []}));
const on = (host: string, steps: readonly Step[] = plan.steps) => steps.filter((step) => step.on === host);
const titles = (host: string) => on(host).map(({title}) => title);
const content = (host: string, path: string): string =>
  on(host)
    .flatMap(({operation}) =>
      (operation.kind === 'file' || operation.kind === 'block') && operation.path === path ? operation.content : [],
    )
    .join('');

describe('a controller that is a compute node too', () => {
  it('counts as one host, with the SSH settings of the controller', () => {
    expect(allHosts(both).map(({hostname}) => hostname)).toEqual([...names, 'node001']);
    expect(both.nodes.compute_nodes.map(({ssh}) => ssh.user)).toEqual(['ops', 'root']);
  });

  it('has each step once', () => {
    const ids = plan.steps.map(({id}) => id);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  });

  it('appears once in /etc/hosts and in the firewall rules', () => {
    expect(content('node001', '/etc/hosts').match(/server3/g)).toHaveLength(1);
    expect(content('server1', '/etc/hpcha-firewall.nft').match(/10\.0\.0\.103/g)).toHaveLength(2);
    expect(content('server1', '/etc/chrony/conf.d/hpcha.conf').match(/10\.0\.0\.103/g)).toHaveLength(1);
  });

  it('runs both daemons, restarts both when slurm.conf changes, and mounts the volume once', () => {
    expect(titles('server3')).toEqual(expect.arrayContaining(['start slurmctld', 'start slurmd', 'start munge']));
    const [conf] = on('server3').filter(({title}) => String(title) === 'write /etc/slurm/slurm.conf');
    expect(conf?.operation).toMatchObject({marks: ['slurmctld', 'slurmd']});
    expect(titles('server3').filter((title) => String(title) === 'mount the volume')).toHaveLength(1);
    const packages = on('server3').find(({operation}) => operation.kind === 'package')?.operation;
    expect(packages).toMatchObject({names: expect.arrayContaining(['slurmctld', 'slurmd', 'glusterfs-server'])});
    const text = content('server1', '/etc/slurm/slurm.conf');
    expect(text).toMatch(/^SlurmctldHost=server3\(10\.0\.0\.103\)$/m);
    expect(text).toMatch(/^NodeName=server3 NodeAddr=10\.0\.0\.103 CPUs=4 /m);
  });

  it('has permanent masks of both daemons removed, unlike hosts with one role', () => {
    const masks = plan.steps.filter(({title}) => /mask/.test(String(title)));
    expect(masks.map(({on: host, title}) => `${host}: ${title}`)).toEqual([
      'server3: remove the permanent mask of slurmctld',
      'server3: remove the permanent mask of slurmd',
    ]);
  });
});

describe('maintenance of a controller that runs jobs', () => {
  const snapshot = healthy();

  it('drains the node first, and resumes it last', () => {
    const leave = planOf(
      planMaintenance({snapshot, config: both, input: {host: 'server3', mode: 'on', hours: 1}, overrides: []}),
    );
    expect(leave.steps.slice(0, 3).map(({title}) => title)).toEqual([
      'drain the node',
      'wait for running jobs to finish',
      'stop and mask slurmd',
    ]);
    expect(leave.stages[0]?.id).toBe('leave-node');
    const back = planOf(
      planMaintenance({snapshot, config: both, input: {host: 'server3', mode: 'off', hours: 1}, overrides: []}),
    );
    const slurm = back.steps.filter(({stage}) => stage === 'return-slurm').map(({title}) => title);
    expect(slurm).toEqual(['unmask and start slurmctld', 'unmask and start slurmd', 'resume the node']);
  });

  it.each([
    ['maintenance of the controller', 'update NodeName=server3 State=RESUME\n'],
    ['faulty memory', ''],
  ])('resumes a node with the reason "%s" only if maintenance has drained it', (reason, calls) => {
    const back = planOf(
      planMaintenance({snapshot, config: both, input: {host: 'server3', mode: 'off', hours: 1}, overrides: []}),
    );
    const [, , program, , ...args] = back.steps.find(({title}) => String(title) === 'resume the node').operation.argv;
    const node = `NodeName=server3 State=IDLE+DRAIN Reason=${reason} [root@2027-01-02T10:00:00]`;
    const host = scratchHost({scontrol: `[ $1 = update ] && echo "$*" >>calls || echo '${node}'`}, {calls: ''});
    expect(host.run(program, ...args).status).toBe(0);
    expect(host.read('calls')).toBe(calls);
  });

  it('adds no drain steps for a controller that runs no jobs', () => {
    const leave = planOf(
      planMaintenance({snapshot, config: both, input: {host: 'server2', mode: 'on', hours: 1}, overrides: []}),
    );
    expect(leave.steps.some(({stage}) => stage === 'leave-node')).toBe(false);
  });

  it('stops its slurmd in a full stop, after the Slurm controllers', () => {
    const stop = planOf(planStop({snapshot, config: both, input: {}, overrides: []}));
    const slurm = stop.steps
      .map(({on: host, title}) => `${host}: ${title}`)
      .filter((text) => /slurmd$|slurmctld$/.test(text));
    expect(slurm.at(-1)).toBe('server3: stop slurmd');
    expect(slurm.filter((text) => /slurmd$/.test(text))).toHaveLength(1);
  });
});
