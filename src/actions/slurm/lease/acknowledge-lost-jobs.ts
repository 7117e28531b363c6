// The plan of `acknowledge-lost-jobs`: records that an operator has seen which jobs were lost, which clears their
// findings, and closes the accounting records of runaway jobs.

import {type LostJobsReport, timeText} from '../../../base/core/facts/slurm-lease.ts';
import type {PlanResult} from '../../../base/core/plan.ts';
import {readingValue} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {slurmView} from '../../../engine/cluster/slurm.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import type {ActionContext} from '../../action.ts';
import {runAlways} from '../../command-operations.ts';
import {criticalFinding} from '../../common-findings.ts';
import {inSequence, type PlanFragment, stageFragment} from '../../plan-fragment.ts';
import {slurmPaths} from '../paths.ts';
import {leaseCommand} from './command.ts';

export function planAcknowledgeLostJobs({snapshot, config}: ActionContext<unknown>): PlanResult {
  const {lease} = slurmView({snapshot, config});
  const cluster = readingValue(snapshot.shared.slurmCluster);
  const {count: runaways = 0, ids: runawayIds = []} = cluster?.runaways ?? {};
  const reports = lease?.lostJobs ?? [];
  const on = lease?.stores.find(({quorumError}) => quorumError === null)?.host;
  if (lease !== null && on === undefined)
    return {kind: 'refusal', findings: [criticalFinding('SlurmLeaseNoQuorum', lease.votes)]};
  if (reports.length === 0 && runaways === 0) {
    const isUncompared = config.slurm.accounting && cluster?.runaways === undefined;
    return {
      kind: 'refusal',
      findings: [criticalFinding(isUncompared ? 'SlurmQueueNotCompared' : 'SlurmNoLostJobs', {})],
    };
  }
  const until = Math.max(0, ...reports.map(({at}) => at));
  const lost = reports.reduce((sum, {count}) => sum + count, 0);
  const title = lost > 0 ? t('acknowledge {count} lost jobs', {count: lost}) : t('close the records of runaway jobs');
  const rows = reports.flatMap(rowsOf);
  const otherIds = runawayIds.filter((id) => !rows.some(([listed]) => listed === id));
  const acknowledge = (host: HostName): PlanFragment =>
    stageFragment('slurm-acknowledge', title, [
      {on: host, title, ...runAlways(leaseCommand('acknowledge-lost-jobs', `${until}`))},
    ]);
  return {
    kind: 'plan',
    plan: {
      action: 'acknowledge-lost-jobs',
      title,
      danger: 'safe',
      target: config.cluster.name,
      ...inSequence(
        ...(on !== undefined && reports.length > 0 ? [acknowledge(on)] : []),
        ...(cluster !== undefined && runaways > 0 ? [closeRunaways(cluster.askedOf, config)] : []),
      ),
      mayLose:
        runaways === 0
          ? t('Nothing. The scripts of the lost jobs are kept.')
          : t(
              'Runaway jobs are recorded as completed, with no run time. Slurm recalculates the usage in sreport from the month of the oldest one, without jobs that were purged from the accounting.',
            ),
      notes: [],
      evidence: {
        head: [t('job ID'), t('owner'), t('job name'), t('reported at'), t('job script')],
        rows: [...rows, ...otherIds.map((id) => [id, '', '', '', ''])],
      },
      decidedBy: {until},
    },
  };
}

/** sacctmgr compares the accounting with the queue again, so it closes no job that slurmctld knows. */
function closeRunaways(on: HostName, config: ClusterConfig): PlanFragment {
  const title = t('close the records of runaway jobs');
  return stageFragment('slurm-runaways', title, [
    {on, title, ...runAlways([`${slurmPaths(config).bin}sacctmgr`, '--immediate', 'show', 'runawayjobs'])},
  ]);
}

function rowsOf({at, host, directory, count, jobs}: LostJobsReport): readonly (readonly string[])[] {
  return [
    ...jobs.map(({id, user, name}) => [
      `${id}`,
      user ?? '?',
      name ?? '?',
      timeText(at),
      `${host}:${directory}/${id}/script`,
    ]),
    ...(count > jobs.length ? [[`+${count - jobs.length}`, '', '', timeText(at), `${host}:${directory}`]] : []),
  ];
}
