// Builds operations that run a command or one of the shell programs in programs/.

import {programText} from '../assets.ts';
import type {Argv} from '../core/argv.ts';
import {script} from '../core/argv.ts';
import type {ExecOperation, Operation} from '../core/operation.ts';
import type {StepSpec} from './step.ts';
import {check} from './step.ts';

/** The `unless` of a command that every run needs: nothing that is there already does instead. */
export const never = {argv: ['false'], expect: {kind: 'exit', codes: [0]}} as const satisfies ExecOperation['unless'];

/** `programs/NAME.sh` with its arguments. */
export function shellProgram(name: string, ...args: readonly string[]): Argv {
  return script(`hpcha-${name.replace('/', '-')}`, programText(`${name}.sh`), ...args);
}

/** The `unless` of a command that is not needed where this one ends with 0. */
export function succeeds(argv: Argv): ExecOperation['unless'] {
  return {argv, expect: {kind: 'exit', codes: [0]}};
}

/** `programs/NAME.sh` whose first word is `check` for its look and `verb` for its work. */
export function converge(name: string, verb: string, ...args: readonly string[]): ExecOperation {
  return {
    kind: 'exec',
    argv: shellProgram(name, verb, ...args),
    unless: succeeds(shellProgram(name, 'check', ...args)),
  };
}

/** The operation of a step that only waits for its `after` checks. */
export const waitOnly: Operation = act(['true']);

/** A command that is run every time, and whose last lines are shown. */
export function act(argv: Argv): Operation {
  return {kind: 'verify', act: {via: 'exec', argv}};
}

/** The same for one that changes something, and leaves nothing by which a look could tell. */
export function everyTime(argv: Argv): Pick<StepSpec, 'operation' | 'after'> {
  return {
    operation: {kind: 'exec', argv, unless: never, tells: true},
    after: [check('command-succeeds', {argv: ['true']})],
  };
}
