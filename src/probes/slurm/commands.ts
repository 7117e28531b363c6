// The read commands for each controller's own view of Slurm.

import type {ReadCommand} from '../../base/core/read-command.ts';
import {slurmBinDirectory} from '../../base/core/slurm-conf.ts';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {manualFailover} from '../../base/core/slurm-manual-failover.ts';
import {includedPath, slurmConfigDirectory} from '../../base/core/written-files.ts';
import {slurmClusterName} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmStateDirectory} from '../../engine/config/storage.ts';
import {grepTargets} from '../option-files.ts';
import {defineCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';
import {slurmInclude} from './conf.ts';

export type SlurmLocation = Pick<ClusterConfig['slurm'], 'prefix'>;

export const slurmUnits = ['slurmctld.service', 'slurmdbd.service', 'munge.service'] as const;

/** Returns the path of a Slurm program: the distribution's, or the one under `slurm.prefix`. */
export function slurmProgram(slurm: SlurmLocation, name: string): string {
  return `${slurmBinDirectory(slurm.prefix)}${name}`;
}

/** Returns the path of slurm.conf: the distribution's, or the one under `slurm.prefix`. */
export function slurmConfPath(slurm: SlurmLocation): string {
  return `${slurmConfigDirectory(slurm.prefix)}/slurm.conf`;
}

export const mungeKeyPath = '/etc/munge/munge.key';

export const slurmUnitsCommand: ReadCommand = unitShowCommand('slurm-units', slurmUnits);

/**
 * Reads the dependencies of the slurmctld unit from its files. ExecStart is included to distinguish a unit without
 * dependencies from files that were not read.
 */
export const slurmctldFilesCommand: ReadCommand = defineCommand(
  'slurmctld-files',
  [
    'grep',
    '-rhsE',
    '^(RequiresMountsFor|Requires|BindsTo|ExecStart)=',
    '/etc/systemd/system/slurmctld.service',
    '/etc/systemd/system/slurmctld.service.d',
    '/usr/local/lib/systemd/system/slurmctld.service',
    '/lib/systemd/system/slurmctld.service',
  ],
  {acceptedExitCodes: [0, 1, 2]},
);

/**
 * Reads all lines except comments, passwords and node definitions, of which there may be thousands. Exit code 1 means
 * no lines, and 2 means no file.
 */
export function slurmConfCommand(
  slurm: SlurmLocation,
  targets: readonly string[] = [slurmConfPath(slurm)],
): ReadCommand {
  const unwanted = '^[[:space:]]*(#|$|(NodeName|PartitionName|NodeSet|DownNodes)[[:space:]]*=)|Pass[[:space:]]*=';
  return defineCommand('slurm-conf', ['grep', '-RHaviE', unwanted, ...targets], {acceptedExitCodes: [0, 1, 2]});
}

export function slurmConfDigestCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand('slurm-conf-digest', ['sha256sum', slurmConfPath(slurm)], {acceptedExitCodes: [0, 1]});
}

/** Reads every line that can have an effect. It runs only when the digest of the file has changed. */
export function slurmSettingsCommand(slurm: SlurmLocation): ReadCommand {
  const argv = ['grep', '-aviE', '^[[:space:]]*(#|$)|Pass[[:space:]]*=', slurmConfPath(slurm)] as const;
  return defineCommand('slurm-settings', argv, {acceptedExitCodes: [0, 1, 2]});
}

/** Reads only the digest. The key itself never leaves the host. */
export const mungeKeyDigestCommand: ReadCommand = defineCommand('munge-key-digest', ['sha256sum', mungeKeyPath], {
  privileged: true,
  acceptedExitCodes: [0, 1],
});

/**
 * Exit code 1 means that no controller responds; the list is still printed
 * (docs/development/services.md#slurm-control). scontrol pings the controllers in sequence, and waits MessageTimeout for
 * one that accepts the connection but cannot respond (for example because munge is stopped there). So it is killed
 * earlier (exit code 124), and its output is line-buffered to keep the results so far.
 */
export function slurmPingCommand(slurm: SlurmLocation): ReadCommand {
  const argv = ['timeout', '3', 'stdbuf', '-oL', slurmProgram(slurm, 'scontrol'), 'ping'] as const;
  return defineCommand('slurm-ping', argv, {acceptedExitCodes: [0, 1, slurmPingTimeoutExitCode], timeoutMs: 4000});
}

