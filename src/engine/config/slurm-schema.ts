// The `slurm` section.

import * as z from 'zod';
import {licenseKeys} from './license-schema.ts';
import {siteSlurmKeys} from './site-schema.ts';
import {isSlurmOption} from './slurm-options.ts';
import {slurmTime} from './spellings.ts';
import {hostRange, ownSettings, secret, sharedPath, slurmName} from './value-schemas.ts';

export const slurmOptions = ownSettings(isSlurmOption).describe(
  'Additional slurm.conf settings, by their Slurm names. An empty value selects the Slurm default. Settings that hpcha-tui manages are rejected.',
);

const timeForms = 'a time such as 7-00:00:00, 24h, 7 days or INFINITE';

const partitionSchema = z.strictObject({
  name: slurmName
    .refine((name) => !/^default$/i.test(name), 'a name other than DEFAULT, which is reserved by Slurm')
    .describe('Partition name.'),
  nodes: z
    .union([z.literal('ALL'), z.array(hostRange).min(1)])
    .default('ALL')
    .describe('ALL, or a list of compute node names and ranges.'),
  default: z.boolean().default(false).describe('Make this the default partition. Set it on at most one partition.'),
  options: slurmOptions.describe('Additional settings for the PartitionName line in slurm.conf.'),
  max_nodes: z.int().min(1).optional().describe('Maximum number of nodes per job (MaxNodes).'),
  qos: slurmName.optional().describe('Partition QOS (QOS).'),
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

export const slurmSchema = z.strictObject({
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
  wait_for_replication: z
    .boolean()
    .default(true)
    .describe(
      'Slurm confirms a change and starts a job only after a majority of the controllers has saved it. With false, submissions are faster, but a failover can lose or repeat the jobs of the last moment.',
    ),
  slurmd_timeout: z
    .int()
    .min(10)
    .max(3600)
    .default(300)
    .describe('Seconds until an unresponsive compute node is marked DOWN, which kills its jobs (SlurmdTimeout).'),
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
      'How Slurm tracks and confines job processes. auto uses cgroups, v1 or v2, if Slurm can use them on every node, and linuxproc otherwise. It changes an existing cluster to cgroups only while no job is running.',
    ),
  pam_adopt: z
    .boolean()
    .optional()
    .describe(
      'true lets a user ssh to a compute node only while they have a job there, and puts the session into that job (pam_slurm_adopt). false undoes that. Default: true for a new cluster with cgroups and packaged Slurm. An existing cluster keeps what it has.',
    ),
  pam_adopt_exempt: z
    .array(z.string().regex(/^[A-Za-z_][\w.@-]{0,63}$/, 'a Unix group name without spaces'))
    .optional()
    .describe(
      'Unix groups that may ssh to a compute node without a job, besides root and ssh.user. Default: the group sudo, and every user whom sudo allows a root shell.',
    ),
  job_directory: z
    .union([z.literal(false), sharedPath])
    .optional()
    .describe(
      "Directory on each node's local disk in which every job gets a private TMPDIR, which is removed afterwards. false turns this off. Default: /tmp, or /var/tmp where /tmp is in memory.",
    ),
  options: slurmOptions,
  ...siteSlurmKeys,
  ...licenseKeys,
  partitions: z
    .array(partitionSchema)
    .min(1)
    .prefault([{name: 'normal', nodes: 'ALL', default: true, max_time: 'INFINITE'}])
    .describe('Slurm partitions. Default: one partition, normal, with all nodes and no time limit.'),
});
