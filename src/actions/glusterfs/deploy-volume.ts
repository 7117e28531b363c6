// Steps that create, configure and start the volume. They never delete or reset a volume, and never grow one from fewer
// replicas.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import type {Check} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {check, checkOn, step} from '../step.ts';
import {volumeOptions} from './volume-options.ts';
import {brickOwners, wantedShape} from './volume-shape.ts';

export {brickOwners, knownVolume, wantedShape} from './volume-shape.ts'; // FORWARD

/** The brick directories, on the controllers that hold one. */
export function brickSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const path = config.storage.gluster.brick_path;
  return brickOwners(config).map(({hostname}) =>
    step({
      stage,
      on: hostname,
      title: t('create the brick directory'),
      operation: {kind: 'directory', path, mode: '0755', owner: 'root', group: 'root'},
    }),
  );
}

/** Whether the volume is there already, whether one of its bricks has lost its content (`GlusterBrickBlank`), and how directories heal. */
export type VolumeStatus = {
  readonly exists: boolean;
  readonly blank: boolean;
  readonly granular: 'on' | 'enable' | null;
};

/** All on one controller: these commands take locks of the whole pool. */
export function volumeSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {exists, blank, granular}: VolumeStatus,
): readonly Step[] {
  return [
    ...(exists ? [] : [createStep(stage, on, config)]),
    ...(controllersOf(config, 'glusterfs').length >= 3 ? [ratioStep(stage, on)] : []),
    optionStep(stage, on, config),
    startStep(stage, on, config, blank),
    // A blank brick stays away until it is replaced; the others serve without it.
    ...(blank ? [] : [lackingStep(stage, on, config)]),
    ...(config.storage.gluster.replica_count === 1 || granular === null
      ? []
      : [granularStep(stage, on, config, granular)]),
  ];
}

/** Without force glusterd starts nothing while one brick's directory is missing. */
function startStep(stage: string, on: HostName, config: ClusterConfig, blank: boolean): Step {
  const volume = config.storage.gluster.volume_name;
  return step({
    stage,
    on,
    title: t('start the volume'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'start', volume, ...(blank ? ['force'] : [])),
      unless: {argv: info(volume), expect: pattern(['Status: Started'])},
    },
    before: blank ? bricksKnown(config) : [],
    timeoutMs: 180_000,
  });
}

function lackingStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const volume = config.storage.gluster.volume_name;
  const bricks = wantedShape(config).bricks.length;
  return step({
    stage,
    on,
    title: t('start offline bricks and self-heal daemons'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'start', volume, 'force'),
      unless: {argv: ['gluster', '--xml', 'volume', 'status', volume], expect: allOnline(bricks)},
    },
    before: bricksKnown(config),
    after: [check('gluster-bricks-online', {volume, bricks})],
    timeoutMs: 180_000,
  });
}

/** A forced start marks an empty directory as a brick and never fills it (glusterd_op_stage_start_volume). */
function bricksKnown(config: ClusterConfig): readonly Check[] {
  const path = config.storage.gluster.brick_path;
  return brickOwners(config).map(({hostname}) => checkOn(hostname, 'gluster-brick-known', {path}));
}

function createStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const {volume_name, brick_path, arbiter} = config.storage.gluster;
  const {replica, bricks} = wantedShape(config);
  // `force` only waives the advice that a brick should not lie on the system's disk; the checks below are ours.
  const kind = replica === 1 ? [] : ['replica', String(replica), ...(arbiter ? ['arbiter', '1'] : [])];
  return step({
    stage,
    on,
    title: t('create the volume'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'create', volume_name, ...kind, ...bricks, 'force'),
      unless: {argv: info(volume_name), expect: {kind: 'exit', codes: [0]}},
    },
    before: [
      check('gluster-peers-connected', {count: controllersOf(config, 'glusterfs').length - 1}),
      ...brickOwners(config).map(({hostname}) =>
        checkOn(hostname, 'gluster-brick-unused', {path: brick_path, volume: volume_name}),
      ),
    ],
    after: [check('gluster-volume-shape', {volume: volume_name, replica, bricks: [...bricks]})],
    timeoutMs: 180_000,
  });
}

export function optionStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const volume = config.storage.gluster.volume_name;
  const options = volumeOptions(config);
  return step({
    stage,
    on,
    title: t('set quorum and options'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'set', volume, ...options.flat()),
      unless: {
        argv: info(volume),
        expect: pattern(options.map(([name, value]) => `${name}: ${value}`)),
      },
    },
  });
}

/** Not among the options: on a volume that serves, `volume set` refuses it, and everything that is set with it (GlusterFS 10.3). */
function granularStep(stage: string, on: HostName, config: ClusterConfig, text: string): Step {
  const volume = config.storage.gluster.volume_name;
  return step({
    stage,
    on,
    title: t('enable granular-entry-heal'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'heal', volume, 'granular-entry-heal', 'enable'),
      unless: {argv: info(volume), expect: pattern([`cluster.granular-entry-heal: ${text}`])},
    },
  });
}

/** More than half of the pool, also for two of four. It belongs to the pool, not to a volume. */
function ratioStep(stage: string, on: HostName): Step {
  const name = 'cluster.server-quorum-ratio';
  return step({
    stage,
    on,
    title: t('set the quorum ratio of the pool'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'set', 'all', name, '51%'),
      unless: {
        argv: ['gluster', 'volume', 'get', 'all', name],
        expect: {kind: 'stdout-matches', pattern: `server-quorum-ratio\\s+51%?\\s*$`},
      },
    },
  });
}

function gluster(...args: readonly string[]): Argv {
  return ['gluster', '--mode=script', ...args];
}

function info(volume: string): Argv {
  return ['gluster', 'volume', 'info', volume];
}

/** All these lines, in any order. Looked for from the very start of the output, because patterns match line by line. */
function pattern(lines: readonly string[]): {readonly kind: 'stdout-matches'; readonly pattern: string} {
  const each = lines.map((line) => `(?=[\\s\\S]*^${line.replaceAll(/[.*+?^$()|[\]{}\\]/g, '\\$&')}\\s*$)`);
  return {kind: 'stdout-matches', pattern: `(?<![\\s\\S])${each.join('')}`};
}

/** Bricks and self-heal daemons: as many status lines as expected at least, and none that is off. */
function allOnline(bricks: number): {readonly kind: 'stdout-matches'; readonly pattern: string} {
  return {
    kind: 'stdout-matches',
    pattern: `(?<![\\s\\S])(?=[\\s\\S]*<opRet>0</opRet>)(?![\\s\\S]*<status>0</status>)(?=([\\s\\S]*?<status>1</status>){${bricks}})`,
  };
}
