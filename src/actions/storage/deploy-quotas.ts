// Steps that install the measurement of the disk usage on the controllers, and turn the volume's quotas on or off.

import {type DiskSettings, diskSettingsFile, type Place} from '../../base/core/disk-usage.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import {quotasInBytes} from '../../base/core/quotas.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {
  groupsDirectory,
  hasGluster,
  homesDirectory,
  isOnGluster,
  isSharedOnController,
  siteMountOf,
} from '../../engine/config/storage.ts';
import {idempotentProgram} from '../command-operations.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {brickOwners} from '../glusterfs/volume-shape.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {systemdDirectory} from '../web/paths.ts';

const name = 'hpcha-disk-usage';

export function diskUsageSetup(config: ClusterConfig): PlanFragment {
  const hosts = hostnames(config.nodes.controllers).filter((on) =>
    [homesDirectory(config), groupsDirectory(config)].some((path) => isSharedOnController(config, path, on)),
  );
  const [first] = hostnames(controllersWith(config, 'glusterfs'));
  const title = t('install the measurement of the disk usage');
  // Phase 1 has installed the executable on the controllers of a replicated volume.
  const hasProgram = (on: HostName): boolean =>
    config.storage.gluster.replica_count > 1 && hostnames(controllersWith(config, 'glusterfs')).includes(on);
  return inSequence(
    stageFragment(
      'storage-usage',
      title,
      hosts.flatMap((on): readonly HostStep[] => [
        ...(hasProgram(on) ? [] : [programStep(unassignedStage, on, config)]),
        filesStep(unassignedStage, on, title, files(on, config)),
        {
          on,
          title: t('start {unit}', {unit: `${name}.timer`}),
          operation: {kind: 'unit', unit: `${name}.timer`, state: 'started', enabled: true},
        },
      ]),
    ),
    stageFragment('storage-quotas', t('set the disk quotas'), first === undefined ? [] : [quotaStep(first, config)]),
  );
}

function quotasFile({storage}: ClusterConfig): string {
  return `${storage.gluster.mount_point}/.hpcha/quotas.json`;
}

/** The volume's accounting slows it down, so it is on only if there is something to enforce. */
function usesVolumeQuotas(config: ClusterConfig): boolean {
  const {quotas} = config.storage;
  const hasGroups = Object.keys(quotas?.groups ?? {}).length > 0;
  return quotas !== undefined && hasGluster(config) && (hasGroups || isOnGluster(config, homesDirectory(config)));
}

function quotaStep(on: HostName, config: ClusterConfig): HostStep {
  const {quotas, gluster} = config.storage;
  const wanted =
    quotas === undefined || !usesVolumeQuotas(config)
      ? []
      : [
          JSON.stringify(quotasInBytes(quotas)),
          executablePath,
          groupsDirectory(config),
          ...Object.keys(quotas.groups ?? {}),
        ];
  return {
    on,
    title: t('set the disk quotas'),
    operation: idempotentProgram('storage/quotas', 'apply', gluster.volume_name, quotasFile(config), ...wanted),
    // Each directory whose limit changes takes about a second.
    timeoutMs: 3_600_000,
  };
}

export function diskSettings(on: HostName, config: ClusterConfig): DiskSettings {
  const {quotas, gluster} = config.storage;
  const isCounted = usesVolumeQuotas(config);
  const dataBricks = hostnames(brickOwners(config)).slice(0, gluster.replica_count);
  const place = (kind: Place['kind'], path: string): readonly Place[] => {
    if (!isSharedOnController(config, path, on)) return [];
    const site = siteMountOf(config, path);
    if (site !== undefined) return site.root_squash ? [] : [{kind, path, source: path}];
    // A walk through the mount would take one round trip to every brick for each file.
    if (!dataBricks.includes(on)) return [];
    const volume = {name: gluster.volume_name, path: path.slice(gluster.mount_point.length)};
    return [{kind, path, source: `${gluster.brick_path}${volume.path}`, ...(isCounted && {volume})}];
  };
  const groups = isCounted ? place('group', groupsDirectory(config)) : [];
  const hasMount = isSharedOnController(config, gluster.mount_point, on);
  return {
    places: [...place('user', homesDirectory(config)), ...groups],
    quotas: isCounted && hasMount ? quotasFile(config) : quotas === undefined ? null : quotasInBytes(quotas),
  };
}

function files(on: HostName, config: ClusterConfig): readonly RootFile[] {
  const data = {program: executablePath, seconds: config.storage.quotas === undefined ? 600 : 50};
  return [
    {path: diskSettingsFile, content: [`${JSON.stringify(diskSettings(on, config))}\n`], mode: '0600', marks: []},
    ...['service', 'timer'].map((type) => ({
      path: `${systemdDirectory}/${name}.${type}`,
      content: render(`storage/disk-usage.${type}`, data),
      mode: '0644',
      marks: [],
    })),
  ];
}
