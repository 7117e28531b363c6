// Decides the replica count of a cluster with five or more controllers whose configuration does not state one.

import {readingValue} from '../../base/core/reading.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Observed} from './service-hosts.ts';

/** Five replicas tolerate two failures, as the other services on five controllers do. */
const replicasOnFiveControllers = 5;

/** A new volume gets five replicas. An existing one keeps its count, because it may have been created with three. */
export function withReplicaCount({snapshot, config}: Observed): ClusterConfig {
  const {isReplicaCountOpen, ...decided} = config;
  if (isReplicaCountOpen === undefined) return config;
  const observed = observedReplicaCount(snapshot, config);
  const isNew =
    observed === undefined && config.nodes.controllers.every(({hostname}) => isSurveyed(snapshot, hostname));
  if (!isNew && observed !== replicasOnFiveControllers) return decided;
  const gluster = {...config.storage.gluster, replica_count: replicasOnFiveControllers};
  return {...decided, storage: {...config.storage, gluster}};
}

function isSurveyed(snapshot: Snapshot, host: string): boolean {
  return readingOf(snapshot, 'survey', host).kind === 'seen';
}

/** As the pool reports it, as glusterd's files have it, or as a mount sees it, depending on the probes that ran. */
function observedReplicaCount(snapshot: Snapshot, {storage, nodes}: ClusterConfig): number | undefined {
  const onControllers = nodes.controllers.flatMap(({hostname}) => [
    readingValue(readingOf(snapshot, 'survey', hostname))?.glusterVolumes.find(
      ({name}) => name === storage.gluster.volume_name,
    )?.replica,
    readingValue(readingOf(snapshot, 'glusterfs', hostname))?.brickLinks?.length,
  ]);
  const inPool = readingValue(snapshot.shared.glusterVolume)?.volume?.replicaCount;
  return [inPool, ...onControllers].find((count) => count !== undefined);
}
