// Replaces the remedy of a finding where `start` is wrong: in maintenance, while a controller is down, and on a cluster
// that is not adopted yet.

import {amendFinding, type Finding, withoutField} from '../../base/core/finding.ts';
import {degradedStart} from '../../base/core/remedy.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {isInMaintenance} from '../cluster/keepalived.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import {relationsOf} from '../findings/catalogue.ts';
import {downControllers, leavesMajority} from './majority-loss.ts';

/** `start` would start services that an operator has stopped on purpose, so the remedy is `maintenance off`. */
export function withMaintenanceRemedy(snapshot: Snapshot, findings: readonly Finding[]): readonly Finding[] {
  return findings.map((finding) => {
    const {where, remedy, code} = finding;
    const mayBeMaintenance = remedy === 'start' || code === 'VipMaintenance' || code === 'UnitMasked';
    if (where === 'cluster' || !mayBeMaintenance) return finding;
    return isInMaintenance(snapshot, where) ? amendFinding(finding, {remedy: `maintenance off ${where}`}) : finding;
  });
}

/**
 * `start` needs every controller. While one is down or in maintenance, a majority can start its services but not
 * change its settings, and no further controller should be taken out.
 */
export function withDegradedRemedy({snapshot, config}: Observed, findings: readonly Finding[]): readonly Finding[] {
  const downHosts = downControllers(findings);
  const hasMaintenance = config.nodes.controllers.some(({hostname}) => isInMaintenance(snapshot, hostname));
  if (downHosts.length === 0 && !hasMaintenance) return findings;
  return findings.map((finding) => {
    const {remedy, where, code} = finding;
    if (remedy?.startsWith('maintenance on')) return withoutField(finding, 'remedy');
    if (remedy !== 'start') return finding;
    const canStart = leavesMajority(config, downHosts) && !downHosts.includes(where);
    if (canStart && code === 'GaleraNodeDown') return amendFinding(finding, {remedy: 'bootstrap-galera'});
    if (canStart && relationsOf(code).stopped) return amendFinding(finding, {remedy: degradedStart});
    return withoutField(finding, 'remedy');
  });
}

/**
 * `start` and `setup` refuse a cluster that another tool set up. `adopt` fixes its settings, and `bootstrap-galera`
 * recovers its database.
 */
export function withAdoptionRemedy(finding: Finding): Finding {
  const {remedy} = finding;
  if (finding.code === 'RedisMasterWithoutReplica') return amendFinding(finding, {remedy: 'adopt'});
  if (!/^(start|setup)/.test(remedy ?? '')) return finding;
  if (!/(Down|Missing|Absent|Stopped|Failed|Masked|NoController|NoMaster)$/.test(finding.code))
    return amendFinding(finding, {remedy: 'adopt'});
  return finding.service === 'mariadb'
    ? amendFinding(finding, {remedy: 'bootstrap-galera'})
    : withoutField(finding, 'remedy');
}
