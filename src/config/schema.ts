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
  user: z.string().min(1).default('root').describe('Account to log in as. An account other than root needs sudo.'),
  port: port.default(22).describe('SSH port.'),
  identity_file: z
    .string()
    .optional()
    .describe('Private key file. Default: ssh-agent and the standard keys in ~/.ssh.'),
  become: z
    .enum(['auto', 'none', 'sudo'])
    .default('auto')
    .describe('How to gain root privileges. auto uses sudo unless the user is root.'),
  known_hosts: z
    .string()
    .optional()
    .describe('File of trusted host keys. Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.'),
  host_key: z
    .enum(['strict', 'accept-new'])
    .default('strict')
    .describe('strict accepts only known host keys. accept-new also trusts and saves the key of a new host.'),
  jump: z.string().optional().describe('Jump host as [user@]host[:port], like ProxyJump.'),
  config_file: z
    .union([z.string(), z.literal(false)])
    .optional()
    .describe('OpenSSH client configuration to read, or false to read none. Default: ~/.ssh/config.'),
  connect_timeout: z
    .number()
    .positive()
    .max(120)
    .default(8)
    .describe('Time limit for connecting and logging in, in seconds.'),
  mesh: z
    .boolean()
    .default(false)
    .describe('Accepted for compatibility and has no effect. Controllers need no SSH keys for each other.'),
});

/** One switch per service. keepalived is last, to keep the key order of the configuration that is stored on controllers. */ const switches =
  [...managedServices.filter((id) => id !== 'keepalived'), 'keepalived' as const].map((id) => [
    id,
    z.boolean().default(true).describe(`Run ${id} on this controller.`),
  ]);
export const servicesSchema = z.strictObject(
  Object.fromEntries(switches) as Record<ManagedService, z.ZodDefault<z.ZodBoolean>>,
);

const controllerSchema = z.strictObject({
  hostname,
  ip_address: ipv4.describe('IPv4 address for SSH and for all cluster traffic.'),
  aliases: z
    .array(z.string().regex(/^[\w.:-]{1,253}$/, 'a host name or an IP address'))
    .optional()
    .describe(
      'Other names or addresses under which the services of an existing cluster know this controller. Used for monitoring only: setup does not move any traffic to these addresses.',
    ),
  services: servicesSchema.prefault({}).describe('Services that run on this controller.'),
  vip_owner: z
    .boolean()
    .default(false)
    .describe(
      'This controller holds the VIP after the first deployment. Set it on at most one controller. Without it, the highest priority decides.',
    ),
  priority: z
    .int()
    .min(1)
    .max(254)
    .optional()
    .describe(
      'VRRP priority; the highest is preferred, and all must differ. It also orders the controllers on screen and selects the hosts of the Gluster bricks. Default: 100, 90, 80 and so on, in file order.',
    ),
  ssh: sshSchema
    .partial()
    .optional()
    .describe('SSH settings for this controller, with the same keys as the top-level ssh section.'),
});

const slurmOptions = ownSettings(isSlurmOption).describe(
  'Additional slurm.conf settings, by their Slurm names. An empty value selects the Slurm default. Settings that hpcha-tui manages are rejected.',
);

const computeNodeSchema = z.strictObject({
  hostname: hostRange,
  ip_address: ipv4.describe('IPv4 address. The nodes of a range get consecutive addresses, starting with this one.'),
  cpus: z.int().min(1).describe('Number of logical CPUs (CPUs in slurm.conf).'),
  memory: z.int().min(1).describe('Memory available to jobs, in MB (RealMemory).'),
  options: slurmOptions.describe('Additional settings for the NodeName line in slurm.conf.'),
  sockets: z.int().min(1).optional().describe('Number of CPU sockets (Sockets).'),
  features: z
    .array(z.string().regex(/^[\w.=-]+$/, 'one word'))
    .optional()
    .describe('Features that jobs can request with --constraint (Feature).'),
  weight: z.int().min(0).optional().describe('Scheduling weight; nodes with a lower weight are used first (Weight).'),
  tmp_disk: z.int().min(0).optional().describe('Temporary disk space, in MB (TmpDisk).'),
  node_type: z
    .enum(['compute', 'viz'])
    .optional()
    .describe('viz marks a node for interactive portal apps (see web.apps). Default: compute.'),
  gpu_devices: z
    .string()
    .regex(/^(nvml|rsmi|\/[\w/,[\]-]+)$/, 'device files such as /dev/nvidia[0-3], or nvml or rsmi')
    .optional()
    .describe(
      'GPU device files for gres.conf, such as /dev/nvidia[0-3], or nvml or rsmi to let the driver detect them (including MIG). Default: the devices found in /dev.',
    ),
  threads_per_core: z.int().min(1).optional().describe('Hardware threads per core (ThreadsPerCore).'),
  gres: z
    .string()
    .transform((written, context) => {
      const gres = slurmGres(written);
      if (gres === undefined)
        context.addIssue({code: 'custom', message: 'name:count or name:type:count, such as gpu:a100:4'});
      return gres ?? '';
    })
    .optional()
    .describe('Generic resources such as GPUs, as name:count or name:type:count, for example gpu:a100:4 (Gres).'),
  ssh: sshSchema
    .partial()
    .optional()
    .describe('SSH settings for these nodes, with the same keys as the top-level ssh section.'),
});

