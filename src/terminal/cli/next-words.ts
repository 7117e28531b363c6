// Computes the completion candidates for a command line from the command definitions, the action forms and the
// cluster's hosts.

import type {Argument, Command} from 'commander';
import type {ActionField} from '../../base/core/action-form.ts';
import {flagForField} from '../../base/core/action-form.ts';
import {services} from '../../base/core/service.ts';
import {formOf} from '../../base/text/action-forms.ts';
import {publicSubcommands} from './parser.ts';
import {phaseNumbers} from './run/run-flags.ts';

/** Names that only the configuration knows. */
export type ClusterNames = {readonly controllers: readonly string[]; readonly nodes: readonly string[]};

/**
 * The candidates for the word after `before`. `last` is the part typed so far, and decides between options and
 * arguments.
 */
export function nextWords(
  program: Command,
  before: readonly string[],
  last: string,
  names: ClusterNames,
): readonly string[] {
  const {command, rest} = findCommand(program, before);
  const value = optionValues(before.at(-1) ?? '', command, program, names);
  if (value !== undefined) return value;
  if (last.startsWith('-')) return unusedFlags(command, program, before);
  if (command.commands.length > 0 && rest.length === 0) return visibleNames(command);
  if (command.name() === 'help') return visibleNames(findCommand(program, rest).command);
  const argument = command.registeredArguments[rest.length];
  const known = argument === undefined ? [] : argumentValues(command, argument, names);
  return known.length > 0 || command === program ? known : unusedFlags(command, program, before);
}

function visibleNames(command: Command): readonly string[] {
  return publicSubcommands(command).map((subcommand) => subcommand.name());
}

/** Finds the command that the words name, and its positional arguments. Options and their values are skipped. */
function findCommand(program: Command, args: readonly string[]): {command: Command; rest: readonly string[]} {
  let command = program;
  const rest: string[] = [];
  args.forEach((word, index) => {
    if (word.startsWith('-') || takesValue(args[index - 1] ?? '', command, program)) return;
    const next = rest.length === 0 ? command.commands.find((one) => one.name() === word) : undefined;
    if (next === undefined) rest.push(word);
    else command = next;
  });
  return {command, rest};
}

function findOption(flag: string, command: Command, program: Command) {
  if (!flag.startsWith('--')) return undefined;
  return [...command.options, ...program.options].find(({long}) => long === flag);
}

function takesValue(flag: string, command: Command, program: Command): boolean {
  return findOption(flag, command, program)?.isBoolean() === false;
}

function unusedFlags(command: Command, program: Command, before: readonly string[]): readonly string[] {
  const options = command === program ? program.options : [...command.options, ...program.options];
  const flags = options.flatMap(({long, hidden}) => (typeof long === 'string' && !hidden ? [long] : []));
  return [...new Set(flags)].filter((flag) => !before.includes(flag)).sort();
}

/** The possible values of an option. Undefined if the word is not an option that takes a value. */
function optionValues(
  flag: string,
  command: Command,
  program: Command,
  names: ClusterNames,
): readonly string[] | undefined {
  const option = findOption(flag, command, program);
  if (option === undefined || option.isBoolean()) return undefined;
  if (option.argChoices !== undefined) return option.argChoices;
  if (flag.endsWith('phase')) return phaseNumbers;
  if (flag === '--service') return services.filter((service) => service !== 'host');
  if (flag === '--target') return names.controllers;
  const field = formOf(command.name())?.fields.find((one) => flagForField(one) === flag);
  return field === undefined ? [] : fieldValues(field, names);
}

/** In `drill run <id>`, the positional argument is the action's first field. */
function argumentValues(command: Command, argument: Argument, names: ClusterNames): readonly string[] {
  if (argument.argChoices !== undefined) return argument.argChoices;
  if (argument.name().includes('|')) return argument.name().split('|');
  if (argument.name() === 'host') return names.controllers;
  const field = command.name() === 'run' ? formOf(command.parent?.name() ?? '')?.fields[0] : undefined;
  return field === undefined ? [] : fieldValues(field, names);
}

function fieldValues({kind, choices}: ActionField, {controllers, nodes}: ClusterNames): readonly string[] {
  if (kind === 'controller') return controllers;
  if (kind === 'node') return nodes;
  return kind === 'service' ? services.filter((service) => service !== 'host') : (choices ?? []);
}
