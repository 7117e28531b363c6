// What may be asked of a host itself. Nothing here touches the Gluster mount, which may hang.

import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {services, serviceTable} from '../../core/service.ts';
import {addressesCommand} from '../keepalived/read.ts';
import {defineCommand, managerCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';

/** Whether a peer's network answers at all: several tries, the first answer ends it. Exit 1: none within a second. */
export function peerPingCommand(address: string): ReadCommand {
  return defineCommand('peer-ping', ['ping', '-n', '-q', '-c', '1', '-i', '0.2', '-w', '1', address], {
    timeoutMs: 2_000,
    answers: [0, 1],
  });
}

/** Which operation holds the lock here (runner/lock/see-locks.ts); exit 1: none. For run events, asked by one controller at a time. */
export const operationLockCommand: ReadCommand = defineCommand('operation-lock', ['cat', '/run/hpcha/op.json'], {
  privileged: true,
  answers: [0, 1],
});

/** The last operations of the audit journal on this controller; exit 1: there is none yet. */
export const auditTailCommand: ReadCommand = defineCommand(
  'audit-tail',
  ['tail', '-n', '20', '/var/log/hpcha/audit.jsonl'],
  {
    privileged: true,
    answers: [0, 1],
  },
);

/** The daemons this product manages, as Debian and Ubuntu name their units. */
export const managedUnits = services.flatMap((id) => serviceTable[id].units.map((unit) => `${unit}.service`));

/** Kernel and system facts, `file:line` for each line: one command instead of eight. */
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
  return defineCommand('host-files', ['grep', '-Hs', '', ...files], {answers: [0, 2]});
}

/** Sizes of the local filesystems that hold what the services need. Missing directories make df exit 1 and are left out. */
export function hostDisksCommand(config: ClusterConfig): ReadCommand {
  const columns = '--output=target,size,used,avail,ipcent';
  return defineCommand('host-disks', ['df', '-B1', columns, ...diskPaths(config)], {answers: [0, 1]});
}

/** The brick's parent, because the brick directory itself appears only with phase 1. */
function diskPaths(config: ClusterConfig): readonly string[] {
  const brick = config.storage.gluster.brick_path;
  return ['/', '/var', '/var/lib/mysql', '/var/log', '/tmp', brick.slice(0, brick.lastIndexOf('/')) || '/'];
}

export function hostUnitsCommand(): ReadCommand {
  return unitShowCommand('host-units', managedUnits);
}

/** Only asked where systemd counts failed units. */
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

/** The host's own clock, in seconds. */
export function hostClockCommand(): ReadCommand {
  return defineCommand('host-clock', ['date', '+%s.%N']);
}

/** chrony's own opinion as one CSV line; exit 1: chronyd does not run, or does not talk to us. */
export function hostTimeCommand(): ReadCommand {
  return defineCommand('host-time', ['chronyc', '-c', 'tracking'], {answers: [0, 1]});
}

/** Pending restarts, names of copies, maintenance flags and leftovers of drills: all are files. Missing directories are an answer. */
export function hostMarksCommand(): ReadCommand {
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
  return defineCommand('host-marks', argv, {answers: [0, 1], privileged: true});
}

/**
 * Queueing disciplines that hold no others: where every link has one of these, nothing can hide a test's netem below it, and `tc`
 * need not be asked.
 */
export const plainQueues: ReadonlySet<string> = new Set([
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

/** Only asked where our table is not loaded. */
export const hostFirewallCommand: ReadCommand = defineCommand(
  'host-firewall',
  ['systemctl', 'is-active', 'hpcha-firewall.service'],
  {answers: [0, 3, 4]},
);

export function hostQueuesCommand(): ReadCommand {
  return defineCommand('host-queues', ['tc', 'qdisc', 'show']);
}

/** What one reading asks; a doubt adds `hostFailedUnitsCommand`. */
export function hostCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [
    hostFilesCommand(),
    hostDisksCommand(config),
    hostUnitsCommand(),
    managerCommand(),
    hostClockCommand(),
    hostTimeCommand(),
    hostMarksCommand(),
    hostTablesCommand(),
    addressesCommand,
  ];
}
