// The shape of my_multihead_cluster.yaml: every key of the specification plus the added ones, with defaults.

import * as z from 'zod';
import {isPackageName} from '../core/distribution.ts';
import {type ManagedService, managedServices} from '../core/service.ts';
import {databaseOptions, redisOptions, siteKeys, siteSlurmKeys} from './site-schema.ts';
import {isSlurmOption} from './slurm-options.ts';
import {slurmGres, slurmTime, timeServers, timeZone} from './spellings.ts';
import {
  absolutePath,
  accountNumber,
  hostname,
  hostRange,
  ipv4,
  ownSettings,
  plainName,
  port,
  secret,
  sharedPath,
} from './value-schemas.ts';
import {webSchema} from './web-schema.ts';

/** People see it as it is; where a service needs ASCII, `slurm.cluster_name` stands for a name of other letters. */
const clusterName = z
  .string()
  .regex(
    /^([A-Za-z][A-Za-z0-9_-]{0,62}|(?=.*[^\x00-\x7f])\p{L}[\p{L}\p{M}\p{N} _-]{0,62})$/u,
    'letters, digits, _ and -, beginning with a letter',
  );

const sshSchema = z.strictObject({
  user: z.string().min(1).default('root'),
  port: port.default(22),
  identity_file: z.string().optional().describe('Private key; default: the agent and the usual files of ~/.ssh.'),
  become: z.enum(['auto', 'none', 'sudo']).default('auto').describe('auto: sudo unless the user is root.'),
  known_hosts: z.string().optional().describe('Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.'),
  host_key: z.enum(['strict', 'accept-new']).default('strict'),
  jump: z.string().optional().describe('[user@]host[:port] to go through, like ProxyJump.'),
  config_file: z
    .union([z.string(), z.literal(false)])
    .optional()
    .describe('Default ~/.ssh/config; false: none.'),
  connect_timeout: z.number().positive().max(120).default(8).describe('Seconds for connecting and logging in.'),
  mesh: z.boolean().default(false).describe('Also give controllers keys for each other. Nothing needs it.'),
});

/** One switch a service; keepalived last, as the files of 7729b70 have them. */
const switches = [...managedServices.filter((id) => id !== 'keepalived'), 'keepalived'].map((id) => [
  id,
  z.boolean().default(true),
]);
export const servicesSchema = z.strictObject(
  Object.fromEntries(switches) as Record<ManagedService, z.ZodDefault<z.ZodBoolean>>,
);

const controllerSchema = z.strictObject({
  hostname,
  ip_address: ipv4,
  aliases: z
    .array(z.string().regex(/^[\w.:-]{1,253}$/, 'a host name or an address'))
    .optional()
    .describe('Other addresses or names by which its services know it, as on a storage network.'),
  services: servicesSchema.prefault({}),
  vip_owner: z.boolean().default(false).describe('Holds the VIP at first. At most one controller.'),
  priority: z.int().min(1).max(254).optional().describe('VRRP priority, higher first. Default 100, 90, 80 … in order.'),
  ssh: sshSchema.partial().optional(),
});

const slurmOptions = ownSettings(
  isSlurmOption,
  'a setting of slurm.conf that does not follow from other keys',
).describe("Further settings, named as in slurm.conf. An empty value: Slurm's own default.");

const computeNodeSchema = z.strictObject({
  hostname: hostRange,
  ip_address: ipv4,
  cpus: z.int().min(1),
  memory: z.int().min(1).describe('MB that Slurm may give to jobs.'),
  options: slurmOptions,
  sockets: z.int().min(1).optional(),
  features: z.array(z.string().regex(/^[\w.=-]+$/, 'one word')).optional(),
  weight: z.int().min(0).optional(),
  tmp_disk: z.int().min(0).optional().describe('MB.'),
  node_type: z.enum(['compute', 'viz']).optional(),
  gpu_devices: z
    .string()
    .regex(/^(nvml|rsmi|\/[\w/,[\]-]+)$/, 'files such as /dev/nvidia[0-3], or nvml')
    .optional()
    .describe('Default: those found in /dev. nvml or rsmi: the driver tells, MIG too.'),
  threads_per_core: z.int().min(1).optional(),
  gres: z
    .string()
    .transform((written, context) => {
      const gres = slurmGres(written);
      if (gres === undefined)
        context.addIssue({code: 'custom', message: 'name:count or name:type:count, such as gpu:a100:4'});
      return gres ?? '';
    })
    .optional(),
  ssh: sshSchema.partial().optional(),
});

