// The `backup` section.

import * as z from 'zod';
import {absolutePath, secret, timeOfDayOrOff} from './value-schemas.ts';

export const backupSchema = z.strictObject({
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
      'Password of the repository, required with repository. It also encrypts the secrets in local backups, for which the default is database.password. Store it outside the cluster too: nothing can be restored without it.',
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
  at: timeOfDayOrOff
    .default('02:30')
    .describe('Earliest local time of the nightly backup, as HH:MM. false disables it.'),
});
