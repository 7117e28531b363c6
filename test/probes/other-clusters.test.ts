// Typical files and command output of clusters that hpcha-tui did not deploy.

import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import type {GlusterBrickFacts} from '../../src/base/core/facts/gluster.ts';
import {readingValue} from '../../src/base/core/reading.ts';
import {brickSets, hostTolerance} from '../../src/engine/cluster/glusterfs.ts';
import {versionIn} from '../../src/engine/cluster/redis.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {jobEvents, parseJobs} from '../../src/portal/realtime/derive-events.ts';
import {hostNamer} from '../../src/probes/glusterfs/parse.ts';
import {fstabOptions, inFstab} from '../../src/probes/glusterfs/parse-local.ts';
import {canonicalName, withAliases} from '../../src/probes/host-names.ts';
import {galeraOptionsCommand, optionRoots} from '../../src/probes/mariadb/commands.ts';
import {galeraSettings, mariadbInclude} from '../../src/probes/mariadb/conf.ts';
import {withIncludes} from '../../src/probes/option-files.ts';
import {parseLogLine} from '../../src/probes/parse-log-line.ts';
import {parseInfo} from '../../src/probes/redis/parse.ts';
import {slurmConfCommand} from '../../src/probes/slurm/commands.ts';
import {expandedSlurmConf, parseSlurmConf} from '../../src/probes/slurm/conf.ts';
import {parseNodes} from '../../src/probes/slurm/parse-cluster.ts';
import {parseCertificate} from '../../src/probes/web/parse.ts';
import {fileHost} from '../support/file-host.ts';
import {snapshotOf} from '../support/judged-scene.ts';
import {labConfig} from '../support/lab-config.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

const signal = new AbortController().signal;

describe('option files of MariaDB', () => {
  const list = 'gcomm://a,b,c';
  it.each<[string, string, object, Record<string, string>?]>([
    [
      'comments',
      `[galera]\nwsrep_on=ON # x\nwsrep_cluster_name = "p#1" # ours\nwsrep_cluster_address=${list}#d`,
      {on: true, name: 'p#1', address: list},
    ],
    ['an empty list before a comment', '[mysqld]\nwsrep_cluster_address=gcomm:// # a,b', {address: 'gcomm://'}],
    ['other spellings', "[ MariaDB ]\r\n loose-wsrep-cluster_name\t= 'p'\r\nwsrep-on\r\n", {on: true, name: 'p'}],
    [
      'groups of others',
      '[server]\nwsrep_on=1\n[client]\nwsrep_on=0\n[mariadb-10.5]\nwsrep_new_cluster',
      {on: true, newCluster: []},
    ],
    [
      'the group of its version',
      '[mariadb-10.11]\nwsrep_new_cluster',
      {newCluster: ['/etc/mysql/my.cnf: wsrep_new_cluster']},
    ],
    [
      'a folder of the site',
      '!includedir /srv/db/',
      {address: list, addressFile: '/srv/db/b.cnf'},
      {
        '/srv/db/b.cnf': `[galera]\nwsrep_cluster_address=${list}`,
        '/srv/db/c.cnf.old': '[galera]\nwsrep_cluster_address=gcomm://',
      },
    ],
    [
      'a line after the includes',
      `[galera]\n!includedir /etc/mysql/d\nwsrep_cluster_address=${list}`,
      {address: list},
      {'/etc/mysql/d/z.cnf': '[galera]\nwsrep_cluster_address=gcomm://\n[client]'},
    ],
    [
      'a file that nothing includes',
      '[mysqld]',
      {name: null},
      {'/etc/mysql/conf.d/a.cnf': '[mysqld]\nwsrep_cluster_name=x'},
    ],
    [
      'the places of RHEL',
      '',
      {name: 'x'},
      {
        '/etc/my.cnf': '!includedir /etc/my.cnf.d',
        '/etc/my.cnf.d/g.cnf': '[mysqld]\nwsrep_cluster_name=x\nwsrep_sst_auth=a:s3cret',
      },
    ],
  ])('with %s', async (_name, main, wanted, others) => {
    const reader = fileHost({'/etc/mysql/my.cnf': main, ...others});
    const {stdout} = await reader.read(galeraOptionsCommand(), signal);
    const files = await withIncludes(
      reader,
      stdout,
      {includeOf: mariadbInclude, read: galeraOptionsCommand, covered: optionRoots},
      signal,
    );
    expect(stdout).not.toContain('s3cret');
    expect(galeraSettings(files ?? new Map(), '10.11.6-MariaDB')).toMatchObject(wanted);
  });
});

