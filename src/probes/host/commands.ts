// The read commands for the host itself. Only `siteMountCommand` touches a shared mount, which may hang.

import type {ReadCommand} from '../../base/core/read-command.ts';
import {services, serviceTable} from '../../base/core/service.ts';
import {userCheckNames, userChecksDirectory} from '../../base/core/user-checks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {SiteMount} from '../../engine/config/storage-schema.ts';
import {addressesCommand} from '../keepalived/commands.ts';
import {defineCommand, systemdManagerCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';
import {diskWarningsCommands} from './read-disk-warnings.ts';
import {backlogCommand} from './read-revision.ts';
import {updateSummaryCommand} from './read-updates.ts';

/** Pings a peer repeatedly until the first reply. Exit code 1 means no reply within one second. */
export function peerPingCommand(address: string): ReadCommand {
  return defineCommand('peer-ping', ['ping', '-n', '-q', '-c', '1', '-i', '0.2', '-w', '1', address], {
    timeoutMs: 2_000,
    acceptedExitCodes: [0, 1],
  });
}

/**
 * Reads which operation holds the cluster lock on this host. Exit code 1 means none. It feeds the run events and runs
 * on one controller at a time.
 */
export const operationLockCommand: ReadCommand = defineCommand('operation-lock', ['cat', '/run/hpcha/op.json'], {
  privileged: true,
  acceptedExitCodes: [0, 1],
});

/** Reads the latest entries of this controller's audit log. Exit code 1 means that there is no log yet. */
export const auditTailCommand: ReadCommand = defineCommand(
  'audit-tail',
  ['tail', '-n', '20', '/var/log/hpcha/audit.jsonl'],
  {
    privileged: true,
    acceptedExitCodes: [0, 1],
  },
);

/** The units of the managed daemons, as Debian and Ubuntu name them. */
export const managedUnits = services.flatMap((id) => serviceTable[id].units.map((unit) => `${unit}.service`));

/** Reads eight kernel and system files in one command, as `file:line` lines. */
export function hostFilesCommand(): ReadCommand {
  const files = [
    '/proc/loadavg',
    '/proc/meminfo',
    '/proc/uptime',
    '/proc/mounts',
    '/proc/sys/kernel/osrelease',
    '/proc/sys/kernel/hostname',
    '/sys/devices/system/cpu/online',
    '/etc/os-release',
  ];
  return defineCommand('host-files', ['grep', '-Hs', '', ...files], {acceptedExitCodes: [0, 2]});
}

/** Reads the sizes of the local filesystems that the services use. df omits missing directories and exits with 1. */
export function hostDisksCommand(config: ClusterConfig): ReadCommand {
  const columns = '--output=target,size,used,avail,ipcent';
  return defineCommand('host-disks', ['df', '-B1', columns, ...diskPaths(config)], {acceptedExitCodes: [0, 1]});
}

/** Uses the parent of the brick directory, because the directory itself is created only in phase 1. */
function diskPaths(config: ClusterConfig): readonly string[] {
  const brick = config.storage.gluster.brick_path;
  return ['/', '/var', '/var/lib/mysql', '/var/log', '/tmp', brick.slice(0, brick.lastIndexOf('/')) || '/'];
}

/** Calls statfs, which needs a response from the server. The trailing slash triggers an automount. */
export function siteMountCommand({path}: SiteMount): ReadCommand {
  return defineCommand(`site-mount:${path}`, ['stat', '-f', '-c', '%b %a', `${path}/`], {timeoutMs: 3_000});
}

export function hostUnitsCommand(): ReadCommand {
  return unitShowCommand('host-units', managedUnits);
}

/** Runs only if systemd's count of failed units is not zero. */
export function hostFailedUnitsCommand(): ReadCommand {
  return defineCommand('host-failed-units', [
    'systemctl',
    'list-units',
    '--no-pager',
    '--plain',
    '--no-legend',
    '--state=failed',
  ]);
}

/** Reads the host's clock in seconds. */
export function hostClockCommand(): ReadCommand {
  return defineCommand('host-clock', ['date', '+%s.%N']);
}

/**
 * Reads chrony's tracking status as one CSV line. Exit code 1 means that chronyd is not running or refuses the query.
 */
export function hostTimeCommand(): ReadCommand {
  return defineCommand('host-time', ['chronyc', '-c', 'tracking'], {acceptedExitCodes: [0, 1]});
}

/** Lists the marker files of pending restarts, backups, maintenance and drills. A missing directory is not an error. */
export function hostMarkerFilesCommand(): ReadCommand {
  const argv = [
    'find',
    '/var/lib/hpcha/pending',
    '/var/lib/hpcha/backups',
    '/run/hpcha',
    '-maxdepth',
    '2',
    '-type',
    'f',
    '-printf',
    '%p\\n',
  ] as const;
  return defineCommand('host-marks', argv, {acceptedExitCodes: [0, 1], privileged: true});
}

/**
 * Queueing disciplines that cannot have children. If every link uses one of these, no netem left by a drill can be
 * hidden below it, and `tc` need not run.
 */
export const classlessQdiscs: ReadonlySet<string> = new Set([
  'noqueue',
  'noop',
  'pfifo',
  'pfifo_fast',
  'bfifo',
  'fq',
  'fq_codel',
  'codel',
  'sfq',
  'cake',
]);

export function hostTablesCommand(): ReadCommand {
  return defineCommand('host-tables', ['nft', 'list', 'tables'], {privileged: true});
}

/** Runs only if the nftables table of hpcha-tui is not loaded. */
export const hostFirewallCommand: ReadCommand = defineCommand(
  'host-firewall',
  ['systemctl', 'is-active', 'hpcha-firewall.service'],
  {acceptedExitCodes: [0, 3, 4]},
);

/** Exit code 2 means that a check has no result on this host. */
export const userChecksCommand: ReadCommand = defineCommand(
  'user-checks',
  ['grep', '-Hs', '', ...userCheckNames.map((name) => `${userChecksDirectory}/${name}`)],
  {acceptedExitCodes: [0, 1, 2]},
);

/** Runs only if a user check fails. */
export const userCheckLogsCommand: ReadCommand = defineCommand(
  'user-check-logs',
  ['grep', '-Has', '', ...userCheckNames.map((name) => `${userChecksDirectory}/logs/${name}`)],
  {privileged: true, acceptedExitCodes: [0, 1, 2]},
);

export function hostQueuesCommand(): ReadCommand {
  return defineCommand('host-queues', ['tc', 'qdisc', 'show']);
}

/** The commands of every host reading. Others, such as `hostFailedUnitsCommand`, run only when needed. */
export function hostCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [
    hostFilesCommand(),
    hostDisksCommand(config),
    hostUnitsCommand(),
    systemdManagerCommand(),
    hostClockCommand(),
    hostTimeCommand(),
    hostMarkerFilesCommand(),
    backlogCommand,
    hostTablesCommand(),
    updateSummaryCommand,
    addressesCommand,
    userChecksCommand,
    ...diskWarningsCommands(config),
  ];
}
