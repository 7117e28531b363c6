// Steps that package upgrades and release upgrades share.

import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {planClusterBackup} from '../archive/backup.ts';
import {act, shellProgram} from '../command-operations.ts';
import {noStages, type Part} from '../compose.ts';
import {copyTimeoutMs} from '../mariadb/backup.ts';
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
    operation: act(shellProgram('upgrade/sources', 'fetch', from, to, ...slurm)),
    timeoutMs: timeouts.packages,
  };
}

export function upgradeStep(on: HostName): UpgradeStep {
  return {
    on,
    title: t('upgrade the packages'),
    operation: {kind: 'package', names: [], upgrade: true},
    timeoutMs: copyTimeoutMs,
  };
}

export function backUpCluster(context: ActionContext<object>): Part {
  const backup = planClusterBackup({...context, input: {}});
  return backup.kind === 'plan' ? backup.plan : noStages;
}
