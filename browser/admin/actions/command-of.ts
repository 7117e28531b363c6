// Builds the CLI command for an action that cannot be run from the portal.

import {flagForField} from '../../../src/base/core/action-form.ts';
import type {ActionInfo, ActionInput, ShownPlan} from '../../shared/api/actions.ts';

/** The flags match those of the CLI. The reason is left for the operator to fill in. */
export function commandOf(offer: ActionInfo, input: ActionInput, plan: ShownPlan): string {
  const words =
    offer.id === 'drill'
      ? drillWords(input)
      : offer.id === 'phases'
        ? phaseWords(input)
        : [offer.id, ...flagsOf(offer, input)];
  const confirm = plan.danger === 'safe' ? [] : ['--confirm', quoted(plan.target), '--reason', '"…"'];
  return ['hpcha-tui', ...words, ...confirm].join(' ');
}

function flagsOf(offer: ActionInfo, input: ActionInput): readonly string[] {
  return offer.fields.flatMap((field) => {
    const value = input[field.name];
    if (value === undefined) return [];
    const flag = flagForField(field);
    return value === true ? [flag] : [flag, quoted(String(value))];
  });
}

/** The `phases` action is the CLI's `start` command. */
function phaseWords(input: ActionInput): readonly string[] {
  return ['start', '--start-phase', String(input['from'] ?? 0), '--end-phase', String(input['to'] ?? 7)];
}

/** For example `drill run L1 --target server2`. */
function drillWords(input: ActionInput): readonly string[] {
  const target = input['target'];
  return [
    'drill',
    'run',
    quoted(String(input['drill'] ?? '')),
    ...(target === undefined ? [] : ['--target', quoted(String(target))]),
  ];
}

function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
