// Whether the lease holder's slurmctld may serve now, has to pause, or has to give way to another controller.

import type {SupervisorProblem} from '../../../base/core/facts/slurm-lease.ts';
import {maxDiskFaultSeconds} from '../../../base/core/slurm-lease.ts';
import type {DiskFault} from '../disk-watch.ts';

export type Conditions = {
  readonly hasLeaseExpired: boolean;
  /** Zero or less: the lease could not be renewed in time, and another host may hold it. */
  readonly leaseRemainingMs: number;
  readonly renewalError: string | null;
  readonly diskFault: DiskFault | null;
  readonly saveDelayMs: number;
  /** The time since a save last stored or replicated a further pack. */
  readonly sinceSaveProgressMs: number;
  readonly saveError: string | null;
  /** Replies and launches wait for the saves. */
  readonly holdsMessages: boolean;
  /** Slurm's MessageTimeout: a client or node waits so long for a held message. */
  readonly messageTimeoutMs: number;
  /** The time since slurmctld was asked for a save that it has not made. */
  readonly overdueSaveMs: number;
  readonly unresponsiveMs: number;
  readonly maxUnresponsiveMs: number;
};

export type ServeDecision =
  | {readonly kind: 'serve'; readonly problem: SupervisorProblem | null}
  | {readonly kind: 'pause' | 'resign'; readonly problem: SupervisorProblem};

/** While saves are later than this, slurmctld accepts nothing that could be lost. */
const maxSaveDelayMs = 5000;

/** Half of the 20 s after which Slurm takes a job that it started for missing, whatever its MessageTimeout. */
const maxHeldStallMs = 10_000;

/** A pause costs less than a failover, and an election in etcd or a busy disk is over long before this. */
const maxPauseMs = 30_000;

/** Slurm 26.05.0 delays some saves by 37 s, so only a much longer delay is a reason to fail over. */
const [lateJobSaveMs, maxJobSaveMs] = [20_000, 90_000];

export function decideServing(now: Conditions): ServeDecision {
  if (now.hasLeaseExpired) return {kind: 'resign', problem: {kind: 'quorum', detail: 'the lease has expired'}};
  if (now.diskFault !== null && now.diskFault.ms > maxDiskFaultSeconds * 1000)
    return {kind: 'resign', problem: {kind: 'save', detail: now.diskFault.detail}};
  if (now.leaseRemainingMs <= 0) {
    const detail = `the lease cannot be renewed: ${now.renewalError ?? 'etcd does not respond'}`;
    return {kind: -now.leaseRemainingMs > maxPauseMs ? 'resign' : 'pause', problem: {kind: 'quorum', detail}};
  }
  // Held messages lose nothing, so a slow save only slows the clients down. With a stuck one, launches would time out.
  const [lateMs, limitMs] = now.holdsMessages
    ? [Math.min(now.saveDelayMs, now.sinceSaveProgressMs), Math.min(now.messageTimeoutMs / 2, maxHeldStallMs)]
    : [now.saveDelayMs, maxSaveDelayMs];
  if (lateMs > limitMs) {
    const detail = now.saveError ?? `a save has taken more than ${limitMs / 1000} s`;
    // A successor would need as long for a large save, so only one that is stuck ends the term.
    const isProgressing = now.sinceSaveProgressMs <= maxPauseMs;
    return {kind: now.saveDelayMs > maxPauseMs && !isProgressing ? 'resign' : 'pause', problem: {kind: 'save', detail}};
  }
  if (now.unresponsiveMs > now.maxUnresponsiveMs) {
    const detail = `slurmctld did not respond for ${now.maxUnresponsiveMs / 1000} s`;
    return {kind: 'resign', problem: {kind: 'host', detail}};
  }
  if (now.overdueSaveMs <= lateJobSaveMs) return {kind: 'serve', problem: null};
  const problem = {kind: 'save', detail: 'slurmctld does not write job_state'} as const;
  return {kind: now.overdueSaveMs > maxJobSaveMs ? 'resign' : 'serve', problem};
}
