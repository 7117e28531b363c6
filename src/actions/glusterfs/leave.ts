// Takes one controller out of GlusterFS for maintenance, and lets it rejoin.

import {programText} from '../../assets.ts';
import {script} from '../../base/core/argv.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {brickControllers} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Drain} from '../drain.ts';
import {otherControllers} from '../hostnames.ts';
import {check, checkOn, step} from '../step.ts';
import {stopAndMaskUnitStep, unmaskAndStartUnitStep} from '../unit-steps.ts';
import {writeCheckUnit} from './deploy-write-check.ts';
import {volumeEffects} from './effects.ts';
import {unmountStep} from './stop.ts';

/**
 * Stopping glusterd leaves its brick and self-heal daemon running. They are stopped too, so that the disk can be
 * serviced.
 */
function leaveGluster(on: HostName, config: ClusterConfig): readonly Step[] {
  const [other] = otherControllers(config, 'glusterfs', on);
  return [
    ...(other === undefined ? [] : [awaitHealedStep(on, other, config)]),
    stopAndMaskUnitStep('leave-gluster', on, writeCheckUnit),
    step({...unmountStep(on, config), stage: 'leave-gluster'}),
    stopAndMaskUnitStep('leave-gluster', on, 'glusterd.service'),
    step({
      stage: 'leave-gluster',
      on,
      title: t('stop the brick and the self-heal daemon'),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', stopBricksScript, 'hpcha-end-bricks'],
        unless: {argv: ['pgrep', '-x', 'glusterfsd|glusterfs'], expect: {kind: 'exit', codes: [1]}},
      },
    }),
  ];
}

/** This is a separate step so that a retry checks it again, whichever steps the first attempt completed. */
function awaitHealedStep(on: HostName, other: HostName, config: ClusterConfig): Step {
  return step({
    stage: 'leave-gluster',
    on,
    title: t('wait for self-heal to finish'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [checkOn(other, 'gluster-brick-spare', {volume: config.storage.gluster.volume_name, leaving: on})],
    timeoutMs: 600_000,
  });
}

const stopBricksScript = programText('glusterfs/end-bricks.sh');

/**
 * Moves the wait for self-heal to the last stage. While another brick is offline, every write stays pending for it and
 * the count never reaches zero, so the wait is dropped.
 */
function withHealWaitLast(steps: readonly Step[], allBricksOnline: boolean): readonly Step[] {
  const {waits = [], acts = []} = Object.groupBy(steps, ({operation}) =>
    operation.kind === 'verify' ? 'waits' : 'acts',
  );
  return [...acts, ...(allBricksOnline ? waits.map((each) => step({...each, stage: 'return-heal'})) : [])];
}

export function startMountStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const {mount_point: path, volume_name: volume} = config.storage.gluster;
  return step({
    stage,
    on,
    title: t('mount the volume'),
    operation: {
      kind: 'exec',
      // Mount through systemd. A client started in our SSH session would exit with it, before slurmctld has saved its
      // state.
      argv: script('hpcha-mount', 'systemctl start "$(systemd-escape --path --suffix=mount "$1")"', path),
      unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [0]}},
    },
    before: [check('gluster-volume-started', {volume})],
    after: [check('mounted', {path, fstype: 'fuse.glusterfs'})],
  });
}

function returnGluster(on: HostName, config: ClusterConfig): readonly Step[] {
  const {volume_name: volume, brick_path: brick} = config.storage.gluster;
  return [
    unmaskAndStartUnitStep('return-gluster', on, 'glusterd.service', []),
    startMountStep('return-gluster', on, config),
    unmaskAndStartUnitStep('return-gluster', on, writeCheckUnit, []),
    step({
      stage: 'return-gluster',
      on,
      title: t('wait for self-heal to finish'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [check('gluster-caught-up', {volume, path: brick})],
      timeoutMs: 1_800_000,
    }),
  ];
}

/**
 * The other controllers whose brick is offline or in an unknown state. If the volume cannot be read, for example
 * without quorum, these are the unreachable controllers.
 */
export function offlineBrickHosts(snapshot: Snapshot, config: ClusterConfig, on: HostName): readonly HostName[] {
  const others = brickControllers(config).flatMap(({hostname}) => (hostname === on ? [] : [hostname]));
  const bricks = readingValue(snapshot.shared.glusterVolume)?.volume?.bricks;
  if (bricks === undefined) return others.filter((host) => readingOf(snapshot, 'reach', host).kind === 'lost');
  return bricks.filter(({host, online, untold}) => host !== on && (!online || untold === true)).map(({host}) => host);
}

export const glusterDrain: Drain = {
  effects: volumeEffects,
  leave: {
    stages: [{id: 'leave-gluster', title: t('stop GlusterFS on the controller'), mode: 'rolling'}],
    steps: leaveGluster,
  },
  rejoin: {
    stages: [{id: 'return-gluster', title: t('start GlusterFS on the controller'), mode: 'rolling', group: 'gluster'}],
    steps: (on, config, snapshot) =>
      withHealWaitLast(returnGluster(on, config), offlineBrickHosts(snapshot, config, on).length === 0),
    notes(where, config, snapshot) {
      const offlineHosts = offlineBrickHosts(snapshot, config, where).join(', ');
      return offlineHosts === ''
        ? []
        : [{code: 'ReturnHealUnseen', params: {away: offlineHosts}, level: 'warning', where, service: 'glusterfs'}];
    },
  },
};
