// Rejects command lines that the parser would accept but the operator cannot have meant.

import type {Command, Option} from 'commander';
import {HpchaError} from '../core/error.ts';
import {t} from '../text/phrases/command-line.ts';
import {readOptions} from './options.ts';
import {commandPath} from './parser.ts';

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
    what: t('{flag} was given twice, but it takes only one value', {flag: option.long ?? option.flags}),
    hint: t('for several values, run the command once for each'),
  });
}

/**
 * Of a whole table of commands: HpchaError `usage` before any of them runs. Commander's own check is off, because the program itself
 * takes any word to say which command was meant.
 */
export function refuseSpareArgs(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const taken = command.registeredArguments;
    const spare = command.args[taken.length];
    if (command === program || spare === undefined || taken.at(-1)?.variadic === true) return;
    const path = commandPath(command);
    throw new HpchaError({
      code: 'usage',
      where: path,
      what: t('unexpected argument {word}', {word: spare}),
      hint: t('see hpcha-tui {command} --help', {command: path}),
    });
  });
}

/** Of a whole table of commands: HpchaError `usage` before any of them runs. A dry run only looks. */
export function refuseChangesInWatch(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const options = readOptions(command);
    if (!options.watch || options['dryRun'] === true || !changes(command)) return;
    throw new HpchaError({
      code: 'usage',
      where: command.name(),
      what: t('--watch is read-only, but this command makes changes'),
      hint: t('remove --watch; a shell alias or a script may have added it'),
    });
  });
}

/** Whatever asks before it does something can be told not to ask; `runs cancel` asks nobody. */
function changes(command: Command): boolean {
  return command.options.some(({long}) => long === '--yes') || command.name() === 'cancel';
}
