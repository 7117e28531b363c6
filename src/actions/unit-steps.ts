// Steps that stop a unit, hold it down, and let it up again; and what stopping a service adds to a plan.

import {controllersOf} from '../config/order.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Finding} from '../core/finding.ts';
import type {Check} from '../core/operation.ts';
import type {Stage, Step} from '../core/plan.ts';
import type {HostName, ManagedService, ServiceId} from '../core/service.ts';
import {t} from '../text/phrases.ts';
import {check, step} from './step.ts';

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

// What stopping one service adds to the plan of a stop.

/** Without a service: all of them. */
export type StopInput = {readonly service?: ServiceId};

export type StopPart = {
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
  readonly blockers: readonly Finding[];
  readonly decidedBy: Readonly<Record<string, string>>;
};

// The two steps that everything about taking a controller out is made of: a unit held down, and let up again.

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

/** Controllers with the service that would be left. */
export function others(config: ClusterConfig, service: ManagedService, host: HostName): readonly HostName[] {
  return controllersOf(config, service)
    .map(({hostname}) => hostname)
    .filter((each) => each !== host);
}
