// Starts glusterd, the volume and its mounts for `start --degraded`.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {inSequence, noStages, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {among, type StartContext, startUnit} from '../start-part.ts';
import {check} from '../step.ts';
import {startBricksStep} from './deploy-volume.ts';
import {writeCheckUnit} from './deploy-write-check.ts';
import {startMountStep} from './leave.ts';
import {brickOwners} from './volume-shape.ts';

export function startGluster({config, hosts, reached}: StartContext): PlanFragment {
  const members = among(hosts, controllersWith(config, 'glusterfs'));
  const [first] = members;
  if (first === undefined) return noStages;
  const peersConnected = check('gluster-peers-at-least', {count: members.length - 1});
  const bricks = {checked: among(reached, brickOwners(config)), online: among(hosts, brickOwners(config)).length};
  return inSequence(
    stageFragment(
      'start-glusterd',
      t('start glusterd'),
      members.map((on) => ({...startUnit(on, 'glusterd.service'), after: [peersConnected]})),
    ),
    stageFragment('start-bricks', t('start the volume'), [startBricksStep(unassignedStage, first, config, bricks)]),
    stageFragment(
      'start-gluster-mounts',
      t('mount the volume'),
      members.flatMap((on) => [startMountStep(unassignedStage, on, config), startUnit(on, writeCheckUnit)]),
    ),
  );
}
