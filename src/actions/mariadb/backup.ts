// The dumps of `backup`: each Synced controller backs up its databases and settings to its own disk.

import type {Finding} from '../../base/core/finding.ts';
import type {PlanResult, Stage} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ProbeId, Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {unreadControllerFindings} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {inSequence, type PlanFragment} from '../plan-fragment.ts';
import {backupFinding, takeBackupStep} from './backup-steps.ts';
import {backupScriptSteps} from './deploy-backup.ts';

export const backupNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb'];

const scriptStage: Stage = {id: 'backup-program', title: t('install the backup script'), mode: 'parallel'};
const backupStage: Stage = {id: 'backup-take', title: t('back up databases and settings'), mode: 'rolling'};

export function installBackupScript(hosts: readonly HostName[], config: ClusterConfig): PlanFragment {
  return {stages: [scriptStage], steps: hosts.flatMap((on) => backupScriptSteps(scriptStage.id, on, config))};
}

export function noSyncedDatabase(snapshot: Snapshot): PlanResult {
  const unread = unreadControllerFindings(snapshot, 'mariadb');
  return {kind: 'refusal', findings: unread.length > 0 ? unread : [backupFinding('BackupNowhere', 'critical', {})]};
}

/** Each controller makes its own complete backup, so losing one controller loses no backup. */
export function dumpStages(hosts: readonly HostName[], config: ClusterConfig): PlanFragment {
  const steps = hosts.map((on) => takeBackupStep(backupStage.id, on, backupStage.title));
  return inSequence(installBackupScript(hosts, config), {stages: [backupStage], steps});
}

export function leftOutNotes(hosts: readonly HostName[], config: ClusterConfig): readonly Finding[] {
  const skippedHosts = hostnames(controllersWith(config, 'mariadb')).filter((host) => !hosts.includes(host));
  return skippedHosts.length === 0 ? [] : [backupFinding('BackupLeftOut', 'warning', {hosts: skippedHosts.join(', ')})];
}
