// Steps that install restic, its keys and its timer on the database controllers.

import {executablePath} from '../../base/core/executable-path.ts';
import type {FilesOperation} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {inProgressDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {
  backedUpMounts,
  backedUpSiteMounts,
  hasGluster,
  isWithin,
  mountPointOf,
  siteMounts,
} from '../../engine/config/storage.ts';
import {exitsZero, idempotentProgram} from '../command-operations.ts';
import type {RootFile} from '../file-steps.ts';
import {hostnames} from '../hostnames.ts';
import {backupDirectory, backupFunctions, backupIndex, backupScript} from '../mariadb/backup-files.ts';
import {packageStep} from '../package-step.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {inSequence, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {redisPassword} from '../secret-refs.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {step} from '../step.ts';

export const archiveProgram = '/usr/local/lib/hpcha/archive';
export const restoreMarker = 'restore+all';

const restoreMarkerPath = `${inProgressDirectory}/${restoreMarker}`;
const keys = '/etc/hpcha/archive';
export const archivePasswordFile = `${keys}/password`;
const timer = 'hpcha-archive.timer';

/** The controllers that have the databases, and the volume if there is one. Empty if no repository is configured. */
export function snapshotHosts(config: ClusterConfig): readonly HostName[] {
  return config.backup.repository === undefined
    ? []
    : hostnames(controllersWith(config, 'mariadb').filter(({services}) => services.glusterfs || !hasGluster(config)));
}

export function installArchiveTools(
  config: ClusterConfig,
  hosts: readonly HostName[],
  redisKey: Content = [redisPassword(config)],
): PlanFragment {
  return stageFragment(
    'archive-tools',
    t('install restic'),
    hosts.flatMap((on) => [
      packageStep(unassignedStage, on, ['restic']),
      programStep(unassignedStage, on, config),
      {
        on,
        title: t('write the snapshot script, units and keys'),
        operation: {kind: 'files', files: filesOn(on, config, redisKey)},
      },
    ]),
  );
}

/** Only the first host creates the repository. If the path is not shared, the other hosts then fail to open it. */
export function archiveSetup(config: ClusterConfig, hosts = snapshotHosts(config)): PlanFragment {
  const timerState =
    config.backup.at === false
      ? ({state: 'stopped', enabled: false} as const)
      : ({state: 'started', enabled: true} as const);
  return inSequence(
    installArchiveTools(config, hosts),
    stageFragment(
      'archive-open',
      t('open the restic repository'),
      hosts.flatMap((on, index) => [
        {
          on,
          title: t('open the restic repository'),
          operation: {
            kind: 'exec',
            argv: [archiveProgram, index === 0 ? 'init' : 'open'],
            unless: exitsZero([archiveProgram, 'open']),
          },
        },
        {on, title: t('configure the snapshot timer'), operation: {kind: 'unit', unit: timer, ...timerState}},
      ]),
      {mode: 'rolling'},
    ),
  );
}

/** It also runs without a repository, because the cluster may have had one. */
export function deleteLeftoversStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const operation = idempotentProgram('backup/leftovers', 'delete', backupDirectory(config, on), restoreMarkerPath);
  return step({stage, on, title: t('delete the fetched snapshot'), operation});
}

export function archiveRedisKeyFile(content: Content): RootFile {
  return {path: `${keys}/redis`, content, mode: '0600', marks: []};
}

/** The mounts that lie inside a backed-up one and are not to be backed up themselves. */
function skippedMounts(config: ClusterConfig): readonly string[] {
  const backedUp = backedUpMounts(config);
  return siteMounts(config)
    .map(({path}) => path)
    .filter((path) => backedUp.some((each) => isWithin(path, each)) && !backedUp.some((each) => isWithin(each, path)));
}

function filesOn(on: HostName, config: ClusterConfig, redisKey: Content): FilesOperation['files'] {
  const {backup, redis, network} = config;
  const hosts = snapshotHosts(config);
  const vipHosts = hostnames(controllersWith(config, 'keepalived'));
  const runsOnVipOwner = vipHosts.length > 0 && vipHosts.every((host) => hosts.includes(host));
  const isHourly = backup.every === 'hourly';
  const data = {
    keys,
    program: executablePath,
    script: archiveProgram,
    backup: backupScript,
    repository: backup.repository,
    cluster: config.cluster.name,
    volume: hasGluster(config) ? config.storage.gluster.mount_point : '',
    siteMounts: backedUpSiteMounts(config),
    skipped: skippedMounts(config),
    stateMount: mountPointOf(config, slurmPaths(config).state) ?? '',
    state: slurmPaths(config).state,
    path: backupDirectory(config, on),
    restoring: restoreMarkerPath,
    instances: controllersWith(config, 'redis').flatMap((controller) =>
      (redis.mode === 'cluster' ? [6379, 6380] : [6379]).map((port) => `${replicationAddress(controller)}:${port}`),
    ),
    keep: `--keep-last ${isHourly ? 24 : 3} --keep-daily ${backup.keep} --keep-weekly ${backup.keep_weekly ?? 4} --keep-monthly ${backup.keep_monthly ?? 12}`,
    calendar: isHourly ? 'hourly' : `*-*-* ${backup.at || '02:30'}:00`,
    isDue: runsOnVipOwner ? `[[ $(ip -o address) == *' ${network.vip}/'* ]]` : String(on === hosts[0]),
    index: backupIndex,
    functions: backupFunctions('repository', 'snapshot', 'restore-parts'),
  };
  const file = (path: string, content: Content, mode: string) => ({
    path,
    content,
    mode,
    owner: 'root',
    group: 'root',
    marks: [],
  });
  return [
    file(archiveProgram, render('backup/archive.sh', data), '0700'),
    file('/etc/systemd/system/hpcha-archive.service', render('backup/archive.service', data), '0644'),
    file(`/etc/systemd/system/${timer}`, render('backup/archive.timer', data), '0644'),
    {...archiveRedisKeyFile(redisKey), owner: 'root', group: 'root'},
    ...(['password', 'access_key', 'secret_key'] as const)
      .filter((name) => backup[name] !== undefined)
      .map((name) => file(`${keys}/${name}`, [{secret: `backup.${name}`}], '0600')),
  ];
}
