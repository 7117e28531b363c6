// Checks of the data services: copies and quorums that the controllers can really hold.

import {concat, type Text} from '../core/message.ts';
import {fewOf} from '../core/quantity.ts';
import {isReservedDatabaseUser, isUnusableInRedis, isUnusableInSentinel, isUnusableInSlurm} from '../core/quoting.ts';
import {majorityOf} from '../core/service.ts';
import {expandHosts} from '../core/slurm-conf.ts';
import {t} from '../text/phrases.ts';
import type {Locations, Report} from './message.ts';
import {nearestWord} from './nearest.ts';
import {controllersOf} from './order.ts';
import type {ClusterConfig} from './schema.ts';

export function checkDataServices(config: ClusterConfig, report: Report): void {
  checkGluster(config, report);
  checkDatabase(config, report);
  checkRedis(config, report);
}

function checkGluster(config: ClusterConfig, report: Report): void {
  const members = controllersOf(config, 'glusterfs').length;
  if (members === 0) return;
  checkPaths(config, report);
  const {replica_count: replicas, arbiter, accept_replica_2: accepted} = config.storage.gluster;
  const path = ['storage', 'gluster', 'replica_count'];
  const bricks = replicas + (arbiter ? 1 : 0);
  if (bricks > members) {
    report(
      'error',
      path,
      t('{bricks} bricks require {bricks} controllers with glusterfs, but the configuration has {members}', {
        bricks,

        members,
      }),
      members === 2
        ? t('add a third controller, or add a small host as nodes.witness')
        : t('add a controller, or set replica_count to {count}', {count: members}),
    );
  }
  if (arbiter && replicas !== 2) {
    report(
      'error',
      ['storage', 'gluster', 'arbiter'],
      t('an arbiter requires replica_count 2, not {count}', {count: replicas}),
      t('remove arbiter, or set replica_count: 2'),
    );
  }
  if (!arbiter && replicas % 2 === 0) {
    if (replicas === 2 && accepted) {
      report(
        'warning',
        path,
        t('replica 2 without an arbiter risks either split-brain or downtime (allowed by accept_replica_2)'),
      );
    } else {
      report(
        'error',
        path,
        t('replica {count} without an arbiter risks either split-brain or downtime', {count: replicas}),
        t(
          'use replica_count: 3, or replica_count: 2 with arbiter: true or nodes.witness; to accept the risk, set accept_replica_2: true',
        ),
      );
    }
  }
  if (replicas === 1)
    report('warning', path, t('replica 1 has no redundancy: the files are lost if that controller fails'));
}

/** The volume mounted over its own brick, or kept in itself. */
function checkPaths({storage}: ClusterConfig, report: Report): void {
  const {mount_point: mount, brick_path: brick} = storage.gluster;
  if (!`${brick}/`.startsWith(`${mount}/`) && !`${mount}/`.startsWith(`${brick}/`)) return;
  report(
    'error',
    ['storage', 'gluster', 'mount_point'],
    t('the mount point {mount} and the brick path {brick} overlap', {mount, brick}),
    t('choose a mount_point outside brick_path, such as /mnt/glusterfs'),
  );
}

function checkDatabase(config: ClusterConfig, report: Report): void {
  const members = controllersOf(config, 'mariadb').length;
  const spare = config.nodes.controllers.length - members;
  if (members > 0 && isReservedDatabaseUser(config.database.user)) {
    report(
      'error',
      ['database', 'user'],
      t('{name} is a reserved database account', {name: `"${config.database.user}"`}),
      t('choose another name, such as admin'),
    );
  }
  if (members === 0 || members % 2 === 1) return;
  if (!config.database.arbitrator || spare === 0) {
    report(
      'warning',
      ['nodes', 'controllers'],
      t('{count} Galera nodes without an arbitrator: an even network partition stops both sides', {count: members}),
      t('use three or five Galera nodes, or set mariadb: false on one controller so that it runs the arbitrator'),
    );
  }
}

function checkRedisPassword({redis}: ClusterConfig, report: Report): void {
  const password = redis.password?.reveal() ?? '';
  const print = (what: Text): void =>
    report('error', ['redis', 'password'], what, t('choose another password; all other characters are allowed'));
  if (isUnusableInRedis(password))
    print(t('the password contains a double quote or a backslash, which cannot be used in redis.conf'));
  else if (redis.mode === 'sentinel' && isUnusableInSentinel(password)) {
    print(t('the password contains a single quote or a space, which prevents Redis Sentinel from restarting'));
  }
}

function checkRedis(config: ClusterConfig, report: Report): void {
  const members = controllersOf(config, 'redis').length;
  if (members === 0) return;
  checkRedisPassword(config, report);
  const {mode, sentinel} = config.redis;
  if (mode === 'cluster' && members < 3) {
    report(
      'error',
      ['redis', 'mode'],
      t('Redis cluster mode requires three controllers with redis, but the configuration has {count}', {
        count: members,
      }),
      t('use mode: sentinel, or add controllers'),
    );
  }
  if (mode === 'sentinel' && sentinel.quorum > members) {
    report(
      'error',
      ['redis', 'sentinel', 'quorum'],
      t('{count} sentinels can never reach a quorum of {quorum}', {quorum: sentinel.quorum, count: members}),
      t('set it to {count}', {count: majorityOf(members)}),
    );
  }
  if (mode === 'sentinel' && members < 3) {
    report(
      'warning',
      ['redis', 'mode'],
      t('with fewer than 3 sentinels ({count} configured), Redis cannot fail over when a controller fails', {
        count: members,
      }),
      t('enable redis on at least three controllers, or add nodes.witness'),
    );
  }
}

