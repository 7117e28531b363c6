// Plans `backup`: the database backups and, if a restic repository is configured, a snapshot of the cluster. Also plans
// `backup list` and `backup verify`.

import type {ActionInput} from '../../core/action-form.ts';
import {script} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {runAlways, verifyCommand} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {inputError} from '../input-validation.ts';
import {planBackup} from '../mariadb/backup.ts';
import {syncedControllers} from '../mariadb/backup-steps.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {inSequence, stageFragment} from '../plan-fragment.ts';
import {timeouts} from '../timeouts.ts';
import {archiveProgram, snapshotHosts} from './deploy.ts';

/** Allows for the first snapshot of a large volume. */
export const snapshotTimeoutMs = 72 * 3_600_000;

/** A controller that can use the repository now, or the finding that explains why none can. */
export function chooseSnapshotHost({snapshot, config}: ActionContext<object>): HostName | Finding {
  const hosts = snapshotHosts(config);
  if (hosts.length === 0) return criticalFinding('BackupNoRepository', {});
  return (
    syncedControllers(snapshot, config).find((host) => hosts.includes(host)) ?? criticalFinding('BackupNowhere', {})
  );
}

export function planClusterBackup(context: ActionContext<ActionInput>): PlanResult {
  const {
    config,
    input: {mode},
  } = context;
  if (mode !== undefined && mode !== 'verify' && mode !== 'list')
    throw inputError('backup', t('{given}: must be one of {names}', {given: String(mode), names: 'verify, list'}));
  const databaseBackups = planBackup(context);
  const on = chooseSnapshotHost(context);
  if (databaseBackups.kind !== 'plan') return databaseBackups;
  if (typeof on !== 'string') return mode === undefined ? databaseBackups : {kind: 'refusal', findings: [on]};
  const title =
    mode === undefined
      ? t('take a snapshot of the cluster')
      : mode === 'list'
        ? t('list the latest snapshots')
        : t('verify the latest snapshot');
  const snapshotStage = stageFragment('archive-work', title, [
    {
      on,
      title,
      timeoutMs: snapshotTimeoutMs,
      ...(mode === undefined
        ? runAlways([archiveProgram, 'take'])
        : {operation: verifyCommand([archiveProgram, mode, 'latest'])}),
    },
  ]);
  return {
    kind: 'plan',
    plan: {
      ...databaseBackups.plan,
      title,
      ...(mode === undefined
        ? inSequence(databaseBackups.plan, checkRepository(on), snapshotStage)
        : inSequence(checkRepository(on), snapshotStage)),
      decidedBy: {repository: config.backup.repository ?? ''},
    },
  };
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
