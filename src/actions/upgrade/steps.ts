// Steps that package upgrades and release upgrades share.

import type {PackageOperation} from '../../base/core/operation.ts';
import type {Plan} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {planClusterBackup} from '../archive/backup.ts';
import {runAlways, shellProgram, verifyCommand} from '../command-operations.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {runOnce} from '../progress-markers.ts';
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

/** A new release moves functions into packages that it only recommends, such as systemd-cryptsetup in Debian 13. */
export function releaseUpgradeStep(on: HostName): UpgradeStep {
  return upgradeStep(on, {kind: 'package', names: [], upgrade: true, recommends: true});
}

/** The host is not rebooted, so the driver of its GPUs must not change. */
export function liveUpgradeSteps(on: HostName): readonly UpgradeStep[] {
  const gpuDriver = (verb: string) => runAlways(shellProgram('upgrade/gpu-driver', verb));
  return [
    {on, title: t('hold an NVIDIA driver that is in use'), ...gpuDriver('hold'), timeoutMs: timeouts.unit},
    upgradeStep(on, {kind: 'package', names: [], upgrade: true}),
    {on, title: t('release the held packages'), ...gpuDriver('release')},
  ];
}

function upgradeStep(on: HostName, operation: PackageOperation): UpgradeStep {
  return {on, title: t('upgrade the packages'), operation, timeoutMs: backupTimeoutMs};
}

export function backUpCluster(context: ActionContext<object>): PlanFragment {
  const backup = planClusterBackup({...context, input: {}});
  return backup.kind === 'plan' ? backup.plan : noStages;
}

export function recordProgress(marker: string, hosts: readonly HostName[]): PlanFragment {
  const title = t('record the progress');
  return stageFragment(
    `upgrade-${marker}`,
    title,
    hosts.map((on) => ({on, title, operation: runOnce(marker)})),
  );
}

/** What all runs of a package upgrade share, so that one confirmation covers them. */
export function planFields({cluster}: ClusterConfig): Pick<Plan, 'action' | 'danger' | 'target'> {
  return {action: 'upgrade', danger: 'disruptive', target: cluster.name};
}
