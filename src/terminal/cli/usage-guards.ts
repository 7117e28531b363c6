// Rejects command lines that the parser would accept but the operator cannot have meant.

import type {Command, Option} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import {readOptions} from './options.ts';
import {commandPath} from './parser.ts';

/**
 * Makes a repeated single-value option a usage error. Commander would silently use the last value, although `--phase 3
 * --phase 6` clearly means both. Repeatable options and options without a value are not affected. Call this after all
 * commands have been defined.
 */
export function refuseRepeatedValues(command: Command): Command {
  for (const option of command.options) if (takesOneValue(option)) refuseSecond(command, option);
  for (const each of command.commands) refuseRepeatedValues(each);
  return command;
}

function takesOneValue(option: Option): boolean {
  const isRepeatable = option.variadic || Array.isArray(option.defaultValue);
  return (option.required || option.optional) && !isRepeatable;
}

function refuseSecond(command: Command, option: Option): void {
  const read = option.parseArg;
  option.argParser((value: string, before: unknown): unknown => {
    // Commander records the source of a value after parsing it, so `cli` here means an earlier occurrence.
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
 * Makes an unexpected argument a usage error: `stop redis` would stop everything, although `--service redis` was meant.
 * Commander's own check is disabled, because the default command accepts any word in order to suggest a command.
 */
export function refuseUnexpectedArguments(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const taken = command.registeredArguments;
    const unexpected = command.args[taken.length];
    if (command === program || unexpected === undefined || taken.at(-1)?.variadic === true) return;
    const path = commandPath(command);
    throw new HpchaError({
      code: 'usage',
      where: path,
      what: t('unexpected argument {word}', {word: unexpected}),
      hint: t('see hpcha-tui {command} --help', {command: path}),
    });
  });
}

/** Makes --watch a usage error for commands that change something. A dry run is allowed. */
export function refuseChangesInWatch(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const options = readOptions(command);
    if (!options.watch || options['dryRun'] === true || !changesSomething(command)) return;
    throw new HpchaError({
      code: 'usage',
      where: command.name(),
      what: t('--watch is read-only, but this command makes changes'),
      hint: t('remove --watch; a shell alias or a script may have added it'),
    });
  });
}

/** Every command that changes something has --yes, except `runs cancel`, which never prompts. */
function changesSomething(command: Command): boolean {
  return command.options.some(({long}) => long === '--yes') || command.name() === 'cancel';
}
