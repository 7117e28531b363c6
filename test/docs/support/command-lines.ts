// Extracts the hpcha-tui command lines from Markdown and checks them with the real parser, without running them.

import type {Command} from 'commander';
import type {ActionForm} from '../../../src/base/core/action-form.ts';
import {supervisorCommand} from '../../../src/base/core/slurm-lease.ts';
import {forms} from '../../../src/base/text/action-forms.ts';
import {parseLabArguments} from '../../../src/lab/arguments.ts';
import {inputOf} from '../../../src/terminal/cli/action-commands.ts';
import type {CliIo} from '../../../src/terminal/cli/io.ts';
import {readOptions} from '../../../src/terminal/cli/options.ts';
import {buildProgram} from '../../../src/terminal/cli/program.ts';
import {codeBlocks, codeSpans} from './pages.ts';

/** The program's name where a shell expects a command, followed by its arguments up to the next shell operator. */
const invocation =
  /(?:^|[|;(]|&&|\buntil)\s*(?:[\w./-]*\/)?hpcha-tui +((?:'[^']*'|"[^"]*"|(?<=\S)[#<>]|[^'"|;&()<>#])*)/g;
/** A synopsis such as `status [options]` or `node add <hosts>` describes a command and cannot be typed. */
const synopsis = /hpcha-tui.*(?: \[| <\w|…|\{)/;

/** Returns the arguments of every command line in a shell block or a code span. */
export function commandLines(markdown: string): readonly (readonly string[])[] {
  const shellLines = codeBlocks(markdown)
    .filter(({language}) => language === 'sh')
    .flatMap(({code}) => code.replaceAll('\\\n', ' ').split('\n'));
  return [...shellLines, ...codeSpans(markdown)]
    .filter((line) => !synopsis.test(line))
    .flatMap((line) => [...line.matchAll(invocation)])
    .map(([, text = '']) => shellWords(text))
    .filter((words) => words.length > 0);
}

function shellWords(text: string): readonly string[] {
  const words = text.match(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g) ?? [];
  return words.map((word) => word.replaceAll(/'([^']*)'|"([^"]*)"/g, '$1$2'));
}

/** Returns why the parser rejects the arguments, or undefined if it accepts them. */
export async function commandLineProblem(argv: readonly string[]): Promise<string | undefined> {
  // The supervisor's commands have no parser that is separate from their execution.
  if (argv[0] === supervisorCommand) return undefined;
  try {
    if (argv[0] === 'lab') parseLabArguments(argv.slice(1));
    else await inertProgram().parseAsync([...argv], {from: 'user'});
    return undefined;
  } catch (thrown) {
    const printedHelpOrVersion = thrown instanceof Error && 'exitCode' in thrown && thrown.exitCode === 0;
    return printedHelpOrVersion ? undefined : String(thrown);
  }
}

/** Builds the real command table and replaces the handler of every command, so that no command can run. */
function inertProgram(): Command {
  const ignore = (): void => undefined;
  const io: CliIo = {
    stdout: ignore,
    stderr: ignore,
    env: {},
    cwd: '/',
    stdoutIsTty: false,
    stdinIsTty: false,
    ask: () => Promise.reject(new Error('the parser must not prompt')),
    signal: new AbortController().signal,
  };
  const program = buildProgram(io, ignore);
  // This listener searches the user's directories for the named cluster.
  program.removeAllListeners('option:cluster');
  replaceHandlers(program);
  return program;
}

function replaceHandlers(command: Command): void {
  command.action(() => {
    const [word] = command.args;
    if (command.commands.length > 0 && word !== undefined) throw new Error(`unknown command ${word}`);
    const form: ActionForm | undefined = forms.find(({id}) => id === command.name());
    if (form !== undefined && form.command !== 'own') inputOf(form, readOptions(command));
  });
  for (const subcommand of command.commands) replaceHandlers(subcommand);
}
