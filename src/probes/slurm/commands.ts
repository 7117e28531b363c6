// What may be asked about Slurm: each controller's own view, and summaries of the cluster, never one question a node.

import {slurmClusterName} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {pingConfPath} from '../../core/slurm-conf.ts';
import {leasePaths} from '../../core/slurm-lease.ts';
import {includedPath, slurmFolder} from '../../core/written-files.ts';
import {grepTargets} from '../option-files.ts';
import {defineCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';
import {slurmInclude} from './conf.ts';

type SlurmLocation = Pick<ClusterConfig['slurm'], 'prefix'>;

export const slurmUnits = ['slurmctld.service', 'slurmdbd.service', 'munge.service'] as const;

/** A program of Slurm: the distribution's, or the one under `slurm.prefix`. */
export function slurmProgram(slurm: SlurmLocation, name: string): string {
  return slurm.prefix === undefined ? name : `${slurm.prefix}/bin/${name}`;
}

/** slurm.conf: where the distribution's packages have it, or under `slurm.prefix`. */
export function slurmConfPath(slurm: SlurmLocation): string {
  return `${slurmFolder(slurm.prefix)}/slurm.conf`;
}

export const mungeKeyPath = '/etc/munge/munge.key';

export const slurmUnitsCommand: ReadCommand = unitShowCommand('slurm-units', slurmUnits);

/**
 * What slurmctld's unit waits for, from its files. ExecStart is asked for too: without it nothing was read, which is not the same
 * as waiting for nothing.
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
  {answers: [0, 1, 2]},
);

/** All but comments, passwords and the lines of nodes, of which there may be thousands. Exit 1, 2: nothing, no file. */
export function slurmConfCommand(
  slurm: SlurmLocation,
  targets: readonly string[] = [slurmConfPath(slurm)],
): ReadCommand {
  const unwanted = '^[[:space:]]*(#|$|(NodeName|PartitionName|NodeSet|DownNodes)[[:space:]]*=)|Pass[[:space:]]*=';
  return defineCommand('slurm-conf', ['grep', '-RHaviE', unwanted, ...targets], {answers: [0, 1, 2]});
}

export function slurmConfDigestCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand('slurm-conf-digest', ['sha256sum', slurmConfPath(slurm)], {answers: [0, 1]});
}

/** Only ever the digest: the key itself never leaves the machine. */
export const mungeKeyDigestCommand: ReadCommand = defineCommand('munge-key-digest', ['sha256sum', mungeKeyPath], {
  privileged: true,
  answers: [0, 1],
});

/**
 * Exit code 1: no controller answers; the list is printed all the same (docs/services.md#slurm-control). It asks one after another and
 * waits ten seconds for a controller that accepts but cannot answer (munge stopped there), so it is ended before that (124),
 * and writes line by line, so that what it has learned by then is not lost.
 */
export function slurmPingCommand(slurm: SlurmLocation): ReadCommand {
  const argv = ['timeout', '3', 'stdbuf', '-oL', slurmProgram(slurm, 'scontrol'), 'ping'] as const;
  return defineCommand('slurm-ping', argv, {answers: [0, 1, slurmPingCutOff], timeoutMs: 4000});
}

/** One controller alone. Where phase 4 wrote no such file, it says nothing. */
export function slurmOwnPingCommand(slurm: SlurmLocation, address: string): ReadCommand {
  const argv = [
    'timeout',
    '2.5',
    'env',
    `SLURM_CONF=${pingConfPath(address)}`,
    slurmProgram(slurm, 'scontrol'),
    'ping',
  ] as const;
  return defineCommand(`slurm-ping-${address}`, argv, {answers: [0, 1, slurmPingCutOff], timeoutMs: 2700});
}

/** Only asked of a slurmctld that has failed: its last words. */
export const slurmctldLogCommand: ReadCommand = defineCommand(
  'slurmctld-log',
  ['journalctl', '-q', '-b', '-u', 'slurmctld.service', '-o', 'cat', '-n', '30'],
  {privileged: true},
);

/** Debian's packages up to 19.05. */
export const olderSlurmConfPath = '/etc/slurm-llnl/slurm.conf';

/** Of `auth/slurm`, which needs no munge: slurm.jwks where there is one, else slurm.key. */
export function slurmKeyDigestCommand(slurm: SlurmLocation): ReadCommand {
  const files = ['jwks', 'key'].map((ending) => slurmConfPath(slurm).replace(/conf$/, ending));
  return defineCommand('slurm-key-digest', ['sha256sum', ...files], {privileged: true, answers: [0, 1]});
}

/** Exit code of timeout(1). */
export const slurmPingCutOff = 124;

export function slurmVersionCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand('slurm-version', [slurmProgram(slurm, 'scontrol'), '--version']);
}

/** Which file system holds a path is read off the mount table: asking the path itself could hang with the mount. */
export const slurmMountsCommand: ReadCommand = defineCommand('slurm-mounts', ['cat', '/proc/self/mounts']);

/**
 * 16 bytes, big-endian: time and index (Slurm's heartbeat.c). Alone in its look, because the mount below it may hang: after a
 * power failure for network.ping-timeout (3 s by default) even where all is well again afterwards.
 */
export function slurmHeartbeatCommand(stateSaveLocation: string): ReadCommand {
  const argv = ['od', '-An', '-v', '-tx1', '-N16', `${stateSaveLocation}/heartbeat`] as const;
  return defineCommand('slurm-heartbeat', argv, {privileged: true, answers: [0, 1], timeoutMs: 3500});
}

