// Values are either accepted with their intended meaning, or rejected with the key and the reason.

import {describe, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {translate} from '../../src/base/core/message.ts';
import {allHosts} from '../../src/engine/config/hosts.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {publicConfigText, readPublicConfig} from '../../src/engine/config/public-config.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';

const example = templateText('config/my_multihead_cluster.yaml').replaceAll('change-me', 'p-own');

function withValue(from: string, to: string) {
  expect(example).toContain(from);
  return reviewConfig('c.yaml', example.replace(from, to), {});
}

const partition = '- name: normal';
const mount = 'mount_point: /mnt/glusterfs';
const web = '  # files:\n  #   roots: ["home/{user}"]';

describe('is refused', () => {
  const paths = [
    '/mnt/my data',
    '/mnt/a ',
    '/mnt/a;b',
    '/mnt/a#b',
    '/mnt/$a',
    '/mnt/%h',
    '/mnt/a"b',
    "/mnt/a'b",
    '/mnt/a&b',
    '/mnt/(a)',
    '/mnt/../a',
  ];
  it.each<readonly [string, string, string]>([
    ...paths.map((path) => [mount, `mount_point: ${JSON.stringify(path)}`, 'storage.gluster.mount_point'] as const),
    ['slurm:\n', 'slurm:\n  prefix: /opt/my slurm\n', 'slurm.prefix'],
    ['slurm:\n', 'slurm:\n  prefix: /opt/%h\n', 'slurm.prefix'],
    ['REDIS_PASSWORD: "p-own"', `REDIS_PASSWORD: "it's"`, 'redis.password'],
    ['REDIS_PASSWORD: "p-own"', 'REDIS_PASSWORD: two words', 'redis.password'],
    ['REDIS_PASSWORD: "p-own"', `REDIS_PASSWORD: 'say "hi"'`, 'redis.password'],
    ['DB_SLURM_PASSWORD: "p-own"', 'DB_SLURM_PASSWORD: two words', 'slurm.db_password'],
    ['hostname: server2', 'hostname: Server1', 'nodes.controllers[1].hostname'],
    ['hostname: server2', 'hostname: server1.b.org', 'nodes.controllers[1].hostname'],
    ['hostname: node001', 'hostname: default', 'nodes.compute_nodes[0].hostname'],
    ['hostname: node001', 'hostname: ALL', 'nodes.compute_nodes[0].hostname'],
    [partition, '- name: Default', 'slurm.partitions[0].name'],
    [partition, `${partition}\n    ${partition}`, 'slurm.partitions[1].name'],
    [partition, `${partition}\n      max_time: none`, 'slurm.partitions[0].max_time'],
    ['memory: 64000', 'memory: 64000\n      gres: 4 gpus', 'nodes.compute_nodes[0].gres'],
    ['# ntp_servers: [ntp.example.org]', 'ntp_servers: [""]', 'network.ntp_servers'],
    [web, '  files:\n    roots: ["home/{USER}"]', 'web.files.roots[0]'],
    [web, '  files:\n    roots: ["a/../../etc"]', 'web.files.roots[0]'],
    ['user: admin', 'user: Root', 'database.user'],
    ['name: my-cluster', 'name: my-cluster\n  timezone: Asia/Soul', 'cluster.timezone'],
    ['name: my-cluster', 'name: my-cluster\n  timezone: "+09:00"', 'cluster.timezone'],
    ['database:\n', 'accounts: {slurm: {uid: 64001}, munge: {uid: 64001}}\ndatabase:\n', 'accounts.munge.uid'],
    ['database:\n', 'accounts: {slurm: {uid: 65534}}\ndatabase:\n', 'accounts.slurm.uid'],
    ['hostname: node001', 'hostname: server1', 'nodes.compute_nodes[0].hostname'],
    ['ip_address: 192.168.1.201', 'ip_address: 192.168.1.101', 'nodes.compute_nodes[0].ip_address'],
    ['volume_name: data_volume', 'volume_name: all', 'storage.gluster.volume_name'],
  ])('%j as %j', (from, to, key) => {
    const errors = withValue(from, to).messages.filter(({level}) => level === 'error');
    expect(errors.map((each) => each.key)).toEqual([key]);
    for (const {what, hint} of errors)
      for (const text of [what, hint ?? '가']) expect(translate(text, 'ko')).toMatch(/[가-힣]/);
  });
});

describe('is taken', () => {
  it.each<readonly [string, string, (config: ClusterConfig) => unknown, unknown]>([
    [mount, 'mount_point: /mnt/데이터_1', (config) => config.storage.gluster.mount_point, '/mnt/데이터_1'],
    [
      '# backup:\n#   path: /var/backups/hpcha',
      `backup:\n  path: "/mnt/NAS (old) & o'brien"\n#`,
      (config) => config.backup.path,
      "/mnt/NAS (old) & o'brien",
    ],
    [partition, `${partition}\n      max_time: 24h`, (config) => config.slurm.partitions[0]?.max_time, '1-00:00:00'],
    [partition, `${partition}\n      max_time: 60`, (config) => config.slurm.partitions[0]?.max_time, '60'],
    ['memory: 64000', 'memory: 64000\n      gres: "gpu: 4"', (config) => config.nodes.compute_nodes[0]?.gres, 'gpu:4'],
    [
      '# ntp_servers: [ntp.example.org]',
      'ntp_servers: [pool x, "a, b"]',
      (config) => config.network.ntp_servers,
      ['pool x', 'a', 'b'],
    ],
    [
      '# ntp_servers: [ntp.example.org]',
      'ntp_servers: time.example.org',
      (config) => config.network.ntp_servers,
      ['time.example.org'],
    ],
    ['name: my-cluster', 'name: my-cluster\n  timezone: asia/seoul', (config) => config.cluster.timezone, 'Asia/Seoul'],
    [
      'hostname: node001 # a range such as "node[001-064]" gets consecutive IP addresses\n      ip_address: 192.168.1.201',
      'hostname: server1\n      ip_address: 192.168.1.101',
      (config) => allHosts(config).length,
      3,
    ],
    ['slurm:\n', 'slurm:\n  cluster_name: Old_Cluster\n', (config) => config.slurm.cluster_name, 'Old_Cluster'],
    ['name: my-cluster', `name: ${'a'.repeat(60)}`, (config) => config.slurm.cluster_name, 'a'.repeat(40)],
  ])('%j as %j', (from, to, read, value) => {
    const {messages, config} = withValue(from, to);
    expect(messages.filter(({level}) => level === 'error')).toEqual([]);
    if (config === undefined) throw new Error('it was not taken');
    expect(read(config)).toEqual(value);
    // The web services read it back from the file that phase 6 writes.
    expect(read(readPublicConfig(publicConfigText(config)))).toEqual(value);
  });
});
