// The stage that adds missing bricks to an adopted volume.

import {t} from '../../base/text/phrases.ts';
import {configuredShape, knownVolume, withGlusterNames} from '../glusterfs/volume-shape.ts';
import {noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {check} from '../step.ts';
import {type Adoption, adoptOnce, hostsWith} from './adoption.ts';

const newBrickHealTimeoutMs = 1_800_000;

/**
 * The bricks that a single replica set needs to reach the configured replica count. Empty if the volume has another
 * layout, or if one of those brick directories is in use.
 */
export function missingBricks({snapshot, config}: Adoption): readonly string[] {
  const known = knownVolume(snapshot, config);
  const {bricks} = configuredShape(config);
  if (
    known === undefined ||
    known.replica !== known.bricks.length ||
    !known.bricks.every((each) => bricks.includes(each))
  )
    return [];
  const missing = bricks.filter((each) => !known.bricks.includes(each));
  return missing.every((each) => /absent|empty/.test(surveyOf(snapshot, each.split(':')[0] ?? '')?.brick ?? ''))
    ? missing
    : [];
}

export function addMissingBricks(adoption: Adoption): PlanFragment {
  const missing = withGlusterNames(missingBricks(adoption), adoption.config);
  const [on] = hostsWith(adoption, 'glusterfs');
  if (on === undefined || missing.length === 0) return noStages;
  const {volume_name: name, arbiter} = adoption.config.storage.gluster;
  const {replica} = configuredShape(adoption.config);
  const layout = ['replica', String(replica), ...(arbiter ? ['arbiter', '1'] : [])];
  const addBrick = ['gluster', '--mode=script', 'volume', 'add-brick', name, ...layout, ...missing, 'force'] as const;
  return stageFragment('adopt-glusterfs', t('GlusterFS: add the missing bricks'), [
    {
      on,
      title: t('add the bricks {bricks}', {bricks: missing.join(', ')}),
      operation: adoptOnce(`replica-${replica}`, addBrick),
      after: [check('gluster-heal-zero', {volume: name})],
      timeoutMs: newBrickHealTimeoutMs,
    },
  ]);
}
