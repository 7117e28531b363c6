// The plan of `backup`: each Synced controller backs up its databases and settings to its own disk.

import {controllersOf} from '../../config/order.ts';
import type {PlanResult, Stage} from '../../core/plan.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {type ActionContext, unasked} from '../action.ts';
import {backupFinding, takeBackupStep, upToDate} from './backup-steps.ts';
import {backupScriptSteps} from './deploy-backup.ts';

export {backupName, backupProgram, backupProof} from './backup-files.ts'; // FORWARD
export {copyTimeoutMs, upToDate} from './backup-steps.ts'; // FORWARD
export type {RestoreInput} from './restore.ts'; // FORWARD
export {planRestore, restoreNeeds} from './restore.ts'; // FORWARD

export const backupNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb'];

const scriptStage: Stage = {id: 'backup-program', title: t('install the backup script'), mode: 'parallel'};
const backupStage: Stage = {id: 'backup-take', title: t('back up databases and settings'), mode: 'rolling'};

/**
 * Each controller makes its own complete backup, so losing one controller loses no backup. The plan is refused if no
 * database is Synced.
 */
export function planBackup({snapshot, config}: ActionContext<object>): PlanResult {
  const hosts = upToDate(snapshot, config);
  const skippedHosts = controllersOf(config, 'mariadb').flatMap(({hostname}) =>
    hosts.includes(hostname) ? [] : [hostname],
  );
  if (hosts.length === 0) {
    const unread = unasked(snapshot, 'mariadb');
    return {kind: 'refusal', findings: unread.length > 0 ? unread : [backupFinding('BackupNowhere', 'critical', {})]};
  }
  return {
    kind: 'plan',
    plan: {
      action: 'backup',
      title: t('back up the databases to {path}', {path: config.backup.path}),
      danger: 'safe',
      target: config.cluster.name,
      stages: [scriptStage, backupStage],
      steps: [
        ...hosts.flatMap((on) => backupScriptSteps(scriptStage.id, on, config)),
        ...hosts.map((on) => takeBackupStep(backupStage.id, on, t('back up databases and settings'))),
      ],
      mayLose: t('Nothing. Each controller keeps its newest {keep} backups.', {keep: config.backup.keep}),
      notes:
        skippedHosts.length === 0 ? [] : [backupFinding('BackupLeftOut', 'warning', {hosts: skippedHosts.join(', ')})],
      decidedBy: {hosts: hosts.join(' ')},
    },
  };
}
