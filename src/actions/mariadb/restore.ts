// The plan of `restore`: loads a backup into the running Galera cluster, after backing up the current data.

import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import type {EvidenceTable, PlanResult, Stage, Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {type ProbeId, readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraEvidence} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {neverSkip} from '../command-operations.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check, checkOn, step} from '../step.ts';
import {backupScript} from './backup-files.ts';
import {backupFinding, backupsOn, backupTimeoutMs, syncedControllers, takeBackupStep} from './backup-steps.ts';
import {backupScriptSteps} from './deploy-backup.ts';
import {splitBrainBlockers} from './split-brain.ts';

export type RestoreInput = {
  /** The name of the backup. Default: the newest. */
  readonly from?: string;
  /** The controller whose backup is used. Default: the first one that has it. */
  readonly host?: string;
  /** Default: all databases. */
  readonly database?: string;
};

/** The directory beside the backups into which a restic snapshot is fetched. */
export const fetchedBackup = 'fetched';

export const restoreNeeds: readonly ProbeId[] = ['reach', 'host', 'mariadb', 'slurm'];

const stages = {
  verify: {id: 'restore-look', title: t('verify the backup'), mode: 'parallel'},
  backUp: {id: 'restore-aside', title: t('back up the current data'), mode: 'parallel'},
  pause: {id: 'restore-pause', title: t('pause accounting'), mode: 'parallel'},
  load: {id: 'restore-load', title: t('restore the databases'), mode: 'parallel'},
  resume: {id: 'restore-resume', title: t('resume accounting'), mode: 'rolling', when: 'always'},
} as const satisfies Record<string, Stage>;

type Backup = {readonly on: HostName; readonly name: string};

/** Refused during a split-brain, if no database is Synced, or if no Synced controller has the backup. */
export function planRestore(context: ActionContext<RestoreInput>): PlanResult {
  const {snapshot, config, input} = context;
  const splitBrain = splitBrainBlockers(galeraEvidence(snapshot, config));
  if (splitBrain.length > 0) return {kind: 'refusal', findings: splitBrain};
  const evidence = backupsTable(snapshot, config);
  const syncedHosts = syncedControllers(snapshot, config);
  const backup = chooseBackup(context, syncedHosts);
  if ('code' in backup) return {kind: 'refusal', findings: [backup], evidence};
  const {database} = input;
  const what = database ?? t('all databases');
  const accountingHosts =
    database === undefined || database === 'slurm_acct_db' ? runningSlurmdbdHosts(snapshot, config) : [];
  const steps = [
    ...backupScriptSteps(stages.verify.id, backup.on, config),
    verifyBackupStep(backup, database),
    takeBackupStep(stages.backUp.id, backup.on, t('back up the current data'), backup.name),
    ...accountingHosts.map((on) => accountingStep(stages.pause.id, on, 'stopped', config)),
    restoreStep(backup, database, syncedHosts),
    ...accountingHosts.map((on) => accountingStep(stages.resume.id, on, 'started', config)),
  ];
  return {
    kind: 'plan',
    plan: {
      action: 'restore',
      title: t('restore {database} from backup {name}', {database: what, name: backup.name}),
      danger: 'destructive',
      target: config.cluster.name,
      stages: Object.values(stages).filter(({id}) => steps.some(({stage}) => stage === id)),
      steps,
      mayLose: t(
        'Changes to {what} after backup {name}. The current data is backed up first and can be restored the same way.',
        {what, name: backup.name},
      ),
      notes: [],
      evidence,
      decidedBy: {on: backup.on, from: backup.name, what: String(what), accounting: accountingHosts.join(' ')},
    },
  };
}

/**
 * A backup that was copied to a controller by hand is not in the index. So if the operator names both the controller
 * and the backup, the index is not consulted, and the first step verifies the backup.
 */
function chooseBackup(
  {snapshot, config, input: {from, host}}: ActionContext<RestoreInput>,
  syncedHosts: readonly HostName[],
): Backup | Finding {
  const eligibleHosts = syncedHosts.filter((each) => host === undefined || each === host);
  if (eligibleHosts.length === 0) return blocker('RestoreNowhere', {hosts: host ?? databaseHosts(config).join(', ')});
  const [first] = eligibleHosts;
  if (from !== undefined && host !== undefined && first !== undefined) return {on: first, name: from};
  const found = eligibleHosts
    .flatMap((on) => backupsOn(snapshot, on).map((name): Backup => ({on, name})))
    .filter(({name}) => from === undefined || name === from)
    .sort((a, b) => b.name.localeCompare(a.name));
  return found[0] ?? blocker('RestoreNoCopy', {name: from ?? '*', hosts: eligibleHosts.join(', ')});
}

function backupsTable(snapshot: Snapshot, config: ClusterConfig): EvidenceTable {
  const rows = databaseHosts(config).map((host) => {
    const reading = readingOf(snapshot, 'host', host);
    if (reading.kind === 'lost') return [host, t('NOT READ: {why}', {why: reading.error.what})];
    const newest = [...backupsOn(snapshot, host)].sort().reverse();
    return [host, newest.length === 0 ? '-' : newest.join(' ')];
  });
  return {head: [t('controller'), t('backups (newest first)')], rows};
}

function databaseHosts(config: ClusterConfig): readonly HostName[] {
  return controllersWith(config, 'mariadb').map(({hostname}) => hostname);
}

/**
 * The hosts on which slurmdbd must pause during the restore. slurmctld queues its messages meanwhile. A slurmdbd that
 * is already stopped stays stopped.
 */
function runningSlurmdbdHosts(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return controllersWith(config, 'slurm')
    .map(({hostname}) => hostname)
    .filter((host) => isRunning(readingValue(readingOf(snapshot, 'slurm', host))?.slurmdbd));
}

function blocker<Code extends FindingCode>(code: Code, params: FindingParams<Code>): Finding {
  return backupFinding(code, 'critical', params);
}

function backupArguments({name}: Backup, database: string | undefined): readonly string[] {
  return database === undefined ? [name] : [name, database];
}

function verifyBackupStep(backup: Backup, database: string | undefined): Step {
  return step({
    stage: stages.verify.id,
    on: backup.on,
    title:
      backup.name === fetchedBackup
        ? t('verify the databases of the snapshot')
        : t('verify backup {name}', {name: backup.name}),
    operation: {
      kind: 'verify',
      act: {via: 'exec', argv: [backupScript, 'check', ...backupArguments(backup, database)]},
    },
    timeoutMs: 1_800_000,
  });
}

function restoreStep(backup: Backup, database: string | undefined, syncedHosts: readonly HostName[]): Step {
  return step({
    stage: stages.load.id,
    on: backup.on,
    title: t('restore {database}', {database: database ?? t('all databases')}),
    operation: {
      kind: 'exec',
      argv: [backupScript, 'restore', ...backupArguments(backup, database)],
      unless: neverSkip,
      tells: true,
    },
    after: syncedHosts.map((host) => checkOn(host, 'galera-synced')),
    timeoutMs: backupTimeoutMs,
  });
}

function accountingStep(stage: string, on: HostName, state: 'started' | 'stopped', config: ClusterConfig): Step {
  const running = check('slurmdbd-runs', {bin: slurmPaths(config).bin});
  return step({
    stage,
    on,
    title: state === 'started' ? t('start slurmdbd again') : t('stop slurmdbd'),
    operation: {kind: 'unit', unit: 'slurmdbd.service', state},
    after: state === 'started' ? [running] : [check('unit-inactive', {unit: 'slurmdbd.service'})],
  });
}
