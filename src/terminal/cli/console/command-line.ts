// Parses the console's `:` command line with the definitions of the real command line, so that both accept the same
// commands and options.

import {Command, CommanderError} from 'commander';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import {concat} from '../../../base/core/message.ts';
import {services} from '../../../base/core/service.ts';
import {formOf} from '../../../base/text/action-forms.ts';
import {t} from '../../../base/text/phrases.ts';
import {recognized} from '../../../base/text/stored.ts';
import {nearestWord} from '../../../engine/config/nearest.ts';
import type {LineMeaning} from '../../state/console-event.ts';
import type {PageName} from '../../state/layers.ts';
import {pageNames} from '../../state/layers.ts';
import type {ConsoleSummary} from '../../state/summaries.ts';
import {tabOfCommand} from '../../state/workload-tabs.ts';
import {addActionCommands, inputOf} from '../action-commands.ts';
import {addConfigCommands} from '../config-commands.ts';
import type {Bind, CommandOptions} from '../options.ts';
import {readOptions} from '../options.ts';
import {commandPath} from '../parser.ts';
import {addReadCommands} from '../read-commands.ts';
import {runFlags} from '../run/run-flags.ts';
import {addRunCommands} from '../run-commands.ts';
import {setupRange, startRange, stopInput} from '../setup.ts';
import {refuseRepeatedValues, refuseUnexpectedArguments} from '../usage-guards.ts';
import {addWorkloadCommands, filterOf} from '../workload-commands.ts';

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

/** A parsed command: its path, options and positional arguments. */
type ParsedCommand = {readonly name: string; readonly options: CommandOptions; readonly words: readonly string[]};

/** Commands that exist only in the console. */
const consoleCommands: Readonly<Record<string, LineMeaning>> = {
  q: {kind: 'quit'},
  quit: {kind: 'quit'},
  exit: {kind: 'quit'},
  operate: {kind: 'mode', mode: 'operate'},
  watch: {kind: 'mode', mode: 'watch'},
  refresh: {kind: 'refresh'},
  history: {kind: 'page', page: 'runs'},
  status: {kind: 'page', page: 'overview'},
};

/** Interprets a line. Never throws: an invalid line yields `wrong`, with the command line's error message. */
export function readLine(line: string, summary: ConsoleSummary): LineMeaning {
  try {
    const words = splitWords(line);
    const [first, second, ...rest] = words;
    if (first === undefined) return {kind: 'wrong', what: t('no command was entered')};
    if (words.length === 1) {
      const alone = consoleCommands[first] ?? meaningOfName(first, summary);
      if (alone !== undefined) return alone;
    }
    if (first === 'service' || first === 'controller') return detailPage(first, second, rest, summary);
    return meaningOfCommand(parse(words, summary), words);
  } catch (thrown) {
    if (thrown instanceof CommanderError) {
      return isHelp(thrown) ? helpMeaning(splitWords(line)[0] ?? '') : {kind: 'wrong', what: plainMessage(thrown)};
    }
    const {what, hint} = toHpchaError(thrown, 'console');
    return {kind: 'wrong', what: hint === undefined ? what : concat`${what} (${hint})`};
  }
}

/** Opens a page, a service or a controller when only its name was typed. */
function meaningOfName(word: string, {controllers}: ConsoleSummary): LineMeaning | undefined {
  const page: PageName | undefined = pageNames.find((one) => one === word);
  if (page !== undefined) return {kind: 'page', page};
  const service = services.find((one) => one === word);
  if (service !== undefined) return {kind: 'service', service};
  return controllers.includes(word) ? {kind: 'controller', host: word} : undefined;
}

