// Reports what the last comparison of the servers' tables has found.

import type {Finding} from '../../base/core/finding.ts';
import {comparisonFile, differenceLine, sidesText} from '../../base/core/galera-comparison.ts';
import {formatDateTime} from '../../base/core/quantity.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {comparingHost, lastComparison, serversNotSynced} from '../../engine/cluster/galera-comparison.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {findingBuilder} from './findings.ts';

const warnAfterDays = 3;

const finding = findingBuilder(`cat ${comparisonFile}`);

export function comparisonFindings(observed: Observed): readonly Finding[] {
  const host = comparingHost(observed.config);
  const result = lastComparison(observed);
  if (host === undefined) return [];
  if (result === undefined) {
    const since = readingValue(readingOf(observed.snapshot, 'mariadb', host))?.awaitsComparisonSince;
    return since === undefined ? [] : ageFindings(observed, new Date(since).toISOString());
  }
  if (result === 'unreadable') return [finding('GaleraComparisonUnread', 'info', host, {}, '')];
  const {at, counts, different, undecided} = result;
  const findings = [...ageFindings(observed, at)];
  if (different[0] !== undefined) {
    const params = {
      sides: sidesText(result),
      count: counts.different,
      table: different[0].table,
      time: formatDateTime(Date.parse(at)),
    };
    const raw = different.map(differenceLine).join('\n');
    findings.push(finding('GaleraDataDiffers', 'critical', 'cluster', params, raw, 'resolve-split-brain'));
  }
  if (undecided[0] !== undefined) {
    const params = {count: counts.undecided, table: undecided[0]};
    findings.push(finding('GaleraNotCompared', 'warning', 'cluster', params, undecided.join('\n'), 'compare-galera'));
  }
  return findings;
}

/** The nightly run ends quietly if it cannot reach a server, which must not go on unnoticed on a healthy cluster. */
function ageFindings(observed: Observed, at: string): readonly Finding[] {
  const days = Math.floor((observed.snapshot.at - Date.parse(at)) / 86_400_000);
  const isExpected = observed.config.database.compare_at !== false && serversNotSynced(observed).length === 0;
  return isExpected && days >= warnAfterDays
    ? [finding('GaleraComparisonOld', 'warning', 'cluster', {days}, at, 'compare-galera')]
    : [];
}
