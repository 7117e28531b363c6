// The schema of my_multihead_cluster.yaml, and the type of a loaded configuration. The descriptions of the keys are
// published in `config schema` and docs/reference/configuration.md.

import * as z from 'zod';
import {isPackageName} from '../../base/core/distribution.ts';
import {backupSchema} from './backup-schema.ts';
import {databaseSchema, redisSchema} from './data-schema.ts';
import {healthSchema} from './health-schema.ts';
import {networkSchema} from './network-schema.ts';
import {nodesSchema} from './nodes-schema.ts';
import {powerSchema} from './power-schema.ts';
import {siteKeys} from './site-schema.ts';
import {slurmSchema} from './slurm-schema.ts';
import {softwareSchema} from './software-schema.ts';
import {timeZone} from './spellings.ts';
import {sshSchema} from './ssh-schema.ts';
import {storageSchema} from './storage-schema.ts';
import {accountNumber} from './value-schemas.ts';
import {webSchema} from './web-schema.ts';

/** The name may be non-ASCII. Services that require ASCII then use `slurm.cluster_name`. */
const clusterName = z
  .string()
  .regex(
    /^([A-Za-z][A-Za-z0-9_-]{0,62}|(?=.*[^\x00-\x7f])\p{L}[\p{L}\p{M}\p{N} _-]{0,62})$/u,
    'letters, digits, _ and -, beginning with a letter',
  );

const thresholdsSchema = z.strictObject({
  disk_warning_percent: z
    .number()
    .min(1)
    .max(100)
    .default(80)
    .describe('Disk usage, in percent, that raises a warning.'),
  disk_critical_percent: z.number().min(1).max(100).default(90).describe('Disk usage, in percent, that is critical.'),
  clock_skew_warning_ms: z
    .number()
    .positive()
    .default(1000)
    .describe('Clock difference between controllers, in milliseconds, that raises a warning.'),
  clock_skew_critical_ms: z
    .number()
    .positive()
    .default(5000)
    .describe('Clock difference between controllers, in milliseconds, that is critical.'),
  redis_lag_bytes: z
    .number()
    .positive()
    .default(1_000_000)
    .describe('Replication lag, in bytes, above which a Redis replica is reported and is not chosen for a switchover.'),
  heal_pending_warning_minutes: z
    .number()
    .positive()
    .default(10)
    .describe(
      'Minutes without progress after which a Gluster self-heal is reported as stalled. Run setup after changing it.',
    ),
  certificate_warning_days: z
    .number()
    .positive()
    .default(21)
    .describe(
      'Warn this many days before the portal certificate expires. Short-lived certificates are reported later.',
    ),
});

const accountSchema = z.strictObject({
  uid: accountNumber.optional().describe('UID on every host.'),
  gid: accountNumber.optional().describe('GID on every host.'),
});

