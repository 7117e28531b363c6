// Finds jobs that wait for a reason that will never pass, and tells that from a full cluster and from a wrong request.

import type {Job} from './queue.ts';
import {distinctUsers, largestGroups, type Trouble} from './trouble.ts';

const minWaitSeconds = 60;

/** Slurm has held the job after a failure of the cluster, or has lost what it accepted the job for. */
const heldBySlurm = /requeued held|JobHoldMaxRequeue|SystemFailure|Invalid(Account|QOS)|(Account|QOS)NotAllowed/i;
/** These pass when other jobs finish. */
const sharedLimit = /Grp|PerUser|PerAccount|MaxJobs/;
/** The request itself exceeds a limit. */
const wrongRequest = /PerJob|PerNode|^QOSMin|MaxMemPerLimit|BadConstraints|Partition(Config|NodeLimit|TimeLimit)/;
/** A job with one core cannot ask for less of these. */
const limitOfAnyJob = /^(?!.*(Mem|GRES|License|BB|Energy|Unknown|Billing|Minutes|Wall))/;
const cpusOfOneCore = 2;

/** `idlePartitions` have an idle node. A reason that none of the patterns knows is taken to pass. */
export function stuckJobs(jobs: readonly Job[], idlePartitions: ReadonlySet<string>, now: number): readonly Trouble[] {
  const active = jobs.filter(({state}) => /^(RUNNING|CONFIGURING|COMPLETING|SUSPENDED)/.test(state));
  const holders = new Set(
    active.flatMap(({user, account, qos}) => [`user ${user}`, `account ${account}`, `qos ${qos}`]),
  );
  const awaitsOtherJobs = ({reason, user, account, qos}: Job): boolean => {
    if (/PerUser|AssocMaxJobs/.test(reason)) return holders.has(`user ${user}`);
    if (reason.includes('PerAccount')) return holders.has(`account ${account}`);
    // The limit of an association may be that of any parent account.
    return reason.startsWith('QOS') ? holders.has(`qos ${qos}`) : active.length > 0;
  };
  const isAtLimit = (job: Job): boolean => sharedLimit.test(job.reason) && !awaitsOtherJobs(job);
  const waiting = jobs.filter(
    (job) =>
      job.state === 'PENDING' &&
      now - job.submittedAt >= minWaitSeconds &&
      job.partition.split(',').some((partition) => idlePartitions.has(partition)) &&
      (heldBySlurm.test(job.reason) || wrongRequest.test(job.reason) || isAtLimit(job)),
  );
  const isNoMistake = (job: Job): boolean =>
    heldBySlurm.test(job.reason) || (isAtLimit(job) && job.cpus <= cpusOfOneCore && limitOfAnyJob.test(job.reason));
  const stuck = largestGroups(waiting, ({reason, partition}) => `${reason} ${partition}`).find(
    (same) => distinctUsers(same).length > 1 || same.some(isNoMistake),
  );
  const [first] = stuck ?? [];
  if (stuck === undefined || first === undefined) return [];
  const detail = `${stuck.length} x ${first.reason}, Partition=${first.partition} JobId=${first.id}`;
  return [{check: 'waiting', kind: 'reason', users: distinctUsers(stuck), detail}];
}
