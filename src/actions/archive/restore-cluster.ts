// Plans `restore --all`, which rebuilds the whole cluster on new hosts from a snapshot, or from a dump that it names.

import {backupNamePattern} from '../../base/core/backup-results.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {runAlways, shellProgram, verifyCommand} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {backupDirectory, backupScript} from '../mariadb/backup-files.ts';
import {fetchedBackup} from '../mariadb/restore.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {removeProgressMarkers} from '../progress-markers.ts';
import {step} from '../step.ts';
import {snapshotTimeoutMs} from './backup.ts';
import {archiveProgram, installArchiveTools, restoreMarker, snapshotHosts} from './deploy.ts';
import {planRecovery, restoreStep} from './recovery.ts';
import {type Context, deleteFetchedStep, readSnapshotId, snapshotName} from './restore.ts';
import {planRestoreFromDump} from './restore-from-dump.ts';

export function planClusterRestore(context: Context): PlanResult {
  const {config, input} = context;
  if (backupNamePattern.test(String(input['from']))) return planRestoreFromDump(context, String(input['from']));
  const from = readSnapshotId(input);
  const hosts = snapshotHosts(config);
  const [first] = hosts;
  if (first === undefined) return {kind: 'refusal', findings: [criticalFinding('RestoreNoSource', {})]};
  const title = t('fetch the snapshot');
  const fetch = hosts.map((on) => ({
    on,
    title,
    ...runAlways([archiveProgram, 'fetch', from]),
    timeoutMs: snapshotTimeoutMs,
  }));
  return planRecovery(context, {
    title: t('restore {database} from {name}', {database: config.cluster.name, name: snapshotName(from)}),
    mayLose: t('Nothing, because these hosts hold no cluster yet. Jobs that were pending in the snapshot will run.'),
    marker: restoreMarker,
    hosts,
    fetch: inSequence(installArchiveTools(config, hosts, []), stageFragment('archive-fetch', title, fetch)),
    restoreSecrets: [archiveProgram, 'secrets'],
    beforeSetup: requireFetched(first, from, config),
    data: [
      restoreStep(first, 'files', [archiveProgram, 'files']),
      restoreStep(first, 'databases', [backupScript, 'restore-with-accounts', fetchedBackup]),
      ...(['redis', 'slurm'] as const)
        .filter((service) => controllersWith(config, service).length > 0)
        .map((service) => restoreStep(first, service, [archiveProgram, service, '--if-present'])),
    ],
    afterSetup: cleanUp(hosts, config),
  });
}

/** A resumed recovery continues with the snapshot that its first run has fetched, whatever `--from` says now. */
function requireFetched(on: HostName, from: string, config: ClusterConfig): PlanFragment {
  if (from === 'latest') return noStages;
  const title = t('check that this is the snapshot that was fetched');
  const directory = `${backupDirectory(config, on)}/${fetchedBackup}`;
  const operation = verifyCommand(shellProgram('backup/require-fetched', directory, from));
  return stageFragment('restore-fetched', title, [{on, title, operation}]);
}

/** A resumed recovery needs the fetched snapshot, so the markers go first. */
function cleanUp(hosts: readonly HostName[], config: ClusterConfig): PlanFragment {
  const {stages, steps} = removeProgressMarkers(hosts);
  const deletions = steps.map(({stage, on}) => step({...deleteFetchedStep(on, config), stage}));
  return {stages, steps: [...steps, ...deletions]};
}
