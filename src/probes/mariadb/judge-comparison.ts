// Reports what the last comparison of the servers' tables has found.

import {comparingHost, lastComparison} from '../../cluster/galera-comparison.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import type {Finding} from '../../core/finding.ts';
import {comparisonFile, differenceLine} from '../../core/galera-comparison.ts';
import {formatDateTime} from '../../core/quantity.ts';
import {findingBuilder} from './findings.ts';

const finding = findingBuilder(`cat ${comparisonFile}`);

export function comparisonFindings(observed: Observed): readonly Finding[] {
  const host = comparingHost(observed.config);
  const result = lastComparison(observed);
  if (host === undefined || result === undefined) return [];
  if (result === 'unreadable') return [finding('GaleraComparisonUnread', 'info', host, {}, '')];
  const {at, sides, counts, different, undecided} = result;
  const findings: Finding[] = [];
  if (different[0] !== undefined) {
    const params = {
      sides: sides.map((hosts) => hosts.join(', ')).join(' / '),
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
