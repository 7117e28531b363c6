// The `slurm-reservation` action: creates or deletes a reservation.

import type {PlanResult} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext, InputOf} from '../action.ts';
import {alwaysRun, planSlurmCommand} from './command-plan.ts';
import {slurmPaths} from './paths.ts';

type ReservationInput = InputOf<'slurm-reservation'>;

/** A reservation without users is for maintenance. */
function reservationSettings({nodes, start, time, users}: ReservationInput): readonly string[] {
  const settings = [`Nodes=${nodes}`, `StartTime=${start}`, `Duration=${time}`, `Users=${users ?? 'root'}`];
  return users === undefined ? [...settings, 'Flags=MAINT,IGNORE_JOBS'] : settings;
}

export function planReservation(context: ActionContext<ReservationInput>): PlanResult {
  const {name, mode} = context.input;
  const scontrol = `${slurmPaths(context.config).bin}scontrol`;
  const creates = mode === 'create';
  const settings = creates ? reservationSettings(context.input) : [];
  return planSlurmCommand(context, {
    action: 'slurm-reservation',
    title: creates
      ? t('create reservation {name}: {settings}', {name, settings: settings.join(' ')})
      : t('delete reservation {name}', {name}),
    danger: 'safe',
    target: name,
    ...alwaysRun([scontrol, mode, `ReservationName=${name}`, ...settings], context.config),
    mayLose: t('Nothing.'),
  });
}