const glusterSchema = z.strictObject({
  volume_name: plainName
    .refine((name) => name !== 'all', 'a name other than all, which Gluster uses itself')
    .default('data_volume'),
  replica_count: z.int().min(1).max(16).default(3),
  arbiter: z
    .boolean()
    .default(false)
    .describe('For replica_count 2: adds a third brick that holds metadata only (gluster: replica 2 arbiter 1).'),
  accept_replica_2: z
    .boolean()
    .default(false)
    .describe('Replica 2 without arbiter cannot have both safety and availability.'),
  brick_path: sharedPath.default('/data/gluster/data_volume/brick'),
  mount_point: sharedPath.default('/mnt/glusterfs'),
  ping_timeout: z
    .int()
    .min(1)
    .max(600)
    .default(3)
    .describe('network.ping-timeout in seconds, and how long a connection waits for a silent peer.'),
});

const timeForms = 'a time such as 7-00:00:00, 24h, 7 days or INFINITE';

const partitionSchema = z.strictObject({
  name: plainName.refine((name) => !/^default$/i.test(name), 'a name other than DEFAULT, which Slurm uses itself'),
  nodes: z.union([z.literal('ALL'), z.array(hostRange).min(1)]).default('ALL'),
  default: z.boolean().default(false),
  options: slurmOptions,
  max_nodes: z.int().min(1).optional(),
  qos: plainName.optional(),
  priority_tier: z.int().min(0).max(65533).optional(),
  state: z.enum(['UP', 'DOWN', 'DRAIN', 'INACTIVE']).optional(),
  exclusive: z.boolean().optional(),
  max_time: z
    .union([z.string(), z.int().min(1)])
    .transform((written, context) => {
      const time = slurmTime(String(written));
      if (time === undefined) context.addIssue({code: 'custom', message: timeForms});
      return time ?? '';
    })
    .prefault('INFINITE')
    .describe(
      'As in slurm.conf (minutes, hours:minutes:seconds, days-hours:minutes:seconds, INFINITE), or 24h, 7 days.',
    ),
});

const slurmSchema = z.strictObject({
  prefix: sharedPath
    .optional()
    .describe("An existing installation, e.g. /usr/local/slurm; default: the distribution's packages."),
  cluster_name: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9_-]{0,39}$/, 'letters, digits, _ and -, at most 40')
    .optional()
    .describe('Default: cluster.name in lower case. Slurm reads capitals as small letters.'),
  controller_timeout: z.int().min(5).max(600).default(8).describe('SlurmctldTimeout in seconds.'),
  slurmd_timeout: z.int().min(10).max(3600).default(60),
  accounting: z.boolean().default(true).describe('slurmdbd on Galera.'),
  db_password: secret.optional().describe('Default: environment.DB_SLURM_PASSWORD.'),
  process_tracking: z.enum(['auto', 'cgroup', 'linuxproc']).default('auto'),
  options: slurmOptions,
  ...siteSlurmKeys,
  partitions: z
    .array(partitionSchema)
    .min(1)
    .prefault([{name: 'normal', nodes: 'ALL', default: true, max_time: 'INFINITE'}]),
});

