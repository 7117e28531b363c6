// Leaving Gluster: all of it, when nobody uses it any more, or one controller for a while, with its way back.

import {programText} from '../../assets.ts';
import {volumeWithout} from '../../cluster/glusterfs.ts';
import {brickControllers, controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {script} from '../../core/argv.ts';
import type {Finding} from '../../core/finding.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext, Drain, Make} from '../action.ts';
import {check, checkOn, step} from '../step.ts';
import {back, down, others, type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {writeCheckUnit} from './deploy-mount.ts';
import type {Volume} from './volume.ts';

const unmount: Stage = {id: 'stop-gluster-mounts', title: t('unmount the volume'), mode: 'parallel'};
const volume: Stage = {id: 'stop-gluster-volume', title: t('stop the bricks'), mode: 'parallel'};
const daemon: Stage = {id: 'stop-glusterd', title: t('stop glusterd'), mode: 'parallel'};

export function stopGluster({snapshot, config, input}: ActionContext<StopInput>): StopPart {
  const hosts = controllersOf(config, 'glusterfs').map(({hostname}) => hostname);
  const runs = hosts.find((host) => isRunning(seenValue(readingOf(snapshot, 'glusterfs', host))?.unit));
  return {
    stages: [unmount, volume, daemon],
    steps: [
      ...unitStops({stage: unmount, unit: writeCheckUnit, hosts}),
      ...hosts.map((host) => unmountStep(host, config)),
      ...(runs === undefined ? [] : [volumeStep(runs, config)]),
      ...unitStops({stage: daemon, unit: 'glusterd.service', hosts}),
    ],
    blockers: input.service === undefined ? [] : stillUsed(snapshot, config),
    decidedBy: {glusterd: runs ?? 'none'},
  };
}

/** Alone, it would take the state from under a controller that still writes it. */
function stillUsed(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersOf(config, 'slurm').flatMap(({hostname}): readonly Finding[] => {
    const slurm = seenValue(readingOf(snapshot, 'slurm', hostname));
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
    stage: unmount.id,
    on,
    title: t('unmount the volume'),
    operation: {
      kind: 'exec',
      argv: ['umount', path],
      unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [1]}},
    },
    after: [check('not-mounted', {path})],
  });
}

/** glusterd alone would leave the bricks of the other controllers without a manager; the volume's own stop ends them in order. */
function volumeStep(on: HostName, config: ClusterConfig): Step {
  const name = config.storage.gluster.volume_name;
  return step({
    stage: volume.id,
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

function volumeEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const reading = snapshot.shared.glusterVolume;
  const holds = brickControllers(config).some(({hostname}) => hostname === host);
  const unknown = make('glusterfs', 'PartServiceUnknown', 'critical', {service: 'GlusterFS'});
  if (holds && reading.kind === 'lost') return [unknown];
  const volume = seenValue(reading)?.volume;
  if (volume == null || !holds) return [];
  const after = volumeWithout(volume.bricks, volume, host);
  if (after === undefined) return [unknown];
  const {spare, ...set} = after;
  return [
    ...(spare < 0 ? [make('glusterfs', 'PartVolume', 'critical', set)] : []),
    ...(hasEnded(volume, snapshot, host) ? [] : healEffects(volume, spare < 0 ? [] : [unknown], make)),
    ...(spare === 0 ? [make('glusterfs', 'PartNoSpare', 'warning', {service: 'GlusterFS'})] : []),
  ];
}

/** A count that nobody told is not 0: a long backlog is what takes too long to count. */
function healEffects(volume: Volume, unknown: readonly Finding[], make: Make): readonly Finding[] {
  const pending = volume.bricks.reduce((sum, brick) => sum + (brick.healPending ?? 0) + (brick.splitBrain ?? 0), 0);
  if (pending > 0) return [make('glusterfs', 'PartHealing', 'critical', {count: pending})];
  return volume.bricks.some(({healPending}) => healPending === null) ? unknown : [];
}

/** Its brick serves nobody any more: nothing goes away with it, and what the others keep for it cannot be healed before it is repaired. */
function hasEnded({bricks}: Volume, snapshot: Snapshot, host: HostName): boolean {
  const brick = bricks.find((each) => each.host === host);
  if (brick === undefined || (brick.online && brick.untold !== true)) return false;
  const facts = seenValue(readingOf(snapshot, 'glusterfs', host));
  return facts === undefined ? brick.untold !== true : !facts.brickProcesses.includes(brick.path);
}

/** glusterd alone would leave its brick and its self-heal daemon running: they go too, so that the disk may be touched. */
function leaveGluster(on: HostName, config: ClusterConfig): readonly Step[] {
  const path = config.storage.gluster.mount_point;
  const [other] = others(config, 'glusterfs', on);
  return [
    ...(other === undefined ? [] : [spareStep(on, other, config)]),
    down('leave-gluster', on, writeCheckUnit),
    step({
      stage: 'leave-gluster',
      on,
      title: t('unmount the volume'),
      operation: {
        kind: 'exec',
        argv: script('hpcha-unmount', programText('glusterfs/unmount.sh'), path),
        unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [1]}},
      },
      after: [check('not-mounted', {path})],
    }),
    down('leave-gluster', on, 'glusterd.service'),
    step({
      stage: 'leave-gluster',
      on,
      title: t('stop the brick and the self-heal daemon'),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', endBricks, 'hpcha-end-bricks'],
        unless: {argv: ['pgrep', '-x', 'glusterfsd|glusterfs'], expect: {kind: 'exit', codes: [1]}},
      },
    }),
  ];
}

