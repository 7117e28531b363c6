// Builds operations that run a command or one of the shell programs in programs/.

import {programText} from '../assets.ts';
import type {Argv} from '../base/core/argv.ts';
import {script} from '../base/core/argv.ts';
import type {ExecOperation, Operation} from '../base/core/operation.ts';
import type {StepSpec} from './step.ts';
import {check} from './step.ts';

/** The `unless` of a command that must run every time. */
export const neverSkip = {
  argv: ['false'],
  expect: {kind: 'exit', codes: [0]},
} as const satisfies ExecOperation['unless'];

/** The command line that runs `programs/NAME.sh` with the given arguments. */
export function shellProgram(name: string, ...args: readonly string[]): Argv {
  return script(`hpcha-${name.replace('/', '-')}`, programText(`${name}.sh`), ...args);
}

/** The `unless` of a command that is skipped if `argv` exits with 0. */
export function exitsZero(argv: Argv): ExecOperation['unless'] {
  return {argv, expect: {kind: 'exit', codes: [0]}};
}

/** Runs `programs/NAME.sh VERB ARGS`, unless `programs/NAME.sh check ARGS` exits with 0. */
export function idempotentProgram(name: string, verb: string, ...args: readonly string[]): ExecOperation {
  return {
    kind: 'exec',
    argv: shellProgram(name, verb, ...args),
    unless: exitsZero(shellProgram(name, 'check', ...args)),
  };
}

/** The operation of a step that only waits for its `after` checks. */
export const waitOnly: Operation = verifyCommand(['true']);

/** A command that runs every time and does not count as a change. The last lines of its output are shown. */
export function verifyCommand(argv: Argv): Operation {
  return {kind: 'verify', act: {via: 'exec', argv}};
}

/** A command that runs every time and counts as a change. Use it when no check can detect that the change was made. */
export function runAlways(argv: Argv): Pick<StepSpec, 'operation' | 'after'> {
  return {
    operation: {kind: 'exec', argv, unless: neverSkip, tells: true},
    after: [check('command-succeeds', {argv: ['true']})],
  };
}
