// The plan of `backup`: each Synced controller backs up its databases and settings to its own disk.

import {controllersOf} from '../../config/order.ts';
import type {PlanResult, Stage} from '../../core/plan.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {type ActionContext, unasked} from '../action.ts';
import {about, takeStep, upToDate} from './backup-steps.ts';
import {backupProgramSteps} from './deploy-backup.ts';

export {backupName, backupProgram, backupProof} from './backup-files.ts'; // FORWARD
export {copyTimeoutMs, upToDate} from './backup-steps.ts'; // FORWARD
export type {RestoreInput} from './restore.ts'; // FORWARD
export {planRestore, restoreNeeds} from './restore.ts'; // FORWARD

export const backupNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb'];

const program: Stage = {id: 'backup-program', title: t('install the backup script'), mode: 'parallel'};
const take: Stage = {id: 'backup-take', title: t('back up databases and settings'), mode: 'rolling'};

/** Each controller has a whole copy of its own, so that the loss of one takes none away. Refused where no database is up to date. */
export function planBackup({snapshot, config}: ActionContext<object>): PlanResult {
  const hosts = upToDate(snapshot, config);
  const others = controllersOf(config, 'mariadb').flatMap(({hostname}) => (hosts.includes(hostname) ? [] : [hostname]));
  if (hosts.length === 0) {
    const unseen = unasked(snapshot, 'mariadb');
    return {kind: 'refusal', findings: unseen.length > 0 ? unseen : [about('BackupNowhere', 'critical', {})]};
  }
  return {
    kind: 'plan',
    plan: {
      action: 'backup',
      title: t('back up the databases to {path}', {path: config.backup.path}),
      danger: 'safe',
      target: config.cluster.name,
      stages: [program, take],
      steps: [
        ...hosts.flatMap((on) => backupProgramSteps(program.id, on, config)),
        ...hosts.map((on) => takeStep(take.id, on, t('back up databases and settings'))),
      ],
      mayLose: t('Nothing. Each controller keeps its newest {keep} backups.', {keep: config.backup.keep}),
      notes: others.length === 0 ? [] : [about('BackupLeftOut', 'warning', {hosts: others.join(', ')})],
      decidedBy: {hosts: hosts.join(' ')},
    },
  };
}
