// Judges the reports of the automatic repair on the controllers. Gluster's own counts do not show these entries.

import {differingFile, repairedFile} from '../../base/core/brick-comparison.ts';
import type {GlusterRepairFacts} from '../../base/core/facts/gluster.ts';
import {asFinding, type Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {JudgeInput} from '../judge-types.ts';
import {repairReportFile} from './repair-report.ts';

/** A pass starts every 20 s. It takes long only while it compares large directories after a power failure. */
const staleReportSeconds = 900;

const service = 'glusterfs';

type Checked = Extract<GlusterRepairFacts, {result: 'checked'}> & {readonly host: HostName};

export function repairFindings({snapshot, config}: Pick<JudgeInput, 'snapshot' | 'config'>): readonly Finding[] {
  const reports = controllersWith(config, 'glusterfs').flatMap(({hostname: host}) => {
    const report = readingValue(readingOf(snapshot, 'glusterfs', host))?.repair;
    return report === undefined ? [] : [{...report, host}];
  });
  const current = reports.filter(
    (report): report is Checked => report.result === 'checked' && report.ageSeconds < staleReportSeconds,
  );
  const unchecked = reports.filter(
    (report) =>
      report.result !== 'skipped' && report.result !== 'holding' && !current.some(({host}) => host === report.host),
  );
  const {volume_name: volume, mount_point} = config.storage.gluster;
  const remedy = 'heal-gluster';
  const unreadable = largest(current, 'unreadable').map(({count, host, evidence}) => {
    const params = {count, volume, observer: host};
    return asFinding({
      code: 'GlusterEntriesUnreadable',
      level: 'critical',
      where: 'cluster',
      service,
      params,
      evidence,
      remedy,
    });
  });
  const stalled = largest(current, 'stalled').map(({count, evidence}) => {
    const params = {count, volume};
    return asFinding({
      code: 'GlusterHealStalled',
      level: 'warning',
      where: 'cluster',
      service,
      params,
      evidence,
      remedy,
    });
  });
  const kept = largest(current, 'kept').map(({count, evidence}) => {
    const params = {count, path: `${mount_point}/.hpcha/kept`};
    return asFinding({code: 'GlusterVersionsKept', level: 'info', where: 'cluster', service, params, evidence});
  });
  return [
    ...unreadable,
    ...stalled,
    ...kept,
    ...comparisonFindings(current, volume),
    ...reports
      .filter(({result}) => result === 'holding')
      .map(({host}) => asFinding({code: 'GlusterBrickHeld', level: 'warning', where: host, service, params: {volume}})),
    ...unchecked.map(({host}) =>
      asFinding({code: 'GlusterRepairNotWorking', level: 'warning', where: host, service, params: {volume}}),
    ),
  ];
}

function comparisonFindings(reports: readonly Checked[], volume: string): readonly Finding[] {
  return reports.flatMap(({host: where, repaired = 0, differing = 0, uncompared = 0}): readonly Finding[] => {
    const common = {where, service} as const;
    const differ = {...common, params: {volume, count: differing, path: differingFile}};
    const differed = {...common, params: {volume, count: repaired, path: repairedFile}};
    return [
      ...(differing > 0 ? [asFinding({code: 'GlusterBricksDiffer', level: 'warning', ...differ})] : []),
      ...(repaired > 0 ? [asFinding({code: 'GlusterBricksRepaired', level: 'info', ...differed})] : []),
      ...(uncompared > 0
        ? [asFinding({code: 'GlusterComparisonFailed', level: 'warning', ...common, params: {volume}})]
        : []),
    ];
  });
}

/** The controllers see the same entries, so their counts are not added up. Empty if every count is zero. */
function largest(reports: readonly Checked[], key: 'unreadable' | 'stalled' | 'kept') {
  return reports
    .filter((report) => report[key] > 0)
    .toSorted((a, b) => b[key] - a[key])
    .slice(0, 1)
    .map(({host, ageSeconds, [key]: count}) => ({
      host,
      count,
      evidence: {command: `cat ${repairReportFile}`, raw: `${host}, ${ageSeconds} s ago: ${key}=${count}`},
    }));
}
