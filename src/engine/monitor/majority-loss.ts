// Names the common cause when services have no quorum because too many controllers are down or in maintenance.

import {type Finding, withoutField} from '../../base/core/finding.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {relationsOf} from '../findings/catalogue.ts';

export function downControllers(findings: readonly Finding[]): readonly HostName[] {
  return findings.filter(({code}) => code === 'ControllerLost').map(({where}) => where);
}

export function leavesMajority({nodes: {controllers}}: ClusterConfig, downHosts: readonly HostName[]): boolean {
  return controllers.length - downHosts.length >= majorityOf(controllers.length);
}

/** A service can run on only some of the controllers, so one must confirm that it has lost its quorum. */
export function withMajorityLoss(config: ClusterConfig, findings: readonly Finding[]): readonly Finding[] {
  const lacksQuorum = findings.some(({code, level}) => level === 'critical' && relationsOf(code).noQuorum);
  const cause = lacksQuorum ? commonCause(config, findings) : undefined;
  if (cause === undefined) return findings;
  // No other controller is healthier than the VIP's owner.
  return [cause, ...findings.map((each) => (each.remedy === 'failover-vip' ? withoutField(each, 'remedy') : each))];
}

function commonCause(config: ClusterConfig, findings: readonly Finding[]): Finding | undefined {
  const downHosts = downControllers(findings);
  if (downHosts.length === 0) return undefined;
  const base = {level: 'critical', where: 'cluster', service: 'host'} as const;
  const names = downHosts.join(', ');
  const total = config.nodes.controllers.length;
  if (!leavesMajority(config, downHosts))
    return {...base, code: 'ControllerMajorityLost', params: {names, needed: majorityOf(total), total}};
  const inMaintenance = findings.filter(({code}) => code === 'VipMaintenance').map(({where}) => where);
  if (leavesMajority(config, [...downHosts, ...inMaintenance])) return undefined;
  const params = {names, hosts: inMaintenance.join(', ')};
  return {...base, code: 'QuorumLostInMaintenance', params, remedy: `maintenance off ${inMaintenance[0]}`};
}
