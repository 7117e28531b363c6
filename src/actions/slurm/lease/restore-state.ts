// The plan of `restore-slurm-state`: continues from an older generation if the last saved one is damaged, or if etcd
// has lost its record.

import {timeText} from '../../../base/core/facts/slurm-lease.ts';
import type {Finding} from '../../../base/core/finding.ts';
import type {PlanResult} from '../../../base/core/plan.ts';
import {t} from '../../../base/text/phrases.ts';
import {slurmView} from '../../../engine/cluster/slurm.ts';
import {generationsOnDisks} from '../../../engine/cluster/slurm-lease.ts';
import type {ActionContext} from '../../action.ts';
import {runAlways} from '../../command-operations.ts';
import {criticalFinding} from '../../common-findings.ts';
import {stageFragment} from '../../plan-fragment.ts';
import {check} from '../../step.ts';
import {slurmPaths} from '../paths.ts';
import {leaseCommand, stateCopyTimeoutMs} from './command.ts';

/** Without a name, the newest intact generation other than the current, failing one is restored. */
export type RestoreStateInput = {readonly generation?: string};

export function planRestoreState({snapshot, config, input}: ActionContext<RestoreStateInput>): PlanResult {
  const {lease, inControl} = slurmView({snapshot, config});
  if (lease === null) return {kind: 'refusal', findings: [criticalFinding('SlurmWithoutLease', {})]};
  const {head} = lease;
  // The empty state of a new cluster was never saved by a slurmctld, so it cannot be restored.
  const generations = generationsOnDisks(lease).filter(({savedAt}) => savedAt > 0);
  const evidence = {
    head: [t('generation'), t('saved at'), t('next job ID'), t('stored on')],
    rows: generations.map(({name, savedAt, nextJobId, hosts, isIncomplete}) => [
      name,
      timeText(savedAt),
      `${nextJobId}`,
      isIncomplete ? t('damaged on every controller') : hosts.join(', '),
    ]),
  };
  const chosen = generations.find(({name, savedAt, isIncomplete}) =>
    input.generation === undefined ? savedAt !== head?.savedAt && !isIncomplete : name === input.generation,
  );
  const on = chosen?.hosts[0];
  const isGenerationNamed = input.generation !== undefined;
  const blockers: readonly Finding[] = [
    ...(lease.hasQuorum ? [] : [criticalFinding('SlurmLeaseNoQuorum', lease.votes)]),
    ...(inControl !== null && !isGenerationNamed ? [criticalFinding('SlurmStateInUse', {}, inControl.host)] : []),
    ...(chosen === undefined ? [criticalFinding('SlurmNoSuchGeneration', {name: input.generation ?? '-'})] : []),
  ];
  if (chosen === undefined || on === undefined || blockers.length > 0)
    return {kind: 'refusal', findings: blockers, evidence};
  const time = timeText(chosen.savedAt);
  const title = t("restore Slurm's state as of {time} (generation {name})", {time, name: chosen.name});
  return {
    kind: 'plan',
    plan: {
      action: 'restore-slurm-state',
      title,
      danger: 'destructive',
      target: config.cluster.name,
      ...stageFragment('slurm-restore-state', title, [
        {
          on,
          title,
          ...runAlways(leaseCommand('restore', chosen.name)),
          after: [check('slurm-in-control', {bin: slurmPaths(config).bin})],
          timeoutMs: stateCopyTimeoutMs,
        },
      ]),
      mayLose: t(
        'Jobs submitted after {time} (ID {id} and higher) leave the queue, and are killed if they are running. Jobs that started after that time may run again. The replaced state is kept.',
        {time, id: chosen.nextJobId},
      ),
      notes: [],
      evidence,
      decidedBy: {generation: chosen.name},
    },
  };
}
