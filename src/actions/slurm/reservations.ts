// The `slurm-reservation` action: creates or deletes a reservation.

import type {ActionInput} from '../../base/core/action-form.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {toSlurmStart, toSlurmTime} from '../../base/core/slurm-units.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {inputError, requiredText} from '../input-validation.ts';
import {nameListPattern, parseSettings, timePattern} from './command-input.ts';
import {alwaysRun, planSlurmCommand} from './command-plan.ts';
import {slurmPaths} from './paths.ts';

/** Without settings, the reservation is deleted. */
export type ReservationInput = {readonly name: string; readonly settings: readonly string[]};

export function planReservation(context: ActionContext<ReservationInput>): PlanResult {
  const {name, settings} = context.input;
  const scontrol = `${slurmPaths(context.config).bin}scontrol`;
  const creates = settings.length > 0;
  return planSlurmCommand(context, {
    action: 'slurm-reservation',
    title: creates
      ? t('create reservation {name}: {settings}', {name, settings: settings.join(' ')})
      : t('delete reservation {name}', {name}),
    danger: 'safe',
    target: name,
    ...alwaysRun([scontrol, creates ? 'create' : 'delete', `ReservationName=${name}`, ...settings], context.config),
    mayLose: t('Nothing.'),
  });
}

export function readReservationInput(input: ActionInput): ReservationInput {
  const action = 'slurm-reservation';
  const name = requiredText(action, 'name', input['name']);
  if (!/^\w[\w.-]{0,63}$/.test(name))
    throw inputError(
      action,
      t('--{flag} {value} is not valid. Example: {example}', {flag: 'name', value: name, example: 'course'}),
    );
  if (input['mode'] === 'delete') return {name, settings: []};
  const withDefaults = {
    nodes: requiredText(action, 'nodes', input['nodes']),
    time: requiredText(action, 'time', input['time']),
    start: input['start'] || 'now',
    users: input['users'] || 'root',
  };
  const settings = parseSettings(action, withDefaults, [
    ['nodes', 'Nodes', nameListPattern, 'node[001-004]'],
    [
      'start',
      'StartTime',
      /^(now(\+\d+(seconds|minutes|hours|days|weeks)?)?|\d{4}-\d\d-\d\d(T\d\d:\d\d)?)$/,
      '2027-01-09T08:00',
      toSlurmStart,
    ],
    ['time', 'Duration', timePattern, '2h', toSlurmTime],
    ['users', 'Users', nameListPattern, 'kim,lee'],
  ]);
  return {name, settings: input['users'] ? settings : [...settings, 'Flags=MAINT,IGNORE_JOBS']};
}
