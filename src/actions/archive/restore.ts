// Plans `restore` from a restic snapshot, for a path, a database or a service.

import {posix} from 'node:path';
import type {ActionInput} from '../../base/core/action-form.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {EvidenceTable, PlanResult} from '../../base/core/plan.ts';
import {findSnapshot, newestWithEntry, type ResticListing} from '../../base/core/restic-snapshot.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {backedUpMounts, isWithin, mountPointOf} from '../../engine/config/storage.ts';
import type {ActionContext} from '../action.ts';
import {exitsZero, runAlways} from '../command-operations.ts';
import {inputError} from '../input-validation.ts';
import {backupDirectory} from '../mariadb/backup-files.ts';
import {backupFinding} from '../mariadb/backup-steps.ts';
import {fetchedBackup, planRestore} from '../mariadb/restore.ts';
import {type HostStep, inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {controllerSteps} from '../slurm/deploy-daemons.ts';
import {firstController} from '../slurm/first-controller.ts';
import {leaseCommand} from '../slurm/lease/command.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {stopSlurmControllers} from '../slurm/stop.ts';
import {checkRepository, chooseSnapshotHost, chooseSnapshotHostWithDatabase, snapshotTimeoutMs} from './backup.ts';
import {archiveProgram} from './deploy.ts';
import {snapshotTable, versionTable} from './snapshot-table.ts';

export type Context = ActionContext<ActionInput>;

/**
 * Whether the input refers to the restic repository, not to a controller's local backup. An eight-digit date is not a
 * snapshot ID.
 */
export function refersToSnapshot({from, path, service}: ActionInput): boolean {
  return Boolean(path || service) || /^(latest|(?!20\d\d[01]\d[0-3]\d)[0-9a-f]{8})$/.test(String(from));
}

export function readSnapshotId({from}: ActionInput): string {
  if (!from || refersToSnapshot({from})) return String(from || 'latest');
  throw inputError('restore', t('--from {id}: not a valid snapshot ID', {id: String(from)}), 'hpcha-tui backup list');
}

export function snapshotName(id: string): Text {
  return id === 'latest' ? t('the newest snapshot') : t('snapshot {id}', {id});
}

type ChosenSnapshot = {readonly id: string; readonly name: Text; readonly evidence?: EvidenceTable};

/**
 * Replaces `latest` with an ID, so that the run restores the snapshot that the operator confirmed. If the list lacks
 * the snapshot, the run looks for it again and stops before any change if it does not exist.
 */
function chooseSnapshot(from: string, listing: ResticListing | undefined): ChosenSnapshot {
  const asGiven = {id: from, name: snapshotName(from)};
  if (listing === undefined) return asGiven;
  if (listing.kind === 'unreadable')
    return {...asGiven, evidence: {head: [t('The snapshots could not be listed.')], rows: [[listing.why]]}};
  const {oldestFirst} = listing;
  const holder = newestWithEntry(oldestFirst);
  const chosen = holder ?? findSnapshot(oldestFirst, from);
  if (chosen === undefined) return {...asGiven, evidence: snapshotTable(oldestFirst)};
  return {
    id: chosen.id,
    name: t('snapshot {id} of {time}', {id: chosen.id, time: chosen.time}),
    // The newer snapshots are shown, because the operator may prefer one of them.
    evidence: holder ? versionTable(oldestFirst) : snapshotTable(oldestFirst.slice(oldestFirst.indexOf(chosen))),
  };
}

/** Returns a refusal only if snapshots were searched for the path, and none of them has it. */
function missingPathRefusal(path: string, from: string, listing: ResticListing | undefined): Finding | undefined {
  const searched = listing?.kind === 'listed' ? listing.oldestFirst.filter(({entry}) => entry !== undefined) : [];
  if (searched.length === 0 || newestWithEntry(searched) !== undefined) return undefined;
  return from === 'latest'
    ? backupFinding('RestorePathInNoSnapshot', 'critical', {path, count: searched.length})
    : backupFinding('RestorePathNotInSnapshot', 'critical', {path, id: from});
}

/** The caller has validated `database`. */
export function planRestoreFromSnapshot(context: Context, database: string | undefined): PlanResult {
  const {snapshot, config, input} = context;
  const from = readSnapshotId(input);
  if ([input['path'], input['service'], database].filter(Boolean).length > 1)
    throw inputError('restore', t('use only one of --path, --service and --database'));
  const path = input['path'] ? readRestorePath(String(input['path']), config) : undefined;
  const service = String(input['service'] || 'mariadb');
  if (!['mariadb', 'redis', 'slurm'].includes(service))
    throw inputError(
      'restore',
      t('{given}: must be one of {names}', {given: `--service ${service}`, names: 'mariadb, redis, slurm'}),
    );
  // slurmctld may not start again without its accounting database.
  const needsDatabase = path === undefined && service !== 'redis';
  const on = needsDatabase ? chooseSnapshotHostWithDatabase(context) : chooseSnapshotHost(context);
  if (typeof on !== 'string') return {kind: 'refusal', findings: on};
  const missing = path === undefined ? undefined : missingPathRefusal(path, from, snapshot.resticListing);
  if (missing !== undefined) return {kind: 'refusal', findings: [missing]};
  const {id: snapshotId, name, evidence} = chooseSnapshot(from, snapshot.resticListing);
  const what = path ?? database ?? service;
  const archiveStage = (id: string, title: Text, ...args: readonly string[]): PlanFragment =>
    stageFragment(id, title, [{on, title, ...runAlways([archiveProgram, ...args]), timeoutMs: snapshotTimeoutMs}]);
  const load = archiveStage(
    'archive-load',
    t('restore {database}', {database: what}),
    ...(path === undefined ? [service] : ['files', path]),
  );
  let restoreStages = load;
  if (path === undefined && service === 'mariadb') {
    const loaded = planRestore({
      ...context,
      input: {from: fetchedBackup, host: on, ...(database !== undefined && {database})},
    });
    if (loaded.kind !== 'plan') return loaded;
    restoreStages = loaded.plan;
  }
  if (service === 'slurm')
    restoreStages = inSequence(
      stopSlurmControllers('restore-slurmctld', context),
      load,
      hasSlurmLease(config) ? importState(on, config) : noStages,
      stageFragment(
        'restore-slurm',
        t('start the Slurm controllers'),
        controllerSteps(config, firstController(snapshot, config)),
        {mode: 'rolling', when: 'always'},
      ),
    );
  const losses: Readonly<Record<string, Text>> = {
    slurm: t(
      'Jobs submitted after the snapshot are terminated, and jobs that were pending in the snapshot run again. The current state is kept next to the restored one.',
    ),
    redis: t('The current values of all keys that exist in the snapshot. Other keys are kept.'),
    mariadb: t(
      'Everything written to {what} after {name}. The current data is backed up first, and can be restored in the same way.',
      {what, name},
    ),
  };
  return {
    kind: 'plan',
    plan: {
      action: 'restore',
      title: t('restore {database} from {name}', {database: what, name}),
      danger: path === undefined ? 'destructive' : 'disruptive',
      target: config.cluster.name,
      ...inSequence(
        checkRepository(on),
        archiveStage('archive-fetch', t('fetch the snapshot'), 'fetch', snapshotId),
        restoreStages,
        stageFragment('archive-clean', t('delete the fetched snapshot'), [deleteFetchedStep(on, config)], {
          when: 'always',
        }),
      ),
      mayLose:
        (path === undefined ? losses[service] : undefined) ??
        t('Nothing. The current file or directory is kept under another name.'),
      notes: [],
      ...(evidence !== undefined && {evidence}),
      decidedBy: {from, what},
    },
  };
}

/** The fetched snapshot has the cluster's secrets unencrypted. */
export function deleteFetchedStep(on: HostName, config: ClusterConfig): HostStep {
  const path = `${backupDirectory(config, on)}/${fetchedBackup}`;
  const operation = {kind: 'exec', argv: ['rm', '-r', path], unless: exitsZero(['test', '!', '-e', path])} as const;
  return {on, title: t('delete the fetched snapshot'), operation};
}

function importState(on: HostName, config: ClusterConfig): PlanFragment {
  const {state: path} = slurmPaths(config);
  const title = t('import {path}', {path});
  return stageFragment('restore-slurm-import', title, [
    {on, title, ...runAlways(leaseCommand('import', path)), timeoutMs: snapshotTimeoutMs},
  ]);
}

function readRestorePath(given: string, config: ClusterConfig): string {
  const mounts = backedUpMounts(config);
  const path = posix.resolve('/', given);
  const mount = mounts.join(', ');
  const isBackedUp = mounts.includes(mountPointOf(config, path) ?? '') && !mounts.includes(path);
  if (!isBackedUp || /\p{Cc}/u.test(path))
    throw inputError('restore', t('--path {path}: must be a file or directory under {mount}', {path: given, mount}));
  if (isWithin(slurmPaths(config).state, path))
    throw inputError(
      'restore',
      t('--path {path}: this path contains the Slurm state, which must be restored as a service', {path: given}),
      '--service slurm',
    );
  return path;
}
