// Plans `backup`: the database backups and, if a restic repository is configured, a snapshot of the cluster. Also plans
// `backup list` and `backup verify`.

import {script} from '../../base/core/argv.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Plan, PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext, InputOf} from '../action.ts';
import {runAlways, verifyCommand} from '../command-operations.ts';
import {criticalFinding, unreadControllerFindings} from '../common-findings.ts';
import {dumpStages, installBackupScript, leftOutNotes, noSyncedDatabase} from '../mariadb/backup.ts';
import {backupsOn, syncedControllers} from '../mariadb/backup-steps.ts';
import {checkBackupsComplete, verifyNewestBackups} from '../mariadb/verify-backups.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {inSequence, noStages, stageFragment} from '../plan-fragment.ts';
import {timeouts} from '../timeouts.ts';
import {archiveProgram, snapshotHosts} from './deploy.ts';

/** Allows for the first snapshot of a large volume. */
export const snapshotTimeoutMs = 72 * 3_600_000;

/**
 * A controller that can use the repository now, or the findings that explain why none can. One whose database is Synced
 * is preferred, but listing snapshots and saving or restoring files also work while Galera is down.
 */
export function chooseSnapshotHost({
  snapshot,
  config,
}: Pick<ActionContext<object>, 'snapshot' | 'config'>): HostName | readonly Finding[] {
  const hosts = snapshotHosts(config);
  if (hosts.length === 0) return [criticalFinding('BackupNoRepository', {})];
  return (
    syncedControllers(snapshot, config).find((host) => hosts.includes(host)) ??
    hosts.find((host) => readingOf(snapshot, 'reach', host).kind === 'seen') ??
    unreadControllerFindings(snapshot, 'host')
  );
}

type Context = ActionContext<InputOf<'backup'>>;

export function planClusterBackup(context: Context): PlanResult {
  const {mode} = context.input;
  if (mode === undefined) return planTake(context);
  return mode === 'verify' ? planVerify(context) : planList(context);
}

function planTake({snapshot, config}: Context): PlanResult {
  const on = chooseSnapshotHost({snapshot, config});
  const synced = syncedControllers(snapshot, config);
  const dumps = dumpStages(synced, config);
  const checkDumps = synced.length === 0 ? noStages : checkBackupsComplete(synced);
  const notes = leftOutNotes(synced, config);
  if (typeof on !== 'string') {
    if (synced.length === 0) return noSyncedDatabase(snapshot);
    const title = t('back up the databases to {path}', {path: config.backup.path});
    return planOf(config, {title, notes, decidedBy: {hosts: synced.join(' ')}, ...inSequence(dumps, checkDumps)});
  }
  const title = t('take a snapshot of the cluster');
  const beforeSnapshot = synced.length === 0 ? installBackupScript([on], config) : dumps;
  return planOf(config, {title, notes, ...inSequence(beforeSnapshot, snapshotStages(on, title, 'take'), checkDumps)});
}

function planVerify(context: Context): PlanResult {
  const {snapshot, config} = context;
  const synced = syncedControllers(snapshot, config);
  if (synced.length === 0) return noSyncedDatabase(snapshot);
  const title = t('verify the newest backups');
  const notes = leftOutNotes(synced, config);
  const hostsWithDumps = synced.filter((host) => backupsOn(snapshot, host).length > 0);
  const verifyDumps = verifyNewestBackups(hostsWithDumps, config);
  if (config.backup.repository === undefined) {
    if (hostsWithDumps.length === 0) return {kind: 'refusal', findings: [criticalFinding('BackupNoneToVerify', {})]};
    return planOf(config, {title, notes, decidedBy: {hosts: synced.join(' ')}, ...verifyDumps});
  }
  const on = chooseSnapshotHostWithDatabase(context);
  if (typeof on !== 'string') return {kind: 'refusal', findings: on};
  const verifySnapshot = snapshotStages(on, t('verify the latest snapshot'), 'verify');
  return planOf(config, {title, notes, ...inSequence(verifyDumps, verifySnapshot)});
}

function planList(context: Context): PlanResult {
  const on = chooseSnapshotHost(context);
  if (typeof on !== 'string') return {kind: 'refusal', findings: on};
  const title = t('list the latest snapshots');
  return planOf(context.config, {title, ...snapshotStages(on, title, 'list')});
}

/** For work that needs the database server of that controller. */
export function chooseSnapshotHostWithDatabase(context: Context): HostName | readonly Finding[] {
  const on = chooseSnapshotHost(context);
  if (typeof on !== 'string' || syncedControllers(context.snapshot, context.config).includes(on)) return on;
  return [criticalFinding('BackupNowhere', {})];
}

type OwnFields = PlanFragment & Pick<Plan, 'title'> & Partial<Pick<Plan, 'notes' | 'decidedBy'>>;

function planOf({cluster, backup}: ClusterConfig, fields: OwnFields): PlanResult {
  const mayLose = t('Nothing. Each controller keeps its newest {keep} backups.', {keep: backup.keep});
  const decidedBy = {repository: backup.repository ?? ''};
  return {
    kind: 'plan',
    plan: {action: 'backup', danger: 'safe', target: cluster.name, mayLose, notes: [], decidedBy, ...fields},
  };
}

function snapshotStages(on: HostName, title: Text, verb: 'take' | 'list' | 'verify'): PlanFragment {
  const work =
    verb === 'take' ? runAlways([archiveProgram, verb]) : {operation: verifyCommand([archiveProgram, verb, 'latest'])};
  return inSequence(
    checkRepository(on),
    stageFragment('archive-work', title, [{on, title, timeoutMs: snapshotTimeoutMs, ...work}]),
  );
}

/**
 * Checks that the repository opens, and writes no keys. Only `setup` writes them, so that a wrong key in one operator's
 * configuration cannot silently break the nightly snapshots.
 */
export function checkRepository(on: HostName): PlanFragment {
  const openRepository = script(
    'hpcha-archive',
    '[ -x "$1" ] || { echo "$1 is not installed. Run hpcha-tui start --phase 2." >&2; exit 1; }; "$1" open',
    archiveProgram,
  );
  return stageFragment('archive-open', t('open the restic repository'), [
    {on, title: t('open the restic repository'), operation: verifyCommand(openRepository), timeoutMs: timeouts.unit},
  ]);
}
