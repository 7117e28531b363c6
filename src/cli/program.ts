// The command line: words and flags to functions. Everything heavy is imported only by the command that needs it.

import {Command, CommanderError, InvalidArgumentError, Option} from 'commander';
import {clusterFiles} from '../config/find-config.ts';
import {themeNames} from '../core/command.ts';
import {HpchaError} from '../core/error.ts';
import {t} from '../text/phrases/command-line.ts';
import {version} from '../version.ts';
import {addActionCommands} from './action-commands.ts';
import {addCompletionCommand} from './completion.ts';
import {addConfigCommands} from './config-commands.ts';
import type {CliIo} from './io.ts';
import {exitCodeFor, translateLine} from './old-lines/translate.ts';
import {languageOfArguments, makeBind, refuseChangesInWatch, refuseRepeatedValues, refuseSpareArgs} from './options.ts';
import {addReadCommands, addReplayCommands} from './read-commands.ts';
import {addRunCommands} from './run-commands.ts';
import {addHelperCommand} from './serve-helper.ts';
import {addAdministratorCommand, addServeCommand, addWebRoundTripCommand} from './web-commands.ts';

/** Runs one command line and returns its exit code. Never throws. */
export async function runProgram(argv: readonly string[], io: CliIo): Promise<number> {
  // `lab ssh HOST CMD --flag` belongs to the lab and the remote command: it is not parsed here.
  if (argv[0] === 'lab') {
    const {runLab} = await import('../lab/command.ts');
    return runLab(argv.slice(1), io, languageOfArguments(argv, io.env));
  }
  let exitCode = 0;
  const program = buildProgram(io, (code) => {
    exitCode = code;
  });
  try {
    const today = translateLine(program, argv);
    const language = languageOfArguments(argv, io.env);
    if (language === 'ko') (await import('./korean-help.ts')).inKorean(program);
    for (const note of today.notes) io.stderr((await import('./print-error.ts')).describeNote(note, language));
    await program.parseAsync([...today.argv], {from: 'user'});
  } catch (thrown) {
    exitCode = await failed(thrown, argv, io);
  }
  return exitCodeFor(program, argv, exitCode);
}

/** Says why a command line came to nothing; returns its exit code. */
async function failed(thrown: unknown, argv: readonly string[], io: CliIo): Promise<number> {
  if (thrown instanceof CommanderError) return thrown.exitCode === 0 ? 0 : 64;
  const json = argv.includes('--json');
  const verbose = argv.includes('-v') || argv.includes('--verbose');
  const {describeError} = await import('./print-error.ts');
  const described = describeError(thrown, {json, verbose, language: languageOfArguments(argv, io.env)});
  (json ? io.stdout : io.stderr)(described.text);
  return described.exitCode;
}

/** The whole table of commands; `done` receives the exit code of the one that ran. */
export function buildProgram(io: CliIo, done: (exitCode: number) => void): Command {
  const program = new Command('hpcha-tui')
    .description(
      'Operations console of an N-way highly available HPC head-node cluster.\nWithout a command it opens the console; without a terminal it behaves as status.',
    )
    .version(version, '-V, --version')
    .option(
      '--config <file>',
      'the cluster (default ./my_multihead_cluster.yaml, then XDG, then /etc/hpcha/)',
      collect,
      [],
    )
    .option('--cluster <name>', 'the file ~/.config/hpcha/clusters/NAME.yaml; console: also all', collect, [])
    .option('--json', 'machine-readable answer on stdout')
    .option('--no-color', 'no colours (NO_COLOR works too)')
    .option('--timeout <seconds>', 'give up a look after this long', seconds)
    .option('-v, --verbose', 'say more on stderr')
    .addOption(new Option('--lang <language>', 'language of the screen').choices(['en', 'ko']))
    .addOption(new Option('--theme <name>', "colours of the console; 'mono' has none").choices(themeNames))
    .option('--watch', 'console: can only look, ever; status: look again every 2 s')
    .option('--operate', 'console: start in operate mode')
    .option('--plain', 'console: lines instead of a screen, for screen readers')
    .option('--no-bell', 'console: do not ring when a verdict gets worse (HPCHA_BELL=off works too)')
    .showHelpAfterError('(hpcha-tui --help lists the commands)')
    .showSuggestionAfterError(true)
    .configureHelp({minWidthToWrap: 30})
    .addHelpText('after', `\n${exitCodeHelp}`)
    .configureOutput({writeOut: io.stdout, writeErr: io.stderr})
    .exitOverride();
  program.on('option:cluster', (name: string) =>
    program.setOptionValue('config', [...program.getOptionValue('config'), ...clusterFiles(name, io.env)]),
  );
  const bind = makeBind(io, done);
  addReadCommands(program, bind);
  addRunCommands(program, bind);
  addActionCommands(program, bind);
  addConfigCommands(program, bind);
  addCompletionCommand(program, bind);
  addReplayCommands(program, bind);
  addServeCommand(program, bind);
  addAdministratorCommand(program, bind);
  addWebRoundTripCommand(program, bind);
  addHelperCommand(program, bind);
  addLab(program);
  bind(program.command('version').description('print the version'), async () => {
    io.stdout(`${version}\n`);
    return 0;
  });
  return refuseChangesInWatch(refuseSpareArgs(refuseRepeatedValues(program)));
}

/** Comes here only with flags before it, which are none of its own. */
function addLab(program: Command): void {
  program
    .command('lab [words...]')
    .description('real controllers on this machine: up, down, status, config, ssh, poweroff … (lab --help)')
    .helpOption(false)
    .allowUnknownOption()
    .action((_words, _options, {args}: Command) => {
      const hint = `hpcha-tui ${['lab', ...args].join(' ')}`;
      throw new HpchaError({
        code: 'usage',
        where: 'lab',
        what: t('no flag may stand before it; nothing was done'),
        hint,
      });
    });
}

function collect(value: string, before: readonly string[]): readonly string[] {
  return [...before, value];
}

function seconds(text: string): number {
  const value = Number(text);
  if (!Number.isFinite(value) || value <= 0 || value > 3600) {
    throw new InvalidArgumentError('expected seconds, more than 0 and at most 3600');
  }
  return value;
}

/** For `--help`. */
export const exitCodeHelp = `Exit codes
  of a look:  0 ok, 1 warning, 2 critical, 3 unknown
  of a run:   0 done, 1 failed, 3 unknown how it ended, 130 cancelled
  of errors: 64 usage, 65 bad data, 69 unreachable, 70 bug, 75 lock held, 77 refused, 78 configuration`;
