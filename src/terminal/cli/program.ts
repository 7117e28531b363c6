// Defines and runs the command line. Heavy modules are imported only by the commands that need them. The help texts are
// in src/base/text/help.

import {type Command, CommanderError, InvalidArgumentError, Option} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import {themeNames} from '../../base/core/theme-name.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import {clusterFiles} from '../../engine/config/find-config.ts';
import {version} from '../../version.ts';
import {addActionCommands} from './action-commands.ts';
import {addCompletionCommand} from './completion.ts';
import {addConfigCommands} from './config-commands.ts';
import {addReplayCommands} from './history-commands.ts';
import type {CliIo} from './io.ts';
import {languageOfArguments} from './language.ts';
import {exitCodeFor, translateLine} from './old-lines/translate.ts';
import {type Bind, makeBind, repeatableOption} from './options.ts';
import {HelpRequest, ParseFailure, Parser} from './parser.ts';
import {addReadCommands} from './read-commands.ts';
import {addRunCommands} from './run-commands.ts';
import {addHelperCommand} from './serve-helper.ts';
import {refuseChangesInWatch, refuseRepeatedValues, refuseUnexpectedArguments} from './usage-guards.ts';
import {addAdministratorCommand, addServeCommand, addWebRoundTripCommand} from './web-commands.ts';
import {addWorkloadCommands} from './workload-commands.ts';

/** Runs one command line and returns its exit code. Never throws. */
export async function runProgram(argv: readonly string[], io: CliIo): Promise<number> {
  // The lab parses its own arguments, because in `lab ssh HOST COMMAND --flag` they belong to the remote command.
  if (argv[0] === 'lab') {
    const {runLab} = await import('../../lab/command.ts');
    return runLab(argv.slice(1), io, languageOfArguments(argv, io.env));
  }
  let exitCode = 0;
  const program = buildProgram(io, (code) => {
    exitCode = code;
  });
  try {
    const translated = translateLine(program, argv);
    const language = languageOfArguments(argv, io.env);

    for (const note of translated.notes) io.stderr((await import('./print-error.ts')).describeNote(note, language));
    await program.parseAsync([...translated.argv], {from: 'user'});
  } catch (thrown) {
    exitCode = await reportFailure(thrown, argv, io);
  }
  return exitCodeFor(program, argv, exitCode);
}

/** Prints the help or the error that ended a command line, and returns its exit code. */
async function reportFailure(thrown: unknown, argv: readonly string[], io: CliIo): Promise<number> {
  if (thrown instanceof HelpRequest) return printHelp(thrown, io, languageOfArguments(argv, io.env));
  if (thrown instanceof ParseFailure)
    return reportFailure((await import('./help/parse-failure.ts')).usageError(thrown), argv, io);
  // Commander has already printed the version.
  if (thrown instanceof CommanderError && thrown.exitCode === 0) return 0;
  if (isNagiosCheck(argv)) {
    io.stdout((await import('./nagios-line.ts')).nagiosErrorLine(thrown, languageOfArguments(argv, io.env)));
    return 3;
  }
  const json = argv.includes('--json');
  const verbose = argv.includes('-v') || argv.includes('--verbose');
  const {describeError} = await import('./print-error.ts');
  const described = describeError(thrown, {json, verbose, language: languageOfArguments(argv, io.env)});
  (json ? io.stdout : io.stderr)(described.text);
  return described.exitCode;
}

/** Decided from the words, because the error may be that they cannot be parsed. */
function isNagiosCheck(argv: readonly string[]): boolean {
  return argv.includes('status') && /(^| )--format[ =]nagios( |$)/.test(argv.join(' '));
}

async function printHelp({command, exitCode}: HelpRequest, io: CliIo, language: Language): Promise<number> {
  if (command.name() === 'lab') return (await import('../../lab/command.ts')).runLab(['--help'], io, language);
  const text = (await import('./help/terminal-help.ts')).terminalHelp(command, language);
  (exitCode === 0 ? io.stdout : io.stderr)(text);
  return exitCode === 0 ? 0 : 64;
}

/** Defines all commands. `done` receives the exit code of the command that ran. */
export function buildProgram(io: CliIo, done: (exitCode: number) => void): Command {
  const program = new Parser('hpcha-tui')
    .version(version, '-V, --version')
    .addOption(repeatableOption('--config <file>'))
    .addOption(repeatableOption('--cluster <name>'))
    .option('--json')
    .option('--no-color')
    .addOption(new Option('--timeout <seconds>').argParser(parseSeconds))
    .option('-v, --verbose')
    .addOption(new Option('--lang <language>').choices(['en', 'ko']))
    .addOption(new Option('--theme <name>').choices(themeNames))
    .option('--watch')
    .option('--operate')
    .option('--plain')
    .option('--no-bell')
    .showSuggestionAfterError(false)
    .configureOutput({writeOut: io.stdout, writeErr: io.stderr})
    .exitOverride();
  program.on('option:cluster', (name: string) =>
    program.setOptionValue('config', [...program.getOptionValue('config'), ...clusterFiles(name, io.env)]),
  );
  const bind = makeBind(io, done);
  addReadCommands(program, bind);
  addRunCommands(program, bind);
  addActionCommands(program, bind);
  addWorkloadCommands(program, bind);
  addConfigCommands(program, bind);
  addCompletionCommand(program, bind);
  addReplayCommands(program, bind);
  addServeCommand(program, bind);
  addAdministratorCommand(program, bind);
  addWebRoundTripCommand(program, bind);
  addHelperCommand(program, bind);
  addLab(program);
  addHelpCommand(program, bind);
  bind(program.command('version'), async () => {
    io.stdout(`${version}\n`);
    return 0;
  });
  return refuseChangesInWatch(refuseUnexpectedArguments(refuseRepeatedValues(program)));
}

/** `runProgram` normally dispatches `lab` itself. This handler is reached only if global options precede it. */
function addLab(program: Command): void {
  program
    .command('lab [words...]')
    .helpOption(false)
    .allowUnknownOption()
    .action((_words, _options, {args}: Command) => {
      const hint = `hpcha-tui ${['lab', ...args].join(' ')}`;
      throw new HpchaError({
        code: 'usage',
        where: 'lab',
        what: t('options must follow the word lab; nothing was done'),
        hint,
      });
    });
}

/** `help COMMAND...` prints the same as `COMMAND... --help`. */
function addHelpCommand(program: Command, bind: Bind): void {
  bind(program.command('help [command...]'), async (_io, _options, names) => {
    let command = program;
    for (const name of names) {
      const subcommand = command.commands.find((each) => each.name() === name);
      if (subcommand === undefined) throw (await import('./help/parse-failure.ts')).unknownCommand(command, name);
      command = subcommand;
    }
    throw new HelpRequest(command, false);
  });
}

function parseSeconds(text: string): number {
  const value = Number(text);
  if (!Number.isFinite(value) || value <= 0 || value > 3600) {
    throw new InvalidArgumentError('expected seconds, more than 0 and at most 3600');
  }
  return value;
}