// Checks of Slurm: what it needs of other services, and the nodes that its partitions name.

export function checkSlurm(config: ClusterConfig, locations: Locations, report: Report): void {
  const members = controllersOf(config, 'slurm');
  if (members.length === 0) return;
  for (const controller of members.filter((candidate) => !candidate.services.glusterfs)) {
    report(
      'error',
      ['nodes', 'controllers'],
      t('{host} has slurm enabled but not glusterfs, which stores the slurmctld state', {host: controller.hostname}),
      t('enable glusterfs on {host}, or set slurm: false there', {host: controller.hostname}),
    );
  }
  if (config.slurm.accounting && !members.some((controller) => controller.services.mariadb)) {
    report(
      'error',
      ['slurm', 'accounting'],
      t('slurmdbd requires a controller with both slurm and mariadb enabled'),
      t('enable mariadb on one of them, or set accounting: false'),
    );
  }
  if (config.slurm.accounting && isUnusableInSlurm(config.slurm.db_password?.reveal() ?? '')) {
    report(
      'error',
      ['slurm', 'db_password'],
      t('the password contains a space, a quote, # or a backslash, which cannot be used in slurmdbd.conf'),
      t('choose another password; all other characters are allowed'),
    );
  }
  const {slurm, munge} = config.accounts ?? {};
  for (const key of ['uid', 'gid'] as const) {
    if (slurm?.[key] === undefined || slurm[key] !== munge?.[key]) continue;
    const what = t('the slurm and munge accounts have the same {key}, {number}', {key, number: slurm[key]});
    report('error', ['accounts', 'munge', key], what, t('give each account a unique ID'));
  }
  const nodes = config.nodes.compute_nodes.map((node) => node.hostname);
  nodes.forEach((name) => {
    if (!/^(default|all)$/i.test(name)) return;
    const path = [...locations.compute(name), 'hostname'];
    report(
      'error',
      path,
      t('{name} is a reserved word in Slurm', {name: `"${name}"`}),
      t('give the node another name'),
    );
  });
  if (nodes.length === 0) {
    report(
      'warning',
      ['nodes', 'compute_nodes'],
      t('slurmctld cannot start without a compute node, so phase 4 will be refused'),
      t('add at least one node under nodes.compute_nodes, or set slurm: false on every controller'),
    );
  }
  config.slurm.partitions.forEach((partition, index) => {
    if (config.slurm.partitions.findIndex(({name}) => name === partition.name) < index) {
      const path = ['slurm', 'partitions', index, 'name'];
      report(
        'error',
        path,
        t('duplicate partition name {name}', {name: `"${partition.name}"`}),
        t('give every partition a unique name'),
      );
    }
    if (partition.nodes === 'ALL') return;
    const known = new Set(nodes);
    partition.nodes.forEach((range, position) => {
      const name = expandHosts(range).find((each) => !known.has(each));
      if (name === undefined) return;
      const near = nearestWord(name, nodes);
      const list = t('compute nodes: {names}', {names: fewOf(nodes, 20) || '-'});
      report(
        'error',
        ['slurm', 'partitions', index, 'nodes', position],
        t('unknown compute node {name}', {name: `"${name}"`}),
        near === undefined ? list : concat`${t('did you mean {word}?', {word: `"${near}"`})} (${list})`,
      );
    });
  });
  if (config.slurm.partitions.filter((partition) => partition.default).length > 1) {
    report(
      'error',
      ['slurm', 'partitions'],
      t('more than one partition is the default'),
      t('set default: true on only one partition'),
    );
  }
}

// Checks of the web services: what they need of other services, and what each kind of certificate needs.

export function checkWeb(config: ClusterConfig, locations: Locations, report: Report): void {
  const members = controllersOf(config, 'web');
  if (members.length === 0) return;
  for (const service of ['mariadb', 'redis'] as const) {
    if (controllersOf(config, service).length > 0) continue;
    report(
      'error',
      ['nodes', 'controllers'],
      t('the web services store users and sessions in MariaDB and Redis, but no controller has {service} enabled', {
        service,
      }),
      t('enable {service} on a controller, or set web: false on every controller', {service}),
    );
  }
  checkDoors(config, locations, report);
  checkTls(config, report);
}

/** The address goes to every controller with keepalived; where no nginx is, nobody answers browsers there. */
function checkDoors({nodes}: ClusterConfig, locations: Locations, report: Report): void {
  for (const {hostname, services} of nodes.controllers) {
    if (services.web || !services.keepalived) continue;
    const what = t(
      '{host} can hold the VIP but runs no web services, so the portal is unreachable while it holds the VIP',
      {host: hostname},
    );
    const hint = t(
      'set web: true or keepalived: false for {host}, or accept the risk and give it the lowest priority',
      {
        host: hostname,
      },
    );
    report('warning', [...locations.controller(hostname), 'services', 'web'], what, hint);
  }
}

function checkTls(config: ClusterConfig, report: Report): void {
  const {tls, domain} = config.web;
  if (tls.mode === 'files') {
    for (const key of ['cert_file', 'key_file'] as const) {
      if (tls[key] !== undefined) continue;
      const hint = t('set {key} to the path of the file, which must exist on every controller with web enabled', {
        key: `web.tls.${key}`,
      });
      report('error', ['web', 'tls', 'mode'], t('TLS mode files requires {key}', {key: `web.tls.${key}`}), hint);
    }
  }
  if (tls.mode === 'acme' && domain?.includes('.') !== true) {
    const what = t('TLS mode acme requires web.domain, a name that the CA can resolve');
    report('error', ['web', 'tls', 'mode'], what, t('set web.domain, or use mode self-signed or files'));
  }
}
