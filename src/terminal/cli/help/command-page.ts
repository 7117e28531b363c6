// Combines a command's definition with its help texts. `--help`, the man page and the command reference all render the
// resulting page.

import type {Argument, Command, Option} from 'commander';
import {flagForField} from '../../../base/core/action-form.ts';
import type {Language, Message} from '../../../base/core/message.ts';
import {formOf} from '../../../base/text/action-forms.ts';
import {commandHelp} from '../../../base/text/help/commands.ts';
import {
  commandGroups,
  exitCodeHelp,
  globalOptionHelp,
  helpText,
  runOptionHelp,
} from '../../../base/text/help/layout.ts';
import {commandPath, publicSubcommands} from '../parser.ts';

/** An argument, an option or a subcommand with its description. */
export type HelpEntry = {readonly term: string; readonly text: string};

export type CommandPage = {
  /** Such as `hpcha-tui node add`. */
  readonly name: string;
  readonly usage: string;
  readonly summary: string;
  readonly description: string;
  readonly arguments: readonly HelpEntry[];
  /** The command's own options first, then those that all changing commands share. Without the global options. */
  readonly options: readonly HelpEntry[];
  readonly examples: readonly string[];
  /** Without the codes of errors, which are the same for every command. */
  readonly exitCodes: string;
};

export function commandPage(command: Command, language: Language): CommandPage {
  const path = commandPath(command);
  const help = commandHelp[path];
  const form = formOf(path);
  const summary = (help?.summary ?? form?.title)?.[language] ?? '';
  const startsRun = command.options.some(({long}) => long === '--confirm');
  const isShared = ({long = ''}: Option): number => Number(startsRun && Object.hasOwn(runOptionHelp, long));
  const options = ownOptions(command).toSorted((a, b) => isShared(a) - isShared(b));
  return {
    name: commandName(command),
    usage: usageLine(command),
    summary,
    description: (help?.description ?? form?.explain)?.[language] ?? asSentence(summary, language),
    arguments: command.registeredArguments.map((argument) => ({
      term: argumentTerm(argument),
      text: withNotes(help?.inputs?.[argument.name()], language, [choicesNote(argument.argChoices, language)]),
    })),
    options: options.map((option) => optionEntry(command, option, language)),
    examples: examplesFor(command).map((example) => `hpcha-tui ${example}`),
    exitCodes: (help?.exitCodes ?? (startsRun ? exitCodeHelp.run : exitCodeHelp.success))[language],
  };
}

/** Such as `hpcha-tui node add`. */
export function commandName(command: Command): string {
  return `hpcha-tui ${commandPath(command)}`.trim();
}

/** The command with its required options and its arguments. */
export function usageLine(command: Command): string {
  const required = command.options.filter((option) => isRequired(command, option)).map(({flags}) => flags);

  const subcommand = command.commands.length === 0 ? [] : [isGroup(command) ? '<command>' : '[command]'];
  const operands = command.registeredArguments.map(argumentTerm);
  return [commandName(command), ...subcommand, ...operands, ...required, '[options]'].join(' ');
}

/** Whether the command only groups subcommands and does nothing itself, like `node`. It has no examples of its own. */
export function isGroup(command: Command): boolean {
  return command.commands.length > 0 && commandHelp[commandPath(command)]?.examples === undefined;
}

export function globalOptions(command: Command, language: Language): readonly HelpEntry[] {
  if (command.parent !== null) return globalOptions(command.parent, language);
  return Object.entries(globalOptionHelp).flatMap(([flag, message]) =>
    command.options
      .filter(({long}) => long === flag)
      .map(({flags, argChoices}) => ({
        term: flags,
        text: withNotes(message, language, [choicesNote(argChoices, language)]),
      })),
  );
}

/** The options that the command's page lists. Hidden options exist only for the command lines of the legacy scripts. */
export function ownOptions(command: Command): readonly Option[] {
  const isGlobal = ({long = ''}: Option): boolean => command.parent === null && Object.hasOwn(globalOptionHelp, long);
  return command.options.filter((option) => !option.hidden && !isGlobal(option));
}

export type CommandSection = {readonly title: string; readonly commands: readonly Command[]};

/** The public top-level commands, grouped by task. */
export function commandSections(program: Command, language: Language): readonly CommandSection[] {
  return commandGroups.map(({title, commands}) => ({
    title: title[language],
    commands: commands.flatMap((name) => program.commands.filter((command) => command.name() === name)),
  }));
}

/** The command followed by its public subcommands, at any depth. */
export function withSubcommands(command: Command): readonly Command[] {
  return [command, ...publicSubcommands(command).flatMap(withSubcommands)];
}

function examplesFor(command: Command): readonly string[] {
  const own = commandHelp[commandPath(command)]?.examples;
  return own ?? publicSubcommands(command).flatMap((subcommand) => examplesFor(subcommand).slice(0, 1));
}

function optionEntry(command: Command, option: Option, language: Language): HelpEntry {
  const flag = option.long ?? '';
  const field = actionField(command, option);
  const message = commandHelp[commandPath(command)]?.inputs?.[flag] ?? field?.title ?? runOptionHelp[flag];
  const notes = [
    choicesNote(option.argChoices ?? field?.choices, language),
    field?.inMode === undefined ? '' : helpText(language, 'onlyInMode', {mode: field.inMode}),
    Array.isArray(option.defaultValue) ? helpText(language, 'repeatable') : '',
    isRequired(command, option) ? helpText(language, 'required') : '',
  ];
  return {term: option.flags, text: withNotes(message, language, notes)};
}

/** The form field that an option was generated from. Commands that are written by hand have none. */
function actionField(command: Command, option: Option) {
  const form = formOf(commandPath(command));
  return form?.command === 'own' ? undefined : form?.fields.find((field) => flagForField(field) === option.long);
}

function isRequired(command: Command, option: Option): boolean {
  const required = commandHelp[commandPath(command)]?.required ?? [];
  return required.includes(option.long ?? '') || actionField(command, option)?.required === true;
}

function argumentTerm(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? '...' : ''}`;
  return argument.required ? `<${name}>` : `[${name}]`;
}

function choicesNote(choices: readonly string[] | undefined, language: Language): string {
  return choices === undefined ? '' : helpText(language, 'choices', {names: choices.join(', ')});
}

/** Empty if the description is missing, so that a test can find it. */
function withNotes(message: Message | undefined, language: Language, notes: readonly string[]): string {
  return message === undefined ? '' : [message[language], ...notes].filter((part) => part !== '').join(' ');
}

/** Korean summaries are noun phrases, which take no full stop. */
function asSentence(summary: string, language: Language): string {
  return language === 'ko' ? summary : `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`;
}
