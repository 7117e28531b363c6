// Parses the console's `:` command line with the definitions of the real command line, so that both accept the same
// commands and options.

import {Command, CommanderError} from 'commander';
import {nearestWord} from '../../config/nearest.ts';
import {HpchaError, toHpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import {concat} from '../../core/message.ts';
import {services} from '../../core/service.ts';
import type {ConsoleSummary} from '../../state/console-deps.ts';
import type {LineMeaning} from '../../state/line-meaning.ts';
import type {PageWord} from '../../state/reduce-pages.ts';
import {pageNames} from '../../state/reduce-pages.ts';
import {formOf} from '../../text/action-forms.ts';
import {t} from '../../text/phrases.ts';
import {recognized} from '../../text/stored.ts';
import {addActionCommands, inputOf} from '../action-commands.ts';
import {addConfigCommands} from '../config-commands.ts';
import type {Bind, CommandOptions} from '../options.ts';
import {readOptions} from '../options.ts';
import {commandPath} from '../parser.ts';
import {addReadCommands} from '../read-commands.ts';
import {runFlags} from '../run/run-flags.ts';
import {addRunCommands} from '../run-commands.ts';
import {setupRange, startRange, stopInput} from '../setup.ts';
import {refuseRepeatedValues, refuseSpareArgs} from '../usage-guards.ts';

export {completeLine} from './complete-line.ts'; // FORWARD

/** Throws HpchaError `usage` for a quote that is not closed. */
export function splitWords(line: string): readonly string[] {
  const args: string[] = [];
  for (const match of line.matchAll(/"([^"]*)"|'([^']*)'|(["'])|(\S+)/g)) {
    const [, double, single, open, plain] = match;
    if (open !== undefined) {
      throw new HpchaError({
        code: 'usage',
        where: 'console',
        what: t('the quotation mark {quote} is not closed', {quote: open}),
      });
    }
    args.push(double ?? single ?? plain ?? '');
  }
  return args;
}

/** A command as it was typed: the words of its name, its flags, and its other words. */
type Typed = {readonly name: string; readonly options: CommandOptions; readonly words: readonly string[]};

/** Other names for what the console can do; they are words of the console alone. */
const shortWords: Readonly<Record<string, LineMeaning>> = {
  q: {kind: 'quit'},
  quit: {kind: 'quit'},
  exit: {kind: 'quit'},
  operate: {kind: 'mode', mode: 'operate'},
  watch: {kind: 'mode', mode: 'watch'},
  refresh: {kind: 'refresh'},
  history: {kind: 'page', page: 'runs'},
  status: {kind: 'page', page: 'overview'},
};

/** What the line means. Never throws: what cannot be read is `wrong`, in the words of the command line. */
export function readLine(line: string, summary: ConsoleSummary): LineMeaning {
  try {
    const words = splitWords(line);
    const [first, second, ...rest] = words;
    if (first === undefined) return {kind: 'wrong', what: t('no command was entered')};
    if (words.length === 1) {
      const alone = shortWords[first] ?? aloneMeaning(first, summary);
      if (alone !== undefined) return alone;
    }
    if (first === 'service' || first === 'controller') return pageOf(first, second, rest, summary);
    return meaningOf(parse(words, summary));
  } catch (thrown) {
    if (thrown instanceof CommanderError) {
      return isHelp(thrown) ? helpMeaning(splitWords(line)[0] ?? '') : {kind: 'wrong', what: plainMessage(thrown)};
    }
    const {what, hint} = toHpchaError(thrown, 'console');
    return {kind: 'wrong', what: hint === undefined ? what : concat`${what} (${hint})`};
  }
}

/** A page, a service or a controller by its bare name. */
function aloneMeaning(word: string, {controllers}: ConsoleSummary): LineMeaning | undefined {
  const page: PageWord | undefined = pageNames.find((one) => one === word);
  if (page !== undefined) return {kind: 'page', page};
  const service = services.find((one) => one === word);
  if (service !== undefined) return {kind: 'service', service};
  return controllers.includes(word) ? {kind: 'controller', host: word} : undefined;
}

function pageOf(
  kind: 'service' | 'controller',
  name: string | undefined,
  rest: readonly string[],
  {controllers}: ConsoleSummary,
): LineMeaning {
  const known: readonly string[] = kind === 'service' ? services : controllers;
  const service = services.find((one) => one === name);
  if (rest.length === 0 && kind === 'service' && service !== undefined) return {kind, service};
  if (rest.length === 0 && kind === 'controller' && name !== undefined && known.includes(name)) {
    return {kind, host: name};
  }
  return {
    kind: 'wrong',
    what: t('{given}: expected one of {names}', {given: `${kind} ${name ?? ''}`, names: known.join(', ')}),
  };
}

