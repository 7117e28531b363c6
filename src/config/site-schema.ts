// The sections in which a site describes what is its own: users, Slurm's accounts and files, copied files, alerts.

import * as z from 'zod';
import {isAccountingOption} from './slurm-options.ts';
import {
  absolutePath,
  accountNumber,
  hostname,
  localPath,
  ownSettings,
  plainName,
  port,
  secret,
} from './value-schemas.ts';

const unixName = z.string().regex(/^[a-z_][a-z0-9_.-]{0,31}$/, 'the name of a Unix account or group');
const notOurs = 'a setting that neither follows from other keys nor carries the redundancy';
const limits = ownSettings((key) => !/^(name|where|set|cluster)$/i.test(key), notOurs).describe(
  'As sacctmgr names them: Priority, MaxWall, GrpTRES …',
);

export const siteSlurmKeys = {
  include: z.array(localPath).optional().describe('Files that are copied beside slurm.conf and included at its end.'),
  lines: z
    .array(z.string().regex(/^[^\p{Cc}\uE000\uE001]+$/u, 'one line'))
    .optional()
    .describe('Whole lines of slurm.conf that no key stands for: NodeSet, DownNodes, Include.'),
  prolog: localPath.optional(),
  epilog: localPath.optional(),
  job_submit: localPath.optional().describe('Becomes job_submit.lua.'),
  topology: localPath.optional().describe('Becomes topology.conf, for topology/tree.'),
  cgroup: ownSettings(() => true, notOurs).describe('Settings of cgroup.conf.'),
  accounting_options: ownSettings(isAccountingOption, notOurs).describe('Settings of slurmdbd.conf.'),
  qos: z.record(plainName, limits).optional(),
  accounts: z
    .record(
      plainName,
      z.strictObject({
        parent: plainName.optional().describe('An account above this one in the file; default: root.'),
        fairshare: z.int().min(0).optional(),
        qos: z.array(plainName).optional(),
        users: z.array(unixName).optional(),
        limits,
      }),
    )
    .optional(),
};

const galeraSettings =
  /^(loose_)?(wsrep_(on|provider|cluster_|node_|sst_|new_cluster)|(binlog_format|default_storage_engine|innodb_autoinc_lock_mode|innodb_flush_log_at_trx_commit|bind_address|port|socket|datadir|user|skip_networking|skip_name_resolve)$)/i;
export const databaseOptions = ownSettings((key) => !galeraSettings.test(key.replaceAll('-', '_')), notOurs).describe(
  "Settings of MariaDB's server.",
);

const replicationSettings =
  /^(bind|port|dir|requirepass|(master|primary)(auth|user)|(replica|slave)(of|-priority|-announce.*)|appendonly|maxmemory|min-(replicas|slaves).*|cluster-.*)$/i;
export const redisOptions = ownSettings((key) => !replicationSettings.test(key), notOurs).describe(
  'What CONFIG SET takes, written as CONFIG GET answers.',
);

const channelSchema = z.strictObject({
  type: z.enum(['email', 'slack', 'webhook']),
  url: secret.optional().describe('slack, webhook: where the message is posted.'),
  to: z.union([z.string(), z.array(z.string())]).optional(),
  from: z.string().optional(),
  smtp_host: z.string().optional(),
  smtp_port: port
    .optional()
    .describe('Default 25; 465 is TLS from the start, others use STARTTLS where it is offered.'),
  user: z.string().optional(),
  password: secret.optional(),
});

export const siteKeys = {
  users: z
    .array(
      z.strictObject({
        name: unixName,
        uid: accountNumber
          .optional()
          .describe('Without it the user comes from LDAP or SSSD, and is only compared between machines.'),
        gid: accountNumber.optional(),
        groups: z.array(unixName).optional(),
        account: plainName.optional().describe('Default account in Slurm.'),
      }),
    )
    .optional(),
  groups: z
    .record(unixName, accountNumber)
    .optional()
    .describe('Numbers of further groups; default: one made from the name.'),
  files: z
    .array(
      z.strictObject({
        source: localPath.describe('A file, or a folder with all below it.'),
        to: absolutePath,
        optional: z.boolean().optional().describe('true: a source that is not there is no error.'),
        nodes: z.union([z.enum(['compute', 'viz', 'controllers', 'all']), z.array(hostname).min(1)]).default('compute'),
        mode: z
          .string()
          .regex(/^0?[0-7]{3}$/, 'a mode such as 0644')
          .default('0644'),
      }),
    )
    .optional(),
  alerts: z
    .strictObject({
      channels: z.array(channelSchema).default([]),
      language: z.enum(['en', 'ko']).default('en'),
      quiet_hours: z
        .string()
        .regex(/^([01]\d|2[0-3]):[0-5]\d-([01]\d|2[0-3]):[0-5]\d$/, 'hours such as 22:00-07:00')
        .optional()
        .describe('Warnings wait until they are over; what is critical does not.'),
    })
    .optional(),
};