describe('slurm.conf', () => {
  it.each<[string, string, object, Record<string, string>?]>([
    ['old names', 'BackupController=b\nControlMachine=a\nControlAddr=10.0.0.1', {controllers: ['a', 'b']}],
    [
      'includes',
      'ClusterName=Lab\nSlurmctldHost=a\ninclude %c.conf # more\nSlurmctldHost=c',
      {controllers: ['a', 'b', 'c']},
      {'/etc/slurm/lab.conf': 'SlurmctldHost=b'},
    ],
    [
      'a continued line',
      'StateSaveLocation=/s/ \\\n  SlurmctldTimeout=60',
      {stateSaveLocation: '/s', controllerTimeoutSeconds: 60},
    ],
    [
      'quotes and any case',
      'slurmctldHOST = "a(10.0.0.1)"\r\nStateSaveLocation="/s t"',
      {controllers: ['a'], stateSaveLocation: '/s t'},
    ],
    ['one slurmctld on two hosts', 'SlurmctldHost=a,b(vip)', {controllers: ['a'], movedBetween: ['a', 'b']}],
  ])('with %s', async (_name, main, wanted, others) => {
    const reader = fileHost({'/etc/slurm/slurm.conf': main, ...others});
    const {stdout} = await reader.read(slurmConfCommand({}), signal);
    const text = await expandedSlurmConf(
      reader,
      '/etc/slurm/slurm.conf',
      stdout,
      (targets) => slurmConfCommand({}, targets),
      signal,
    );
    expect(parseSlurmConf(text ?? '')).toMatchObject(wanted);
  });
});

describe('a name', () => {
  const names = {
    'db-b.example.org': '10.77.1.102',
    'me.example.org': '127.0.1.1',
    'server2.elsewhere.org': '192.0.2.9',
  };
  it.each([
    ['db-b.example.org', 'server2'],
    ['me.example.org', 'server1'],
    ['SERVER3', 'server3'],
    ['Server3.unresolved.org', 'server3'],
    ['server2.elsewhere.org', 'server2.elsewhere.org'],
    ['10.20.30.99', '10.20.30.99'],
  ])('%s stands for %s', async (name, meant) => {
    const config = await withAliases(fileHost({}, names), labConfig(), [name], signal);
    expect([canonicalName(config, name, 'hostname'), hostNamer(config, 'server1')(name)]).toEqual([meant, meant]);
  });

  it('that is fully qualified does not make a healthy Galera, Gluster, Redis or Slurm member foreign', async () => {
    const scenes = [
      ['look/healthy', 'mariadb'],
      ['look/healthy', 'glusterfs'],
      ['redis/sentinel-healthy', 'redis'],
      ['slurm/healthy', 'slurm'],
    ] as const;
    for (const [scene, service] of scenes) {
      const text = readFileSync(`test/fixtures/${scene}.json`, 'utf8').replaceAll('10.77.7.', '10.77.1.');
      const full =
        service === 'slurm'
          ? text.replaceAll(/(?<=Host=| at )server(\d)/g, 'SERVER$1.example.org')
          : service === 'glusterfs'
            ? text.replaceAll(/(?<=brick-\d=|<name>)server(\d)/g, 'server$1.example.org')
            : text.replaceAll(/10\.77\.1\.10([123])/g, 'Server$1.example.org');
      expect(full).not.toBe(text);
      const config = labConfig();
      const snapshot = await snapshotOf(service, JSON.parse(full), config);
      expect(
        judge({snapshot, config, history: []}).findings.filter(({level}) => level !== 'info'),
        service,
      ).toEqual([]);
    }
  });
});

