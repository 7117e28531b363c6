// What `config check` and `setup` do with a login node, and with a host key on the VIP.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {programText} from '../../src/assets.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {siteFile} from '../config/site-file.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {bareSnapshot, configOf, planOf, withLoginNode} from './support/cluster.ts';

const setupSteps = (config = withLoginNode()) =>
  planOf(plannerOf('phases').plan({config, snapshot: bareSnapshot(config), input: {from: 0, to: 7}, overrides: []}))
    .steps;

describe('config check', () => {
  const login = '{hostname: door, ip_address: 192.0.2.20, node_type: login}';
  const errors = (node: string, rest = '') =>
    reviewConfig(
      'c.yaml',
      siteFile({nodes: ['{hostname: n1, ip_address: 192.0.2.11, cpus: 8, memory: 900}', node], rest}),
      {},
    )
      .messages.filter(({level}) => level === 'error')
      .map(({key, what}) => `${key}: ${what}`);

  it('accepts a login node without a size, and still requires the size of a compute node', () => {
    expect(errors(login)).toEqual([]);
    expect(errors('{hostname: n2, ip_address: 192.0.2.12}').join()).toMatch(/\.cpus.*\.memory/);
  });

  it.each([
    ['with a size', login.replace('}', ', cpus: 4}'), '', /cannot have cpus/],
    ['that is a controller', '{hostname: head1, ip_address: 192.0.2.1, node_type: login}', '', /cannot also be/],
    ['in a partition', login, 'slurm: {partitions: [{name: all, nodes: [n1, door]}]}', /door/],
  ])('rejects a login node %s', (_name, node, rest, message) => {
    expect(errors(node, rest)).toEqual([expect.stringMatching(message)]);
  });
});

describe('setup', () => {
  const operationsOn = (host: string, steps = setupSteps()) =>
    steps.filter(({on}) => on === host).map(({operation}) => operation);

  it('gives a login node the volume, munge and a slurm.conf that does not list it', () => {
    const operations = operationsOn('login1');
    expect(operations).toContainEqual(expect.objectContaining({kind: 'mount', path: '/mnt/glusterfs'}));
    const conf = JSON.stringify(operations.find((each) => each.path === '/etc/slurm/slurm.conf'));
    expect(conf).toContain('NodeName=node001');
    expect(conf).not.toContain('login1');
    const started = operations.filter(({kind, state}) => kind === 'unit' && state === 'started').map(({unit}) => unit);
    expect(started).toContain('munge.service');
    expect(started).not.toContain('slurmd.service');
  });

  it('installs the host key of the VIP on the controllers, and only if it is configured', () => {
    const hasKey = (host: string, steps = setupSteps()) =>
      JSON.stringify(operationsOn(host, steps)).includes('generated.vip_ssh');
    expect([hasKey('server2'), hasKey('login1'), hasKey('server2', setupSteps(configOf()))]).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe('the check for running jobs', () => {
  const check = (...hosts: string[]) =>
    scratchHost({
      sinfo: "printf 'n1\\nn1\\nn2\\n'",
      squeue: 'case $* in *nodelist=n2) ;; *nodelist=n1 | *%.12j) echo 7 on n1 ;; *) exit 1 ;; esac',
    }).run(programText('slurm/no-running-jobs.sh'), '', ...hosts);

  it('names the jobs on the given hosts, or on all nodes', () => {
    for (const hosts of [[], ['n1', 'door']])
      expect(check(...hosts)).toMatchObject({status: 1, stderr: expect.stringContaining('still run: 7 on n1.')});
  });

  it('passes for an idle node, and for a host that Slurm does not know', () => {
    expect([check('n2').status, check('door').status]).toEqual([0, 0]);
  });
});
