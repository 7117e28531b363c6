// Steps that stop a unit, hold it down, and let it up again; and what stopping a service adds to a plan.

import type {Check} from '../core/operation.ts';
import type {Stage, Step} from '../core/plan.ts';
import type {HostName} from '../core/service.ts';
import {t} from '../text/phrases.ts';
import {check, step} from './step.ts';

export {others} from './hostnames.ts'; // FORWARD
export type {StopInput, StopPart} from './stop-part.ts'; // FORWARD

export type UnitStops = {
  readonly stage: Stage;
  readonly unit: string;
  readonly hosts: readonly HostName[];
  readonly before?: readonly Check[];
  readonly timeoutMs?: number;
};

/** Units that are not installed are seen at rest. They stay enabled: a stop is not a change of what a boot does. */
export function unitStops({stage, unit, hosts, before, timeoutMs}: UnitStops): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: stage.id,
      on,
      title: t('stop {unit}', {unit: unit.replace(/\.service$/, '')}),
      operation: {kind: 'unit', unit, state: 'stopped'},
      ...(before === undefined ? {} : {before}),
      after: [check('unit-inactive', {unit})],
      ...(timeoutMs === undefined ? {} : {timeoutMs}),
    }),
  );
}

/** Held down until the next boot: neither `Restart=` nor a colleague brings it back in the middle of the work. */
export function down(
  stage: string,
  on: HostName,
  unit: string,
  more: {readonly before?: readonly Check[]; readonly after?: readonly Check[]; readonly timeoutMs?: number} = {},
): Step {
  return step({
    stage,
    on,
    title: t('stop and mask {unit}', {unit: unit.replace(/\.service$/, '')}),
    operation: {kind: 'unit', unit, state: 'stopped', masked: 'runtime'},
    before: more.before ?? [],
    after: [check('unit-inactive', {unit}), ...(more.after ?? [])],
    ...(more.timeoutMs === undefined ? {} : {timeoutMs: more.timeoutMs}),
  });
}

export function back(stage: string, on: HostName, unit: string, after: readonly Check[], timeoutMs = 120_000): Step {
  return step({
    stage,
    on,
    title: t('unmask and start {unit}', {unit: unit.replace(/\.service$/, '')}),
    operation: {kind: 'unit', unit, state: 'started', masked: false},
    after: [check('unit-active', {unit}), ...after],
    timeoutMs,
  });
}
