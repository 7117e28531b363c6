// The commands that survey a controller or compute node before and between phases. They are never polled.

import {packageGroups} from '../../base/core/distribution.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {serverSettingsFile} from '../../base/core/written-files.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmStateDirectory} from '../../engine/config/storage.ts';
import {defaultTimeoutMs, defineCommand} from '../read-kit.ts';

/** The packages that the phases install or conflict with, as dpkg-query patterns. */
export const knownPackages = [
  'chrony',
  'cloud-init',
  'galera-*',
  'glusterfs-*',
  'keepalived',
  'logrotate',
  'mariadb-*',
  'mysql-server*',
  'munge',
  'nftables',
  'nginx*',
  'ntp',
  'ntpsec',
  'redis*',
  'rsync',
  'slurm*',
  'socat',
  'sudo',
  'systemd-timesyncd',
  'ufw',
  'firewalld',
  'grafana',
];

export function surveyFilesCommand(): ReadCommand {
  const files = [
    '/proc/meminfo',
    '/proc/sys/kernel/arch',
    '/proc/sys/kernel/hostname',
    '/sys/devices/system/cpu/online',
    '/sys/fs/cgroup/cgroup.controllers',
    '/etc/os-release',
  ];
  return defineCommand('survey-files', ['grep', '-Hs', '', ...files], {acceptedExitCodes: [0, 1, 2]});
}

export function surveyMachineCommand(): ReadCommand {
  return defineCommand('survey-machine', ['uname', '-m']);
}

export function surveyDiskCommand(): ReadCommand {
  return defineCommand('survey-disk', ['df', '-B1', '--output=size', '/']);
}

/** Exit code 1 means no virtualisation; the command then prints `none`. */
export function surveyVirtualisationCommand(): ReadCommand {
  return defineCommand('survey-virtualisation', ['systemd-detect-virt'], {acceptedExitCodes: [0, 1]});
}

export function surveyPackagesCommand(): ReadCommand {
  const format = '${Package} ${Version} ${db:Status-Status}\\n';
  return defineCommand(
    'survey-packages',
    ['dpkg-query', '-W', '-f', format, ...new Set([...knownPackages, ...packageGroups.flat()])],
    {acceptedExitCodes: [0, 1]},
  );
}

/** Packages whose version or name differs between releases. */
const releaseDependentPackages = [
  ...['glusterfs-cli', 'glusterfs-server', 'keepalived', 'mariadb-server', 'redis-server'],
  ...['slurm-wlm-mysql-plugin', 'slurmctld', 'mariadb-server-galera', 'nginx', 'valkey-server'],
];

export function surveyOfferedCommand(): ReadCommand {
  return defineCommand('survey-offered', ['apt-cache', 'policy', ...releaseDependentPackages], {
    timeoutMs: defaultTimeoutMs,
  });
}

/** Exit code 1 means that one of the directories does not exist. */
export function surveyWritableCommand(): ReadCommand {
  const directories = ['/usr/local', '/usr/local/lib', '/usr/local/lib/hpcha'];
  const argv = ['find', ...directories, '-maxdepth', '0', '-perm', '/022', '-printf', '%p\\n'] as const;
  return defineCommand('survey-writable', argv, {acceptedExitCodes: [0, 1]});
}

/** Reads the accounts whose ids must match on all hosts. Exit code 2 means that one does not exist. */
export function surveyAccountsCommand(): ReadCommand {
  return defineCommand('survey-accounts', ['getent', 'passwd', 'slurm', 'munge'], {acceptedExitCodes: [0, 2]});
}

export function surveyGroupsCommand(): ReadCommand {
  return defineCommand('survey-groups', ['getent', 'group', 'slurm', 'munge'], {acceptedExitCodes: [0, 2]});
}

/** Reads systemd-networkd's record of each interface, by index. Exit codes 1 and 2 mean that it manages none. */
export function surveyLinksCommand(): ReadCommand {
  const argv = ['grep', '-rHs', '^NETWORK_FILE=', '/run/systemd/netif/links'] as const;
  return defineCommand('survey-links', argv, {acceptedExitCodes: [0, 1, 2]});
}

export function surveyAddressesCommand(): ReadCommand {
  return defineCommand('survey-addresses', ['ip', '-j', '-4', 'addr', 'show']);
}

/** Reads glusterd's files, which works while it is stopped. Only these keys are read, because others are secret. */
export function surveyVolumesCommand(): ReadCommand {
  const keys = '^(type|replica_count|arbiter_count|brick-[0-9]+|hostname1|uuid)=';
  const directories = ['/var/lib/glusterd/vols', '/var/lib/glusterd/peers'];
  const argv = ['grep', '-rHsE', '--include=info', '--include=*-*-*-*-*', keys, ...directories] as const;
  return defineCommand('survey-volumes', argv, {privileged: true, acceptedExitCodes: [0, 1, 2]});
}

