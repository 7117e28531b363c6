// Ties a commander command to a function of ours, with the common flags in one typed shape.

import type {Command} from 'commander';
import type {ThemeName} from '../core/command.ts';
import {HpchaError} from '../core/error.ts';
import type {Language} from '../core/message.ts';
import type {CliIo} from './io.ts';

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
export type RunCommand = (io: CliIo, options: CommandOptions, words: readonly string[]) => Promise<number>;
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
        const words = given
          .slice(0, -2)
          .flatMap((word) => (typeof word === 'string' ? [word] : Array.isArray(word) ? word.map(String) : []));
        done(await run(io, readOptions(command), words));
      });
}

// The language of a command's text: what --lang says, else the locale.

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
    what: `several files were given (${config.join(', ')}), and only the console takes more than one`,
    hint: 'name one; an alias or a script may have added the other',
  });
}