const backupSchema = z.strictObject({
  path: absolutePath
    .default('/var/backups/hpcha')
    .describe('On every database controller, with a folder for each. Best a mount from outside the cluster.'),
  keep: z.int().min(1).max(1000).default(7).describe('Copies that each controller keeps.'),
  repository: z
    .string()
    .regex(/^(\/|sftp:|s3:|rest:)[^\p{Cc}\uE000\uE001]+$/u, 'a path, sftp:USER@HOST:/PATH or s3:HOST/BUCKET')
    .optional()
    .describe("restic's repository for everything, users' files too; the same from every controller."),
  password: secret.optional().describe('Of the repository. Keep it outside the cluster too: nothing opens without it.'),
  access_key: secret.optional().describe('For s3.'),
  secret_key: secret.optional().describe('For s3.'),
  every: z.enum(['hourly', 'daily']).optional().describe('How often the repository gets a snapshot; default: daily.'),
  keep_weekly: z.int().min(0).optional().describe('Default 4.'),
  keep_monthly: z.int().min(0).optional().describe('Default 12.'),
  at: z
    .union([z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'a time such as 02:30'), z.literal(false)])
    .default('02:30')
    .describe('Every night from this time on, local time; false: only when asked for.'),
});

const thresholdsSchema = z.strictObject({
  disk_warning_percent: z.number().min(1).max(100).default(80),
  disk_critical_percent: z.number().min(1).max(100).default(90),
  clock_skew_warning_ms: z.number().positive().default(1000),
  clock_skew_critical_ms: z.number().positive().default(5000),
  redis_lag_bytes: z.number().positive().default(1_000_000),
  heal_pending_warning_minutes: z.number().positive().default(10),
  certificate_warning_days: z.number().positive().default(21),
});

const accountSchema = z.strictObject({uid: accountNumber.optional(), gid: accountNumber.optional()});