/** Lists the brick path. A `.glusterfs` entry means that a volume has used it. */
export function surveyBrickCommand(config: ClusterConfig): ReadCommand {
  const argv = ['find', '-H', config.storage.gluster.brick_path, '-maxdepth', '1', '-printf', '%y %p\\n'] as const;
  return defineCommand('survey-brick', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/** Reads the volume id attribute of the brick. Without getfattr, `.glusterfs` and glusterd's files are used instead. */
export function surveyBrickMarkCommand(config: ClusterConfig): ReadCommand {
  const brick = config.storage.gluster.brick_path;
  const argv = ['getfattr', '--absolute-names', '-n', 'trusted.glusterfs.volume-id', '-e', 'hex', brick] as const;
  return defineCommand('survey-brick-mark', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/** Reads only the digest. The key itself never leaves the host. */
export function surveyMungeKeyCommand(): ReadCommand {
  return defineCommand('survey-munge-key', ['sha256sum', '/etc/munge/munge.key'], {
    privileged: true,
    acceptedExitCodes: [0, 1],
  });
}

/** Touches a shared mount, so it runs separately. For a busy controller it may use most of the survey's timeout. */
export function surveySlurmStateCommand(config: ClusterConfig): ReadCommand {
  const files = [`${slurmStateDirectory(config)}/clustername`, '/var/spool/slurmctld/clustername'];
  const argv = ['grep', '-Hs', '', ...files] as const;
  return defineCommand('survey-slurm-state', argv, {privileged: true, acceptedExitCodes: [0, 1, 2], timeoutMs: 8_000});
}

export function surveySlurmPrefixCommand(prefix: string): ReadCommand {
  return defineCommand('survey-slurm-prefix', [`${prefix}/sbin/slurmctld`, '-V']);
}

export function surveyRedisFilesCommand(): ReadCommand {
  const argv = [
    'find',
    '-H',
    '/var/lib/redis',
    '-maxdepth',
    '3',
    '-type',
    'f',
    '-size',
    '+0',
    '-printf',
    '%p\\n',
  ] as const;
  return defineCommand('survey-redis-files', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

export function surveyRedisConfigCommand(): ReadCommand {
  const argv = ['grep', '-rHsE', '^[[:space:]]*cluster-enabled[[:space:]]', '/etc/redis'] as const;
  return defineCommand('survey-redis-config', argv, {privileged: true, acceptedExitCodes: [0, 1, 2]});
}

/** Reads the addresses that Redis and our Galera settings use. The pattern matches no line that holds a secret. */
export const surveyReplicationCommand: ReadCommand = defineCommand(
  'survey-replication',
  [
    'grep',
    '-RhsE',
    '^(wsrep_node_address|replica-announce-ip|replicaof|sentinel monitor) ',
    '/etc/redis',
    serverSettingsFile,
  ],
  {privileged: true, acceptedExitCodes: [0, 1, 2]},
);

export function surveyTablesCommand(): ReadCommand {
  return defineCommand('survey-tables', ['nft', 'list', 'tables'], {privileged: true, timeoutMs: defaultTimeoutMs});
}

/** ufw is installed on every Ubuntu, so check whether it is enabled. `ufw status` is slow and translated. */
export const surveyUfwCommand: ReadCommand = defineCommand(
  'survey-ufw',
  ['grep', '-sE', '^ENABLED="?yes', '/etc/ufw/ufw.conf'],
  {
    acceptedExitCodes: [0, 1, 2],
  },
);

export const surveyFirewalldCommand: ReadCommand = defineCommand(
  'survey-firewalld',
  ['systemctl', 'is-active', 'firewalld.service'],
  {acceptedExitCodes: [0, 3, 4]},
);

export const grafanaUnit = 'grafana-server.service';
/** The drop-in that phase 6 adds. It marks a Grafana that hpcha-tui deployed. */
export const grafanaDropIn = `/etc/systemd/system/${grafanaUnit}.d/hpcha.conf`;

/** Grafana is enabled by setting its password, and it needs Prometheus as its data source. */
export function wantsGrafana({web}: ClusterConfig): boolean {
  return web.grafana_password !== undefined && web.metrics.prometheus;
}

/** nginx is queried as a control. If apt does not know nginx either, the package lists have not been downloaded. */
export function surveyGrafanaCommand(): ReadCommand {
  return defineCommand('survey-grafana', ['apt-cache', 'policy', 'grafana', 'nginx'], {timeoutMs: defaultTimeoutMs});
}

export function surveyGrafanaDropInCommand(): ReadCommand {
  return defineCommand('survey-grafana-ours', ['grep', '-Hs', '', grafanaDropIn], {acceptedExitCodes: [0, 1, 2]});
}

/** Exit code 1 means disabled, and 4 means no such unit (systemctl(1)). */
export function surveyGrafanaUnitCommand(): ReadCommand {
  return defineCommand('survey-grafana-unit', ['systemctl', 'is-enabled', grafanaUnit], {acceptedExitCodes: [0, 1, 4]});
}

/** All survey commands except the one that touches the mount. */
export function surveyLocalCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [
    surveyFilesCommand(),
    surveyMachineCommand(),
    surveyDiskCommand(),
    surveyVirtualisationCommand(),
    surveyPackagesCommand(),
    surveyOfferedCommand(),
    surveyWritableCommand(),
    surveyAccountsCommand(),
    surveyGroupsCommand(),
    surveyLinksCommand(),
    surveyAddressesCommand(),
    surveyVolumesCommand(),
    surveyBrickCommand(config),
    surveyBrickMarkCommand(config),
    surveyMungeKeyCommand(),
    surveyRedisFilesCommand(),
    surveyRedisConfigCommand(),
    surveyReplicationCommand,
    surveyTablesCommand(),
    surveyUfwCommand,
    surveyFirewalldCommand,
    ...(config.slurm.prefix === undefined ? [] : [surveySlurmPrefixCommand(config.slurm.prefix)]),
    ...(wantsGrafana(config) ? [surveyGrafanaCommand(), surveyGrafanaDropInCommand(), surveyGrafanaUnitCommand()] : []),
  ];
}

export function surveyCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [...surveyLocalCommands(config), surveySlurmStateCommand(config)];
}
