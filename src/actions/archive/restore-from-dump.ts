// Plans `restore --all --from DUMP`, which rebuilds the cluster on new hosts from a database dump. The operator has
// copied the dump to one of them. It has the secrets, the databases and Slurm's state, but no files and no Redis keys.

import {programText} from '../../assets.ts';
import type {Argv} from '../../base/core/argv.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hasGluster, mountPointOf} from '../../engine/config/storage.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {inputError} from '../input-validation.ts';
import {backupDirectory, backupFunctions, backupScript} from '../mariadb/backup-files.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {backupScriptSteps} from '../mariadb/deploy-backup.ts';
import {dumpPasswordSteps} from '../mariadb/dump-password.ts';
import {noStages, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {progressMarkers, removeProgressMarkers} from '../progress-markers.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {restoreMarker} from './deploy.ts';
import {planRecovery, restoreStep} from './recovery.ts';
import type {Context} from './restore.ts';

export function planRestoreFromDump(context: Context, name: string): PlanResult {
  const {config} = context;
  // The marker spells the command, so a resumed recovery cannot mix two dumps.
  const marker = `${restoreMarker}+from_${name}`;
  const on = dumpHost(context, marker);
  const directory = `${backupDirectory(config, on)}/${name}`;
  const verifyTitle = t('verify backup {name}', {name});
  return planRecovery(context, {
    title: t('restore {database} from backup {name}', {database: config.cluster.name, name}),
    mayLose: t(
      "A dump has no users' files, so the volume starts empty. Jobs that were pending at the time of the dump will run.",
    ),
    marker,
    hosts: [on],
    fetch: stageFragment('restore-look', t('verify the backup'), [
      ...dumpPasswordSteps(unassignedStage, on, config),
      // The timer is left to `setup`, because there is no database yet.
      ...backupScriptSteps(unassignedStage, on, config).filter(({operation}) => operation.kind !== 'unit'),
      {on, title: verifyTitle, operation: verifyCommand([backupScript, 'check', name]), timeoutMs: backupTimeoutMs},
    ]),
    restoreSecrets: shellProgram('backup/secrets-from-dump', backupScript, directory),
    beforeSetup: noStages,
    data: [
      restoreStep(on, 'databases', [backupScript, 'restore-with-accounts', name]),
      ...(controllersWith(config, 'slurm').length === 0
        ? []
        : [restoreStep(on, 'slurm', restoreSlurm(config, directory))]),
    ],
    afterSetup: removeProgressMarkers([on]),
  });
}

/**
 * The controller on which a recovery has begun, or the one that `--host` names, or the first possible one. Slurm's state
 * is imported from the first Slurm controller, so it must be restored there unless its directory is shared.
 */
function dumpHost({snapshot, config, input}: Context, marker: string): HostName {
  const [importer] = controllersWith(config, 'slurm');
  const isStateShared = mountPointOf(config, slurmPaths(config).state) !== undefined;
  const hosts = hostnames(
    controllersWith(config, 'mariadb').filter(
      (each) => importer === undefined || each === importer || (isStateShared && each.services.slurm),
    ),
  );
  const begun = hosts.find((host) => progressMarkers(snapshot, host).includes(marker));
  const chosen = begun ?? hosts.find((host) => !input['host'] || host === input['host']);
  if (chosen !== undefined) return chosen;
  throw inputError('restore', t('{given}: must be one of {names}', {given: '--host', names: hosts.join(', ')}));
}

function restoreSlurm(config: ClusterConfig, directory: string): Argv {
  const {state} = slurmPaths(config);
  const program = `${backupFunctions('snapshot', 'restore-parts')}\n${programText('backup/slurm-from-dump.sh')}`;
  const volume = hasGluster(config) ? config.storage.gluster.mount_point : '';
  return ['bash', '-c', program, 'hpcha-slurm-from-dump', directory, state, mountPointOf(config, state) ?? '', volume];
}
