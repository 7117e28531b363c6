// Clears the mark "waiting for an accounting index" from the jobs in Slurm's job_state file.
//
// Before Slurm 24.11, slurmctld sets a new job's db_index to NO_VAL64 while it asks slurmdbd for the real index, and it
// saves that value. The next slurmctld never repeats the request, and refuses to release or update such a job: "the DB
// index is being set". Slurm's own remedy after a failed request is to reset the field to 0, and so is ours.

import {protocolVersionOf} from './job-state.ts';

const waitingMark = Buffer.from('fffffffffffffffe', 'hex');

/** The layout below was read in the source of Slurm 20.11 (protocol 36) to 24.05 (41). */
const firstProtocol = 36;
const lastProtocol = 41;

/** Offsets from db_index. They assume an empty het_job_id_set, so a heterogeneous job is left as it is. */
const jobIdOffset = -48;
const hetJobIdSetOffset = 20;
const lastSchedEvalOffset = 48;

/** From 2001 to 2106. last_sched_eval is set when a job is submitted. */
const isUnixTime = (value: bigint): boolean => value >= 1_000_000_000n && value < 2n ** 32n;

export type ClearedMarks = {readonly content: Buffer; readonly jobs: readonly number[]};

/**
 * Other fields also hold NO_VAL64. A value counts as db_index only between the ID of a job in `batchJobs` and a time.
 * Users cannot forge that pattern, because it has zero bytes and Slurm's strings do not.
 */
export function withoutWaitingMarks(original: Buffer, batchJobs: ReadonlySet<number>): ClearedMarks {
  const protocol = protocolVersionOf(original) >> 8;
  if (protocol < firstProtocol || protocol > lastProtocol) return {content: original, jobs: []};
  const content = Buffer.from(original);
  const jobs: number[] = [];
  for (let at = content.indexOf(waitingMark, -jobIdOffset); at >= 0; at = content.indexOf(waitingMark, at + 1)) {
    if (at + lastSchedEvalOffset + 8 > content.length) break;
    const job = content.readUInt32BE(at + jobIdOffset);
    const isAccountingIndex =
      batchJobs.has(job) &&
      content.readUInt32BE(at + hetJobIdSetOffset) === 0 &&
      isUnixTime(content.readBigUInt64BE(at + lastSchedEvalOffset));
    if (!isAccountingIndex) continue;
    content.fill(0, at, at + waitingMark.length);
    jobs.push(job);
  }
  return {content, jobs};
}
