// The optional sections for a site's own needs: users, Slurm accounts and files, service settings, copied files and
// alerts.

import * as z from 'zod';
import {defaultLoginLimits} from '../../base/core/login-limits.ts';
import {Secret} from '../../base/core/secret.ts';
import {peopleKeys, unixName} from './people-schema.ts';
import {isAccountingOption} from './slurm-options.ts';
import {absolutePath, hostname, localPath, ownSettings, port, secret, slurmName} from './value-schemas.ts';

const limits = ownSettings((key) => !/^(name|where|set|cluster)$/i.test(key)).describe(
  'Limits by their sacctmgr names, such as Priority, MaxWall or GrpTRES.',
);

export const siteSlurmKeys = {
  include: z
    .array(localPath)
    .optional()
    .describe('Local files that are copied to the directory of slurm.conf and included at its end.'),
  lines: z
    .array(z.string().regex(/^[^\p{Cc}\uE000\uE001]+$/u, 'one line'))
    .optional()
    .describe('Complete slurm.conf lines that have no key of their own, such as NodeSet, DownNodes or Include.'),
  prolog: localPath.optional().describe('Local script that is installed as the Slurm Prolog.'),
  epilog: localPath.optional().describe('Local script that is installed as the Slurm Epilog.'),
  job_submit: localPath.optional().describe('Local file that is installed as job_submit.lua.'),
  topology: localPath.optional().describe('Local file that is installed as topology.conf, for topology/tree.'),
  cgroup: ownSettings(() => true).describe('Additional cgroup.conf settings.'),
  accounting_options: ownSettings(isAccountingOption).describe(
    'Additional slurmdbd.conf settings. Settings that hpcha-tui manages are rejected.',
  ),
  qos: z
    .record(slurmName, limits)
    .optional()
    .describe(
      'QOS definitions by name, each with its limits by their sacctmgr names, such as MaxWall. Requires accounting.',
    ),
  accounts: z
    .record(
      slurmName,
      z.strictObject({
        parent: slurmName.optional().describe('Parent account. Default: root.'),
        fairshare: z.int().min(0).optional().describe('Fairshare value of the account.'),
        qos: z.array(slurmName).optional().describe('QOS that the account may use.'),
        users: z.array(unixName).optional().describe('Users that belong to the account.'),
        limits,
      }),
    )
    .optional()
    .describe('Slurm accounts by name. Requires accounting. Accounts that are not listed are left unchanged.'),
};

const galeraSettings =
  /^(loose_)?(wsrep_(on|provider|cluster_|node_|sst_|new_cluster)|(binlog_format|default_storage_engine|innodb_autoinc_lock_mode|innodb_flush_log_at_trx_commit|bind_address|port|socket|datadir|user|skip_networking|skip_name_resolve)$)/i;
export const databaseOptions = ownSettings((key) => !galeraSettings.test(key.replaceAll('-', '_'))).describe(
  'Additional MariaDB server settings, such as max_connections. Settings that hpcha-tui manages are rejected.',
);

const replicationSettings =
  /^(bind|port|dir|requirepass|(master|primary)(auth|user)|(replica|slave)(of|-priority|-announce.*)|appendonly|maxmemory|min-(replicas|slaves).*|cluster-.*)$/i;
export const redisOptions = ownSettings((key) => !replicationSettings.test(key)).describe(
  'Additional Redis settings that CONFIG SET accepts. Write each value as CONFIG GET prints it. Settings that hpcha-tui manages are rejected.',
);

/** Headers and bodies often contain tokens, so each is kept as one secret. */
const asSecretJson = (value: unknown): Secret => new Secret(JSON.stringify(value));

