// Steps that create, protect and start the volume. Never grown from fewer replicas, never deleted, never reset.

import {brickControllers, controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import {addressPatterns} from '../../core/many.ts';
import type {Check} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {surveyOf} from '../platform.ts';
import {check, checkOn, step} from '../step.ts';

// The shape of the volume as the configuration wants it and as it is, in comparable words.

export type VolumeShape = {
  /** Data bricks and arbiters of one replica set; 1 for a volume without replicas. */
  readonly replica: number;
  /** `host:/path` in the order of creation. */
  readonly bricks: readonly string[];
};

/** What this configuration would create. */
export function wantedShape(config: ClusterConfig): VolumeShape {
  const bricks = brickOwners(config).map(({hostname}) => `${hostname}:${config.storage.gluster.brick_path}`);
  return {replica: bricks.length, bricks};
}

/** The volume of that name as the pool or, while glusterd is stopped, its files know it. */
export function knownVolume(snapshot: Snapshot, config: ClusterConfig): VolumeShape | undefined {
  const running = seenValue(snapshot.shared.glusterVolume)?.volume;
  if (running !== undefined && running !== null) {
    const bricks = running.bricks.map(({host, path}) => `${host}:${path}`);
    return {replica: running.replicaCount, bricks: named(bricks, config)};
  }
  const {volume_name} = config.storage.gluster;
  const onDisk = controllersOf(config, 'glusterfs')
    .flatMap(({hostname}) => surveyOf(snapshot, hostname)?.glusterVolumes ?? [])
    .find(({name}) => name === volume_name);
  return onDisk === undefined ? undefined : {replica: onDisk.replica, bricks: named(onDisk.bricks, config)};
}

/** Bricks may be registered by address; the configuration knows whose it is. */
function named(bricks: readonly string[], config: ClusterConfig): readonly string[] {
  const names = new Map(config.nodes.controllers.map(({hostname, ip_address}) => [ip_address, hostname]));
  return bricks.map((brick) => {
    const colon = brick.indexOf(':');
    const host = brick.slice(0, colon);
    return `${names.get(host) ?? host}${brick.slice(colon)}`;
  });
}

/** Same replica count and the same set of bricks; their order says nothing about a single replica set. */
export function sameShape(a: VolumeShape, b: VolumeShape): boolean {
  const bricks = (shape: VolumeShape) => shape.bricks.map(onDiskName).sort().join(' ');
  return a.replica === b.replica && bricks(a) === bricks(b);
}

/** glusterd's own files write a brick's path with dashes for slashes; only in that form can both be compared. */
function onDiskName(brick: string): string {
  return brick.replaceAll('/', '-');
}

export function shapeText({replica, bricks}: VolumeShape): string {
  return `${replica > 1 ? `replica ${replica}` : 'no replica'} on ${bricks.join(' ')}`;
}

/** Controllers that hold a brick. With an arbiter there are always two data bricks and it. */
export function brickOwners(config: ClusterConfig): readonly ControllerConfig[] {
  const owners = brickControllers(config);
  return config.storage.gluster.arbiter ? owners.slice(0, 3) : owners;
}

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

/**
 * Quorum on the clients (2 of 3 bricks to write) is what keeps replicas from diverging and slurmctld from running twice;
 * quorum among the servers protects the configuration. No policy ever picks a winner by itself (docs/services.md#gluster-quorum).
 */
export function volumeOptions(config: ClusterConfig): readonly (readonly [string, string])[] {
  const {replica_count, ping_timeout} = config.storage.gluster;
  const controllers = controllersOf(config, 'glusterfs');
  // Jobs run in folders of the volume, so compute nodes mount it too.
  const allowed = [...new Set([...controllers, ...config.nodes.compute_nodes].map(({ip_address}) => ip_address))];
  const replicated: readonly (readonly [string, string])[] = [
    ['cluster.quorum-type', 'auto'],
    // Of two members both would be needed: the loss of either one would stop the bricks of the other.
    ['cluster.server-quorum-type', controllers.length === 2 ? 'none' : 'server'],
    ['cluster.self-heal-daemon', 'on'],
    // The daemon looks for itself when a brick comes back; after a full disk or a refused write nobody does, for ten minutes by default.
    ['cluster.heal-timeout', '60'],
    ['cluster.favorite-child-policy', 'none'],
  ];
  return [
    ...(replica_count === 1 ? [] : replicated),
    ['network.ping-timeout', String(ping_timeout)],
    // Slurm's state must be on the bricks when a write returns.
    ['performance.write-behind', 'off'],
    ['performance.flush-behind', 'off'],
    ['performance.open-behind', 'off'],
    ...silentPeerOptions(ping_timeout),
    // A value of 4081 bytes overruns a buffer of every glusterd (glusterd-store.c), and CIDR is compared wrongly (issue 4108).
    ['auth.allow', ['127.0.0.1', ...addressPatterns(allowed, 100)].join(',')],
  ];
}

/**
 * How soon either side gives up a peer that lost its power. Clients wait for the ping-timeout only after their last write was
 * taken by the kernel, so that alone takes up to twice as long; the connection's own limit does not (5.1 to 5.5 s measured with
 * 5, the ping-timeout being 3). Bricks keep the locks of such a client for 42 s by default: a second slurmctld took over after
 * 10 s, hung on the first one's lock, lost its heartbeat, and a third took over as well (seen in the lab, two in control).
 * Connections keep the values that they were made with, so these are set before the bricks start.
 */
function silentPeerOptions(seconds: number): readonly (readonly [string, string])[] {
  return [
    ['server.tcp-user-timeout', String(Math.min(5, seconds))],
    ['server.keepalive-time', '2'],
    ['server.keepalive-interval', '1'],
    ['server.keepalive-count', '3'],
    ['client.tcp-user-timeout', String(seconds)],
  ];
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
