// The files and the settings of the service that sends the mail of Slurm jobs.

import * as z from 'zod';
import {languages} from './message.ts';

const settingsDirectory = '/etc/hpcha-job-mail';

export const jobMailPaths = {
  settingsDirectory,
  settings: `${settingsDirectory}/settings.json`,
  password: `${settingsDirectory}/password`,
  spool: '/var/lib/hpcha-job-mail',
} as const;

export const jobMailSettingsSchema = z.object({
  cluster: z.string(),
  host: z.string(),
  language: z.enum(languages),
  /** Null without accounting. */
  sacct: z.string().nullable(),
  caFile: z.string().optional(),
  server: z.object({
    smtp_host: z.string().optional(),
    smtp_port: z.number().optional(),
    tls: z.enum(['required', 'optional']).optional(),
    user: z.string().optional(),
    from: z.string().optional(),
  }),
});
export type JobMailSettings = z.output<typeof jobMailSettingsSchema>;
