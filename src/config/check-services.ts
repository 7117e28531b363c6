// Checks of the data services: copies and quorums that the controllers can really hold.

import type {Text} from '../core/message.ts';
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
      t('{bricks} bricks need {bricks2} controllers with glusterfs, but there are {members}', {
        bricks,
        bricks2: bricks,
        members,
      }),
      t('add a controller, or set replica_count to {count}', {count: members}),
    );
  }
  if (arbiter && replicas !== 2) {
    report(
      'error',
      ['storage', 'gluster', 'arbiter'],
      t('an arbiter belongs to replica_count 2, not {count}', {count: replicas}),
      t('remove arbiter, or set replica_count: 2'),
    );
  }
  if (!arbiter && replicas % 2 === 0) {
    if (replicas === 2 && accepted) {
      report('warning', path, t('replica 2 without an arbiter is accepted: it cannot be both available and safe'));
    } else {
      report(
        'error',
        path,
        t('replica {count} without an arbiter splits its brain or stops', {count: replicas}),
        t('use replica_count: 3, or replica_count: 2 with arbiter: true (or accept_replica_2: true if you mean it)'),
      );
    }
  }
  if (replicas === 1) report('warning', path, t('replica 1 keeps one copy: losing that controller loses the files'));
}

/** The volume mounted over its own brick, or kept in itself. */
function checkPaths({storage}: ClusterConfig, report: Report): void {
  const {mount_point: mount, brick_path: brick} = storage.gluster;
  if (!`${brick}/`.startsWith(`${mount}/`) && !`${mount}/`.startsWith(`${brick}/`)) return;
  report(
    'error',
    ['storage', 'gluster', 'mount_point'],
    t('the volume mounted on {mount} and its brick {brick} would lie in one another', {mount, brick}),
    t('choose a mount_point apart from brick_path, such as /mnt/glusterfs'),
  );
}

function checkDatabase(config: ClusterConfig, report: Report): void {
  const members = controllersOf(config, 'mariadb').length;
  const spare = config.nodes.controllers.length - members;
  if (members > 0 && isReservedDatabaseUser(config.database.user)) {
    report(
      'error',
      ['database', 'user'],
      t('{name} is an account that the system makes for itself', {name: `"${config.database.user}"`}),
      t('choose another name, such as admin'),
    );
  }
  if (members === 0 || members % 2 === 1) return;
  if (!config.database.arbitrator || spare === 0) {
    report(
      'warning',
      ['nodes', 'controllers'],
      t('{count} database nodes without an arbitrator: a split in half stops both halves', {count: members}),
      t('use three or five, or leave one controller with mariadb: false for the arbitrator'),
    );
  }
}

