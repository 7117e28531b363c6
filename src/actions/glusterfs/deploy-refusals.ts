// The conditions under which phase 1 refuses to create or change the volume, and the warnings that it shows.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {phraseOf, t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';
import {hostsWithoutBrick, newBrickBlockers} from './brick-disks.ts';
import {brickOwners, configuredShape, knownVolume, sameShape, shapeText} from './volume-shape.ts';

export function glusterRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const known = knownVolume(snapshot, config);
  return [
    ...unreadControllers(snapshot, config),
    ...replicaRefusals(config),
    ...(known === undefined ? usedBricks(snapshot, config) : shapeRefusals(snapshot, config)),
    ...(known === undefined
      ? newBrickBlockers({snapshot, config}, hostsWithoutBrick({snapshot, config}))
      : rebuiltControllers(snapshot, config)),
  ];
}

export function glusterNotes(config: ClusterConfig): readonly Finding[] {
  const {replica_count, arbiter, accept_replica_2} = config.storage.gluster;
  if (replica_count === 1) return [finding('GlusterNoReplica', 'cluster', {}, 'warning')];
  if (replica_count === 2 && !arbiter && accept_replica_2)
    return [finding('GlusterReplica2Accepted', 'cluster', {}, 'warning')];
  return [];
}

/** Finds bricks of an existing volume whose directory is empty or missing: the disk is new, or is not mounted. */
export function blankBricks(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {brick_path: path, volume_name: volume} = config.storage.gluster;
  if (knownVolume(snapshot, config) === undefined) return [];
  return brickOwners(config).flatMap(({hostname}) => {
    const brick = surveyOf(snapshot, hostname)?.brick;
    if (brick !== 'empty' && brick !== 'absent') return [];
    return [finding('GlusterBrickBlank', hostname, {path, volume, brick: t(brick)}, 'warning')];
  });
}

/** A glusterd that could not be queried may hold a volume, so nothing is created without reading it. */
function unreadControllers(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersWith(config, 'glusterfs').flatMap(({hostname}) => {
    const reading = readingOf(snapshot, 'glusterfs', hostname);
    return reading.kind === 'lost' ? [finding('GlusterUnobserved', hostname, {why: reading.error.what})] : [];
  });
}

/** Replica 2 gives either consistency or availability. An arbiter gives both, and needs little disk space. */
function replicaRefusals(config: ClusterConfig): readonly Finding[] {
  const {replica_count, arbiter, accept_replica_2} = config.storage.gluster;
  const controllers = controllersWith(config, 'glusterfs').length;
  const wanted = replica_count === 2 && arbiter ? 3 : replica_count;
  const tooFewControllers =
    controllers < wanted ? [finding('GlusterTooFewControllers', 'cluster', {wanted, controllers})] : [];
  const isPlainReplica2 = replica_count === 2 && !arbiter;
  const unacceptedReplica2 = isPlainReplica2 && !accept_replica_2 ? [finding('GlusterReplica2', 'cluster', {})] : [];
  return [...tooFewControllers, ...unacceptedReplica2];
}

/** Only a different shape is refused. Options, peers and mounts are changed to match the configuration. */
function shapeRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const known = knownVolume(snapshot, config);
  const wanted = configuredShape(config);
  if (known === undefined || sameShape(known, wanted)) return [];
  const params = {volume: config.storage.gluster.volume_name, found: shapeText(known), wanted: shapeText(wanted)};
  return [finding('GlusterVolumeShape', 'cluster', params)];
}

/**
 * Finds brick directories that have content. A new volume would hide those files, or they belong to a forgotten volume.
 */
function usedBricks(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return brickOwners(config).flatMap(({hostname}) => {
    const brick = surveyOf(snapshot, hostname)?.brick;
    if (brick !== 'used' && brick !== 'volume') return [];
    return [finding('GlusterBrickUsed', hostname, {path: config.storage.gluster.brick_path, brick: phraseOf(brick)})];
  });
}

/**
 * Finds controllers that have a brick according to their peers, but whose own glusterd does not know the volume. Their
 * system disk was replaced. Probing one now would end in "Peer Rejected"; it needs its old identity first
 * (docs/development/services.md#replaced-controller).
 */
function rebuiltControllers(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {volume_name} = config.storage.gluster;
  const knowsVolume = (host: HostName) =>
    surveyOf(snapshot, host)?.glusterVolumes.some(({name}) => name === volume_name) ?? false;
  const hosts = brickOwners(config).map(({hostname}) => hostname);
  if (!hosts.some(knowsVolume)) return [];
  return hosts
    .filter((host) => !knowsVolume(host))
    .map((host) => finding('GlusterControllerRebuilt', host, {volume: volume_name}));
}

export function finding<Code extends FindingCode>(
  code: Code,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  level: 'critical' | 'warning' = 'critical',
): Finding {
  return asFinding({code, level, where, service: 'glusterfs', params});
}
