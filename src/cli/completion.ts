// `completion`: Tab in the shell. The shell's script asks this program, which knows the commands and the names of the cluster.

import {Argument, type Command} from 'commander';
import {findConfig} from '../config/find-config.ts';
import {type ActionField, flagOf} from '../core/action-form.ts';
import {isHpchaError} from '../core/error.ts';
import {services} from '../core/service.ts';
import {formOf} from '../text/action-forms.ts';
import type {CliIo} from './io.ts';
import type {Bind} from './options.ts';
import {publicSubcommands} from './parser.ts';
import {phaseWords} from './run/run-flags.ts';

// What may stand next on a command line: from the command table, the actions' fields and the names of the cluster.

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

/** The words go through as arguments, never through `eval`: what stands on the line is not run by a Tab. */
const scripts = {
  bash: [
    '_hpcha_tui() {',
    "  local IFS=$'\\n'",
    '  COMPREPLY=($(hpcha-tui __complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))',
    '}',
    'complete -o default -F _hpcha_tui hpcha-tui',
  ],
  zsh: [
    '#compdef hpcha-tui',
    '_hpcha_tui() {',
    '  local -a found',
    '  found=("${(@f)$(hpcha-tui __complete -- "${(@)words[2,CURRENT]}" 2>/dev/null)}")',
    '  if [[ -n "$found[1]" ]]; then compadd -a found; else _files; fi',
    '}',
    'compdef _hpcha_tui hpcha-tui',
  ],
  fish: [
    'function __hpcha_tui_words',
    '  set -l found (hpcha-tui __complete -- (commandline -opc)[2..] (commandline -ct) 2>/dev/null)',
    '  if test (count $found) -gt 0',
    '    printf "%s\\n" $found',
    '  else',
    '    __fish_complete_path (commandline -ct)',
    '  end',
    'end',
    "complete -c hpcha-tui -f -a '(__hpcha_tui_words)'",
  ],
} as const;

export function addCompletionCommand(program: Command, bind: Bind): void {
  const shells = Object.keys(scripts);
  const shell = new Argument('<shell>').choices(shells);
  bind(program.command('completion').addArgument(shell), async (io, _options, [name]) => {
    const script = Object.entries(scripts).find(([each]) => each === name)?.[1] ?? [];
    io.stdout(`${script.join('\n')}\n`);
    return 0;
  });
  // Not for people: what those scripts ask. The last word is the one that is being typed, and may be empty.
  bind(program.command('__complete [words...]', {hidden: true}), async (io, _options, args) => {
    const found = await candidates(program, args, io);
    io.stdout(found.map((word) => `${word}\n`).join(''));
    return 0;
  });
}

async function candidates(program: Command, given: readonly string[], io: CliIo): Promise<readonly string[]> {
  // Bash makes three words of `--service=web`.
  const args = [...given.filter((word) => word !== '=')];
  const last = given.at(-1) === '=' ? '' : (args.pop() ?? '');
  const found = args.at(-1) === 'lab' ? await labArgs() : nextWords(program, args, last, await namesFor(args, io));
  return found.filter((word) => word.startsWith(last));
}

/** The lab reads its words by itself: the program's table knows none of them. */
async function labArgs(): Promise<readonly string[]> {
  return (await import('../lab/arguments.ts')).COMMANDS;
}

/** A file that cannot be read has no names to offer, and a Tab is no place to say why. */
async function namesFor(args: readonly string[], io: CliIo): Promise<ClusterNames> {
  const {loadConfig} = await import('../config/load.ts');
  const flag = args.indexOf('--config');
  const path = findConfig(flag === -1 ? undefined : args[flag + 1], io.env, io.cwd);
  try {
    const {nodes} = (await loadConfig(path, io.env)).config;
    return {
      controllers: nodes.controllers.map(({hostname}) => hostname),
      nodes: nodes.compute_nodes.map(({hostname}) => hostname),
    };
  } catch (thrown) {
    if (isHpchaError(thrown)) return {controllers: [], nodes: []};
    throw thrown;
  }
}