const glusterSchema = z.strictObject({
  volume_name: plainName
    .refine((name) => name !== 'all', 'a name other than all, which is reserved by Gluster')
    .default('data_volume')
    .describe('Name of the Gluster volume.'),
  replica_count: z
    .int()
    .min(1)
    .max(16)
    .default(3)
    .describe(
      'Number of data replicas. The bricks are placed on the controllers with the highest priorities. With nodes.witness, it is always 2.',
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
  ping_timeout: z
    .int()
    .min(1)
    .max(600)
    .default(3)
    .describe('Seconds that file access waits for an unresponsive brick (network.ping-timeout).'),
});

const timeForms = 'a time such as 7-00:00:00, 24h, 7 days or INFINITE';

const partitionSchema = z.strictObject({
  name: plainName
    .refine((name) => !/^default$/i.test(name), 'a name other than DEFAULT, which is reserved by Slurm')
    .describe('Partition name.'),
  nodes: z
    .union([z.literal('ALL'), z.array(hostRange).min(1)])
    .default('ALL')
    .describe('ALL, or a list of compute node names and ranges.'),
  default: z.boolean().default(false).describe('Make this the default partition. Set it on at most one partition.'),
  options: slurmOptions.describe('Additional settings for the PartitionName line in slurm.conf.'),
  max_nodes: z.int().min(1).optional().describe('Maximum number of nodes per job (MaxNodes).'),
  qos: plainName.optional().describe('Partition QOS (QOS).'),
  priority_tier: z
    .int()
    .min(0)
    .max(65533)
    .optional()
    .describe('Jobs in partitions of a higher tier are scheduled first (PriorityTier).'),
  state: z.enum(['UP', 'DOWN', 'DRAIN', 'INACTIVE']).optional().describe('Partition state (State). Default: UP.'),
  exclusive: z.boolean().optional().describe('Allocate whole nodes to jobs (OverSubscribe=EXCLUSIVE).'),
  max_time: z
    .union([z.string(), z.int().min(1)])
    .transform((written, context) => {
      const time = slurmTime(String(written));
      if (time === undefined) context.addIssue({code: 'custom', message: timeForms});
      return time ?? '';
    })
    .prefault('INFINITE')
    .describe(
      'Time limit per job (MaxTime), in a slurm.conf format such as 7-00:00:00 or INFINITE, or as 24h or 7 days.',
    ),
});

const slurmSchema = z.strictObject({
  prefix: sharedPath
    .optional()
    .describe(
      "Prefix of an existing Slurm installation, such as /usr/local/slurm. Default: use the distribution's packages.",
    ),
  cluster_name: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9_-]{0,39}$/, 'up to 40 letters, digits, _ and -')
    .optional()
    .describe(
      'Slurm cluster name (ClusterName), which Slurm converts to lower case. Default: cluster.name in lower case.',
    ),
  controller_timeout: z
    .int()
    .min(5)
    .max(600)
    .default(8)
    .describe('Seconds until a standby slurmctld replaces an unresponsive one (SlurmctldTimeout).'),
  slurmd_timeout: z
    .int()
    .min(10)
    .max(3600)
    .default(60)
    .describe('Seconds until an unresponsive compute node is marked DOWN (SlurmdTimeout).'),
  accounting: z.boolean().default(true).describe('Run slurmdbd, with its database in the Galera cluster.'),
  db_password: secret
    .optional()
    .describe(
      'Database password of slurmdbd, required for accounting. It must not contain spaces, quotes, # or backslashes. Default: the variable DB_SLURM_PASSWORD.',
    ),
  process_tracking: z
    .enum(['auto', 'cgroup', 'linuxproc'])
    .default('auto')
    .describe(
      'How Slurm tracks and confines job processes. auto uses cgroups if the nodes and their Slurm version support them, and linuxproc otherwise.',
    ),
  options: slurmOptions,
  ...siteSlurmKeys,
  partitions: z
    .array(partitionSchema)
    .min(1)
    .prefault([{name: 'normal', nodes: 'ALL', default: true, max_time: 'INFINITE'}])
    .describe('Slurm partitions. Default: one partition, normal, with all nodes and no time limit.'),
});

