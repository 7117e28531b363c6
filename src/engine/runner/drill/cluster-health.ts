// Decides whether the cluster is healthy enough to start a drill, or to count as recovered from one.

import type {Finding} from '../../../base/core/finding.ts';
import {concat, type Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {findingPhrase} from '../../findings/catalogue.ts';
import type {ClusterStatus, DrillDeps} from './drill-deps.ts';

/** In a lab, VIP moves caused by earlier drills are no reason to wait ten minutes. */
export function healthBlockers({findings}: ClusterStatus, deps: DrillDeps): readonly Finding[] {
  return findings.filter(({level, code}) => level !== 'info' && !(deps.support.config.lab && code === 'VipFlapping'));
}

export function isHealthy(judged: ClusterStatus, deps: DrillDeps): boolean {
  const isLabWarning = deps.support.config.lab && judged.level === 'warning';
  return (judged.level === 'ok' || isLabWarning) && healthBlockers(judged, deps).length === 0;
}

/**
 * The findings that remain after a fault because only an operator can fix them. Redis Cluster leaves its masters where
 * the failovers put them, and may then tolerate no further failure. The result is empty if nothing is wrong, or if
 * anything else is wrong too.
 */
export function findingsNeedingOperator(judged: ClusterStatus, deps: DrillDeps): readonly Finding[] {
  const left = healthBlockers(judged, deps);
  const colocatedMasters = left.filter(({code}) => code === 'RedisClusterColocatedMasters');
  const isConsequence = ({code, params}: Finding): boolean =>
    code === 'NoTolerance' && params?.['services'] === 'redis';
  return left.every((each) => colocatedMasters.includes(each) || isConsequence(each)) ? colocatedMasters : [];
}

export function describeProblem(judged: ClusterStatus, deps: DrillDeps): Text {
  const found = healthBlockers(judged, deps);
  const [worst] = found;
  if (worst === undefined) return t('the cluster status is {level}', {level: judged.level});
  const first = concat`${worst.code}: ${findingPhrase(worst)}`;
  return found.length > 1 ? t('{first} (and {count} more)', {first, count: found.length - 1}) : first;
}
