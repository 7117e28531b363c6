// Decides whether the cluster is healthy enough to start a drill, or to count as recovered from one.

import type {Finding} from '../../core/finding.ts';
import {concat, type Text} from '../../core/message.ts';
import {findingPhrase} from '../../text/findings.ts';
import {t} from '../../text/phrases.ts';
import type {DrillDeps, Judged} from './drill-deps.ts';

/** In a lab, VIP moves caused by earlier drills are no reason to wait ten minutes. */
export function blockers({findings}: Judged, deps: DrillDeps): readonly Finding[] {
  return findings.filter(({level, code}) => level !== 'info' && !(deps.support.config.lab && code === 'VipFlapping'));
}

export function isGreen(judged: Judged, deps: DrillDeps): boolean {
  const flaps = deps.support.config.lab && judged.level === 'warning';
  return (judged.level === 'ok' || flaps) && blockers(judged, deps).length === 0;
}

/**
 * The findings that remain after a fault because only an operator can fix them. Redis Cluster leaves its masters where
 * the failovers put them, and may then tolerate no further failure. The result is empty if nothing is wrong, or if
 * anything else is wrong too.
 */
export function leftToOperator(judged: Judged, deps: DrillDeps): readonly Finding[] {
  const left = blockers(judged, deps);
  const together = left.filter(({code}) => code === 'RedisClusterColocatedMasters');
  const follows = ({code, params}: Finding): boolean => code === 'NoTolerance' && params?.['services'] === 'redis';
  return left.every((each) => together.includes(each) || follows(each)) ? together : [];
}

export function whatIsWrong(judged: Judged, deps: DrillDeps): Text {
  const found = blockers(judged, deps);
  const [worst] = found;
  if (worst === undefined) return t('the cluster status is {level}', {level: judged.level});
  const first = concat`${worst.code}: ${findingPhrase(worst)}`;
  return found.length > 1 ? t('{first} (and {count} more)', {first, count: found.length - 1}) : first;
}
