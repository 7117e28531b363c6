// The conditions under which a controller must not be added, replaced or removed.

import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import {galeraEvidence, isPrimary} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../engine/cluster/mariadb.ts';
import {controllerNamed, controllersWith} from '../../engine/config/hosts.ts';
import {criticalFinding} from '../common-findings.ts';
import {surveyOf} from '../platform.ts';
import {agreedMaster, redisNodes} from '../redis/masters.ts';
import type {MembershipChange} from './change.ts';
import {promoteRedisReplica} from './from-minority.ts';

export const minimumForQuorum = 3;

/** Changes that concern only compute nodes have no blockers. */
export function membershipBlockers(change: MembershipChange): readonly Finding[] {
  if (!change.changesControllers) return [];
  return [
    ...servicesDown(change),
    ...redisClusterReshaped(change),
    ...removedControllerStillAlive(change),
    ...tooFewControllersLeft(change),
  ];
}

function primaryGaleraNodes({snapshot, target}: MembershipChange) {
  return galeraEvidence(snapshot, target).flatMap((node) =>
    node.kind === 'seen' && isPrimary(node.facts) ? [node.facts] : [],
  );
}

function glusterPeers({snapshot}: MembershipChange) {
  return Object.values(snapshot.hosts.glusterfs).flatMap((reading) => readingValue(reading)?.peers ?? []);
}

function servicesDown(change: MembershipChange): readonly Finding[] {
  const {snapshot, config, target} = change;
  const isGaleraDown = galeraEvidence(snapshot, target).length > 0 && primaryGaleraNodes(change).length === 0;
  // Without a master, replicas that still follow the old IP address would replicate the new host's empty data set.
  const usesSentinels = config.redis.mode === 'sentinel' && controllersWith(config, 'redis').length > 0;
  const lacksRedisMaster =
    usesSentinels &&
    agreedMaster(redisNodes(snapshot, config)).master === undefined &&
    promoteRedisReplica(change).steps.length === 0;
  return [
    ...(isGaleraDown ? [criticalFinding('MembersNotServing', {service: 'MariaDB'})] : []),
    ...(lacksRedisMaster ? [criticalFinding('MembersNotServing', {service: 'Redis'})] : []),
  ];
}

/** In cluster mode, a controller with Redis can only be rebuilt under its old name, and only one at a time. */
function redisClusterReshaped(change: MembershipChange): readonly Finding[] {
  const {config, addedController, removedController} = change;
  const isRebuilt =
    removedController === undefined && glusterPeers(change).some(({hostname}) => hostname === addedController);
  const runsRedis = controllerNamed(config, addedController ?? removedController ?? '')?.services.redis === true;
  const keepsSlots = isRebuilt && change.input.added.length === 1;
  return config.redis.mode === 'cluster' && runsRedis && !keepsSlots
    ? [criticalFinding('MembersRedisCluster', {})]
    : [];
}

/** A controller that only the console cannot reach is not dead, and must not be treated as dead. */
function removedControllerStillAlive(change: MembershipChange): readonly Finding[] {
  const {snapshot, config, removedController: host} = change;
  if (host === undefined || surveyOf(snapshot, host) !== undefined) return [];
  const primaryNodes = primaryGaleraNodes(change);
  const knownGaleraMembers = primaryNodes.length + (arbitratorOf(config) === undefined ? 0 : 1);
  const isReachableFromPeer = Object.values(snapshot.hosts.reach).some(
    (reading) => readingValue(reading)?.hears?.[host],
  );
  const isConnectedToPool = glusterPeers(change).some(({hostname, connected}) => hostname === host && connected);
  const isCountedByGalera = Number(primaryNodes[0]?.status?.['wsrep_cluster_size']) > knownGaleraMembers;
  return isReachableFromPeer || isConnectedToPool || isCountedByGalera
    ? [criticalFinding('MembersStillAlive', {}, host)]
    : [];
}

function tooFewControllersLeft({config, target}: MembershipChange): readonly Finding[] {
  return (['glusterfs', 'mariadb', 'redis'] as const).flatMap((service) => {
    const left = controllersWith(target, service).length;
    const shrinks = left < controllersWith(config, service).length;
    return shrinks && left < minimumForQuorum
      ? [{...criticalFinding('MembersTooFew', {service, left}), overridable: left > 0}]
      : [];
  });
}