function checkRedisPassword({redis}: ClusterConfig, report: Report): void {
  const password = redis.password?.reveal() ?? '';
  const print = (what: Text): void =>
    report('error', ['redis', 'password'], what, t('choose another password; every other character may be in it'));
  if (isUnusableInRedis(password)) print(t('it holds a double quote or a backslash, which redis.conf cannot carry'));
  else if (redis.mode === 'sentinel' && isUnusableInSentinel(password)) {
    print(t('it holds an apostrophe or a blank, with which no sentinel starts a second time'));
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
      t('cluster mode needs three controllers with redis, but there are {count}', {count: members}),
      t('use mode: sentinel, or add controllers'),
    );
  }
  if (mode === 'sentinel' && sentinel.quorum > members) {
    report(
      'error',
      ['redis', 'sentinel', 'quorum'],
      t('a quorum of {quorum} can never be reached by {count} sentinels', {quorum: sentinel.quorum, count: members}),
      t('set it to {count}', {count: majorityOf(members)}),
    );
  }
  if (mode === 'sentinel' && members < 3) {
    report(
      'warning',
      ['redis', 'mode'],
      t('{count} sentinels cannot fail over when one of them dies', {count: members}),
      t('three sentinels are the least that can'),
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
      t('{host} has slurm but not glusterfs, where slurmctld keeps its state', {host: controller.hostname}),
      t('enable glusterfs on {host}, or set slurm: false there', {host: controller.hostname}),
    );
  }
  if (config.slurm.accounting && !members.some((controller) => controller.services.mariadb)) {
    report(
      'error',
      ['slurm', 'accounting'],
      t('slurmdbd needs a controller with both slurm and mariadb'),
      t('enable mariadb on one of them, or set accounting: false'),
    );
  }
  if (config.slurm.accounting && isUnusableInSlurm(config.slurm.db_password?.reveal() ?? '')) {
    report(
      'error',
      ['slurm', 'db_password'],
      t('it holds a blank, a quote, # or a backslash, which slurmdbd.conf cannot carry'),
      t('choose another password; every other character may be in it'),
    );
  }
  const {slurm, munge} = config.accounts ?? {};
  for (const key of ['uid', 'gid'] as const) {
    if (slurm?.[key] === undefined || slurm[key] !== munge?.[key]) continue;
    const what = t('slurm and munge both have the {key} {number}', {key, number: slurm[key]});
    report('error', ['accounts', 'munge', key], what, t('give each account a number of its own'));
  }
  const nodes = config.nodes.compute_nodes.map((node) => node.hostname);
  nodes.forEach((name) => {
    if (!/^(default|all)$/i.test(name)) return;
    const path = [...locations.compute(name), 'hostname'];
    report(
      'error',
      path,
      t('Slurm takes {name} for a word of its own', {name: `"${name}"`}),
      t('give the node another name'),
    );
  });
  if (nodes.length === 0) {
    report(
      'warning',
      ['nodes', 'compute_nodes'],
      t('slurmctld does not start without a compute node; phase 4 refuses'),
      t('name at least one under nodes.compute_nodes, or set slurm: false on every controller'),
    );
  }
  config.slurm.partitions.forEach((partition, index) => {
    if (config.slurm.partitions.findIndex(({name}) => name === partition.name) < index) {
      const path = ['slurm', 'partitions', index, 'name'];
      report(
        'error',
        path,
        t('{name} is the name of two partitions', {name: `"${partition.name}"`}),
        t('give every partition a name of its own'),
      );
    }
    if (partition.nodes === 'ALL') return;
    const known = new Set(nodes);
    partition.nodes.forEach((range, position) => {
      const name = expandHosts(range).find((each) => !known.has(each));
      if (name === undefined) return;
      const near = nearestWord(name, nodes);
      report(
        'error',
        ['slurm', 'partitions', index, 'nodes', position],
        t('no compute node is called {name}', {name: `"${name}"`}),
        near === undefined
          ? t('known: {names}', {names: fewOf(nodes, 20) || 'none'})
          : t('did you mean {word}?', {word: `"${near}"`}),
      );
    });
  });
  if (config.slurm.partitions.filter((partition) => partition.default).length > 1) {
    report(
      'error',
      ['slurm', 'partitions'],
      t('more than one partition is the default'),
      t('leave default: true on one'),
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
      t('the web services keep users and sessions in MariaDB and Redis, and no controller has {service}', {service}),
      t('enable {service} on a controller, or set web: false on every one', {service}),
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
      '{host} may hold the virtual address and has no web services: while it does, no browser reaches them there',
      {host: hostname},
    );
    const hint = t('set web: true for {host}, or keepalived: false, or give it the lowest priority and know it', {
      host: hostname,
    });
    report('warning', [...locations.controller(hostname), 'services', 'web'], what, hint);
  }
}

function checkTls(config: ClusterConfig, report: Report): void {
  const {tls, domain} = config.web;
  if (tls.mode === 'files') {
    for (const key of ['cert_file', 'key_file'] as const) {
      if (tls[key] !== undefined) continue;
      const hint = t('name the file under {key}, as it lies on every controller with web', {key: `web.tls.${key}`});
      report('error', ['web', 'tls', 'mode'], t('tls mode files needs {key}', {key: `web.tls.${key}`}), hint);
    }
  }
  if (tls.mode === 'acme' && domain?.includes('.') !== true) {
    const what = t('tls mode acme needs web.domain, a name that the authority can look up');
    report('error', ['web', 'tls', 'mode'], what, t('write web.domain, or use mode self-signed or files'));
  }
}
