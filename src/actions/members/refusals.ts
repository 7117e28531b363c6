// The conditions under which a controller must not be added, replaced or removed.

import {galeraEvidence, isPrimary} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../cluster/mariadb.ts';
import {controllerNamed, controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {objection} from '../common-findings.ts';
import {surveyOf} from '../platform.ts';
import {masterOf, redisNodes} from '../redis/masters.ts';
import type {Context} from './change.ts';

export function objections(
  {snapshot, config}: Context,
  target: ClusterConfig,
  newcomer: HostName | undefined,
  leaver: HostName | undefined,
): readonly Finding[] {
  const found: Finding[] = [];
  const database = galeraEvidence(snapshot, target);
  const primary = database.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each.facts] : []));
  if (database.length > 0 && primary.length === 0) found.push(objection('MembersNotServing', {service: 'MariaDB'}));
  // Replicas that still follow the address would copy the emptiness of the new machine.
  if (
    config.redis.mode === 'sentinel' &&
    controllersOf(config, 'redis').length > 0 &&
    masterOf(redisNodes(snapshot, config)).master === undefined
  )
    found.push(objection('MembersNotServing', {service: 'Redis'}));
  const peers = Object.values(snapshot.hosts.glusterfs).flatMap((reading) => seenValue(reading)?.peers ?? []);
  const isRebuilt = leaver === undefined && peers.some(({hostname}) => hostname === newcomer);
  if (
    config.redis.mode === 'cluster' &&
    !isRebuilt &&
    controllerNamed(config, newcomer ?? leaver ?? '')?.services.redis
  )
    found.push(objection('MembersRedisCluster', {}));
  if (leaver !== undefined && surveyOf(snapshot, leaver) === undefined) {
    const isReceived = Object.values(snapshot.hosts.reach).some((reading) => seenValue(reading)?.hears?.[leaver]);
    const votes = primary.length + (arbitratorOf(config) === undefined ? 0 : 1);
    if (
      isReceived ||
      peers.some(({hostname, connected}) => hostname === leaver && connected) ||
      Number(primary[0]?.status?.['wsrep_cluster_size']) > votes
    )
      found.push(objection('MembersStillAlive', {}, leaver));
  }
  for (const service of ['glusterfs', 'mariadb', 'redis'] as const) {
    const left = controllersOf(target, service).length;
    if (left < 3 && left < controllersOf(config, service).length)
      found.push({...objection('MembersTooFew', {service, left}), overridable: left > 0});
  }
  return found;
}