const backupSchema = z.strictObject({
  path: absolutePath
    .default('/var/backups/hpcha')
    .describe(
      'Directory for local backups on every controller with MariaDB; each uses its own subdirectory. Prefer a mount from outside the cluster.',
    ),
  keep: z
    .int()
    .min(1)
    .max(1000)
    .default(7)
    .describe('Number of local backups that each controller keeps, and of daily snapshots that the repository keeps.'),
  repository: z
    .string()
    .regex(/^(\/|sftp:|s3:|rest:)[^\p{Cc}\uE000\uE001]+$/u, 'a path, sftp:USER@HOST:/PATH or s3:HOST/BUCKET')
    .optional()
    .describe(
      'restic repository for snapshots of the databases, the volume, Redis, the Slurm state and the configuration: a path, sftp:USER@HOST:/PATH, s3:HOST/BUCKET or rest:URL. Every controller must be able to reach it.',
    ),
  password: secret
    .optional()
    .describe(
      'Password of the repository, required with repository. Store it outside the cluster too: nothing can be restored without it.',
    ),
  access_key: secret.optional().describe('Access key ID for an S3 repository.'),
  secret_key: secret.optional().describe('Secret access key for an S3 repository.'),
  every: z
    .enum(['hourly', 'daily'])
    .optional()
    .describe('How often a snapshot is written to the repository. Default: daily.'),
  keep_weekly: z.int().min(0).optional().describe('Number of weekly snapshots that the repository keeps. Default: 4.'),
  keep_monthly: z
    .int()
    .min(0)
    .optional()
    .describe('Number of monthly snapshots that the repository keeps. Default: 12.'),
  at: z
    .union([z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'a time such as 02:30'), z.literal(false)])
    .default('02:30')
    .describe('Earliest local time of the nightly backup, as HH:MM. false disables it.'),
});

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
      'Accepted for compatibility and has no effect. The warning about pending Gluster heals does not depend on it.',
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
  nodes: z
    .strictObject({
      controllers: z
        .array(controllerSchema)
        .min(1)
        .describe('The controllers (head nodes). Use three or five, or two with a witness.'),
      compute_nodes: z
        .array(computeNodeSchema)
        .prefault([])
        .describe('The Slurm compute nodes. A controller may also be listed here, with the same name and address.'),
      witness: z
        .strictObject({
          hostname,
          ip_address: ipv4.describe('IPv4 address of the witness.'),
          ssh: sshSchema
            .partial()
            .optional()
            .describe('SSH settings for the witness, with the same keys as the top-level ssh section.'),
        })
        .optional()
        .describe(
          'A small third host that provides quorum for exactly two controllers. It runs the Gluster arbiter, the Galera arbitrator and Redis, and never holds the VIP.',
        ),
    })
    .describe('The hosts of the cluster.'),
  network: z
    .strictObject({
      vip: ipv4.describe(
        "Virtual IP address (VIP) that clients connect to. It must be an unused address in the controllers' subnet.",
      ),
      vip_prefix: z
        .int()
        .min(8)
        .max(32)
        .default(24)
        .describe("Prefix length of the VIP's subnet. A netmask such as 255.255.255.0 is also accepted."),
      interface: z
        .string()
        .regex(/^[A-Za-z0-9_.:@-]{1,15}$/)
        .optional()
        .describe("Network interface for the VIP. Default: the interface that has the controller's ip_address."),
      vrid: z
        .int()
        .min(1)
        .max(255)
        .default(51)
        .describe('VRRP virtual router ID (virtual_router_id). It must be unique in the network segment.'),
      advert_interval: z
        .number()
        .min(0.05)
        .max(10)
        .default(0.2)
        .describe('Seconds between VRRP advertisements. The VIP fails over after about four intervals.'),
      firewall: z
        .enum(['managed', 'off'])
        .default('managed')
        .describe(
          'managed loads an nftables table that opens the service ports only to the hosts in this file. off removes that table.',
        ),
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
        .describe(
          'NTP servers for chrony, by name or address; write "pool NAME" for a pool. An empty list keeps the distribution\'s servers.',
        ),
    })
    .describe('The VIP, the firewall and time synchronisation.'),
  database: z
    .strictObject({
      user: plainName
        .default('admin')
        .describe('Administrative database account that setup creates, with all privileges.'),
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
        .describe(
          'InnoDB buffer pool size, such as 512M or 4G. Default: an eighth of the memory, between 512M and 4G.',
        ),
      arbitrator: z
        .boolean()
        .default(true)
        .describe(
          'With an even number of Galera nodes, run the arbitrator (garbd) on a controller that has no MariaDB.',
        ),
      auto_recovery: z
        .boolean()
        .default(true)
        .describe(
          'Bootstrap Galera automatically after an outage, if all members are reachable and the most advanced one is certain.',
        ),
    })
    .prefault({})
    .describe('MariaDB Galera.'),
  redis: z
    .strictObject({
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
    })
    .prefault({})
    .describe("Redis, which stores the portal's sessions."),
  web: webSchema.prefault({}).describe('The web portal.'),
  storage: z
    .strictObject({gluster: glusterSchema.prefault({}).describe('The replicated GlusterFS volume.')})
    .prefault({})
    .describe('Shared storage.'),
  slurm: slurmSchema.prefault({}).describe('Slurm.'),
  backup: backupSchema.prefault({}).describe('Nightly local backups, and snapshots in a restic repository.'),
  ...siteKeys,
  packages: z
    .strictObject({
      nodes: z
        .array(z.string().refine(isPackageName, 'a package name'))
        .optional()
        .describe('Additional packages to install on every compute node.'),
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
  ssh: sshSchema.prefault({}).describe('How hpcha-tui logs in to the hosts.'),
  thresholds: thresholdsSchema.prefault({}).describe('Limits at which status reports a problem.'),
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
