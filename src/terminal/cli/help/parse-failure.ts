// Turns a failure of the command-line parser into a usage error that lists the valid commands or options.

import type {Command} from 'commander';
import {HpchaError} from '../../../base/core/error.ts';
import {concat, type Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases.ts';
import {recognized} from '../../../base/text/stored.ts';
import {nearestWord} from '../../../engine/config/nearest.ts';
import {commandPath, type ParseFailure, publicSubcommands} from '../parser.ts';
import {commandName, globalOptions, ownOptions, usageLine} from './command-page.ts';

/** What other tools call our top-level commands. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ['deploy', 'setup'],
  ['install', 'setup'],
  ['apply', 'setup'],
  ['init', 'config init'],
  ['validate', 'config check'],
  ['rollback', 'undo, restore'],
  ['revert', 'undo, restore'],
  ['audit', 'journal'],
  ['update', 'upgrade'],
]);

export function usageError({command, code, message}: ParseFailure): HpchaError {
  const [first = ''] = command.args;
  // In `deploy --yes`, the parser rejects the option first, although the mistake is the command.
  const isUnknownCommand = command.commands.length > 0 && first !== '' && !first.startsWith('-');
  if (code === 'commander.unknownCommand' || (code === 'commander.unknownOption' && isUnknownCommand))
    return unknownCommand(command, first);
  if (code === 'commander.unknownOption') return unknownOption(command, /'(.*)'/s.exec(message)?.[1] ?? '');
  const hint = t('usage: {usage} (see {command} --help)', {usage: usageLine(command), command: commandName(command)});
  return failure(command, recognized(message.replace(/^error: /, '')), hint);
}

export function unknownCommand(parent: Command, name: string): HpchaError {
  const names = publicSubcommands(parent).map((command) => command.name());
  const suggestion = (parent.parent === null ? synonyms.get(name) : undefined) ?? nearestWord(name, names);
  const command = commandName(parent);
  return failure(
    parent,
    withSuggestion(t("unknown command '{name}'", {name}), suggestion),
    names.length === 0
      ? t('see hpcha-tui {command} --help', {command: commandPath(parent)})
      : t('valid commands: {names} (see {command} --help)', {names: names.toSorted().join(', '), command}),
  );
}

function unknownOption(command: Command, given: string): HpchaError {
  const flags = [
    ...ownOptions(command).flatMap(({long}) => long ?? []),
    ...globalOptions(command, 'en').flatMap(({term}) => /--[\w-]+/.exec(term) ?? []),
  ];
  // Only the name is shown, because the value in `--password=VALUE` may be a secret.
  const [flag = ''] = given.split('=');
  const suggestion = nearestWord(
    flag.replace(/^-+/, ''),
    flags.map((each) => each.slice('--'.length)),
  );
  return failure(
    command,
    withSuggestion(t("unknown option '{flag}'", {flag}), suggestion && `--${suggestion}`),
    t('valid options: {names} (see {command} --help)', {names: flags.join(', '), command: commandName(command)}),
  );
}

function withSuggestion(what: Text, word: string | undefined): Text {
  return word === undefined ? what : concat`${what}; ${t('did you mean {word}?', {word})}`;
}

function failure(command: Command, what: Text, hint: Text): HpchaError {
  return new HpchaError({code: 'usage', where: commandPath(command) || 'hpcha-tui', what, hint});
}
