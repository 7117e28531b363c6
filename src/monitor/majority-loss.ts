// Names the common cause when services have no quorum because too many controllers are down.

import type {ClusterConfig} from '../config/schema.ts';
import {type Finding, type FindingCode, withoutField} from '../core/finding.ts';
import {majorityOf} from '../core/service.ts';

const noQuorumCodes: readonly FindingCode[] = [
  'GaleraMembersMissing',
  'GlusterQuorumLost',
  'RedisNoQuorum',
  'RedisClusterDown',
  'SlurmLeaseNoQuorum',
];

/** Neither command can restore a quorum, so naming them would lead away from the missing controllers. */
const futileRemedies: readonly (string | undefined)[] = ['start', 'failover-vip'];

/** A service can run on only some of the controllers, so one must confirm that it has lost its quorum. */
export function withMajorityLoss(config: ClusterConfig, findings: readonly Finding[]): readonly Finding[] {
  const downHosts = findings.filter(({code}) => code === 'ControllerLost').map(({where}) => where);
  const total = config.nodes.controllers.length;
  const hasMajority = total - downHosts.length >= majorityOf(total);
  const lacksQuorum = findings.some(({code, level}) => level === 'critical' && noQuorumCodes.includes(code));
  if (hasMajority || !lacksQuorum) return findings;
  const params = {names: downHosts.join(', '), needed: majorityOf(total), total};
  return [
    {code: 'ControllerMajorityLost', level: 'critical', where: 'cluster', service: 'host', params},
    ...findings.map((each) => (futileRemedies.includes(each.remedy) ? withoutField(each, 'remedy') : each)),
  ];
}