function parse(args: readonly string[], summary: ConsoleSummary): Typed {
  let typed: Typed | undefined;
  const program = commandTree((command) => {
    typed = command;
  });
  program.parse([...args], {from: 'user'});
  // The program without a command is the console itself: the first word was meant to be a command.
  if (typed === undefined || typed.name === '')
    throw new HpchaError({code: 'usage', where: 'console', what: unknownText(args[0] ?? '', program, summary)});
  return typed;
}

/** The commands of the command line, each of which only says that it was typed. */
export function commandTree(found: (typed: Typed) => void): Command {
  const noOutput = {writeOut: () => undefined, writeErr: () => undefined};
  const bind: Bind = (command) =>
    command
      .exitOverride()
      .configureOutput(noOutput)
      .action((...given: readonly unknown[]) => {
        const args = given
          .slice(0, -2)
          .flatMap((word) => (typeof word === 'string' ? [word] : Array.isArray(word) ? word.map(String) : []));
        found({name: commandPath(command), options: readOptions(command), words: args});
      });
  const program = new Command('').exitOverride().configureOutput(noOutput).helpCommand(false);
  addReadCommands(program, bind);
  addRunCommands(program, bind);
  addActionCommands(program, bind);
  addConfigCommands(program, bind);
  return refuseSpareArgs(refuseRepeatedValues(program));
}

function meaningOf({name, options, words}: Typed): LineMeaning {
  switch (name) {
    case 'status': {
      const service = services.find((one) => one === options['service']);
      return service === undefined ? {kind: 'page', page: 'overview'} : {kind: 'service', service};
    }
    case 'runs list':
      return {kind: 'page', page: 'runs'};
    case 'runs show':
    case 'runs attach':
      return words[0] === undefined ? {kind: 'page', page: 'runs'} : {kind: 'run', runId: words[0]};
    case 'setup':
      return planOf('phases', setupRange(options), options);
    case 'start':
      return planOf('phases', startRange(options), options);
    case 'stop':
      return planOf('stop', stopInput(options), options);
    default:
      return generatedMeaning(name, options, words);
  }
}

/** An action's own word. What it needs and was not given is asked for, as from the menu. */
function generatedMeaning(name: string, options: CommandOptions, args: readonly string[]): LineMeaning {
  const form = formOf(name) ?? formOf(name.replace(/ run$/, ''));
  if (form === undefined) {
    return {kind: 'elsewhere', command: [name, ...args].join(' ')};
  }
  // `drill run D01`: what the command line takes as a word is the action's first field.
  const [first] = form.fields;
  const given = first === undefined || args[0] === undefined ? options : {...options, [first.name]: args[0]};
  const missing = form.fields.some((field) => field.required && given[field.name] === undefined);
  if (missing) return {kind: 'begin', action: form.id};
  return planOf(form.id, inputOf(form, given), given);
}

function planOf(action: string, input: Readonly<Record<string, unknown>>, options: CommandOptions): LineMeaning {
  const given = Object.entries(input).flatMap(([key, value]) =>
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? [[key, value] as const] : [],
  );
  const request = {action, input: Object.fromEntries(given), overrides: runFlags(options).overrides};
  return {kind: 'plan', request};
}

function unknownText(word: string, program: Command, summary: ConsoleSummary): Text {
  const near = nearestWord(word, firstWords(program, summary));
  const unknown = t('unknown command {name}', {name: word});
  return near === undefined ? unknown : concat`${unknown}; ${t('did you mean {word}?', {word: near})}`;
}

/** Everything that may stand first on the line. */
export function firstWords(program: Command, {controllers}: ConsoleSummary): readonly string[] {
  const commands = program.commands.map((command) => command.name()).filter((name) => !name.startsWith('_'));
  const all = [
    ...commands,
    ...Object.keys(shortWords),
    ...pageNames,
    ...services,
    ...controllers,
    'service',
    'controller',
  ];
  return [...new Set(all)].sort();
}

function isHelp({code}: CommanderError): boolean {
  return code === 'commander.help' || code === 'commander.helpDisplayed';
}

/** A word that wants more, or its help: an action asks for what it wants to know, a group of commands says which there are. */
function helpMeaning(word: string): LineMeaning {
  if (formOf(word) !== undefined) return {kind: 'begin', action: word};
  const group = commandTree(() => undefined).commands.find((command) => command.name() === word);
  const names = group?.commands.map((command) => command.name()) ?? [];
  if (names.length === 0) return {kind: 'elsewhere', command: `${word} --help`};
  return {kind: 'wrong', what: t('{given}: expected one of {names}', {given: word, names: names.join(', ')})};
}

/** Commander's own complaint without its prefix and its second line. */
function plainMessage({message}: CommanderError): Text {
  return recognized((message.split('\n')[0] ?? message).replace(/^error: /, ''));
}
