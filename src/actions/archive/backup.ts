// Plans `backup`: the database backups and, if a restic repository is configured, a snapshot of the cluster. Also plans
// `backup list` and `backup verify`.

import type {ActionInput} from '../../core/action-form.ts';
import {script} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {act, everyTime} from '../command-operations.ts';
import {objection} from '../common-findings.ts';
import type {Part} from '../compose.ts';
import {inOrder, part} from '../compose.ts';
import {wrongInput} from '../input-validation.ts';
import {planBackup, upToDate} from '../mariadb/backup.ts';
import {timeouts} from '../timeouts.ts';
import {archiveProgram, snapshotHosts} from './deploy.ts';

/** Allows for the first snapshot of a large volume. */
export const snapshotTimeoutMs = 72 * 3_600_000;

/** A controller that can use the repository now, or the finding that explains why none can. */
export function chooseSnapshotHost({snapshot, config}: ActionContext<object>): HostName | Finding {
  const hosts = snapshotHosts(config);
  if (hosts.length === 0) return objection('BackupNoRepository', {});
  return upToDate(snapshot, config).find((host) => hosts.includes(host)) ?? objection('BackupNowhere', {});
}

export function planClusterBackup(context: ActionContext<ActionInput>): PlanResult {
  const {
    config,
    input: {mode},
  } = context;
  if (mode !== undefined && mode !== 'verify' && mode !== 'list')
    throw wrongInput('backup', t('{given}: must be one of {names}', {given: String(mode), names: 'verify, list'}));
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
  const snapshotStage = part('archive-work', title, [
    {
      on,
      title,
      timeoutMs: snapshotTimeoutMs,
      ...(mode === undefined
        ? everyTime([archiveProgram, 'take'])
        : {operation: act([archiveProgram, mode, 'latest'])}),
    },
  ]);
  return {
    kind: 'plan',
    plan: {
      ...databaseBackups.plan,
      title,
      ...(mode === undefined
        ? inOrder(databaseBackups.plan, checkRepository(on), snapshotStage)
        : inOrder(checkRepository(on), snapshotStage)),
      decidedBy: {repository: config.backup.repository ?? ''},
    },
  };
}

/**
 * Checks that the repository opens, and writes no keys. Only `setup` writes them, so that a wrong key in one operator's
 * configuration cannot silently break the nightly snapshots.
 */
export function checkRepository(on: HostName): Part {
  const openRepository = script(
    'hpcha-archive',
    '[ -x "$1" ] || { echo "$1 is not installed. Run hpcha-tui start --phase 2." >&2; exit 1; }; "$1" open',
    archiveProgram,
  );
  return part('archive-open', t('open the restic repository'), [
    {on, title: t('open the restic repository'), operation: act(openRepository), timeoutMs: timeouts.unit},
  ]);
}
