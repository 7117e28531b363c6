// Names the common cause when services have no quorum because too many controllers are down.

import type {ClusterConfig} from '../config/schema.ts';
import {type Finding, type FindingCode, withoutField} from '../core/finding.ts';
import {type HostName, majorityOf} from '../core/service.ts';

const noQuorumCodes: readonly FindingCode[] = [
  'GaleraMembersMissing',
  'GlusterQuorumLost',
  'RedisNoQuorum',
  'RedisClusterDown',
  'SlurmLeaseNoQuorum',
];

export function downControllers(findings: readonly Finding[]): readonly HostName[] {
  return findings.filter(({code}) => code === 'ControllerLost').map(({where}) => where);
}

export function leavesMajority({nodes: {controllers}}: ClusterConfig, downHosts: readonly HostName[]): boolean {
  return controllers.length - downHosts.length >= majorityOf(controllers.length);
}

/** A service can run on only some of the controllers, so one must confirm that it has lost its quorum. */
export function withMajorityLoss(config: ClusterConfig, findings: readonly Finding[]): readonly Finding[] {
  const downHosts = downControllers(findings);
  const total = config.nodes.controllers.length;
  const lacksQuorum = findings.some(({code, level}) => level === 'critical' && noQuorumCodes.includes(code));
  if (leavesMajority(config, downHosts) || !lacksQuorum) return findings;
  const params = {names: downHosts.join(', '), needed: majorityOf(total), total};
  return [
    {code: 'ControllerMajorityLost', level: 'critical', where: 'cluster', service: 'host', params},
    // No other controller is healthier than the VIP's owner.
    ...findings.map((each) => (each.remedy === 'failover-vip' ? withoutField(each, 'remedy') : each)),
  ];
}