export const clusterSchema = z.strictObject({
  cluster: z.strictObject({
    name: clusterName,
    timezone: z
      .string()
      .transform((written, context) => {
        const zone = timeZone(written);
        if (zone === undefined) context.addIssue({code: 'custom', message: 'a time zone such as Asia/Seoul or UTC'});
        return zone ?? '';
      })
      .optional()
      .describe('Time zone of every machine, by its IANA name; default: as each machine has it.'),
  }),
  accounts: z
    .strictObject({slurm: accountSchema.optional(), munge: accountSchema.optional()})
    .optional()
    .describe('Numbers of the service accounts; default: those that the machines have, or the usual ones.'),
  environment: z
    .record(z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/), z.union([z.string(), z.number(), z.boolean()]))
    .default({}),
  nodes: z.strictObject({
    controllers: z.array(controllerSchema).min(1),
    compute_nodes: z.array(computeNodeSchema).prefault([]),
    witness: z
      .strictObject({hostname, ip_address: ipv4, ssh: sshSchema.partial().optional()})
      .optional()
      .describe('Beside two controllers: a small third machine that votes and carries no users.'),
  }),
  network: z.strictObject({
    vip: ipv4,
    vip_prefix: z.int().min(8).max(32).default(24),
    interface: z
      .string()
      .regex(/^[A-Za-z0-9_.:@-]{1,15}$/)
      .optional()
      .describe("Interface of the VIP; default: the one that holds the controller's address."),
    vrid: z.int().min(1).max(255).default(51),
    advert_interval: z.number().min(0.05).max(10).default(0.2).describe('Seconds between VRRP adverts.'),
    firewall: z.enum(['managed', 'off']).default('managed'),
    ntp_servers: z
      .union([z.string(), z.array(z.string())])
      .transform((written, context) =>
        [written].flat().flatMap((entry) => {
          const servers = timeServers(entry);
          if (servers === undefined)
            context.addIssue({
              code: 'custom',
              message: 'time servers such as time.example.org or pool ntp.example.org',
            });
          return servers ?? [];
        }),
      )
      .prefault([])
      .describe('Names or addresses; "pool NAME" for a name that stands for several.'),
  }),
  database: z
    .strictObject({
      user: plainName.default('admin'),
      options: databaseOptions,
      cluster_name: z
        .string()
        .regex(/^[\w.][\w. -]{0,62}$/, 'letters, digits, blanks and . _ -')
        .optional()
        .describe('wsrep_cluster_name; default: cluster.name.'),
      password: secret.optional(),
      auth_password: secret.optional().describe('Default: environment.DB_AUTH_PASSWORD.'),
      flush_at_commit: z
        .union([z.literal(0), z.literal(1), z.literal(2)])
        .default(1)
        .describe('innodb_flush_log_at_trx_commit.'),
      buffer_pool: z
        .string()
        .regex(/^\d+[MG]$/)
        .optional(),
      arbitrator: z
        .boolean()
        .default(true)
        .describe('With an even number of database nodes: an arbitrator on a controller without one.'),
      auto_recovery: z
        .boolean()
        .default(true)
        .describe(
          'The controllers recover Galera automatically when all members are seen and one is provably furthest.',
        ),
    })
    .prefault({}),
  redis: z
    .strictObject({
      password: secret.optional(),
      mode: z.enum(['sentinel', 'cluster']).default('sentinel'),
      options: redisOptions,
      program: z
        .enum(['redis', 'valkey'])
        .optional()
        .describe('Default: the one that is installed; else Redis, or Valkey where the sources have no Redis.'),
      cluster: z
        .strictObject({slots: z.literal(16384).default(16384), node_timeout: z.int().min(1000).default(5000)})
        .prefault({}),
      sentinel: z
        .strictObject({
          quorum: z.int().min(1).default(2),
          master_name: plainName.default('hpcha'),
          down_after: z.int().min(500).default(1500).describe('down-after-milliseconds.'),
          failover_timeout: z
            .int()
            .min(1000)
            .default(5000)
            .describe('failover-timeout in milliseconds; an election without a winner is held again after twice that.'),
        })
        .prefault({}),
      maxmemory: z
        .string()
        .regex(/^\d+(mb|gb)$/)
        .default('512mb'),
    })
    .prefault({}),
  web: webSchema.prefault({}),
  storage: z.strictObject({gluster: glusterSchema.prefault({})}).prefault({}),
  slurm: slurmSchema.prefault({}),
  backup: backupSchema.prefault({}),
  ...siteKeys,
  packages: z
    .strictObject({
      nodes: z
        .array(z.string().refine(isPackageName, 'the name of a package'))
        .optional()
        .describe('Installed on every compute node.'),
      offline: z
        .string()
        .min(1)
        .optional()
        .describe(
          'A folder made by hpcha-tui bundle, from this file on: machines install from it and ask no other source.',
        ),
      offline_optional: z
        .boolean()
        .optional()
        .describe("true: where that folder holds no bundle, the machines' own sources are used."),
    })
    .optional(),
  ssh: sshSchema.prefault({}),
  thresholds: thresholdsSchema.prefault({}),
  units: z
    .partialRecord(
      z.enum(['mariadb', 'garb', 'redis-server', 'redis-sentinel', 'chrony', 'ssh']),
      z.string().regex(/^\w[\w@.-]{0,99}$/, 'the name of a unit'),
    )
    .optional()
    .describe('For watching machines on which units have other names than on Debian, such as redis-server: redis.'),
  lab: z.boolean().default(false).describe('Marks a cluster on which lab-only drills may run.'),
});

type Parsed = z.output<typeof clusterSchema>;

/** One controller, with everything that may be left out filled in. */
export type ControllerConfig = Omit<Parsed['nodes']['controllers'][number], 'priority' | 'ssh'> & {
  readonly priority: number;
  readonly ssh: SshConfig;
};
export type ComputeNodeConfig = Omit<Parsed['nodes']['compute_nodes'][number], 'ssh'> & {readonly ssh: SshConfig};
export type SshConfig = z.output<typeof sshSchema>;

/**
 * The configuration as the rest of the program sees it: checked, substituted, defaults filled in.
 * `nodes.controllers` is in descending priority; that order is the columns' order on every screen.
 */
export type ClusterConfig = Omit<Parsed, 'nodes' | 'environment'> & {
  readonly nodes: {
    readonly controllers: readonly ControllerConfig[];
    readonly compute_nodes: readonly ComputeNodeConfig[];
    /** It is the last of `controllers` too. */
    readonly witness?: {readonly hostname: string; readonly ip_address: string};
  };
};
