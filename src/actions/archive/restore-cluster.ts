// Plans `restore --all`, which rebuilds the whole cluster on new hosts from a snapshot.

import {controllersWith, isController} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {runAlways, shellProgram, verifyCommand} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {extendSetup} from '../extension-points.ts';
import {knownVolume} from '../glusterfs/volume-shape.ts';
import {backupDirectory, backupScript} from '../mariadb/backup-files.ts';
import {fetchedBackup} from '../mariadb/restore.ts';
import {withOfflineBundle} from '../offline-bundle.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {plannedComputeNodes} from '../platform.ts';
import {progressMarkers, removeProgressMarkers, runOnce} from '../progress-markers.ts';
import {allPhases, planSetup} from '../setup.ts';
import {snapshotTimeoutMs} from './backup.ts';
import {archiveProgram, installArchiveTools, restoreMarker, snapshotHosts} from './deploy.ts';
import type {Context} from './restore.ts';
import {readSnapshotId, snapshotName} from './restore.ts';

/** This takes two runs, because the cluster's secrets must be restored before `setup` would generate new ones. */
export function planClusterRestore(context: Context): PlanResult {
  const {snapshot, config, input} = context;
  const from = readSnapshotId(input);
  const hosts = snapshotHosts(config);
  const [first] = hosts;
  if (first === undefined) return {kind: 'refusal', findings: [criticalFinding('BackupNoRepository', {})]};
  const setup = planSetup({...context, input: allPhases}, restoreMarker);
  if (setup.kind !== 'plan') return setup;
  const planFields = {
    ...setup.plan,
    action: 'restore',
    title: t('restore {database} from {name}', {database: config.cluster.name, name: snapshotName(from)}),
    danger: 'disruptive',
    mayLose: t('Nothing, because these hosts hold no cluster yet. Jobs that were pending in the snapshot will run.'),
  } as const;
  const restoreStep = (on: HostName, what: string, argv: Argv = [archiveProgram, what]) => ({
    on,
    title: t('restore {database}', {database: what}),
    operation: runOnce(what, argv),
    timeoutMs: snapshotTimeoutMs,
  });
  if (hosts.every((host) => progressMarkers(snapshot, host).includes(restoreMarker))) {
    const data = stageFragment('restore-data', t('restore the data'), [
      restoreStep(first, 'files'),
      restoreStep(first, 'databases', [backupScript, 'restore-with-accounts', 'fetched']),
      ...(['redis', 'slurm'] as const)
        .filter((service) => controllersWith(config, service).length > 0)
        .map((service) => restoreStep(first, service, [archiveProgram, service, '--if-present'])),
    ]);
    return {
      kind: 'plan',
      plan: {
        ...planFields,
        ...inSequence(
          requireFetched(first, from, config),
          extendSetup(setup.plan, config, {beforeClientsStart: data}),
          removeProgressMarkers(hosts),
        ),
      },
    };
  }
  if (setup.plan.decidedBy['mariadb.row'] !== 'B7' || knownVolume(snapshot, config) !== undefined)
    return {kind: 'refusal', findings: [criticalFinding('RestoreNotBare', {})]};
  return withOfflineBundle(
    {
      ...planFields,
      continues: true,
      notes: [],
      ...inSequence(
        installArchiveTools(config, hosts, []),
        stageFragment(
          'archive-fetch',
          t('fetch the snapshot'),
          hosts.map((on) => ({
            on,
            title: t('fetch the snapshot'),
            ...runAlways([archiveProgram, 'fetch', from]),
            timeoutMs: snapshotTimeoutMs,
          })),
        ),
        detachLostVolume(context),
        stageFragment(
          'restore-secrets',
          t('restore {database}', {database: 'secrets'}),
          hosts.map((on) => ({
            ...restoreStep(on, 'secrets'),
            operation: runOnce(restoreMarker, [archiveProgram, 'secrets']),
          })),
        ),
      ),
    },
    snapshot,
    config,
  );
}

/** A resumed recovery continues with the snapshot that its first run has fetched, whatever `--from` says now. */
function requireFetched(on: HostName, from: string, config: ClusterConfig): PlanFragment {
  if (from === 'latest') return noStages;
  const title = t('check that this is the snapshot that was fetched');
  const directory = `${backupDirectory(config, on)}/${fetchedBackup}`;
  const operation = verifyCommand(shellProgram('backup/require-fetched', directory, from));
  return stageFragment('restore-fetched', title, [{on, title, operation}]);
}

/**
 * A compute node that survived still has the lost volume mounted. Its client rejects the new volume, whose ID differs,
 * so jobs would start there without their files. The unmount is lazy, because old jobs may have files open.
 */
function detachLostVolume({snapshot, config}: Context): PlanFragment {
  const path = config.storage.gluster.mount_point;
  const title = t('unmount the volume');
  const operation = {
    kind: 'exec',
    argv: ['umount', '--lazy', '--no-canonicalize', path],
    unless: {argv: ['grep', '-qF', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [1]}},
  } as const;
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  return stageFragment(
    'restore-unmount',
    title,
    nodes.map(({hostname}) => ({on: hostname, title, operation})),
  );
}
