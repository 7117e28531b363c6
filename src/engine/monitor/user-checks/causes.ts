// Recognises why a user check fails, from its error, its failing dependencies and the daemons' log lines.

import type {FindingCode} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import type {UserCheckName, UserCheckResult} from '../../../base/core/user-checks.ts';
import {t} from '../../../base/text/phrases.ts';

export type KnownCause = {
  /** The parameter `reason` of the finding. Scripts may rely on it. */
  readonly id: string;
  /** Without it, the cause applies to every check. */
  readonly checks?: readonly UserCheckName[];
  readonly pattern: RegExp;
  /** It replaces the level of the check, for a cause that may be intended or affect few users. */
  readonly level?: 'warning';
  readonly cause: () => Text;
  readonly fix: () => Text;
  /** The findings that already name this cause. */
  readonly reportedAs?: readonly FindingCode[];
};

/** The first match is reported, so a cause comes before those that it can produce. */
export const knownCauses: readonly KnownCause[] = [
  {
    id: 'name-resolution',
    pattern: /the name \S+ does not resolve|Unable to resolve "|Temporary failure in name resolution/,
    cause: () => t('a host name does not resolve'),
    fix: () => t('Check /etc/hosts and /etc/nsswitch.conf there.'),
  },
  {
    id: 'path-mtu',
    pattern: /packets of \d+ bytes do not reach/,
    cause: () => t('the network drops large packets'),
    fix: () => t('Set the same MTU on the interfaces and on the switch ports.'),
  },
  {
    id: 'slurm-conf',
    checks: ['slurm', 'job'],
    pattern: /Parse error in file \S+ line \d+/,
    cause: () => t('slurm.conf is invalid'),
    fix: () => t('Correct that line before any Slurm daemon restarts.'),
  },
  {
    id: 'munge-socket',
    checks: ['slurm', 'job'],
    pattern: /munge: Error: .*/,
    cause: () => t('munge does not work'),
    fix: () => t('Run systemctl restart munge there, which creates its socket again.'),
    reportedAs: ['SlurmMungeDown'],
  },
  {
    id: 'munge-clock',
    checks: ['slurm', 'nodes', 'accounting'],
    pattern: /(Expired|Rewound) credential/,
    cause: () => t('munge rejects credentials because the clocks differ'),
    fix: () => t('Check the time with chronyc tracking on these hosts.'),
    reportedAs: ['ClockSkew'],
  },
  {
    id: 'munge-key',
    checks: ['slurm', 'nodes', 'accounting'],
    pattern: /Munge decode failed: Invalid credential/,
    cause: () => t('a host has another munge key'),
    fix: () => t('Run hpcha-tui start --phase 4, which copies the key and restarts munge.'),
    reportedAs: ['SlurmMungeKeyDrift'],
  },
  {
    id: 'node-filtered',
    checks: ['nodes'],
    pattern: /port 6818 times out/,
    cause: () => t('a firewall blocks slurmd'),
    fix: () => t('Allow TCP port 6818 from the controllers.'),
  },
  {
    id: 'node-refuses',
    checks: ['nodes'],
    pattern: /refuses connections to port 6818/,
    cause: () => t('slurmd does not listen'),
    fix: () => t('Check systemctl status slurmd, and the firewall of that node.'),
  },
  {
    id: 'node-rejects',
    checks: ['nodes'],
    pattern: /:6818\] failed: (Zero Bytes|Protocol authentication error)/,
    cause: () => t('slurmd rejects the requests, usually because munge is stopped there, or its key or clock differs'),
    fix: () =>
      t(
        'Run hpcha-tui start --phase 4, which starts munge and copies its key. If that does not help, read slurmd.log.',
      ),
  },
  {
    id: 'stuck-completing',
    checks: ['completion'],
    pattern: /has been completing/,
    cause: () => t('a node does not report the end of a job'),
    fix: () => t('Read slurmd.log on that node, and check that it can connect to TCP port 6817 of the controllers.'),
  },
  {
    id: 'spank-plugin',
    checks: ['job', 'run', 'srun'],
    pattern: /spank: .*(Failed to load|not found)/,
    cause: () => t('a SPANK plugin cannot be loaded'),
    fix: () => t('Install it, or remove it from plugstack.conf.'),
  },
  {
    id: 'submit-plugin',
    checks: ['job'],
    pattern: /job_submit\/lua: .*\.lua:\d+: .*/,
    cause: () => t('job_submit.lua fails'),
    fix: () => t('Correct the script. Slurm reloads it automatically.'),
  },
  {
    id: 'job-table',
    checks: ['job'],
    pattern: /allocation failure: Resource temporarily unavailable|MaxJobCount limit/,
    cause: () => t('the job table is full'),
    fix: () => t('Cancel unneeded jobs, or raise MaxJobCount.'),
    reportedAs: ['SlurmJobTableFull'],
  },
  {
    id: 'no-node',
    checks: ['job'],
    pattern: /Requested (node|partition) configuration (is )?not available|Required (node|partition) not available/,
    cause: () => t('the default partition has no usable node'),
    fix: () => t('Check sinfo -R, and the Default and Nodes settings of the partitions.'),
    reportedAs: [
      'SlurmNodesDown',
      'SlurmNodesDrained',
      'SlurmNodesDrainedBySlurm',
      'SlurmNodesUnhealthy',
      'SlurmNodesInvalid',
      'SlurmKillTaskFailed',
      'SlurmPartitionNotUp',
      'SlurmAllNodesReserved',
    ],
  },
  {
    id: 'database-login',
    checks: ['accounting'],
    pattern: /Access denied for user.*/,
    cause: () => t('the database refuses the login of slurmdbd'),
    fix: () => t('Run hpcha-tui start --phase 2, which sets the configured password again.'),
  },
  {
    id: 'accounting-tables',
    checks: ['accounting'],
    pattern: /Table '\S+_job_table' (doesn't exist|is marked as crashed)/,
    cause: () => t('slurmdbd cannot read its job tables'),
    fix: () => t('Check the database with mariadb-check slurm_acct_db, and restore missing tables from a backup.'),
  },
  {
    id: 'database-connections',
    checks: ['accounting', 'database'],
    pattern: /Too many connections|max_user_connections/,
    cause: () => t('the database has no free connection'),
    fix: () => t('Find the account that holds them with SHOW PROCESSLIST.'),
    reportedAs: ['GaleraConnections'],
  },
  {
    id: 'database-lock',
    checks: ['database', 'accounting'],
    pattern: /session \d+ of .* holds a/,
    cause: () => t('a database session holds a lock'),
    fix: () => t('Stop that client, or run KILL with the session number on that server.'),
  },
  {
    id: 'database-read-only',
    checks: ['database'],
    pattern: /read_only is ON/,
    cause: () => t('the database server is read-only'),
    fix: () => t('Run SET GLOBAL read_only = OFF on that server.'),
  },
  {
    id: 'redis-memory',
    checks: ['redis'],
    pattern: /OOM command not allowed.*/,
    cause: () => t('Redis has reached maxmemory'),
    fix: () => t('Raise maxmemory, or delete keys.'),
  },
  {
    id: 'redis-clients',
    checks: ['redis'],
    pattern: /max number of clients reached/,
    cause: () => t('Redis has no free connection'),
    fix: () => t('Stop the client that holds them, or raise maxclients.'),
  },
  {
    id: 'redis-replica-login',
    checks: ['replica'],
    pattern: /Unable to AUTH to MASTER|NOAUTH/,
    cause: () => t('the master rejects the password of the replica'),
    fix: () => t('Set masterauth there to the requirepass of the master.'),
  },
  {
    id: 'pam-module',
    checks: ['login'],
    pattern: /requires \S+, which is not installed/,
    level: 'warning',
    cause: () => t('a PAM module is missing'),
    fix: () => t('Install it, or remove that line.'),
  },
  {
    id: 'stale-certificate',
    checks: ['portal'],
    pattern: /nginx serves an expired certificate.*/,
    cause: () => t('nginx has not loaded the renewed certificate'),
    fix: () => t('Run systemctl reload nginx there.'),
  },
  {
    id: 'nologin',
    checks: ['login'],
    pattern: /\S+nologin exists/,
    level: 'warning',
    cause: () => t('logins are disabled'),
    fix: () => t('Delete that file, unless a shutdown is scheduled.'),
  },
  {
    id: 'no-space',
    pattern: /No space left on device/,
    cause: () => t('there is no space left'),
    fix: () => t('Free space or inodes. If df shows free space on the volume, check its option storage.reserve.'),
    reportedAs: ['DiskFull', 'DiskDatadirFull'],
  },
  {
    id: 'quota',
    checks: ['store', 'run', 'srun'],
    pattern: /Disk quota exceeded/,
    cause: () => t('a quota is exhausted'),
    fix: () => t('Delete files, or raise the quota.'),
  },
  {
    id: 'read-only',
    checks: ['store', 'errors', 'run', 'srun'],
    pattern: /Read-only file system/,
    cause: () => t('the file system is read-only'),
    fix: () => t('Check the mount options, and the volume option features.read-only.'),
    reportedAs: ['GlusterQuorumLost', 'SiteMountReadOnly', 'FilesystemReadOnly'],
  },
  {
    id: 'open-files',
    pattern: /Too many open files/,
    cause: () => t('a daemon has reached its limit of open files'),
    fix: () => t('Raise LimitNOFILE of its unit.'),
  },
  {
    id: 'permissions',
    checks: ['store', 'slurm', 'portal', 'run', 'srun'],
    pattern: /\bPermission denied/,
    cause: () => t('a file or directory has the wrong permissions'),
    fix: () => t('Check the owner and mode of that path and of its parent directories.'),
  },
  {
    id: 'portal-filtered',
    checks: ['portal'],
    pattern: /port 443 times out/,
    cause: () => t('a firewall blocks HTTPS'),
    fix: () => t('Allow TCP port 443 on the controllers.'),
    // The kernel also drops connections that a hung nginx does not accept.
    reportedAs: ['WebProxySilent'],
  },
];

export function matchingLine({error, logs}: UserCheckResult, {pattern}: KnownCause): string | undefined {
  return pattern.test(error) ? error : logs.findLast((line) => pattern.test(line));
}

export function knownCauseOf(name: UserCheckName, failed: readonly UserCheckResult[]): KnownCause | undefined {
  return knownCauses.find(
    (known) => known.checks?.includes(name) !== false && failed.some((each) => matchingLine(each, known) !== undefined),
  );
}
