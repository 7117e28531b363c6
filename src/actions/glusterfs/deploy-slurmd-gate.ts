// Steps that keep slurmd from starting before the shared volume works (docs/volume-repair.md#compute-nodes).

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';

const script = '/usr/local/lib/hpcha/wait-for-mount';
const dropIn = '/etc/systemd/system/slurmd.service.d/hpcha-mounts.conf';

/** Nothing is restarted: the drop-in matters only at the next start of slurmd, which need not be installed yet. */
export function slurmdGateSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const mount = config.storage.gluster.mount_point;
  return [
    writeStep(stage, on, script, render('glusterfs/wait-for-mount.sh', {mount}), [], '0755'),
    writeStep(stage, on, dropIn, render('glusterfs/slurmd-mounts.conf', {script})),
  ];
}