/** Exit code 1 means that the unit is not running. */
export const slurmRoleCommand: ReadCommand = defineCommand('slurm-role', ['cat', manualFailover.roleFile], {
  acceptedExitCodes: [0, 1],
});

/** Reads the last log lines of slurmctld. It runs only if the unit has failed. */
export const slurmctldLogCommand: ReadCommand = defineCommand(
  'slurmctld-log',
  ['journalctl', '-q', '-b', '-u', 'slurmctld.service', '-o', 'cat', '-n', '30'],
  {privileged: true},
);

/** The path used by Debian's packages up to Slurm 19.05. */
export const olderSlurmConfPath = '/etc/slurm-llnl/slurm.conf';

/** Reads the key digest for `auth/slurm`, which needs no munge: slurm.jwks if it exists, otherwise slurm.key. */
export function slurmKeyDigestCommand(slurm: SlurmLocation): ReadCommand {
  const files = ['jwks', 'key'].map((ending) => slurmConfPath(slurm).replace(/conf$/, ending));
  return defineCommand('slurm-key-digest', ['sha256sum', ...files], {privileged: true, acceptedExitCodes: [0, 1]});
}

/** The exit code of timeout(1). */
export const slurmPingTimeoutExitCode = 124;

export function slurmVersionCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand('slurm-version', [slurmProgram(slurm, 'scontrol'), '--version']);
}

/** The filesystem of a path is looked up in the mount table, because accessing the path could hang with the mount. */
export const slurmMountsCommand: ReadCommand = defineCommand('slurm-mounts', ['cat', '/proc/self/mounts']);

/**
 * Reads the 16 big-endian bytes of time and controller index (Slurm's heartbeat.c). It runs separately because the
 * mount may hang. After a power failure it hangs for network.ping-timeout (3 s by default), even if it then recovers.
 */
export function slurmHeartbeatCommand(stateSaveLocation: string): ReadCommand {
  const argv = ['od', '-An', '-v', '-tx1', '-N16', `${stateSaveLocation}/heartbeat`] as const;
  return defineCommand('slurm-heartbeat', argv, {privileged: true, acceptedExitCodes: [0, 1], timeoutMs: 3500});
}

/** slurmctld writes this file once and never replaces it, so unlike the heartbeat it is never missing for a moment. */
export function slurmClusterNameFileCommand(stateSaveLocation: string): ReadCommand {
  return defineCommand('slurm-state-mark', ['ls', `${stateSaveLocation}/clustername`], {
    acceptedExitCodes: [0, 2],
    timeoutMs: 2000,
  });
}

/** Exit code 2 means that a service has published no status. The files are world-readable. */
export const slurmLeaseCommand: ReadCommand = defineCommand(
  'slurm-lease',
  ['grep', '-Hs', '', '/proc/uptime', leasePaths.supervisorStatus, leasePaths.storeStatus],
  {acceptedExitCodes: [0, 2]},
);

export const slurmClockCommand: ReadCommand = defineCommand('slurm-clock', ['date', '+%s.%N']);

/** Assumes the state directory that the phases create. Any other StateSaveLocation needs its own sudoers line. */
export function slurmCommands(config: ClusterConfig): readonly ReadCommand[] {
  const slurm = config.slurm;
  return [
    slurmUnitsCommand,
    slurmConfCommand(slurm),
    ...slurmIncludes(config).map((path, index) => ({
      ...slurmConfCommand(slurm, grepTargets(path)),
      name: `slurm-include-${index}`,
    })),
    slurmConfDigestCommand(slurm),
    slurmSettingsCommand(slurm),
    mungeKeyDigestCommand,
    slurmPingCommand(slurm),
    slurmRoleCommand,
    slurmctldLogCommand,
    slurmKeyDigestCommand(slurm),
    slurmVersionCommand(slurm),
    slurmMountsCommand,
    slurmHeartbeatCommand(slurmStateDirectory(config)),
    slurmClusterNameFileCommand(slurmStateDirectory(config)),
    slurmClockCommand,
    slurmLeaseCommand,
    slurmctldFilesCommand,
  ];
}

function slurmIncludes(config: ClusterConfig): readonly string[] {
  const {include = [], lines = []} = config.slurm;
  const includeOf = slurmInclude(slurmClusterName(config));
  return [
    ...include.map((local) => includedPath(config, local)),
    ...lines.flatMap((text) => includeOf({file: slurmConfPath(config.slurm), text}) ?? []),
  ];
}
