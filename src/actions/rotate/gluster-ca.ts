// Rotates the CA of Gluster's TLS. GlusterFS reads its certificates only when it starts, so the volume must be stopped.

import {t} from '../../base/text/phrases.ts';
import {controllersWith, isController} from '../../engine/config/hosts.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {certificateSteps} from '../glusterfs/deploy-tls.ts';
import {stageFragment, unassignedStage} from '../plan-fragment.ts';
import {plannedComputeNodes} from '../platform.ts';
import {glusterCa} from '../secret-refs.ts';
import {newValue, type Rotation} from './rotation.ts';

export const glusterCaRotation: Rotation = {
  secrets: (config) => (config.storage.gluster.tls === true ? [glusterCa] : []),
  services: [],
  includesNodes: true,
  interruption: () => t('Nothing. The volume stays stopped until you run hpcha-tui start.'),
  preconditions({config}) {
    const title = t('check that the volume is stopped');
    const operation = verifyCommand(shellProgram('glusterfs/switch-tls', 'is-stopped'));
    const steps = controllersWith(config, 'glusterfs').map(({hostname: on}) => ({on, title, operation}));
    return stageFragment('rotate-gluster-ca-check', title, steps);
  },
  stages({snapshot, config}) {
    const title = t('stop the processes that have the old certificate');
    const operation = verifyCommand(
      shellProgram('glusterfs/switch-tls', 'release', config.storage.gluster.mount_point),
    );
    const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
    return stageFragment(
      'rotate-gluster-ca',
      t('issue a certificate from the new CA'),
      [...controllersWith(config, 'glusterfs'), ...nodes].flatMap((host) => [
        ...certificateSteps(unassignedStage, host, newValue(glusterCa)),
        {on: host.hostname, title, operation},
      ]),
    );
  },
};
