// A flag that takes one value, given twice, is an error: commander by itself takes the last one and says nothing.

import type {Command, Option} from 'commander';
import {HpchaError} from '../core/error.ts';
import {readOptions} from './options.ts';

/**
 * Of a whole table of commands, when it is complete. HpchaError `usage` while parsing: whoever types `--phase 3 --phase 6` means
 * both, and would be told of one. Flags that gather their values (`--override`, `--config`) and flags without a value may repeat.
 */
export function refuseRepeatedValues(command: Command): Command {
  for (const option of command.options) if (takesOneValue(option)) refuseSecond(command, option);
  for (const each of command.commands) refuseRepeatedValues(each);
  return command;
}

function takesOneValue(option: Option): boolean {
  const gathers = option.variadic || Array.isArray(option.defaultValue);
  return (option.required || option.optional) && !gathers;
}

function refuseSecond(command: Command, option: Option): void {
  const read = option.parseArg;
  option.argParser((value: string, before: unknown): unknown => {
    // Commander writes down where a value came from once it has it: a default is not the command line.
    if (command.getOptionValueSource(option.attributeName()) === 'cli') throw givenTwice(command, option);
    return read === undefined ? value : read.call(option, value, before);
  });
}

function givenTwice(command: Command, option: Option): HpchaError {
  return new HpchaError({
    code: 'usage',
    where: command.name(),
    what: `${option.long ?? option.flags} was given twice: it takes one value`,
    hint: 'for several values, run the command once for each',
  });
}

// A word that a command does not take is an error: `stop redis` would stop everything, for what was meant is `--service redis`.

/**
 * Of a whole table of commands: HpchaError `usage` before any of them runs. Commander's own check is off, because the program itself
 * takes any word to say which command was meant.
 */
export function refuseSpareWords(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const taken = command.registeredArguments;
    const spare = command.args[taken.length];
    if (command === program || spare === undefined || taken.at(-1)?.variadic === true) return;
    const path = fullName(command, program);
    throw new HpchaError({
      code: 'usage',
      where: path,
      what: `the word ${spare} is not understood here`,
      hint: `hpcha-tui ${path} --help lists its flags`,
    });
  });
}

function fullName(command: Command, program: Command): string {
  const {parent} = command;
  return parent === null || parent === program ? command.name() : `${fullName(parent, program)} ${command.name()}`;
}

// `--watch` means that nothing can be changed: a command that would change something is refused beside it.

/** Of a whole table of commands: HpchaError `usage` before any of them runs. A dry run only looks. */
export function refuseChangesInWatch(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const options = readOptions(command);
    if (!options.watch || options['dryRun'] === true || !changes(command)) return;
    throw new HpchaError({
      code: 'usage',
      where: command.name(),
      what: '--watch can only look, and this changes something',
      hint: 'leave out --watch; an alias or a script may have added it',
    });
  });
}

/** Whatever asks before it does something can be told not to ask; `runs cancel` asks nobody. */
function changes(command: Command): boolean {
  return command.options.some(({long}) => long === '--yes') || command.name() === 'cancel';
}
