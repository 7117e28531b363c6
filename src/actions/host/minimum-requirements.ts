// Reports controllers that are below the recommended hardware or number. These findings never refuse a plan, because
// labs and small sites are smaller.

import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';

/** The recommended minimum for a controller. */
const minimum = {cpus: 4, memoryGb: 8, diskGb: 100};
/** A machine sold with 8 GB or 100 GB reports slightly less. */
const toleratedFraction = 0.9;
const gigabyte = 1e9;

export function minimumFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const level: FindingLevel = config.lab ? 'info' : 'warning';
  return [
    ...config.nodes.controllers.flatMap(({hostname}) => {
      const survey = surveyOf(snapshot, hostname);
      return survey === undefined || hostname === config.nodes.witness?.hostname
        ? []
        : belowMinimum(hostname, survey, level);
    }),
    ...fewControllers(config),
  ];
}

function belowMinimum(host: HostName, survey: SurveyFacts, level: FindingLevel): readonly Finding[] {
  const measured: readonly (readonly [Text, number, number, string])[] = [
    ['CPUs', survey.cpus, minimum.cpus, ''],
    [t('memory'), Math.round(survey.memoryBytes / gigabyte), minimum.memoryGb, ' GB'],
    [t('disk'), Math.round(survey.rootDiskBytes / gigabyte), minimum.diskGb, ' GB'],
  ];
  return measured
    .filter(([, has, wants, unit]) => has < (unit === '' ? wants : wants * toleratedFraction))
    .map(([what, has, wants, unit]) => ({
      code: 'BelowMinimum',
      level,
      where: host,
      service: 'host' as const,
      params: {what, has: `${has}${unit}`, wants: `${wants}${unit}`},
    }));
}

/**
 * With one or two controllers, no majority remains after a failure (L20, docs/development/services.md#posture-lints).
 */
function fewControllers(config: ClusterConfig): readonly Finding[] {
  const count = config.nodes.controllers.length;
  if (count >= 3) return [];
  return [{code: 'FewControllers', level: 'warning', where: 'cluster', service: 'host', params: {count}}];
}
