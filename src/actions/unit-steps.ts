// Builds steps that start a systemd unit, stop it, stop and mask it, or unmask and start it.

import type {Check} from '../base/core/check.ts';
import type {RestartMarkerName} from '../base/core/operation.ts';
import type {Stage, Step} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import {check, type StepSpec, step} from './step.ts';

type StepDetails = Pick<StepSpec, 'title' | 'after'>;

/** Enables and starts the unit. If it was already running, it is restarted where its files have set the marker. */
export function startOrRestartSteps(
  stage: string,
  on: HostName,
  {unit, mark}: {readonly unit: string; readonly mark: RestartMarkerName},
  {start, restart}: {readonly start: StepDetails; readonly restart: StepDetails},
): readonly Step[] {
  return [
    step({stage, on, ...start, operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]}}),
    step({stage, on, ...restart, operation: {kind: 'restart', unit, mark, how: 'restart'}}),
  ];
}

export type UnitStops = {
  readonly stage: Stage;
  readonly unit: string;
  readonly hosts: readonly HostName[];
  readonly before?: readonly Check[];
  readonly timeoutMs?: number;
};

/** A unit that is not installed counts as stopped. The units stay enabled, so they start at the next boot. */
export function stopUnitSteps({stage, unit, hosts, before, timeoutMs}: UnitStops): readonly Step[] {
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

/**
 * With the mask, neither `Restart=` nor another administrator can start the unit by accident. maintenance-record.ts
 * restores it after a reboot.
 */
export function stopAndMaskUnitStep(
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

export function unmaskAndStartUnitStep(
  stage: string,
  on: HostName,
  unit: string,
  after: readonly Check[],
  timeoutMs = 120_000,
): Step {
  return step({
    stage,
    on,
    title: t('unmask and start {unit}', {unit: unit.replace(/\.service$/, '')}),
    operation: {kind: 'unit', unit, state: 'started', masked: false},
    after: [check('unit-active', {unit}), ...after],
    timeoutMs,
  });
}