export const clusterSchema = z.strictObject({
  cluster: z
    .strictObject({
      name: clusterName.describe('Cluster name. You type it to confirm destructive operations.'),
      timezone: z
        .string()
        .transform((written, context) => {
          const zone = timeZone(written);
          if (zone === undefined) context.addIssue({code: 'custom', message: 'a time zone such as Asia/Seoul or UTC'});
          return zone ?? '';
        })
        .optional()
        .describe('IANA time zone for every host, such as Asia/Seoul. Default: leave each host unchanged.'),
    })
    .describe('Name and time zone of the cluster.'),
  accounts: z
    .strictObject({
      slurm: accountSchema.optional().describe('IDs of the slurm account.'),
      munge: accountSchema.optional().describe('IDs of the munge account.'),
    })
    .optional()
    .describe('IDs of the service accounts. Default: the IDs that the hosts already have, or the usual ones.'),
  environment: z
    .record(z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/), z.union([z.string(), z.number(), z.boolean()]))
    .default({})
    .describe('Variables that other values refer to as ${NAME}. A shell variable of the same name takes precedence.'),
  nodes: nodesSchema.describe('The hosts of the cluster.'),
  network: networkSchema.describe('The VIP, the firewall and time synchronisation.'),
  database: databaseSchema.prefault({}).describe('MariaDB Galera.'),
  redis: redisSchema.prefault({}).describe("Redis, which stores the portal's sessions."),
  web: webSchema.prefault({}).describe('The web portal.'),
  storage: storageSchema.prefault({}).describe('Shared storage.'),
  slurm: slurmSchema.prefault({}).describe('Slurm.'),
  backup: backupSchema.prefault({}).describe('Nightly local backups, and snapshots in a restic repository.'),
  ...siteKeys,
  accept: z
    .strictObject({
      no_home_backup: z
        .boolean()
        .optional()
        .describe(
          'The home directories are backed up by other means, or need no backup. status then does not warn that the snapshots lack them. Default: false.',
        ),
      brick_on_system_disk: z
        .boolean()
        .optional()
        .describe(
          'New bricks may be created on the file system of the operating system, where users can fill the disk of the databases. Default: false.',
        ),
      no_alerts: z
        .boolean()
        .optional()
        .describe(
          'The cluster is monitored by other means, or needs no alerts. status then does not warn that there is no alert channel. Default: false.',
        ),
    })
    .optional()
    .describe('Safeguards that the site has decided to do without.'),
  packages: z
    .strictObject({
      nodes: z
        .array(z.string().refine(isPackageName, 'a package name'))
        .optional()
        .describe(
          'Packages for the compute nodes and login nodes only, such as drivers. For the software of users, see software.packages.',
        ),
      local: z
        .string()
        .min(1)
        .optional()
        .describe(
          "Directory of the site's own .deb files, which becomes a package source of every host. If it has SchedMD's slurm-smd packages, they are installed instead of the distribution's Slurm.",
        ),
      offline: z
        .string()
        .min(1)
        .optional()
        .describe('Directory made by hpcha-tui bundle. The hosts then install only from it and use no repository.'),
      offline_optional: z
        .boolean()
        .optional()
        .describe("Use the hosts' own repositories if the offline directory contains no bundle. Default: false."),
    })
    .optional()
    .describe('Additional packages and offline installation.'),
  software: softwareSchema,
  ssh: sshSchema.prefault({}).describe('How hpcha-tui logs in to the hosts.'),
  thresholds: thresholdsSchema.prefault({}).describe('Limits at which status reports a problem.'),
  health: healthSchema.optional().describe('The user checks, and the health checks of the compute nodes.'),
  power: powerSchema
    .optional()
    .describe('The BMCs of the hosts. If several entries name a host, the last one applies.'),
  units: z
    .partialRecord(
      z.enum(['mariadb', 'garb', 'redis-server', 'redis-sentinel', 'chrony', 'ssh']),
      z.string().regex(/^\w[\w@.-]{0,99}$/, 'a systemd unit name'),
    )
    .optional()
    .describe('Nonstandard systemd unit names, such as redis-server: redis. Used for monitoring only.'),
  lab: z
    .boolean()
    .default(false)
    .describe('Marks a disposable test cluster, on which lab-only drills may run. Never set it in production.'),
});

type Parsed = z.output<typeof clusterSchema>;

/** A controller with all defaults filled in. */
export type ControllerConfig = Omit<Parsed['nodes']['controllers'][number], 'priority' | 'ssh'> & {
  readonly priority: number;
  readonly ssh: SshConfig;
};
/** An entry of `nodes.compute_nodes`, which may also be a login node. */
export type ComputeNodeConfig = Omit<Parsed['nodes']['compute_nodes'][number], 'ssh'> & {readonly ssh: SshConfig};
/** A node that runs jobs, and is therefore listed in slurm.conf. */
export type SlurmNodeConfig = ComputeNodeConfig & {readonly cpus: number; readonly memory: number};
export type SshConfig = z.output<typeof sshSchema>;

/**
 * The configuration as the rest of the program sees it: checked, substituted, defaults filled in.
 * `nodes.controllers` is in descending priority; that order is the columns' order on every screen.
 */
export type ClusterConfig = Omit<Parsed, 'nodes' | 'environment' | 'storage'> & {
  readonly storage: Omit<Parsed['storage'], 'gluster'> & {
    readonly gluster: Parsed['storage']['gluster'] & {readonly replica_count: number};
  };
  /** The file states no replica count, and has controllers for more than the default (src/engine/cluster/replica-count.ts). */
  readonly isReplicaCountOpen?: true;
  readonly nodes: {
    readonly controllers: readonly ControllerConfig[];
    readonly compute_nodes: readonly ComputeNodeConfig[];
    /** The witness is also the last entry of `controllers`. */
    readonly witness?: Omit<NonNullable<Parsed['nodes']['witness']>, 'ssh'>;
  };
};
