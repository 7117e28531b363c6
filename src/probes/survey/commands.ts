// What may be asked of a host before and between phases, also of compute nodes; never polled.

import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {packageGroups} from '../../core/distribution.ts';
import {defineCommand, usualTimeoutMs} from '../read-kit.ts';

/** Packages that phases install or that stand in their way. Patterns as dpkg-query takes them. */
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
  return defineCommand('survey-files', ['grep', '-Hs', '', ...files], {answers: [0, 1, 2]});
}

export function surveyMachineCommand(): ReadCommand {
  return defineCommand('survey-machine', ['uname', '-m']);
}

export function surveyDiskCommand(): ReadCommand {
  return defineCommand('survey-disk', ['df', '-B1', '--output=size', '/']);
}

/** Exit 1: no virtualisation found, which it says as `none`. */
export function surveyVirtualisationCommand(): ReadCommand {
  return defineCommand('survey-virtualisation', ['systemd-detect-virt'], {answers: [0, 1]});
}

export function surveyPackagesCommand(): ReadCommand {
  const format = '${Package} ${Version} ${db:Status-Status}\\n';
  return defineCommand(
    'survey-packages',
    ['dpkg-query', '-W', '-f', format, ...new Set([...knownPackages, ...packageGroups.flat()])],
    {answers: [0, 1]},
  );
}

/** Packages whose version or very name differs between releases. */
const decidingPackages = [
  ...['glusterfs-cli', 'glusterfs-server', 'keepalived', 'mariadb-server', 'redis-server'],
  ...['slurm-wlm-mysql-plugin', 'slurmctld', 'mariadb-server-galera', 'nginx', 'valkey-server'],
];

export function surveyOfferedCommand(): ReadCommand {
  return defineCommand('survey-offered', ['apt-cache', 'policy', ...decidingPackages], {timeoutMs: usualTimeoutMs});
}

/** Exit 1: one of them is not there. */
export function surveyWritableCommand(): ReadCommand {
  const folders = ['/usr/local', '/usr/local/lib', '/usr/local/lib/hpcha'];
  const argv = ['find', ...folders, '-maxdepth', '0', '-perm', '/022', '-printf', '%p\\n'] as const;
  return defineCommand('survey-writable', argv, {answers: [0, 1]});
}

/** Accounts whose numbers have to agree between machines. Exit 2: one of them is not there. */
export function surveyAccountsCommand(): ReadCommand {
  return defineCommand('survey-accounts', ['getent', 'passwd', 'slurm', 'munge'], {answers: [0, 2]});
}

export function surveyGroupsCommand(): ReadCommand {
  return defineCommand('survey-groups', ['getent', 'group', 'slurm', 'munge'], {answers: [0, 2]});
}

/** systemd-networkd's own record of each interface, by its number. Exit 1, 2: it manages none. */
export function surveyLinksCommand(): ReadCommand {
  const argv = ['grep', '-rHs', '^NETWORK_FILE=', '/run/systemd/netif/links'] as const;
  return defineCommand('survey-links', argv, {answers: [0, 1, 2]});
}

export function surveyAddressesCommand(): ReadCommand {
  return defineCommand('survey-addresses', ['ip', '-j', '-4', 'addr', 'show']);
}

/** glusterd's own files, readable while it is stopped. Secrets live in other files of that directory. */
export function surveyVolumesCommand(): ReadCommand {
  const keys = '^(type|replica_count|arbiter_count|brick-[0-9]+|hostname1|uuid)=';
  const folders = ['/var/lib/glusterd/vols', '/var/lib/glusterd/peers'];
  const argv = ['grep', '-rHsE', '--include=info', '--include=*-*-*-*-*', keys, ...folders] as const;
  return defineCommand('survey-volumes', argv, {privileged: true, answers: [0, 1, 2]});
}

/** What lies at the brick path: `.glusterfs` in it means that a volume has used it. */
export function surveyBrickCommand(config: ClusterConfig): ReadCommand {
  const argv = ['find', config.storage.gluster.brick_path, '-maxdepth', '1', '-printf', '%y %p\\n'] as const;
  return defineCommand('survey-brick', argv, {privileged: true, answers: [0, 1]});
}

