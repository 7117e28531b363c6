// The read commands for GlusterFS. Commands that touch the mount may hang, so each of them runs separately.

import type {ReadCommand} from '../../base/core/read-command.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {defineCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';
import {repairReportFile, uptimeFile} from './repair-report.ts';

/** The service that phase 1 installs touches this file after each successful test write to the mount. */
export const writeCheckFile = '/run/hpcha/checks/gluster-write';

/** A file of the calling process. Its modification time is the current time on the host. */
export const nowFile = '/proc/self/stat';

export const glusterUnits = ['glusterd.service'] as const;

export function glusterUnitCommand(): ReadCommand {
  return unitShowCommand('gluster-unit', glusterUnits);
}

/**
 * Asks glusterd for its peers. It costs 80 ms of CPU, so it runs only if glusterd's files and connections are
 * inconclusive. Exit code 1 means that glusterd is not running.
 */
export function glusterPoolCommand(): ReadCommand {
  return defineCommand('gluster-pool', ['gluster', '--xml', 'pool', 'list'], {
    privileged: true,
    acceptedExitCodes: [0, 1],
  });
}

/** Reads the node identity, peers, kernel mounts and fstab in one command, without touching the mounted filesystem. */
export function glusterFilesCommand(): ReadCommand {
  const files = ['/var/lib/glusterd/glusterd.info', '/var/lib/glusterd/peers', '/proc/mounts', '/etc/fstab'];
  return defineCommand('gluster-files', ['grep', '-rHs', '', ...files], {privileged: true, acceptedExitCodes: [0, 2]});
}

/** Lists the local glusterd, brick, self-heal and FUSE processes. It needs no lock and no response from glusterd. */
export function glusterProcessesCommand(): ReadCommand {
  const argv = ['ps', '-C', 'glusterd,glusterfsd,glusterfs', '-o', 'stat=,comm=,args='] as const;
  return defineCommand('gluster-processes', argv, {acceptedExitCodes: [0, 1]});
}

/** Lists the connections to the management port of other glusterd daemons, with the owning process. */
export function glusterLinksCommand(): ReadCommand {
  const argv = ['ss', '-Htnp', 'state', 'established', '( dport = :24007 )'] as const;
  return defineCommand('gluster-links', argv, {privileged: true});
}

/** Calls statfs on the mount, which succeeds only if the volume responds. It may hang in the kernel. */
export function glusterMountCommand(config: ClusterConfig): ReadCommand {
  const argv = ['stat', '-f', '-c', '%T %S %b %a', config.storage.gluster.mount_point] as const;
  return defineCommand('gluster-mount', argv, {timeoutMs: 4_000});
}

/**
 * Lists the directories of the brick's heal index and its first entry, if any. Entries that other bricks missed come
 * before entries for writes in progress. The base files, to which every entry is a hard link, are excluded
 * (features/index translator). This takes 2 ms, whereas glfsheal takes 80 ms on every controller.
 */
