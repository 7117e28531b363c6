// Computes the completion candidates for a command line from the command definitions, the action forms and the
// cluster's hosts.

import type {Argument, Command} from 'commander';
import type {ActionField} from '../core/action-form.ts';
import {flagOf} from '../core/action-form.ts';
import {services} from '../core/service.ts';
import {formOf} from '../text/action-forms.ts';
import {publicSubcommands} from './parser.ts';
import {phaseWords} from './run/run-flags.ts';

/** Names that only the configuration knows. */
export type ClusterNames = {readonly controllers: readonly string[]; readonly nodes: readonly string[]};

/** Everything that could follow the words `before`; `last` is what has been typed of it, and tells a flag from a word. */
export function nextWords(
  program: Command,
  before: readonly string[],
  last: string,
  names: ClusterNames,
): readonly string[] {
  const {command, rest} = descend(program, before);
  const value = valuesAfter(before.at(-1) ?? '', command, program, names);
  if (value !== undefined) return value;
  if (last.startsWith('-')) return flagsOf(command, program, before);
  if (command.commands.length > 0 && rest.length === 0) return visibleNames(command);
  if (command.name() === 'help') return visibleNames(descend(program, rest).command);
  const argument = command.registeredArguments[rest.length];
  const known = argument === undefined ? [] : valuesOfArgument(command, argument, names);
  return known.length > 0 || command === program ? known : flagsOf(command, program, before);
}

function visibleNames(command: Command): readonly string[] {
  return publicSubcommands(command).map((subcommand) => subcommand.name());
}

/** The command that the words lead to, and its own words after that; flags and their values are passed over. */
function descend(program: Command, args: readonly string[]): {command: Command; rest: readonly string[]} {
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

function optionOf(flag: string, command: Command, program: Command) {
  if (!flag.startsWith('--')) return undefined;
  return [...command.options, ...program.options].find(({long}) => long === flag);
}

function takesValue(flag: string, command: Command, program: Command): boolean {
  return optionOf(flag, command, program)?.isBoolean() === false;
}

function flagsOf(command: Command, program: Command, before: readonly string[]): readonly string[] {
  const options = command === program ? program.options : [...command.options, ...program.options];
  const flags = options.flatMap(({long, hidden}) => (typeof long === 'string' && !hidden ? [long] : []));
  return [...new Set(flags)].filter((flag) => !before.includes(flag)).sort();
}

/** The values of the flag that stands last; undefined where it takes none or there is no flag. */
function valuesAfter(
  flag: string,
  command: Command,
  program: Command,
  names: ClusterNames,
): readonly string[] | undefined {
  const option = optionOf(flag, command, program);
  if (option === undefined || option.isBoolean()) return undefined;
  if (option.argChoices !== undefined) return option.argChoices;
  if (flag.endsWith('phase')) return phaseWords;
  if (flag === '--service') return services.filter((service) => service !== 'host');
  if (flag === '--target') return names.controllers;
  const field = formOf(command.name())?.fields.find((one) => flagOf(one) === flag);
  return field === undefined ? [] : valuesOf(field, names);
}

/** `drill run <id>`: what the command line takes as a word is the action's first field. */
function valuesOfArgument(command: Command, argument: Argument, names: ClusterNames): readonly string[] {
  if (argument.argChoices !== undefined) return argument.argChoices;
  if (argument.name().includes('|')) return argument.name().split('|');
  if (argument.name() === 'host') return names.controllers;
  const field = command.name() === 'run' ? formOf(command.parent?.name() ?? '')?.fields[0] : undefined;
  return field === undefined ? [] : valuesOf(field, names);
}

function valuesOf({kind, choices}: ActionField, {controllers, nodes}: ClusterNames): readonly string[] {
  if (kind === 'controller') return controllers;
  if (kind === 'node') return nodes;
  return kind === 'service' ? services.filter((service) => service !== 'host') : (choices ?? []);
}
