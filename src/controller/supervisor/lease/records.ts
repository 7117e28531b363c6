// What the cluster keeps in etcd: the lease holder, the host that should follow it, the last saved generation, and lost
// jobs.

import type {LostJobsReport} from '../../../base/core/facts/slurm-lease.ts';
import {type Generation, parseGeneration} from '../state/generation.ts';
import type {Entry, Etcd, Put} from './etcd.ts';

export const controlPrefix = '/hpcha/slurm/control/';
export const leasePrefix = `${controlPrefix}lease/`;
export const holderKey = `${leasePrefix}holder`;
export const headKey = `${controlPrefix}head`;
const successorKey = `${leasePrefix}successor`;
const lostJobsPrefix = '/hpcha/slurm/lost-jobs/';

/** `termId` is random, so no two holders are ever equal, not even on the same host. */
export type Holder = {readonly host: string; readonly termId: string};

export type LeaseRecords = {readonly holder: Holder | null; readonly successor: string | null};

export type ControlRecords = LeaseRecords & {readonly head: Generation | null; readonly headRevision: string};

export function controlRecordsOf(entries: readonly Entry[]): ControlRecords {
  const [holder, successor, head] = [holderKey, successorKey, headKey].map((wanted) =>
    entries.find(({key}) => key === wanted),
  );
  return {
    holder: holder === undefined ? null : JSON.parse(holder.value),
    successor: successor?.value ?? null,
    head: head === undefined ? null : parseGeneration(head.value),
    headRevision: head?.revision ?? '0',
  };
}

export async function readLeaseRecords(etcd: Etcd): Promise<LeaseRecords> {
  return controlRecordsOf(await etcd.list(leasePrefix));
}

export async function readControlRecords(etcd: Etcd): Promise<ControlRecords> {
  return controlRecordsOf(await etcd.list(controlPrefix));
}

/**
 * Asks the holder to hand over, and keeps everyone but `successor` from taking the lease. The request expires, so that
 * a successor which fails cannot block the others. Returns a function that withdraws it earlier.
 */
export async function nameSuccessor(etcd: Etcd, successor: string, seconds: number): Promise<() => Promise<void>> {
  const leaseId = await etcd.grantLease(seconds);
  await etcd.transact([], [{key: successorKey, value: successor, leaseId}], leasePrefix);
  // Deleting the key would not stop a copy of the request that reaches another member late.
  return () => etcd.revokeLease(leaseId);
}

/** One report for each ended term, cause and reporting host. Writing it again replaces it. */
export function lostJobsPut(termId: string, report: LostJobsReport): Put {
  return {key: `${lostJobsPrefix}${termId}/${report.cause}/${report.host}`, value: JSON.stringify(report)};
}

export async function writeLostJobs(etcd: Etcd, termId: string, report: LostJobsReport): Promise<void> {
  await etcd.transact([], [lostJobsPut(termId, report)], leasePrefix);
}

/**
 * The reports that no operator has acknowledged: those of restores before those of failovers, and then newest first.
 */
export async function readLostJobs(etcd: Etcd): Promise<readonly {key: string; report: LostJobsReport}[]> {
  return (await etcd.list(lostJobsPrefix))
    .map(({key, value}): {key: string; report: LostJobsReport} => ({key, report: JSON.parse(value)}))
    .toSorted((a, b) => b.report.cause.localeCompare(a.report.cause) || b.report.at - a.report.at);
}