export function glusterIndexCommand(config: ClusterConfig): ReadCommand {
  const index = `${config.storage.gluster.brick_path}/.glusterfs/indices`;
  const parts = [`${index}/xattrop`, `${index}/entry-changes`, `${index}/dirty`] as const;
  const directories = ['(', '-type', 'd', '-printf', 'd %p\\n', ')'] as const;
  const bases = ['(', '-name', 'xattrop-*', '-o', '-name', 'dirty-*', '-o', '-name', 'entry-changes-*', ')'] as const;
  const entry = ['(', '-printf', 'e %p\\n', '-quit', ')'] as const;
  const argv = ['find', ...parts, ...directories, '-o', ...bases, '-o', ...entry] as const;
  return defineCommand('gluster-index', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/** Prints one character for each entry that another brick has missed. It runs only if there is such an entry. */
export function glusterIndexCountCommand(config: ClusterConfig): ReadCommand {
  const index = `${config.storage.gluster.brick_path}/.glusterfs/indices/xattrop`;
  const argv = ['find', index, '-mindepth', '1', '-not', '-name', 'xattrop-*', '-printf', 'x'] as const;
  return defineCommand('gluster-index-count', argv, {privileged: true, timeoutMs: 3_000, acceptedExitCodes: [0, 1]});
}

/** Asks the FUSE client which bricks it is connected to. Like every access to the mount, it may hang. */
export function glusterClientsCommand(config: ClusterConfig): ReadCommand {
  const {mount_point, volume_name} = config.storage.gluster;
  const clients = controllersWith(config, 'glusterfs').map(
    (_controller, index) => `${mount_point}/.meta/graphs/active/${volume_name}-client-${index}/private`,
  );
  const argv = ['grep', '-Hs', '^connected = ', ...clients] as const;
  return defineCommand('gluster-clients', argv, {privileged: true, timeoutMs: 4_000, acceptedExitCodes: [0, 1, 2]});
}

/** Reads the time of the last successful write check, and the current time from the same clock. */
export function glusterWriteCheckCommand(): ReadCommand {
  return defineCommand('gluster-write-check', ['stat', '-c', '%Y %n', writeCheckFile, nowFile], {
    acceptedExitCodes: [0, 1],
  });
}

/** Reads the report of the automatic repair. Exit code 2 means that there is none. */
export function glusterRepairReportCommand(): ReadCommand {
  return defineCommand('gluster-repair-report', ['grep', '-Hs', '', repairReportFile, uptimeFile], {
    acceptedExitCodes: [0, 2],
  });
}

/** Reads the layout and options of every volume from glusterd's files. Other keys in these files are secret. */
export function glusterVolumeFilesCommand(): ReadCommand {
  const keys = '^(type|status|replica_count|arbiter_count|brick-[0-9]+|[a-z]+\\.[a-z.-]+)=';
  const argv = ['grep', '-rHsE', '--include=info', keys, '/var/lib/glusterd/vols'] as const;
  return defineCommand('gluster-volume-files', argv, {privileged: true, acceptedExitCodes: [0, 1, 2]});
}

/** Asks the local glusterd for every volume and its options. It takes no lock. */
export function glusterVolumeInfoCommand(): ReadCommand {
  return defineCommand('gluster-volume-info', ['gluster', '--xml', 'volume', 'info'], {
    privileged: true,
    acceptedExitCodes: [0, 1],
  });
}

/** Takes the pool-wide lock, so only one observer runs it (docs/development/services.md#principles). */
export function glusterVolumeStatusCommand(config: ClusterConfig): ReadCommand {
  const argv = ['gluster', '--xml', 'volume', 'status', config.storage.gluster.volume_name] as const;
  return defineCommand('gluster-volume-status', argv, {privileged: true, acceptedExitCodes: [0, 1]});
}

/** Runs glfsheal, which connects to the bricks directly. It is slow while many heals are pending. */
export function glusterHealCommand(config: ClusterConfig): ReadCommand {
  const argv = ['gluster', '--xml', 'volume', 'heal', config.storage.gluster.volume_name, 'info', 'summary'] as const;
  return defineCommand('gluster-heal-summary', argv, {privileged: true, timeoutMs: 5_000, acceptedExitCodes: [0, 1]});
}

export function glusterCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [
    glusterUnitCommand(),
    glusterPoolCommand(),
    glusterFilesCommand(),
    glusterProcessesCommand(),
    glusterLinksCommand(),
    glusterMountCommand(config),
    glusterIndexCommand(config),
    glusterIndexCountCommand(config),
    glusterClientsCommand(config),
    glusterWriteCheckCommand(),
    glusterRepairReportCommand(),
    glusterVolumeFilesCommand(),
    glusterVolumeInfoCommand(),
    glusterVolumeStatusCommand(config),
    glusterHealCommand(config),
  ];
}
