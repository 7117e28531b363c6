// The plan of `backup`: each Synced controller backs up its databases and settings to its own disk.

import {controllersWith} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Plan, PlanResult, Stage} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId, Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {unreadControllerFindings} from '../common-findings.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {backupFinding, syncedControllers, takeBackupStep} from './backup-steps.ts';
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
export function dumpPlan(snapshot: Snapshot, config: ClusterConfig): Plan {
  const hosts = syncedControllers(snapshot, config);
  const skippedHosts = controllersWith(config, 'mariadb').flatMap(({hostname}) =>
    hosts.includes(hostname) ? [] : [hostname],
  );
  return {
    action: 'backup',
    title: t('back up the databases to {path}', {path: config.backup.path}),
    danger: 'safe',
    target: config.cluster.name,
    stages: [scriptStage, backupStage],
    steps: [
      ...installBackupScript(hosts, config).steps,
      ...hosts.map((on) => takeBackupStep(backupStage.id, on, t('back up databases and settings'))),
    ],
    mayLose: t('Nothing. Each controller keeps its newest {keep} backups.', {keep: config.backup.keep}),
    notes:
      skippedHosts.length === 0 ? [] : [backupFinding('BackupLeftOut', 'warning', {hosts: skippedHosts.join(', ')})],
    decidedBy: {hosts: hosts.join(' ')},
  };
}
