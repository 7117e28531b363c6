// Replaces the remedy of a finding where `start` is wrong: in maintenance, and on a cluster that is not adopted yet.

import {amendFinding, type Finding, withoutField} from '../core/finding.ts';
import {readingValue} from '../core/reading.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';

/** `start` would start services that an operator has stopped on purpose, so the remedy is `maintenance off`. */
export function withMaintenanceRemedy(snapshot: Snapshot, findings: readonly Finding[]): readonly Finding[] {
  return findings.map((finding) => {
    const {where, remedy, code} = finding;
    if (where === 'cluster' || (remedy !== 'start' && code !== 'VipMaintenance')) return finding;
    const flag = readingValue(readingOf(snapshot, 'keepalived', where))?.maintenance ?? null;
    return flag === null ? finding : amendFinding(finding, {remedy: `maintenance off ${where}`});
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
