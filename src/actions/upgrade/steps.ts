// Steps that package upgrades and release upgrades share.

import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {planClusterBackup} from '../archive/backup.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {noStages, type PlanFragment} from '../plan-fragment.ts';
import type {StepSpec} from '../step.ts';
import {timeouts} from '../timeouts.ts';

type UpgradeStep = Omit<StepSpec, 'stage'>;

/**
 * Fails without changing anything if the sources offer a Slurm version that is not in `slurm`. An empty list accepts
 * any version.
 */
export function downloadStep(on: HostName, from: string, to: string, slurm: readonly string[]): UpgradeStep {
  return {
    on,
    title: t('download the packages'),
    operation: verifyCommand(shellProgram('upgrade/sources', 'fetch', from, to, ...slurm)),
    timeoutMs: timeouts.packages,
  };
}

export function upgradeStep(on: HostName): UpgradeStep {
  return {
    on,
    title: t('upgrade the packages'),
    operation: {kind: 'package', names: [], upgrade: true},
    timeoutMs: backupTimeoutMs,
  };
}

export function backUpCluster(context: ActionContext<object>): PlanFragment {
  const backup = planClusterBackup({...context, input: {}});
  return backup.kind === 'plan' ? backup.plan : noStages;
}
