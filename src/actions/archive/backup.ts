// Plans `backup`: the database backups and, if a restic repository is configured, a snapshot of the cluster. Also plans
// `backup list` and `backup verify`.

import type {ActionInput} from '../../core/action-form.ts';
import {script} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {runAlways, verifyCommand} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {inputError} from '../input-validation.ts';
import {planBackup} from '../mariadb/backup.ts';
import {backupsOn, syncedControllers} from '../mariadb/backup-steps.ts';
import {checkBackupsComplete, verifyNewestBackups} from '../mariadb/verify-backups.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {inSequence, stageFragment} from '../plan-fragment.ts';
import {timeouts} from '../timeouts.ts';
import {archiveProgram, snapshotHosts} from './deploy.ts';

/** Allows for the first snapshot of a large volume. */
export const snapshotTimeoutMs = 72 * 3_600_000;

/** A controller that can use the repository now, or the finding that explains why none can. */
export function chooseSnapshotHost({
  snapshot,
  config,
}: Pick<ActionContext<object>, 'snapshot' | 'config'>): HostName | Finding {
  const hosts = snapshotHosts(config);
  if (hosts.length === 0) return criticalFinding('BackupNoRepository', {});
  return (
    syncedControllers(snapshot, config).find((host) => hosts.includes(host)) ?? criticalFinding('BackupNowhere', {})
  );
}

export function planClusterBackup(context: ActionContext<ActionInput>): PlanResult {
  const {snapshot, config, input} = context;
  const {mode} = input;
  if (mode !== undefined && mode !== 'verify' && mode !== 'list')
    throw inputError('backup', t('{given}: must be one of {names}', {given: String(mode), names: 'verify, list'}));
  if (mode === 'list' && config.backup.repository === undefined)
    return {kind: 'refusal', findings: [criticalFinding('BackupNoRepository', {})]};
  const dumps = planBackup(context);
  if (dumps.kind !== 'plan') return dumps;
  const on = chooseSnapshotHost(context);
  const synced = syncedControllers(snapshot, config);
  const planOf = (title: Text, ...fragments: readonly PlanFragment[]): PlanResult => ({
    kind: 'plan',
    plan: {
      ...dumps.plan,
      title,
      ...inSequence(...fragments),
      ...(typeof on === 'string' && {decidedBy: {repository: config.backup.repository ?? ''}}),
    },
  });
  if (mode === undefined) {
    if (typeof on !== 'string') return planOf(dumps.plan.title, dumps.plan, checkBackupsComplete(synced));
    const title = t('take a snapshot of the cluster');
    return planOf(title, dumps.plan, snapshotStages(on, title, 'take'), checkBackupsComplete(synced));
  }
  const hostsWithDumps = synced.filter((host) => backupsOn(snapshot, host).length > 0);
  const verifyDumps = verifyNewestBackups(hostsWithDumps, config);
  if (mode === 'verify' && config.backup.repository === undefined) {
    if (hostsWithDumps.length > 0) return planOf(t('verify the newest backups'), verifyDumps);
    return {kind: 'refusal', findings: [criticalFinding('BackupNoneToVerify', {})]};
  }
  if (typeof on !== 'string') return {kind: 'refusal', findings: [on]};
  if (mode === 'list')
    return planOf(t('list the latest snapshots'), snapshotStages(on, t('list the latest snapshots'), 'list'));
  const verifySnapshot = snapshotStages(on, t('verify the latest snapshot'), 'verify');
  return planOf(t('verify the newest backups'), verifyDumps, verifySnapshot);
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
