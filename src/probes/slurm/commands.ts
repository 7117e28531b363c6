// The read commands for Slurm: each controller's own view, and cluster summaries. No command runs once per node.

import type {ReadCommand} from '../../base/core/read-command.ts';
import {slurmBinDirectory} from '../../base/core/slurm-conf.ts';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {manualFailover} from '../../base/core/slurm-manual-failover.ts';
import {includedPath, slurmConfigDirectory} from '../../base/core/written-files.ts';
import {hasSlurmLease, slurmClusterName} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {slurmStateDirectory} from '../../engine/config/storage.ts';
import {grepTargets} from '../option-files.ts';
import {defineCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';
import {slurmInclude} from './conf.ts';

type SlurmLocation = Pick<ClusterConfig['slurm'], 'prefix'>;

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
 * (docs/development/services.md#slurm-control). scontrol pings the controllers in sequence, and waits 10 s for one that
 * accepts the connection but cannot respond (for example because munge is stopped there). So it is killed earlier (exit
 * code 124), and its output is line-buffered to keep the results so far.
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

/** Lists nodes grouped by state and reason. The output has one line per group, regardless of the number of nodes. */
export function slurmNodesCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'sinfo'), '-h', '-a', '-o', '%T|%D|%N|%E'] as const;
  return defineCommand('slurm-nodes', argv, {timeoutMs: 3500});
}

/** Like `slurmNodesCommand`, for the drained nodes only. Each line starts with the user who set the reason. */
export function slurmDrainsCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'sinfo'), '-h', '-a', '-t', 'drain', '-o', '%u|%T|%D|%N|%E'] as const;
  return defineCommand('slurm-drains', argv, {timeoutMs: 1500});
}

export function slurmReservationsCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'scontrol'), '-o', 'show', 'reservation'] as const;
  return defineCommand('slurm-reservations', argv, {timeoutMs: 1500});
}

/** Prints the owner of each job, and of each task of an array. */
export function slurmJobOwnersCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'squeue'), '-h', '-a', '-r', '-o', '%u'] as const;
  return defineCommand('slurm-job-owners', argv, {timeoutMs: 1500});
}

export function slurmPartitionsCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'scontrol'), '-a', '-o', 'show', 'partition'] as const;
  return defineCommand('slurm-partitions', argv, {timeoutMs: 3500});
}

/** Reads job counts, which slurmctld updates every 30 s, and queue sizes. squeue would have to transfer every job. */
export function slurmLoadCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand('slurm-load', [slurmProgram(slurm, 'sdiag')], {timeoutMs: 3500});
}

/** Exit code 1 means that slurmdbd does not respond. */
export function slurmAccountingCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'sacctmgr'), '-n', '-P', 'show', 'cluster', 'format=Cluster,ControlHost'] as const;
  return defineCommand('slurm-accounting', argv, {acceptedExitCodes: [0, 1], timeoutMs: 3500});
}

/**
 * Lists the jobs that are running according to the accounting. `sacctmgr show runawayjobs` cannot serve as a probe,
 * because it changes the database before it asks whether to commit. Both commands run as root, so that PrivateData
 * hides no job from either. Without a lease, pending jobs are listed too, because nothing else notices their loss.
 */
export function slurmOpenRecordsCommand(config: ClusterConfig): ReadCommand {
  const states = hasSlurmLease(config) ? 'RUNNING' : 'RUNNING,PENDING';
  const options = ['-n', '-P', '-a', '-X', '-D', '-s', states, '-o', 'JobIDRaw,Submit'];
  const argv = [slurmProgram(config.slurm, 'sacct'), ...options] as const;
  return defineCommand('slurm-open-records', argv, {privileged: true, timeoutMs: 1500});
}

/** Lists the ID and submission time of every job that slurmctld knows, including those that have just finished. */
export function slurmJobIdsCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'squeue'), '-h', '-a', '-t', 'all', '-o', '%A|%V'] as const;
  return defineCommand('slurm-job-ids', argv, {privileged: true, timeoutMs: 1000});
}

/**
 * A job name may contain newlines, and the command line is fixed, so no delimiter can separate jobs safely. Lengths do
 * that instead. squeue pads the state to its width and truncates the name to its width (print.c, _print_str). The text
 * before a name (`1|`, the state, `|u|`) is therefore longer than any line inside a name.
 */
export const slurmJobsWidths = {state: 14, name: 19} as const;

/**
 * Lists every job that slurmctld still knows, including finished ones (kept for MinJobAge, 300 s by default). The
 * output limit allows about 20,000 jobs; if it is exceeded, `slurm-begun-jobs` is used instead. It feeds the job
 * events, runs on one controller at a time, and affects no verdict.
 */
export function slurmJobsCommand(slurm: SlurmLocation): ReadCommand {
  return jobsCommand(slurm, 'slurm-jobs', 'all');
}

/** The same without pending jobs, which make up most of a long queue. These state names work since Slurm 20.11. */
export function slurmBegunJobsCommand(slurm: SlurmLocation): ReadCommand {
  const begun = 'RUNNING,COMPLETING,CONFIGURING,SUSPENDED,STOPPED';
  const ended = 'COMPLETED,FAILED,CANCELLED,TIMEOUT,NODE_FAIL,PREEMPTED,BOOT_FAIL,DEADLINE,OUT_OF_MEMORY';
  return jobsCommand(slurm, 'slurm-begun-jobs', `${begun},${ended}`);
}

function jobsCommand(slurm: SlurmLocation, commandName: string, states: string): ReadCommand {
  const {state, name} = slurmJobsWidths;
  const format = `%i|%.${state}T|%u|%.${name}j`;
  const argv = [slurmProgram(slurm, 'squeue'), '-h', '-a', '-t', states, '-o', format] as const;
  return defineCommand(commandName, argv, {timeoutMs: 10_000});
}

/** Nodes with the same GPUs and the same usage share one line. */
export function slurmGpusCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand(
    'slurm-gpus',
    [slurmProgram(slurm, 'sinfo'), '-h', '-a', '-e', '-O', 'Nodes:|,Gres:|,GresUsed:|'],
    {
      timeoutMs: 3500,
    },
  );
}

/** Lists jobs in scheduling order. Job names are omitted, because users control them. */
export function slurmQueueCommand(slurm: SlurmLocation): ReadCommand {
  const columns = 'JobArrayID:|,UserName:|,State:|,StartTime:|,tres-alloc:|,Reason:|';
  return defineCommand('slurm-queue', [slurmProgram(slurm, 'squeue'), '-h', '-a', '--sort=-p,i', '-O', columns], {
    timeoutMs: 3500,
  });
}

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
    slurmNodesCommand(slurm),
    slurmDrainsCommand(slurm),
    slurmReservationsCommand(slurm),
    slurmJobOwnersCommand(slurm),
    slurmPartitionsCommand(slurm),
    slurmLoadCommand(slurm),
    slurmGpusCommand(slurm),
    slurmQueueCommand(slurm),
    slurmAccountingCommand(slurm),
    slurmOpenRecordsCommand(config),
    slurmJobIdsCommand(slurm),
    slurmJobsCommand(slurm),
    slurmBegunJobsCommand(slurm),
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
