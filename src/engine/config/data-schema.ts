// The sections of the data services: `storage.gluster`, `database` and `redis`.

import * as z from 'zod';
import {defaultCompareAt} from '../../base/core/galera-comparison.ts';
import {databaseOptions, redisOptions} from './site-schema.ts';
import {plainName, secret, sharedPath, timeOfDayOrOff} from './value-schemas.ts';

export const defaultReplicaCount = 3;

export const glusterSchema = z.strictObject({
  volume_name: plainName
    .refine((name) => name !== 'all', 'a name other than all, which is reserved by Gluster')
    .default('data_volume')
    .describe('Name of the Gluster volume.'),
  replica_count: z
    .int()
    .min(1)
    .max(16)
    .optional()
    .meta({default: defaultReplicaCount})
    .describe(
      'Number of data replicas. The bricks are placed on the controllers with the highest priorities. Without this key, a new volume on five or more controllers gets 5. With nodes.witness, it is always 2.',
    ),
  arbiter: z
    .boolean()
    .default(false)
    .describe(
      'With replica_count 2, add a third brick that stores only metadata. With nodes.witness, it is always true.',
    ),
  accept_replica_2: z
    .boolean()
    .default(false)
    .describe('Allow replica_count 2 without an arbiter, which risks either split-brain or downtime.'),
  brick_path: sharedPath
    .default('/data/gluster/data_volume/brick')
    .describe('Brick directory on each controller that has a brick. Mount its disk before you run setup.'),
  mount_point: sharedPath
    .default('/mnt/glusterfs')
    .describe('Where the volume is mounted. It must not overlap brick_path.'),
  acl: z
    .boolean()
    .optional()
    .describe(
      'Add the mount option acl on every host, so that POSIX ACLs apply from the next mount. setup never removes that option.',
    ),
  tls: z
    .boolean()
    .optional()
    .describe(
      'Encrypt and authenticate all Gluster traffic with TLS. Run stop before you change it. If it is not set, setup leaves TLS as it is.',
    ),
  write_behind: z
    .boolean()
    .optional()
    .describe(
      'Let a write return before the bricks have it, which makes small appends much faster. If such a write then fails, fsync and close may not report that. Default: false.',
    ),
  ping_timeout: z
    .int()
    .min(1)
    .max(600)
    .default(3)
    .describe('Seconds that file access waits for an unresponsive brick (network.ping-timeout).'),
});

export const databaseSchema = z.strictObject({
  user: plainName.default('admin').describe('Administrative database account that setup creates, with all privileges.'),
  options: databaseOptions,
  cluster_name: z
    .string()
    .regex(/^[\w.][\w. -]{0,62}$/, 'letters, digits, spaces and . _ -')
    .optional()
    .describe('Galera cluster name (wsrep_cluster_name). Default: cluster.name.'),
  password: secret.optional().describe('Password of database.user. Required if any controller runs MariaDB.'),
  auth_password: secret
    .optional()
    .describe(
      "Database password of the portal's authentication service. Default: the variable DB_AUTH_PASSWORD, or a generated password.",
    ),
  flush_at_commit: z
    .union([z.literal(0), z.literal(1), z.literal(2)])
    .default(1)
    .describe(
      'Value of innodb_flush_log_at_trx_commit. 0 and 2 are faster, but can lose commits if all controllers lose power together.',
    ),
  buffer_pool: z
    .string()
    .regex(/^\d+[MG]$/)
    .optional()
    .describe('InnoDB buffer pool size, such as 512M or 4G. Default: an eighth of the memory, between 512M and 4G.'),
  arbitrator: z
    .boolean()
    .default(true)
    .describe('With an even number of Galera nodes, run the arbitrator (garbd) on a controller that has no MariaDB.'),
  auto_recovery: z
    .boolean()
    .default(true)
    .describe(
      'Bootstrap Galera automatically after an outage, if all members are reachable and the most advanced one is certain.',
    ),
  compare_at: timeOfDayOrOff
    .optional()
    .describe(
      `Local time of the nightly comparison of the tables on all servers, as HH:MM. false disables it. It needs auto_recovery. Default: ${defaultCompareAt}.`,
    ),
});

export const redisSchema = z.strictObject({
  password: secret
    .optional()
    .describe(
      'Redis password. Required if any controller runs Redis. It must not contain double quotes or backslashes, nor, in sentinel mode, single quotes or spaces.',
    ),
  mode: z
    .enum(['sentinel', 'cluster'])
    .default('sentinel')
    .describe(
      'sentinel runs one master with replicas. cluster runs Redis Cluster and needs at least three controllers.',
    ),
  options: redisOptions,
  program: z
    .enum(['redis', 'valkey'])
    .optional()
    .describe(
      'Server to use. Default: the installed one; otherwise Redis, or Valkey if the repositories have no Redis.',
    ),
  cluster: z
    .strictObject({
      slots: z.literal(16384).default(16384).describe('Number of hash slots, which is fixed by Redis.'),
      node_timeout: z
        .int()
        .min(1000)
        .default(5000)
        .describe('Milliseconds until an unresponsive node is considered failed (cluster-node-timeout).'),
    })
    .prefault({})
    .describe('Settings for cluster mode.'),
  sentinel: z
    .strictObject({
      quorum: z.int().min(1).default(2).describe('Number of sentinels that must agree that the master is down.'),
      master_name: plainName.default('hpcha').describe('Name under which the sentinels monitor the master.'),
      down_after: z
        .int()
        .min(500)
        .default(1500)
        .describe('Milliseconds until an unresponsive master is considered down (down-after-milliseconds).'),
      failover_timeout: z
        .int()
        .min(1000)
        .default(5000)
        .describe(
          'Time limit of a failover, in milliseconds (failover-timeout). A failed election is repeated after twice this time.',
        ),
    })
    .prefault({})
    .describe('Settings for sentinel mode.'),
  maxmemory: z
    .string()
    .regex(/^\d+(mb|gb)$/)
    .default('512mb')
    .describe(
      'Memory limit of each instance, such as 512mb or 2gb. At the limit, writes fail; keys are never evicted.',
    ),
});
