// The text that a campaign prints besides its timeline: the schedule of a dry run, and the summary.

import {outages, USER_OPERATIONS} from './checks/verdict.ts';
import type {Violation} from './checks/violation.ts';
import {describeStep, type Roles} from './describe-step.ts';
import {acknowledged, type FinalState, type History, type Recovery} from './history.ts';
import type {Schedule, Step} from './schedule.ts';

const ROLE_NAMES: Roles = {
  active: 'active',
  standby1: 'standby1',
  standby2: 'standby2',
  node: 'node',
  controllers: ['controllers'],
};

export function scheduleLines({episodes}: Schedule): readonly string[] {
  const linesOf = (steps: readonly Step[]): readonly string[] =>
    steps
      .flatMap((step) => [describeStep(step, ROLE_NAMES), ...('during' in step ? linesOf(step.during) : [])])
      .map((line) => `  ${line}`);
  return episodes.flatMap(({number, title, steps, awaitsRecovery}) => [
    `episode ${number}: ${title}${awaitsRecovery ? '' : ' (the next episode starts during the recovery)'}`,
    ...linesOf(steps),
  ]);
}

export function describeRecovery({episode, recovered, command, tookMs}: Recovery): string {
  const seconds = `${Math.round(tookMs / 1000)} s`;
  if (!recovered) return `episode ${episode}: not recovered after ${seconds}`;
  return `episode ${episode}: recovered ${command === undefined ? 'automatically' : `with "${command}"`} after ${seconds}`;
}

export function summaryLines(history: History, final: FinalState, violations: readonly Violation[]): readonly string[] {
  const gaps = outages(history, final.loadStoppedAt);
  const load = USER_OPERATIONS.map((kind) => {
    const byHost = Map.groupBy(
      gaps.filter((gap) => gap.kind === kind),
      ({host}) => host,
    );
    const longest = [...byHost]
      .map(([host, own]) => `${host} ${Math.round(Math.max(...own.map(({from, until}) => until - from)) / 1000)} s`)
      .sort();
    return `${kind}: ${acknowledged(history, kind).length} acknowledged; longest gap: ${longest.join(', ')}`;
  });
  return [
    ...load,
    ...history.recoveries.map(describeRecovery),
    ...violations.map(({check, what}) => `VIOLATION ${check}: ${what}`),
    violations.length === 0 ? 'PASSED' : 'FAILED',
  ];
}