/** slurmctld writes this file once and never replaces it, so unlike the heartbeat it is never missing for a moment. */
export function slurmStateMarkCommand(stateSaveLocation: string): ReadCommand {
  return defineCommand('slurm-state-mark', ['ls', `${stateSaveLocation}/clustername`], {
    answers: [0, 2],
    timeoutMs: 2000,
  });
}

/** Exit code 2: a service has published no status. Anybody may read the files. */
export const slurmLeaseCommand: ReadCommand = defineCommand(
  'slurm-lease',
  ['grep', '-Hs', '', '/proc/uptime', leasePaths.supervisorStatus, leasePaths.storeStatus],
  {answers: [0, 2]},
);

export const slurmClockCommand: ReadCommand = defineCommand('slurm-clock', ['date', '+%s.%N']);

/** Nodes grouped by state and reason: as many lines as there are groups, whatever the number of nodes. */
export function slurmNodesCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'sinfo'), '-h', '-a', '-o', '%T|%D|%N|%E'] as const;
  return defineCommand('slurm-nodes', argv, {timeoutMs: 3500});
}

export function slurmPartitionsCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'scontrol'), '-a', '-o', 'show', 'partition'] as const;
  return defineCommand('slurm-partitions', argv, {timeoutMs: 3500});
}

/** Job counts (slurmctld counts them anew every half minute) and queues; squeue would ship every job to count them. */
export function slurmLoadCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand('slurm-load', [slurmProgram(slurm, 'sdiag')], {timeoutMs: 3500});
}

/** Exit code 1: slurmdbd does not answer. */
export function slurmAccountingCommand(slurm: SlurmLocation): ReadCommand {
  const argv = [slurmProgram(slurm, 'sacctmgr'), '-n', '-P', 'show', 'cluster', 'format=Cluster,ControlHost'] as const;
  return defineCommand('slurm-accounting', argv, {answers: [0, 1], timeoutMs: 3500});
}

/**
 * A name may hold newlines, and these words are fixed, so no mark can tell its lines from those of jobs: lengths do. squeue fills a state up
 * to its width and cuts a name off after so many bytes (print.c, _print_str); what stands before a name (`1|`, the state, `|u|`) is longer
 * than any line within one.
 */
export const slurmJobsWidths = {state: 14, name: 19} as const;

/**
 * Every job that slurmctld still knows, the ended ones too (it forgets them after MinJobAge, 300 s): number, state and account, so
 * that the answer fits for some twenty thousand jobs; beyond that it is cut, and `slurm-begun-jobs` is asked instead. Asked by one controller
 * at a time, for job events; nothing is judged by it.
 */
export function slurmJobsCommand(slurm: SlurmLocation): ReadCommand {
  return jobsCommand(slurm, 'slurm-jobs', 'all');
}

/** The same without the jobs that wait: of a long queue nearly all do. squeue takes these names in every version since 20.11. */
export function slurmBegunJobsCommand(slurm: SlurmLocation): ReadCommand {
  const begun = 'RUNNING,COMPLETING,CONFIGURING,SUSPENDED,STOPPED';
  const ended = 'COMPLETED,FAILED,CANCELLED,TIMEOUT,NODE_FAIL,PREEMPTED,BOOT_FAIL,DEADLINE,OUT_OF_MEMORY';
  return jobsCommand(slurm, 'slurm-begun-jobs', `${begun},${ended}`);
}

function jobsCommand(slurm: SlurmLocation, inspection: string, states: string): ReadCommand {
  const {state, name} = slurmJobsWidths;
  const format = `%i|%.${state}T|%u|%.${name}j`;
  const argv = [slurmProgram(slurm, 'squeue'), '-h', '-a', '-t', states, '-o', format] as const;
  return defineCommand(inspection, argv, {timeoutMs: 10_000});
}

/** Nodes that have and use the same are one line. */
export function slurmGpusCommand(slurm: SlurmLocation): ReadCommand {
  return defineCommand(
    'slurm-gpus',
    [slurmProgram(slurm, 'sinfo'), '-h', '-a', '-e', '-O', 'Nodes:|,Gres:|,GresUsed:|'],
    {
      timeoutMs: 3500,
    },
  );
}

/** In the order of the scheduler; without names, which users choose. */
export function slurmQueueCommand(slurm: SlurmLocation): ReadCommand {
  const columns = 'JobArrayID:|,UserName:|,State:|,StartTime:|,tres-alloc:|,Reason:|';
  return defineCommand('slurm-queue', [slurmProgram(slurm, 'squeue'), '-h', '-a', '--sort=-p,i', '-O', columns], {
    timeoutMs: 3500,
  });
}

/** Slurm's state lies where the phases put it; a foreign StateSaveLocation needs a line of its own in sudoers. */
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
    mungeKeyDigestCommand,
    slurmPingCommand(slurm),
    ...config.nodes.controllers.map(({ip_address}) => slurmOwnPingCommand(slurm, ip_address)),
    slurmctldLogCommand,
    slurmKeyDigestCommand(slurm),
    slurmVersionCommand(slurm),
    slurmMountsCommand,
    slurmHeartbeatCommand(`${config.storage.gluster.mount_point}/slurm/state`),
    slurmStateMarkCommand(`${config.storage.gluster.mount_point}/slurm/state`),
    slurmClockCommand,
    slurmLeaseCommand,
    slurmctldFilesCommand,
    slurmNodesCommand(slurm),
    slurmPartitionsCommand(slurm),
    slurmLoadCommand(slurm),
    slurmGpusCommand(slurm),
    slurmQueueCommand(slurm),
    slurmAccountingCommand(slurm),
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