const channelSchema = z.strictObject({
  type: z.enum(['email', 'slack', 'webhook', 'command']).describe('Kind of channel.'),
  url: secret
    .optional()
    .describe('URL that alerts are posted to. Required for slack and webhook, and treated as a secret.'),
  headers: z
    .record(
      z.string().regex(/^[\w-]+$/, 'a header name of letters, digits, _ and -'),
      z.string().regex(/^[ -~]*$/, 'one line of ASCII characters'),
    )
    .transform(asSecretJson)
    .optional()
    .describe('Additional HTTP headers of a webhook, by name. They are treated as a secret.'),
  body: z
    .record(z.string(), z.unknown())
    .transform(asSecretJson)
    .optional()
    .describe(
      'Template of the JSON body of a webhook, with placeholders such as {{subject}} in its strings. It is treated as a secret. Default: the standard fields.',
    ),
  command: z
    .array(z.string())
    .refine(([program]) => program?.startsWith('/'), 'a list that starts with the absolute path of a program')
    .optional()
    .describe(
      'Program on the controllers that is run for each alert, followed by its arguments. Required for command.',
    ),
  to: z
    .union([z.string(), z.array(z.string())])
    .optional()
    .describe('Recipient or recipients. Required for email.'),
  from: z
    .string()
    .optional()
    .describe(
      'Sender of the email. Default: user if that is a mail address, or else hpcha@ followed by the name of the sending controller.',
    ),
  smtp_host: z.string().optional().describe('SMTP server. Required for email.'),
  smtp_port: port.optional().describe('SMTP port. Port 465 uses implicit TLS; other ports use STARTTLS. Default: 25.'),
  tls: z
    .enum(['required', 'optional'])
    .optional()
    .describe(
      'With optional, a relay without user may lack STARTTLS or a valid certificate. Default: required, but optional for localhost.',
    ),
  user: z
    .string()
    .optional()
    .describe('User name for SMTP authentication. With it, TLS and a valid server certificate are required.'),
  password: secret.optional().describe('Password for SMTP authentication. Required with user.'),
});

const percent = z.int().min(1).max(100).optional();

export const siteKeys = {
  ...peopleKeys,
  login_limits: z
    .strictObject({
      memory_percent: percent.describe(
        `Share of the controller's memory. 100 sets no limit. Default: ${defaultLoginLimits.memory_percent}.`,
      ),
      cpu_percent: percent.describe(
        `Share of the controller's CPUs, but at least one CPU. 100 sets no limit. Default: ${defaultLoginLimits.cpu_percent}.`,
      ),
      tasks: z
        .int()
        .min(64)
        .max(4_194_304)
        .optional()
        .describe(`Number of processes and threads. Default: ${defaultLoginLimits.tasks}.`),
    })
    .optional()
    .describe(
      "What one user's login sessions may use on a controller. root, ssh.user, the services and Slurm jobs are not limited.",
    ),
  files: z
    .array(
      z.strictObject({
        source: localPath.describe('Local file, or directory to copy recursively.'),
        to: absolutePath.describe('Absolute destination path on the hosts.'),
        optional: z.boolean().optional().describe('Skip this entry if the source does not exist. Default: false.'),
        nodes: z
          .union([z.enum(['compute', 'viz', 'controllers', 'all', 'login']), z.array(hostname).min(1)])
          .default('compute')
          .describe('Destination hosts: a class of hosts, or a list of names.'),
        mode: z
          .string()
          .regex(/^0?[0-7]{3}$/, 'a mode such as 0644')
          .default('0644')
          .describe('Permissions of the copied files, in octal.'),
      }),
    )
    .optional()
    .describe('Local files and directories that setup copies to hosts, such as container images.'),
  alerts: z
    .strictObject({
      channels: z
        .array(channelSchema)
        .default([])
        .describe('Where alerts are sent. Try them with hpcha-tui test-alerts.'),
      heartbeat_url: secret
        .optional()
        .describe(
          'URL that every controller requests once a minute, so that an outside service can report when all are down. It is treated as a secret.',
        ),
      language: z.enum(['en', 'ko']).default('en').describe('Language of the alerts.'),
      quiet_hours: z
        .string()
        .regex(/^([01]\d|2[0-3]):[0-5]\d-([01]\d|2[0-3]):[0-5]\d$/, 'a time range such as 22:00-07:00')
        .optional()
        .describe(
          'Period such as 22:00-07:00 during which warnings are postponed. Critical alerts are always sent immediately.',
        ),
    })
    .optional()
    .describe('Alerts, which the web services on the controllers send.'),
};
