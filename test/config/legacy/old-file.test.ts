// A whole legacy file: the cluster that it describes, the decisions that it needs, and the lines that messages name.

import {describe, expect, it} from 'vitest';
import {expandNodes} from '../../../src/engine/config/legacy/partition-nodes.ts';
import {sshPasswordOf} from '../../../src/engine/config/legacy/ssh-password.ts';
import {reviewConfig} from '../../../src/engine/config/load.ts';
import {oldSample} from './old-sample.ts';

function review(change: (text: string) => string = (text) => text, env: Record<string, string> = {}) {
  const text = change(oldSample);
  const result = reviewConfig('old.yaml', text, env);
  const lines = text.split('\n');
  return {
    ...result,
    errors: result.messages.filter(({level}) => level === 'error'),
    about: (key: string) => result.messages.filter((message) => message.key === key),
    lineOf: (line: number) => lines[line - 1],
  };
}

const replaced = (from: string | RegExp, to: string) => (text: string) => {
  expect(text).toMatch(from);
  return text.replace(from, () => to);
};

describe('an old file', () => {
  it('describes the cluster that the old scripts would build', () => {
    const {config, errors} = review();
    expect(errors).toEqual([]);
    expect(config).toMatchObject({
      network: {vip: '172.20.4.100', vip_prefix: 24, interface: 'eno1', vrid: 77, firewall: 'managed'},
      storage: {gluster: {volume_name: 'shared_data', replica_count: 3, mount_point: '/mnt/gluster', ping_timeout: 10}},
      slurm: {cluster_name: 'lab_seven', process_tracking: 'cgroup'},
      redis: {mode: 'cluster', maxmemory: '2gb'},
      cluster: {name: 'lab-seven', timezone: 'Asia/Seoul'},
      backup: {at: '01:30', keep: 9, path: '/var/backups/cluster'},
      ssh: {user: 'clusteradm', port: 22, identity_file: '~/.ssh/id_cluster'},
    });
    expect(config?.nodes.controllers.map(({hostname, vip_owner}) => [hostname, vip_owner])).toEqual([
      ['head-a', true],
      ['head-b', false],
      ['head-c', false],
    ]);
    expect(config?.database.password?.reveal()).toBe('root-word');
  });

  it('keeps a literal dollar sign in a password', () => {
    expect(review().config?.redis.password?.reveal()).toBe('redis$word');
    const plain = review(replaced('"root-word"', '"$word$$"'));
    expect(plain.config?.database.password?.reveal()).toBe('$word$$');
  });

  it('names its own lines and keys, not those of the translation', () => {
    const {messages, lineOf} = review(replaced('vrrp_router_id: 77', 'vrrp_router_id: 777'));
    expect(messages.length).toBeGreaterThan(3);
    for (const {line, key} of messages) {
      const last =
        key
          .replace(/\[\d+\]/g, '')
          .split('.')
          .at(-1) ?? '';
      expect(lineOf(line), key).toContain(
        last === 'compute_nodes' ? 'hostname' : last.replace('ping-timeout', 'network.ping-timeout'),
      );
    }
    expect(messages.find(({level}) => level === 'error')).toMatchObject({key: 'network.vip.vrrp_router_id'});
  });

  it.each([
    [/cluster_name: .*/, 'cluster_name:', 'cluster_info.cluster_name'],
    ['address: 172.20.4.100, ', '', 'network.vip.address'],
    ['root_password: "root-word"', 'sst_user: x', 'database.password'],
    ['type: glusterfs', 'type: nfs', 'shared_storage.type'],
    ['/mnt/gluster/slurm/state', '/var/spool/slurmctld', 'slurm_config.state_save_location'],
  ])('without or with a wrong value (%s → %s) is refused by the old name', (from, to, key) => {
    const {errors, config} = review(replaced(from, to));
    expect(errors.map((error) => error.key)).toContain(key);
    expect(errors).toHaveLength(1);
    if (config !== undefined) expect(key).toBe('database.password');
  });

  it('disables a service that a controller omits, and everywhere if its section is disabled', () => {
    const without = review((text) => text.replaceAll(', web: true, keepalived', ', keepalived'));
    expect(without.config?.nodes.controllers.map(({services}) => services.web)).toEqual([false, false, false]);
    const off = review(replaced('redis:\n', 'web_services: {enabled: off}\nredis:\n'));
    expect(off.config?.nodes.controllers.map(({services}) => services.web)).toEqual([false, false, false]);
  });

  it('gives a host its own SSH settings only if they differ', () => {
    const {config} = review((text) => text.replace('ssh_user: clusteradm', 'ssh_user: root'));
    expect(config?.ssh.user).toBe('clusteradm');
    expect(config?.nodes.controllers.map(({ssh}) => ssh.user)).toEqual(['root', 'clusteradm', 'clusteradm']);
  });

  it('gives a partition its intended nodes if its pattern matches none', () => {
    const {config, about} = review();
    expect(config?.slurm.partitions).toMatchObject([
      {name: 'normal', nodes: ['cn01', 'cn02'], default: true},
      {name: 'viz', nodes: ['vis01'], default: false},
    ]);
    expect(about('slurm_config.partitions[0].nodes')).toMatchObject([{level: 'warning'}]);
    expect(review(replaced('node[001-004]', 'cn[01-02]')).about('slurm_config.partitions[0].nodes')).toEqual([]);
  });

  it('lets a controller run jobs if it is also listed as a node', () => {
    const {config, errors} = review(
      replaced(/hostname: vis01\n(.*)172.20.4.31/, 'hostname: head-c\n      ip_address: 172.20.4.13'),
    );
    expect(errors).toEqual([]);
    expect(config?.nodes.compute_nodes.map(({hostname, cpus}) => [hostname, cpus])).toContainEqual(['head-c', 64]);
    expect(config?.slurm.partitions[1]).toMatchObject({name: 'viz', nodes: ['head-c']});
    const halfTheSame = review(replaced('hostname: vis01', 'hostname: head-c'));
    expect(halfTheSame.errors).toMatchObject([{key: 'nodes.compute_nodes[2].hostname'}]);
  });

  it('warns of nodes without a number of CPUs, which get one', () => {
    const {config, messages} = review(replaced(/hardware: \{cpus: 64, /, 'hardware: {'));
    expect(config?.nodes.compute_nodes.map(({cpus}) => cpus)).toEqual([1, 64, 64]);
    expect(messages.map(({what}) => what).map(String)).toContain('cpus is not set, so Slurm uses only 1 CPU of cn01');
  });

  it('warns about an unknown key with a suggestion, and continues', () => {
    const {about, errors} = review(replaced('replica_count: auto', 'replica_cuont: 3'));
    expect(errors).toEqual([]);
    expect(about('shared_storage.glusterfs.replica_cuont')).toMatchObject([{hint: 'did you mean "replica_count"?'}]);
  });

  it('warns if a key has both its legacy and its current name, and uses the current one', () => {
    const {config, about} = review(
      replaced('shared_storage:', 'storage: {gluster: {volume_name: mine}}\nshared_storage:'),
    );
    expect(config?.storage.gluster.volume_name).toBe('mine');
    expect(about('shared_storage.glusterfs.volume_name')).toMatchObject([
      {what: expect.stringContaining('storage.gluster.volume_name')},
    ]);
  });

  it('uses only the current partitions section if both exist', () => {
    const own = 'slurm:\n  partitions: [{name: mine, default: true}]\nslurm_config:';
    const {config, about} = review(replaced('slurm_config:', own));
    expect(config?.slurm.partitions).toEqual([{name: 'mine', nodes: 'ALL', default: true, max_time: 'INFINITE'}]);
    expect(about('slurm_config.partitions')).toHaveLength(1);
  });

  it('needs explicit consent for two replicas with two controllers, but none with one controller', () => {
    const without =
      (...names: readonly string[]) =>
      (text: string) =>
        names.reduce(
          (rest, name) => rest.replace(new RegExp(` {4}- hostname: ${name}[\\s\\S]*?hardware.*\n?`), ''),
          text,
        );
    const two = review(without('head-c'));
    expect(two.errors.map(({key}) => key)).toEqual(['shared_storage.glusterfs.replica_count']);
    const accepted = replaced('replica_count: auto', 'replica_count: auto\n    accept_replica_2: true');
    expect(review((text) => accepted(without('head-c')(text))).errors).toEqual([]);
    const one = review(without('head-b', 'head-c'));
    expect(one.errors).toEqual([]);
    expect(one.config).toMatchObject({redis: {mode: 'sentinel'}, storage: {gluster: {replica_count: 1}}});
  });

  it('provides the SSH password without putting it into the configuration', () => {
    const {sshPassword, config, translation} = review();
    expect(sshPasswordOf({...(sshPassword === undefined ? {} : {sshPassword})})?.reveal()).toBe('first-login');
    expect(JSON.stringify([config, translation?.source.value])).not.toContain('first-login');
    const fromVariable = review(replaced('"first-login"', '${FIRST}'), {FIRST: 'from-outside'});
    expect(fromVariable.sshPassword?.reveal()).toBe('from-outside');
    expect(review(replaced('ssh_password: "first-login"', 'ssh_password: ""')).sshPassword).toBeUndefined();
  });

  it('is overridden by shell variables, with a warning if the values differ', () => {
    const {config, about} = review(undefined, {REDIS_PASSWORD: 'real', DB_AUTH_PASSWORD: 'auth-word'});
    expect(config?.redis.password?.reveal()).toBe('real');
    expect(about('environment.REDIS_PASSWORD')).toMatchObject([{level: 'warning'}]);
    expect(about('environment.DB_AUTH_PASSWORD')).toEqual([]);
  });

  it('gives a single error if it is an unfilled template', () => {
    const {errors} = review((text) => text.replaceAll('172.20.4', '{{ NETWORK }}'));
    expect(errors).toMatchObject([
      {what: 'this file is a template: its {{ NAME }} placeholders have not been filled in'},
    ]);
  });
});

describe('legacy keys in a current file', () => {
  const today = `cluster: {name: mine}
nodes:
  controllers:
    - {hostname: a1, ip_address: 10.0.0.1, ssh_user: adm}
    - {hostname: a2, ip_address: 10.0.0.2}
    - {hostname: a3, ip_address: 10.0.0.3}
  compute_nodes: [{hostname: n1, ip_address: 10.0.0.9, cpus: 1, memory: 1}]
network: {vip: 10.0.0.100}
database: {password: a, auth_password: b}
redis: {password: 'pa$$word'}
slurm: {db_password: c}
`;

  it('are translated without changing any current default', () => {
    const {config, messages} = reviewConfig('c.yaml', today, {});
    expect(messages).toEqual([]);
    expect(config?.nodes.controllers[1]?.services.web).toBe(true);
    expect(config).toMatchObject({redis: {mode: 'sentinel'}, storage: {gluster: {volume_name: 'data_volume'}}});
    expect(config?.redis.password?.reveal()).toBe('pa$word');
    expect(config?.nodes.controllers[0]?.ssh.user).toBe('adm');
  });

  it('do not turn an unknown key into a mere warning', () => {
    const {messages} = reviewConfig('c.yaml', today.replace('vip:', 'vpi: 1, vip:'), {});
    expect(messages).toMatchObject([{level: 'error', what: 'unknown key "vpi"'}]);
  });
});

describe('names of nodes as Slurm writes them', () => {
  it.each([
    ['node[001-003,007]', ['node001', 'node002', 'node003', 'node007']],
    ['a1, b[9-10]-ib', ['a1', 'b9-ib', 'b10-ib']],
    ['', []],
    ['n[3-1]', ['n[3-1]']],
    ['n[1-99999999]', ['n[1-99999999]']],
  ])('%s', (text, names) => {
    expect(expandNodes(text)).toEqual(names);
  });
});