function detailPage(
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

function parse(args: readonly string[], summary: ConsoleSummary): ParsedCommand {
  let parsed: ParsedCommand | undefined;
  const program = commandTree((command) => {
    parsed = command;
  });
  program.parse([...args], {from: 'user'});
  // The default command matched, so the first word is not a known command.
  if (parsed === undefined || parsed.name === '')
    throw new HpchaError({code: 'usage', where: 'console', what: unknownText(args[0] ?? '', program, summary)});
  return parsed;
}

/** The program's command definitions, with handlers that only report what was parsed. */
export function commandTree(found: (parsed: ParsedCommand) => void): Command {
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
  addWorkloadCommands(program, bind);
  addConfigCommands(program, bind);
  return refuseUnexpectedArguments(refuseRepeatedValues(program));
}

function meaningOfCommand({name, options, words}: ParsedCommand, line: readonly string[]): LineMeaning {
  const tab = tabOfCommand(name);
  if (tab !== undefined) return {kind: 'workload', tab: tab === 'nodes' ? 'grid' : tab, filter: filterOf(options)};
  // These options and arguments select another action than the dialog of the same name.
  const hasNoDialog =
    (name === 'restore' && options['all'] === true) ||
    (name === 'backup' && words.length > 0) ||
    (name === 'setup' && options['nodes'] !== undefined);
  if (hasNoDialog) return inTerminal(name, options, line);
  switch (name) {
    case 'jobs':
      return meaningOfJobs(options, words[0]);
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
      return planRequest('phases', setupRange(options), options);
    case 'start':
      return planRequest('phases', startRange(options), options);
    case 'stop':
      return planRequest('stop', stopInput(options), options);
    default:
      return meaningOfAction(name, options, words) ?? inTerminal(name, options, line);
  }
}

function meaningOfJobs(options: CommandOptions, id: string | undefined): LineMeaning {
  if (id !== undefined) return {kind: 'job', id};
  const {finished: days} = options;
  const filter = filterOf(options);
  return typeof days === 'number'
    ? {kind: 'workload', tab: 'finished', filter, days}
    : {kind: 'workload', tab: 'queue', filter};
}

/** Every other command needs operate mode, also if it writes only to this host. */
const readOnlyCommands: ReadonlySet<string> = new Set([
  'doctor',
  'health',
  'report',
  'power status',
  'can-stop',
  'drill list',
]);

/** The console never starts a change without showing its plan, so --yes is refused. */
function inTerminal(name: string, options: CommandOptions, words: readonly string[]): LineMeaning {
  if (options['yes'] === true) return {kind: 'wrong', what: t('omit --yes; the console always asks for confirmation')};
  const writesFile = name === 'report' && options['output'] !== undefined;
  return {kind: 'terminal', words, isReadOnly: readOnlyCommands.has(name) && !writesFile};
}

/** A command that is named after an action. If required fields are missing, the console prompts for them. */
function meaningOfAction(name: string, options: CommandOptions, args: readonly string[]): LineMeaning | undefined {
  const form = formOf(name) ?? formOf(name.replace(/ run$/, ''));
  if (form === undefined) return undefined;
  // In `drill run D01`, the positional argument is the action's first field.
  const [first] = form.fields;
  const given = first === undefined || args[0] === undefined ? options : {...options, [first.name]: args[0]};
  const missing = form.fields.some((field) => field.required && given[field.name] === undefined);
  if (missing) return {kind: 'begin', action: form.id};
  return planRequest(form.id, inputOf(form, given), given);
}

function planRequest(action: string, input: Readonly<Record<string, unknown>>, options: CommandOptions): LineMeaning {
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

/** Every word that a line may begin with. */
export function firstWords(program: Command, {controllers}: ConsoleSummary): readonly string[] {
  const commands = program.commands.map((command) => command.name()).filter((name) => !name.startsWith('_'));
  const all = [
    ...commands,
    ...Object.keys(consoleCommands),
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

/** Handles `--help` and a missing subcommand: an action prompts for its fields, and a group lists its subcommands. */
function helpMeaning(word: string): LineMeaning {
  if (formOf(word) !== undefined) return {kind: 'begin', action: word};
  const group = commandTree(() => undefined).commands.find((command) => command.name() === word);
  const names = group?.commands.map((command) => command.name()) ?? [];
  if (names.length === 0) return {kind: 'terminal', words: [word, '--help'], isReadOnly: true};
  return {kind: 'wrong', what: t('{given}: expected one of {names}', {given: word, names: names.join(', ')})};
}

/** The first line of Commander's error message, without its prefix. */
function plainMessage({message}: CommanderError): Text {
  return recognized((message.split('\n')[0] ?? message).replace(/^error: /, ''));
}
