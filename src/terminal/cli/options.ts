// The parsed options of a command, and the binding of commands to their handlers.

import type {Command} from 'commander';
import {Option} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import type {ThemeName} from '../../base/core/theme-name.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import type {CliIo} from './io.ts';

/** The global options together with the command's own. Commander has already validated their values. */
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

/** The options of a parsed command, including the global ones. */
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

/** `done` receives the exit code. A handler gets the positional arguments, without optional ones that were omitted. */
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

/**
 * The file given with --config, or undefined if `findConfig` should search for it. Several files are a usage error,
 * because only the console accepts them: with `--config prod.yaml` in an alias, `setup --config test.yaml` would
 * otherwise deploy to production.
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
