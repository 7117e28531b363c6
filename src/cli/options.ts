// The flags of a command line: tied to our functions in one typed shape, and refused where they could be misread.

import {type Command, Option} from 'commander';
import type {ThemeName} from '../core/command.ts';
import {HpchaError} from '../core/error.ts';
import type {Language} from '../core/message.ts';
import {t} from '../text/phrases/command-line.ts';
import type {CliIo} from './io.ts';
import {commandPath} from './parser.ts';

/** The flags that every command knows, wherever they stand, and the command's own beside them. commander has checked their values. */
export type CommandOptions = {
  readonly [own: string]: unknown;
  readonly config: string[];
  readonly json: boolean;
  readonly color: boolean;
  readonly timeout?: number | undefined;
  readonly verbose: boolean;
  readonly lang?: Language | undefined;
  readonly theme?: ThemeName | undefined;
  readonly watch: boolean;
  readonly operate: boolean;
};
export type RunCommand = (io: CliIo, options: CommandOptions, args: readonly string[]) => Promise<number>;
export type Bind = (command: Command, run: RunCommand) => Command;

/** The flags of a command that was parsed, with the common ones. */
export function readOptions(command: Command): CommandOptions {
  return {
    config: [],
    json: false,
    color: true,
    verbose: false,
    watch: false,
    operate: false,
    ...command.optsWithGlobals<Record<string, unknown>>(),
  };
}

/** `done` receives the exit code. Words are the command's positional arguments; missing optional ones are left out. */
export function makeBind(io: CliIo, done: (exitCode: number) => void): Bind {
  return (command, run) =>
    command
      .exitOverride()
      .configureOutput({writeOut: io.stdout, writeErr: io.stderr})
      .action(async (...given: unknown[]) => {
        const args = given
          .slice(0, -2)
          .flatMap((word) => (typeof word === 'string' ? [word] : Array.isArray(word) ? word.map(String) : []));
        done(await run(io, readOptions(command), args));
      });
}

/** An option that may be given several times. Its value is the list of everything given. */
export function repeatableOption(flags: string): Option {
  return new Option(flags).argParser((value: string, before: readonly string[]) => [...before, value]).default([]);
}

/** `--lang`, then `LC_ALL`, `LC_MESSAGES`, `LANG` in that order, as programs do. */
export function languageOf(options: {readonly lang?: Language | undefined}, env: CliIo['env']): Language {
  if (options.lang !== undefined) return options.lang;
  const locale = env['LC_ALL'] || env['LC_MESSAGES'] || env['LANG'] || '';
  return locale.startsWith('ko') ? 'ko' : 'en';
}

/** The same from arguments that nothing has parsed: of a command that failed before or while it was carried out. */
export function languageOfArguments(argv: readonly string[], env: CliIo['env']): Language {
  const at = argv.indexOf('--lang');
  const given = at < 0 ? argv.find((word) => word.startsWith('--lang='))?.slice('--lang='.length) : argv[at + 1];
  return languageOf(given === 'ko' || given === 'en' ? {lang: given} : {}, env);
}

// The one configuration that a command is about: a second --config is an error, for the first would win in silence.

/**
 * Undefined where none was given: then findConfig looks for it. HpchaError `usage` for several, which only the console takes:
 * with `--config prod.yaml` in an alias, `setup --config test.yaml` would deploy on prod.
 */
export function oneConfig({config}: Pick<CommandOptions, 'config'>): string | undefined {
  const [only, ...more] = config;
  if (more.length === 0) return only;
  throw new HpchaError({
    code: 'usage',
    where: '--config',
    what: t('several configuration files were given ({files}), but only the console accepts more than one', {
      files: config.join(', '),
    }),
    hint: t('specify only one; a shell alias or a script may have added the other'),
  });
}

// A flag that takes one value, given twice, is an error: commander by itself takes the last one and says nothing.

/**
 * Of a whole table of commands, when it is complete. HpchaError `usage` while parsing: whoever types `--phase 3 --phase 6` means
 * both, and would be told of one. Flags that gather their values (`--override`, `--config`) and flags without a value may repeat.
 */
export function refuseRepeatedValues(command: Command): Command {
  for (const option of command.options) if (takesOneValue(option)) refuseSecond(command, option);
  for (const each of command.commands) refuseRepeatedValues(each);
  return command;
}

function takesOneValue(option: Option): boolean {
  const gathers = option.variadic || Array.isArray(option.defaultValue);
  return (option.required || option.optional) && !gathers;
}

function refuseSecond(command: Command, option: Option): void {
  const read = option.parseArg;
  option.argParser((value: string, before: unknown): unknown => {
    // Commander writes down where a value came from once it has it: a default is not the command line.
    if (command.getOptionValueSource(option.attributeName()) === 'cli') throw givenTwice(command, option);
    return read === undefined ? value : read.call(option, value, before);
  });
}

function givenTwice(command: Command, option: Option): HpchaError {
  return new HpchaError({
    code: 'usage',
    where: command.name(),
    what: t('{flag} was given twice, but it takes only one value', {flag: option.long ?? option.flags}),
    hint: t('for several values, run the command once for each'),
  });
}

// A word that a command does not take is an error: `stop redis` would stop everything, for what was meant is `--service redis`.

/**
 * Of a whole table of commands: HpchaError `usage` before any of them runs. Commander's own check is off, because the program itself
 * takes any word to say which command was meant.
 */
export function refuseSpareArgs(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const taken = command.registeredArguments;
    const spare = command.args[taken.length];
    if (command === program || spare === undefined || taken.at(-1)?.variadic === true) return;
    const path = commandPath(command);
    throw new HpchaError({
      code: 'usage',
      where: path,
      what: t('unexpected argument {word}', {word: spare}),
      hint: t('see hpcha-tui {command} --help', {command: path}),
    });
  });
}

// `--watch` means that nothing can be changed: a command that would change something is refused beside it.

/** Of a whole table of commands: HpchaError `usage` before any of them runs. A dry run only looks. */
export function refuseChangesInWatch(program: Command): Command {
  return program.hook('preAction', (_program, command) => {
    const options = readOptions(command);
    if (!options.watch || options['dryRun'] === true || !changes(command)) return;
    throw new HpchaError({
      code: 'usage',
      where: command.name(),
      what: t('--watch is read-only, but this command makes changes'),
      hint: t('remove --watch; a shell alias or a script may have added it'),
    });
  });
}

/** Whatever asks before it does something can be told not to ask; `runs cancel` asks nobody. */
function changes(command: Command): boolean {
  return command.options.some(({long}) => long === '--yes') || command.name() === 'cancel';
}