describe('lists', () => {
  it('are not ok if a line could not be parsed', async () => {
    const {snapshot, config} = await recordedCluster();
    Object.assign(readingValue(snapshot.shared.slurmCluster) ?? {}, {unreadLines: ['?']});
    expect(judge({snapshot, config, history: []}).findings.map(({code}) => code)).toContain('SlurmLineNotUnderstood');
  });

  it('keep the second line of a reason with its nodes, and name a line that is not understood', () => {
    const nodes = parseNodes('drained|1|c1|fan\nticket 7\nidle|4|c[2-5]|none\nnew+state|1|c6|none\n', 'h');
    expect(nodes).toMatchObject({
      nodesTotal: 5,
      badNodes: [{reason: 'fan ticket 7'}],
      unreadLines: ['new+state|1|c6|none'],
    });
  });

  it('keep the jobs around a malformed line, and report no job as finished', () => {
    const unread: string[] = [];
    const jobs = parseJobs('something that no squeue ever wrote\n12_[0-90:10%4]|       PENDING|u|a\n', (line) =>
      unread.push(line),
    );
    expect(
      jobEvents({jobs, hasWaiting: true, unread}, new Map([['job 9', 'RUNNING|u|b']]), 0).map(({subject}) => subject),
    ).toEqual(['job 12_[]']);
  });
});

it.each<[string, string, object, number]>([
  ['distribute', 'a', {}, 0],
  ['two copies with a quorum', 'ab', {options: {'cluster.quorum-type': 'auto'}}, 0],
  ['two copies without, or with a thin arbiter', 'ab', {}, 1],
  ['three copies, or two and an arbiter', 'abc', {}, 1],
  ['four copies', 'abcd', {}, 1],
  ['five copies', 'abcde', {}, 2],
  ['a fixed quorum', 'abc', {options: {'cluster.quorum-type': 'fixed', 'cluster.quorum-count': '3'}}, 0],
  ['two of three copies on one machine', 'abb', {}, 0],
  ['disperse 4 + 2', 'abcdef', {replicaCount: 1, disperse: {count: 6, redundancy: 2}}, 2],
  ['the same on three machines', 'abcabc', {replicaCount: 1, disperse: {count: 6, redundancy: 2}}, 1],
])('a volume of %s has the right fault tolerance', (_name, hosts, more, losses) => {
  const layout = {replicaCount: hosts.length, options: {}, ...more};
  const bricks = [...hosts].map((host) => ({host, online: true}) as GlusterBrickFacts);
  expect(brickSets(bricks, layout).map((set) => hostTolerance(set, layout))).toEqual([losses]);
});

it('reads fstab as mount does', () => {
  const lines = [String.raw`//f/s /w cifs username=CORP\900123 0 0`, 'a,b,c:/gv0\t/srv//shared/ glusterfs _netdev 0 0'];
  expect([inFstab(lines, '/srv/shared'), fstabOptions(lines, '/srv/shared')]).toEqual([
    true,
    '_netdev,backup-volfile-servers=b:c',
  ]);
});

it('reads INFO of old Redis and of Valkey', () => {
  const info = parseInfo(
    'redis_version:7.2.4\r\nvalkey_version:8.0.1\r\nuptime_in_seconds:4\r\nmaster_link_down_since_seconds:1766100004\r\n',
    'h',
  );
  expect([versionIn(info), info['master_link_down_since_seconds']]).toEqual(['Valkey 8.0.1', '4']);
});

it('shows lines of the journal that are too long, or have a field twice', () => {
  const line = JSON.stringify({
    __REALTIME_TIMESTAMP: '1',
    MESSAGE: null,
    PRIORITY: ['3', '6'],
    SYSLOG_IDENTIFIER: ['a', 'b'],
  });
  expect(parseLogLine(line, 'h')?.line).toMatchObject({
    unit: 'a',
    priority: 3,
    text: expect.stringContaining('message too long'),
  });
});

it('reads a certificate that has its names in subjectAltName only', () => {
  const words =
    'req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj / -addext subjectAltName=critical,DNS:a.example.org';
  expect(parseCertificate(execFileSync('openssl', words.split(' '), {encoding: 'utf8', stdio: 'pipe'}))?.names).toBe(
    'DNS:a.example.org',
  );
});
