// Steps that mount the volume on a compute node, so that jobs see the same paths as on the controllers.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {glusterName} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {mountPointStep, mountStep} from './deploy-mount.ts';
import {remountSteps} from './deploy-remount.ts';

/** A compute node runs no glusterd. It gets the volfile from any controller, and connects to all bricks directly. */
export function nodeMountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point} = config.storage.gluster;
  const [first, ...others] = controllersWith(config, 'glusterfs').map(glusterName);
  if (first === undefined) return [];
  return [
    mountPointStep(stage, on, mount_point),
    mountStep(stage, on, config, {server: first, options: nodeMountOptions(others)}),
    ...remountSteps(stage, on, {mount: mount_point, alsoFailed: '', partOf: null}),
  ];
}

/** `nofail` is omitted, because services that start after remote-fs.target would no longer wait for this mount. */
function nodeMountOptions(others: readonly HostName[]): string {
  return [
    'defaults',
    '_netdev',
    ...(others.length === 0 ? [] : [`backup-volfile-servers=${others.join(':')}`]),
    'x-systemd.mount-timeout=90',
  ].join(',');
}
