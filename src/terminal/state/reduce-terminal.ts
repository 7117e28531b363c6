// Hands the terminal to a command that has no dialog in the console, such as `node add` or `doctor`. The command asks
// for its own confirmation.

import {type ActionForm, type ActionInput, flagForField} from '../../base/core/action-form.ts';
import type {ConsoleState} from './console-state.ts';
import {notifyNeedsOperateMode} from './reduce-mode.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';

export function runInTerminal(state: ConsoleState, words: readonly string[], isReadOnly: boolean): Reduction {
  if (!isReadOnly && state.mode.kind !== 'operate') return withoutEffects(notifyNeedsOperateMode(state));
  return withEffect(state, {type: 'run-in-terminal', words});
}

/** Typed values follow `=` or `--`, so none of them can become an option such as `--yes`. */
export function commandWords({id, fields, terminal}: ActionForm, input: ActionInput): readonly string[] {
  const positional = terminal?.positional ?? [];
  const {mode} = input;
  const options = fields.flatMap((field) => {
    const value = input[field.name];
    if (value === undefined || field.name === 'mode' || positional.includes(field.name)) return [];
    return value === true ? flagForField(field) : `${flagForField(field)}=${value}`;
  });
  const values = positional.flatMap((name) => (input[name] === undefined ? [] : String(input[name])));
  return [
    ...id.split(' '),
    ...(mode === undefined ? [] : [String(mode)]),
    ...options,
    ...(values.length > 0 ? ['--', ...values] : []),
  ];
}
