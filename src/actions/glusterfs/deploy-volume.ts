// Steps that create, configure and start the volume. They never delete or reset a volume, and never grow one from fewer
// replicas.

import type {Argv} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero, shellProgram, verifyCommand} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {check, checkOn, step} from '../step.ts';
import {volumeOptions} from './volume-options.ts';
import {brickOwners, configuredShape, withGlusterNames} from './volume-shape.ts';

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

export type VolumeStatus = {
  readonly exists: boolean;
  /** A brick has lost its content (`GlusterBrickBlank`). */
  readonly blank: boolean;
  /** The value that granular-entry-heal will show once it is enabled, or null if no step is needed. */
  readonly granular: 'on' | 'enable' | null;
  /** The value of performance.write-behind, if the volume sets it. */
  readonly writeBehind?: string | undefined;
};

/** All of these run on one controller, because the commands lock the whole pool. */
export function volumeSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {exists, blank, granular, writeBehind}: VolumeStatus,
): readonly Step[] {
  const owners = hostnames(brickOwners(config));
  const changesGraph = writeBehind === (config.storage.gluster.write_behind ? 'off' : 'on');
  return [
    ...(exists ? [] : [createStep(stage, on, config)]),
    ...(controllersWith(config, 'glusterfs').length >= 3 ? [quorumRatioStep(stage, on)] : []),
    ...(changesGraph ? [noDeletedFilesStep(stage, on, config)] : []),
    optionStep(stage, on, config),
    privilegedPortsStep(stage, on, config),
    startStep(stage, on, config, blank),
    // A blank brick stays offline until it is replaced. The other bricks serve without it.
    ...(blank ? [] : [startBricksStep(stage, on, config, {checked: owners, online: owners.length})]),
    ...(config.storage.gluster.replica_count === 1 || granular === null
      ? []
      : [granularHealStep(stage, on, config, granular)]),
  ];
}

/** Without `force`, glusterd starts no brick if the directory of any brick is missing. */
function startStep(stage: string, on: HostName, config: ClusterConfig, blank: boolean): Step {
  const volume = config.storage.gluster.volume_name;
  return step({
    stage,
    on,
    title: t('start the volume'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'start', volume, ...(blank ? ['force'] : [])),
      unless: {argv: volumeInfo(volume), expect: containsLines(['Status: Started'])},
    },
    before: blank ? noBrickIsBlank(config, hostnames(brickOwners(config))) : [],
    timeoutMs: 180_000,
  });
}

/** `checked` are the hosts on which a brick could start, and `online` is the number of bricks to expect afterwards. */
type BrickStart = {readonly checked: readonly HostName[]; readonly online: number};

export function startBricksStep(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {checked, online: bricks}: BrickStart,
): Step {
  const volume = config.storage.gluster.volume_name;
  return step({
    stage,
    on,
    title: t('start offline bricks and self-heal daemons'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'start', volume, 'force'),
      unless: {argv: ['gluster', '--xml', 'volume', 'status', volume], expect: allOnline(bricks)},
    },
    before: noBrickIsBlank(config, checked),
    after: [check('gluster-bricks-online', {volume, bricks})],
    timeoutMs: 180_000,
  });
}

/** A forced start marks an empty directory as a brick and never heals it (glusterd_op_stage_start_volume). */
function noBrickIsBlank(config: ClusterConfig, hosts: readonly HostName[]): readonly Check[] {
  const path = config.storage.gluster.brick_path;
  return hosts.map((host) => checkOn(host, 'gluster-brick-known', {path}));
}

function createStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const {volume_name, brick_path, arbiter} = config.storage.gluster;
  const {replica, bricks: shape} = configuredShape(config);
  const bricks = withGlusterNames(shape, config);
  // `force` only overrides Gluster's advice against bricks on the root file system. The checks below do the real
  // validation.
  const replicaArguments = replica === 1 ? [] : ['replica', String(replica), ...(arbiter ? ['arbiter', '1'] : [])];
  return step({
    stage,
    on,
    title: t('create the volume'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'create', volume_name, ...replicaArguments, ...bricks, 'force'),
      unless: {argv: volumeInfo(volume_name), expect: {kind: 'exit', codes: [0]}},
    },
    before: [
      check('gluster-peers-connected', {count: controllersWith(config, 'glusterfs').length - 1}),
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
        argv: volumeInfo(volume),
        expect: containsLines(options.map(([name, value]) => `${name}: ${value}`)),
      },
    },
  });
}

/** After a change of its graph, a client opens its files again. That fails for those that have been deleted. */
function noDeletedFilesStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const argv = shellProgram('glusterfs/no-deleted-files', config.storage.gluster.brick_path);
  return step({stage, on, title: t('check that no deleted file is still open'), operation: verifyCommand(argv)});
}

/** With this option, the bricks refuse ordinary users even if the port guard is not loaded. */
function privilegedPortsStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const volume = config.storage.gluster.volume_name;
  return step({
    stage,
    on,
    title: t('make the bricks require a privileged source port'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'set', volume, 'server.allow-insecure', 'off'),
      unless: exitsZero(shellProgram('glusterfs/source-ports-settled', volume)),
    },
  });
}

/**
 * This cannot be set with the other options: on a started volume, `volume set` refuses it and every option in the same
 * command (GlusterFS 10.3).
 */
function granularHealStep(stage: string, on: HostName, config: ClusterConfig, enabledValue: string): Step {
  const volume = config.storage.gluster.volume_name;
  return step({
    stage,
    on,
    title: t('enable granular-entry-heal'),
    operation: {
      kind: 'exec',
      argv: gluster('volume', 'heal', volume, 'granular-entry-heal', 'enable'),
      unless: {argv: volumeInfo(volume), expect: containsLines([`cluster.granular-entry-heal: ${enabledValue}`])},
    },
  });
}

/**
 * Server quorum needs more than half of the pool, so two of four are not enough. The option applies to the whole pool.
 */
function quorumRatioStep(stage: string, on: HostName): Step {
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

function volumeInfo(volume: string): Argv {
  return ['gluster', 'volume', 'info', volume];
}

/**
 * Matches output that has all these lines, in any order. It is anchored at the start of the output, because `^` matches
 * every line.
 */
function containsLines(lines: readonly string[]): {readonly kind: 'stdout-matches'; readonly pattern: string} {
  const each = lines.map((line) => `(?=[\\s\\S]*^${line.replaceAll(/[.*+?^$()|[\]{}\\]/g, '\\$&')}\\s*$)`);
  return {kind: 'stdout-matches', pattern: `(?<![\\s\\S])${each.join('')}`};
}

/** Matches a status with at least this many online processes (bricks and self-heal daemons) and no offline one. */
function allOnline(bricks: number): {readonly kind: 'stdout-matches'; readonly pattern: string} {
  return {
    kind: 'stdout-matches',
    pattern: `(?<![\\s\\S])(?=[\\s\\S]*<opRet>0</opRet>)(?![\\s\\S]*<status>0</status>)(?=([\\s\\S]*?<status>1</status>){${bricks}})`,
  };
}
