// `completion`: prints the completion script for a shell. The script calls this program, which knows the commands and
// the cluster's hosts.

import type {Command} from 'commander';
import {Argument} from 'commander';
import {isHpchaError} from '../../base/core/error.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import type {CliIo} from './io.ts';
import type {ClusterNames} from './next-words.ts';
import {nextWords} from './next-words.ts';
import type {Bind} from './options.ts';

/** The scripts pass the line as arguments and never use `eval`, so pressing Tab cannot execute any part of it. */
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
  // Internal command for the completion scripts. The last argument is the word being typed, and may be empty.
  bind(program.command('__complete [words...]', {hidden: true}), async (io, _options, args) => {
    const found = await candidates(program, args, io);
    io.stdout(found.map((word) => `${word}\n`).join(''));
    return 0;
  });
}

async function candidates(program: Command, given: readonly string[], io: CliIo): Promise<readonly string[]> {
  // Bash splits `--service=web` into three words.
  const args = [...given.filter((word) => word !== '=')];
  const last = given.at(-1) === '=' ? '' : (args.pop() ?? '');
  const found =
    args.at(-1) === 'lab' ? await labCommands() : nextWords(program, args, last, await clusterNames(args, io));
  return found.filter((word) => word.startsWith(last));
}

/** The lab parses its own arguments, so its commands are not among the program's definitions. */
async function labCommands(): Promise<readonly string[]> {
  return (await import('../../lab/arguments.ts')).COMMANDS;
}

/** An unusable configuration yields no names. Tab completion must not print an error. */
async function clusterNames(args: readonly string[], io: CliIo): Promise<ClusterNames> {
  const {loadConfig} = await import('../../engine/config/load.ts');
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
