// Checks GlusterFS, MariaDB and Redis: the configured controllers must be able to provide their replicas and quorums.

import type {Text} from '../../base/core/message.ts';
import {majorityOf} from '../../base/core/service.ts';
import {isReservedDatabaseUser, isUnusableInRedis, isUnusableInSentinel} from '../../base/core/unusable-values.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from './hosts.ts';
import type {Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';
import {isWithin} from './storage.ts';

export function checkDataServices(config: ClusterConfig, report: Report): void {
  checkGluster(config, report);
  checkDatabase(config, report);
  checkRedis(config, report);
}

function checkGluster(config: ClusterConfig, report: Report): void {
  const members = controllersWith(config, 'glusterfs').length;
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

/** The volume must not be mounted over its own brick, and the brick must not be inside the volume. */
function checkPaths({storage}: ClusterConfig, report: Report): void {
  const {mount_point: mount, brick_path: brick} = storage.gluster;
  if (!isWithin(brick, mount) && !isWithin(mount, brick)) return;
  report(
    'error',
    ['storage', 'gluster', 'mount_point'],
    t('the mount point {mount} and the brick path {brick} overlap', {mount, brick}),
    t('choose a mount_point outside brick_path, such as /mnt/glusterfs'),
  );
}

function checkDatabase(config: ClusterConfig, report: Report): void {
  const members = controllersWith(config, 'mariadb').length;
  const withoutDatabase = config.nodes.controllers.length - members;
  if (members > 0 && isReservedDatabaseUser(config.database.user)) {
    report(
      'error',
      ['database', 'user'],
      t('{name} is a reserved database account', {name: `"${config.database.user}"`}),
      t('choose another name, such as admin'),
    );
  }
  if (members === 0 || members % 2 === 1) return;
  if (!config.database.arbitrator || withoutDatabase === 0) {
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
  const reportPassword = (what: Text): void =>
    report('error', ['redis', 'password'], what, t('choose another password; all other characters are allowed'));
  if (isUnusableInRedis(password))
    reportPassword(t('the password contains a double quote or a backslash, which cannot be used in redis.conf'));
  else if (redis.mode === 'sentinel' && isUnusableInSentinel(password)) {
    reportPassword(t('the password contains a single quote or a space, which prevents Redis Sentinel from restarting'));
  }
}

function checkRedis(config: ClusterConfig, report: Report): void {
  const members = controllersWith(config, 'redis').length;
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
      t('a quorum of {quorum} exceeds the number of sentinels, {count}', {quorum: sentinel.quorum, count: members}),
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
