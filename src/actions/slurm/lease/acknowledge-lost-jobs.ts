// The plan of `acknowledge-lost-jobs`: records that an operator has seen which jobs were lost, which clears their
// findings.

import {slurmView} from '../../../cluster/slurm.ts';
import {timeText} from '../../../core/facts/slurm-lease.ts';
import type {PlanResult} from '../../../core/plan.ts';
import {t} from '../../../text/phrases.ts';
import type {ActionContext} from '../../action.ts';
import {runAlways} from '../../command-operations.ts';
import {criticalFinding} from '../../common-findings.ts';
import {stageFragment} from '../../plan-fragment.ts';
import {leaseCommand} from './command.ts';

export function planAcknowledgeLostJobs({snapshot, config}: ActionContext<unknown>): PlanResult {
  const {lease} = slurmView({snapshot, config});
  if (lease === null) return {kind: 'refusal', findings: [criticalFinding('SlurmWithoutLease', {})]};
  const on = lease.stores.find(({quorumError}) => quorumError === null)?.host;
  if (on === undefined) return {kind: 'refusal', findings: [criticalFinding('SlurmLeaseNoQuorum', lease.votes)]};
  if (lease.lostJobs.length === 0) return {kind: 'refusal', findings: [criticalFinding('SlurmNoLostJobs', {})]};
  const until = Math.max(...lease.lostJobs.map(({at}) => at));
  const title = t('acknowledge {count} lost jobs', {count: lease.lostJobs.reduce((sum, {count}) => sum + count, 0)});
  const rows = lease.lostJobs.flatMap(({at, host, directory, count, jobs}) => [
    ...jobs.map(({id, user, name}) => [
      `${id}`,
      user ?? '?',
      name ?? '?',
      timeText(at),
      `${host}:${directory}/${id}/script`,
    ]),
    ...(count > jobs.length ? [[`+${count - jobs.length}`, '', '', timeText(at), `${host}:${directory}`]] : []),
  ]);
  return {
    kind: 'plan',
    plan: {
      action: 'acknowledge-lost-jobs',
      title,
      danger: 'safe',
      target: config.cluster.name,
      ...stageFragment('slurm-acknowledge', title, [
        {on, title, ...runAlways(leaseCommand('acknowledge-lost-jobs', `${until}`))},
      ]),
      mayLose: t('Nothing. The scripts of the lost jobs are kept.'),
      notes: [],
      evidence: {head: [t('job ID'), t('owner'), t('job name'), t('reported at'), t('job script')], rows},
      decidedBy: {until},
    },
  };
}
