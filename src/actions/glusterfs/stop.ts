// GlusterFS's share of `stop`: unmounts the volume, stops it, and stops glusterd.

import {programText} from '../../assets.ts';
import {script} from '../../base/core/argv.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {check, step} from '../step.ts';
import type {StopInput, StopPart} from '../stop-part.ts';
import {stopUnitSteps} from '../unit-steps.ts';
import {writeCheckUnit} from './deploy-write-check.ts';

const unmountStage: Stage = {id: 'stop-gluster-mounts', title: t('unmount the volume'), mode: 'parallel'};
const volumeStage: Stage = {id: 'stop-gluster-volume', title: t('stop the bricks'), mode: 'parallel'};
const daemonStage: Stage = {id: 'stop-glusterd', title: t('stop glusterd'), mode: 'parallel'};

export function stopGluster({snapshot, config, input}: ActionContext<StopInput>): StopPart {
  const hosts = controllersWith(config, 'glusterfs').map(({hostname}) => hostname);
  const runningHost = hosts.find((host) => isRunning(readingValue(readingOf(snapshot, 'glusterfs', host))?.unit));
  return {
    stages: [unmountStage, volumeStage, daemonStage],
    steps: [
      ...stopUnitSteps({stage: unmountStage, unit: writeCheckUnit, hosts}),
      ...hosts.map((host) => unmountStep(host, config)),
      ...(runningHost === undefined ? [] : [stopVolumeStep(runningHost, config)]),
      ...stopUnitSteps({stage: daemonStage, unit: 'glusterd.service', hosts}),
    ],
    blockers: input.service === undefined ? [] : inUseBlockers(snapshot, config),
    decidedBy: {glusterd: runningHost ?? 'none'},
  };
}

/** Stopping only GlusterFS would take the state directory away from a slurmctld that still writes to it. */
function inUseBlockers(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersWith(config, 'slurm').flatMap(({hostname}): readonly Finding[] => {
    const slurm = readingValue(readingOf(snapshot, 'slurm', hostname));
    // Under the lease the state is not on the volume.
    if (!isRunning(slurm?.slurmctld) || slurm?.lease !== undefined) return [];
    const params = {by: 'slurmctld', first: 'slurm'};
    return [
      {code: 'GlusterStillUsed', level: 'critical', where: hostname, service: 'glusterfs', params, remedy: 'stop'},
    ];
  });
}

export function unmountStep(on: HostName, config: ClusterConfig): Step {
  const path = config.storage.gluster.mount_point;
  return step({
    stage: unmountStage.id,
    on,
    title: t('unmount the volume'),
    operation: {
      kind: 'exec',
      argv: script('hpcha-unmount', programText('glusterfs/unmount.sh'), path),
      unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [1]}},
    },
    after: [check('not-mounted', {path})],
  });
}

/** Stopping only glusterd would leave the bricks running unmanaged. `volume stop` shuts them down cleanly. */
function stopVolumeStep(on: HostName, config: ClusterConfig): Step {
  const name = config.storage.gluster.volume_name;
  return step({
    stage: volumeStage.id,
    on,
    title: t('stop the volume'),
    operation: {
      kind: 'exec',
      argv: ['gluster', '--mode=script', 'volume', 'stop', name],
      unless: {
        argv: ['gluster', 'volume', 'info', name],
        expect: {kind: 'stdout-matches', pattern: '^Status: (Stopped|Created)\\s*$'},
      },
    },
  });
}