/** The mark a volume leaves on its brick at creation. getfattr may be absent; then `.glusterfs` and glusterd's files tell. */
export function surveyBrickMarkCommand(config: ClusterConfig): ReadCommand {
  const brick = config.storage.gluster.brick_path;
  const argv = ['getfattr', '--absolute-names', '-n', 'trusted.glusterfs.volume-id', '-e', 'hex', brick] as const;
  return defineCommand('survey-brick-mark', argv, {privileged: true, answers: [0, 1]});
}

/** A digest only: the key itself never leaves its host. */
export function surveyMungeKeyCommand(): ReadCommand {
  return defineCommand('survey-munge-key', ['sha256sum', '/etc/munge/munge.key'], {privileged: true, answers: [0, 1]});
}

/** Touches the Gluster mount, so it travels alone; a plan can wait for a busy controller nearly as long as the whole survey may take. */
export function surveySlurmStateCommand(config: ClusterConfig): ReadCommand {
  const files = [`${config.storage.gluster.mount_point}/slurm/state/clustername`, '/var/spool/slurmctld/clustername'];
  const argv = ['grep', '-Hs', '', ...files] as const;
  return defineCommand('survey-slurm-state', argv, {privileged: true, answers: [0, 1, 2], timeoutMs: 8_000});
}

export function surveySlurmPrefixCommand(prefix: string): ReadCommand {
  return defineCommand('survey-slurm-prefix', [`${prefix}/sbin/slurmctld`, '-V']);
}

export function surveyRedisFilesCommand(): ReadCommand {
  const argv = ['find', '/var/lib/redis', '-maxdepth', '3', '-type', 'f', '-size', '+0', '-printf', '%p\\n'] as const;
  return defineCommand('survey-redis-files', argv, {privileged: true, answers: [0, 1]});
}

export function surveyRedisConfigCommand(): ReadCommand {
  const argv = ['grep', '-rHsE', '^[[:space:]]*cluster-enabled[[:space:]]', '/etc/redis'] as const;
  return defineCommand('survey-redis-config', argv, {privileged: true, answers: [0, 1, 2]});
}

export function surveyTablesCommand(): ReadCommand {
  return defineCommand('survey-tables', ['nft', 'list', 'tables'], {privileged: true, timeoutMs: usualTimeoutMs});
}

/** Whether it is installed says nothing: it is on every Ubuntu. Its own file, because `ufw status` is translated and slow. */
export const surveyUfwCommand: ReadCommand = defineCommand(
  'survey-ufw',
  ['grep', '-sE', '^ENABLED="?yes', '/etc/ufw/ufw.conf'],
  {
    answers: [0, 1, 2],
  },
);

export const surveyFirewalldCommand: ReadCommand = defineCommand(
  'survey-firewalld',
  ['systemctl', 'is-active', 'firewalld.service'],
  {answers: [0, 3, 4]},
);

export const grafanaUnit = 'grafana-server.service';
/** What phase 6 adds to its unit; whoever has it was deployed by us. */
export const grafanaDropIn = `/etc/systemd/system/${grafanaUnit}.d/hpcha.conf`;

/** A password for Grafana is what asks for it, and it draws what Prometheus keeps. */
export function wantsGrafana({web}: ClusterConfig): boolean {
  return web.grafana_password !== undefined && web.metrics.prometheus;
}

/** nginx is asked for beside it: a machine that does not even know nginx has not read its package sources. */
export function surveyGrafanaCommand(): ReadCommand {
  return defineCommand('survey-grafana', ['apt-cache', 'policy', 'grafana', 'nginx'], {timeoutMs: usualTimeoutMs});
}

export function surveyGrafanaDropInCommand(): ReadCommand {
  return defineCommand('survey-grafana-ours', ['grep', '-Hs', '', grafanaDropIn], {answers: [0, 1, 2]});
}

/** Exit 1 and 4: disabled, or no such unit (systemctl(1)). */
export function surveyGrafanaUnitCommand(): ReadCommand {
  return defineCommand('survey-grafana-unit', ['systemctl', 'is-enabled', grafanaUnit], {answers: [0, 1, 4]});
}

/** Everything in one channel but the look at the mount. */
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
