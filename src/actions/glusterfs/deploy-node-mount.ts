// Steps that mount the volume on a compute node, so that jobs see the same paths as on the controllers.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {mountPointStep, mountStep} from './deploy-mount.ts';
import {keeperSteps} from './deploy-remount.ts';

/** The node runs no glusterd: any controller gives it the volume's description, and it talks to all bricks itself. */
export function nodeMountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point} = config.storage.gluster;
  const [first, ...others] = controllersOf(config, 'glusterfs').map(({hostname}) => hostname);
  if (first === undefined) return [];
  return [
    mountPointStep(stage, on, mount_point),
    mountStep(stage, on, config, {server: first, options: nodeMountOptions(others)}),
    ...keeperSteps(stage, on, {mount: mount_point, alsoFailed: '', partOf: null}),
  ];
}

/** Not `nofail`: services that start after the remote file systems would no longer wait for this one. */
function nodeMountOptions(others: readonly HostName[]): string {
  return [
    'defaults',
    '_netdev',
    ...(others.length === 0 ? [] : [`backup-volfile-servers=${others.join(':')}`]),
    'x-systemd.mount-timeout=90',
  ].join(',');
}
