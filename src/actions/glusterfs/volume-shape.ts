// The shape of the volume (replica count and bricks), as configured and as observed, in a form that can be compared.

import {readingValue} from '../../base/core/reading.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {brickControllers, controllerNamed, controllersWith, glusterNameOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';

export type VolumeShape = {
  /** The number of data bricks and arbiters in the replica set. It is 1 for a volume without replicas. */
  readonly replica: number;
  /** `host:/path` in the order of creation. */
  readonly bricks: readonly string[];
};

/** The volume that this configuration would create. */
export function configuredShape(config: ClusterConfig): VolumeShape {
  const bricks = brickOwners(config).map(({hostname}) => `${hostname}:${config.storage.gluster.brick_path}`);
  return {replica: bricks.length, bricks};
}

/** The existing volume, as the pool reports it or, while glusterd is stopped, as its files describe it. */
export function knownVolume(snapshot: Snapshot, config: ClusterConfig): VolumeShape | undefined {
  const running = readingValue(snapshot.shared.glusterVolume)?.volume;
  if (running !== undefined && running !== null) {
    const bricks = running.bricks.map(({host, path}) => `${host}:${path}`);
    return {replica: running.replicaCount, bricks: withHostNames(bricks, config)};
  }
  const {volume_name} = config.storage.gluster;
  const onDisk = controllersWith(config, 'glusterfs')
    .flatMap(({hostname}) => surveyOf(snapshot, hostname)?.glusterVolumes ?? [])
    .find(({name}) => name === volume_name);
  return onDisk === undefined ? undefined : {replica: onDisk.replica, bricks: withHostNames(onDisk.bricks, config)};
}

/** Bricks may be registered by an IP address or a storage name. This replaces each with the controller's host name. */
function withHostNames(bricks: readonly string[], config: ClusterConfig): readonly string[] {
  return bricks.map((brick) => brick.replace(/^[^:]*/, (host) => controllerNamed(config, host)?.hostname ?? host));
}

/** The reverse of `withHostNames`: the names under which new bricks are registered. */
export function withGlusterNames(bricks: readonly string[], config: ClusterConfig): readonly string[] {
  return bricks.map((brick) => brick.replace(/^[^:]*/, (host) => glusterNameOf(config, host)));
}

/** Compares the replica count and the set of bricks. The order of bricks does not matter within one replica set. */
export function sameShape(a: VolumeShape, b: VolumeShape): boolean {
  const bricks = (shape: VolumeShape) => shape.bricks.map(onDiskName).sort().join(' ');
  return a.replica === b.replica && bricks(a) === bricks(b);
}

/** glusterd's files write a brick's path with dashes instead of slashes, so paths are compared in that form. */
function onDiskName(brick: string): string {
  return brick.replaceAll('/', '-');
}

export function shapeText({replica, bricks}: VolumeShape): string {
  return `${replica > 1 ? `replica ${replica}` : 'no replica'} on ${bricks.join(' ')}`;
}

/** The controllers that hold a brick. With an arbiter, these are always two data bricks and the arbiter. */
export function brickOwners(config: ClusterConfig): readonly ControllerConfig[] {
  const owners = brickControllers(config);
  return config.storage.gluster.arbiter ? owners.slice(0, 3) : owners;
}