/** A step of its own, because a second try asks it again, whatever the first one has done already. */
function spareStep(on: HostName, other: HostName, config: ClusterConfig): Step {
  return step({
    stage: 'leave-gluster',
    on,
    title: t('wait for self-heal to finish'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
    after: [checkOn(other, 'gluster-brick-spare', {volume: config.storage.gluster.volume_name, leaving: on})],
    timeoutMs: 600_000,
  });
}

const endBricks = programText('glusterfs/end-bricks.sh');

/** With a brick away, whatever is written stays to be healed there: the count never comes to nothing, and nobody waits for it. */
function healLast(steps: readonly Step[], whole: boolean): readonly Step[] {
  const {waits = [], acts = []} = Object.groupBy(steps, ({operation}) =>
    operation.kind === 'verify' ? 'waits' : 'acts',
  );
  return [...acts, ...(whole ? waits.map((each) => step({...each, stage: 'return-heal'})) : [])];
}

function returnGluster(on: HostName, config: ClusterConfig): readonly Step[] {
  const {mount_point: path, volume_name: volume, brick_path: brick} = config.storage.gluster;
  return [
    back('return-gluster', on, 'glusterd.service', []),
    step({
      stage: 'return-gluster',
      on,
      title: t('mount the volume'),
      operation: {
        kind: 'exec',
        // By its unit: a client that belongs to our login would end with it, before slurmctld has written its state.
        argv: script('hpcha-mount', 'systemctl start "$(systemd-escape --path --suffix=mount "$1")"', path),
        unless: {argv: ['grep', '-q', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [0]}},
      },
      before: [check('gluster-volume-started', {volume})],
      after: [check('mounted', {path, fstype: 'fuse.glusterfs'})],
    }),
    back('return-gluster', on, writeCheckUnit, []),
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

/** Other controllers whose brick is not there; where nobody can tell (no quorum answers), those that we do not reach either. */
export function awayBricks(snapshot: Snapshot, config: ClusterConfig, on: HostName): readonly HostName[] {
  const others = brickControllers(config).flatMap(({hostname}) => (hostname === on ? [] : [hostname]));
  const bricks = seenValue(snapshot.shared.glusterVolume)?.volume?.bricks;
  if (bricks === undefined) return others.filter((host) => readingOf(snapshot, 'reach', host).kind === 'lost');
  return bricks.filter(({host, online, untold}) => host !== on && (!online || untold === true)).map(({host}) => host);
}

export const glusterDrain: Drain = {
  effects: volumeEffects,
  out: {
    stages: [{id: 'leave-gluster', title: t('stop GlusterFS on the controller'), mode: 'rolling'}],
    steps: leaveGluster,
  },
  back: {
    stages: [{id: 'return-gluster', title: t('start GlusterFS on the controller'), mode: 'rolling', group: 'gluster'}],
    steps: (on, config, snapshot) => healLast(returnGluster(on, config), awayBricks(snapshot, config, on).length === 0),
    notes(where, config, snapshot) {
      const away = awayBricks(snapshot, config, where).join(', ');
      return away === ''
        ? []
        : [{code: 'ReturnHealUnseen', params: {away}, level: 'warning', where, service: 'glusterfs'}];
    },
  },
};
