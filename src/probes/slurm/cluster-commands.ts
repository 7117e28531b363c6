// The read commands for summaries of the whole Slurm cluster. No command runs once per node.

import type {ReadCommand} from '../../base/core/read-command.ts';
import {hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {defineCommand} from '../read-kit.ts';
import {type SlurmLocation, slurmProgram} from './commands.ts';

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

/** Without a lease, pending jobs count too, because nothing else notices their loss. */
export function openRecordStates(config: ClusterConfig): string {
  return hasSlurmLease(config) ? 'RUNNING' : 'RUNNING,PENDING';
}

/**
 * Lists the jobs that are running according to the accounting. `sacctmgr show runawayjobs` cannot serve as a probe,
 * because it changes the database before it asks whether to commit. Both commands run as root, so that PrivateData
 * hides no job from either.
 */
export function slurmOpenRecordsCommand(config: ClusterConfig): ReadCommand {
  const options = ['-n', '-P', '-a', '-X', '-D', '-s', openRecordStates(config), '-o', 'JobIDRaw,Submit'];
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

export function slurmClusterCommands(config: ClusterConfig): readonly ReadCommand[] {
  const {slurm} = config;
  return [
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
