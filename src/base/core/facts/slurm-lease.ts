// What the supervisor and the state store of one controller publish about themselves
// (docs/development/formats.md#slurm-state).

import {formatDateTime} from '../quantity.ts';

export const supervisorRoles = ['standby', 'starting', 'active', 'paused', 'stopping'] as const;
export type SupervisorRole = (typeof supervisorRoles)[number];

/**
 * `quorum`: etcd does not respond with a majority. `host`: this host cannot run slurmctld. `state`: the last saved
 * state cannot be read. `start`: slurmctld did not start. `save`: the state cannot be saved or replicated.
 * `behind`: this host has not caught up with the configuration.
 */
export const supervisorProblems = ['quorum', 'host', 'state', 'start', 'save', 'behind'] as const;
export type SupervisorProblem = {readonly kind: (typeof supervisorProblems)[number]; readonly detail: string};

export type SupervisorStatus = {
  readonly role: SupervisorRole;
  readonly problem: SupervisorProblem | null;
  /** A test write has been unfinished for `maxDiskFaultSeconds`. */
  readonly isDiskHung?: true;
  /** Why the active slurmctld runs without the hook, so that it acknowledges jobs before they are saved. */
  readonly hookFault?: string;
};

export type GenerationSummary = {
  /** `TERM-SEQUENCE`. */
  readonly name: string;
  /** When slurmctld wrote its job_state, in seconds since 1970. */
  readonly savedAt: number;
  readonly nextJobId: number;
  /** One of its packs is missing or damaged on the host that lists it. */
  readonly isIncomplete?: true;
};

export type LostJob = {
  readonly id: number;
  /** From the job's environment; null where that does not name one. */
  readonly user: string | null;
  readonly name: string | null;
};

/** Jobs that Slurm acknowledged and no longer knows. */
export type LostJobsReport = {
  readonly cause: 'failover' | 'restore';
  /** Seconds since 1970. */
  readonly at: number;
  /** The host that keeps the scripts, and the directory there with one subdirectory for each job. */
  readonly host: string;
  readonly directory: string;
  readonly count: number;
  /** The first few jobs. `directory` has all of them. */
  readonly jobs: readonly LostJob[];
  /** For the portal: the number of each owner's jobs, and the IDs of the first few. */
  readonly owners?: readonly {readonly user: string; readonly count: number; readonly ids: readonly number[]}[];
};

export type StoreStatus = {
  /** The voters, this one included, whose state store responds and whose etcd member is part of a majority. */
  readonly votingHosts: readonly string[];
  /** Why no etcd member responded with a majority. While it is set, the values below are the last that were read. */
  readonly quorumError: string | null;
  readonly leaseHolder: string | null;
  /** The last saved generation; null where etcd names none. */
  readonly head: GenerationSummary | null;
  /** Why this host has no complete replica of the last saved generation. */
  readonly replicaError: string | null;
  /** The generations on this host's disk, newest first. */
  readonly generations: readonly GenerationSummary[];
  readonly lostJobs: readonly LostJobsReport[];
  /** The file system of the state or of etcd is running out of space, and cannot grow. */
  readonly usesReserve: boolean;
  /** The state or etcd has no file system of its own. */
  readonly sharesDisk?: boolean;
};

/** A status is null where its service has not published one in the last seconds. */
export type SlurmLeaseFacts = {
  readonly supervisor: (SupervisorStatus & {readonly ageSeconds: number}) | null;
  readonly store: StoreStatus | null;
};

/** `2026-12-26 07:30:00 UTC`, for the times above. */
export function timeText(seconds: number): string {
  return `${formatDateTime(seconds * 1000)} UTC`;
}
