// backup: the copies of the databases and, where there is a repository, a snapshot of everything; its list, and its proof.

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
import {archiveProgram, archivists} from './deploy.ts';

/** Milliseconds: the first snapshot of a large volume. */
export const snapshotTimeoutMs = 72 * 3_600_000;

/** A controller that can work on the repository now, or why none can. */
export function archivist({snapshot, config}: ActionContext<object>): HostName | Finding {
  const hosts = archivists(config);
  if (hosts.length === 0) return objection('BackupNoRepository', {});
  return upToDate(snapshot, config).find((host) => hosts.includes(host)) ?? objection('BackupNowhere', {});
}

export function planEverything(context: ActionContext<ActionInput>): PlanResult {
  const {
    config,
    input: {mode},
  } = context;
  if (mode !== undefined && mode !== 'verify' && mode !== 'list')
    throw wrongInput('backup', t('{given}: must be one of {names}', {given: String(mode), names: 'verify, list'}));
  const copies = planBackup(context);
  const on = archivist(context);
  if (copies.kind !== 'plan') return copies;
  if (typeof on !== 'string') return mode === undefined ? copies : {kind: 'refusal', findings: [on]};
  const title =
    mode === undefined
      ? t('take a snapshot of the cluster')
      : mode === 'list'
        ? t('list the latest snapshots')
        : t('verify the latest snapshot');
  const work = part('archive-work', title, [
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
      ...copies.plan,
      title,
      ...(mode === undefined ? inOrder(copies.plan, repositoryOpens(on), work) : inOrder(repositoryOpens(on), work)),
      decidedBy: {repository: config.backup.repository ?? ''},
    },
  };
}

/** Its keys are written by setup alone: a wrong one in some file must not end the nightly snapshots unnoticed. */
export function repositoryOpens(on: HostName): Part {
  const opens = script(
    'hpcha-archive',
    '[ -x "$1" ] || { echo "first: hpcha-tui start --phase 2" >&2; exit 1; }; "$1" open',
    archiveProgram,
  );
  return part('archive-open', t('open the restic repository'), [
    {on, title: t('open the restic repository'), operation: act(opens), timeoutMs: timeouts.unit},
  ]);
}
