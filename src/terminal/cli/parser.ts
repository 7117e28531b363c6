// The command-line parser. Commander normally prints help and usage errors itself. This subclass throws instead, so
// that the help texts are loaded only when they are needed, and every error is printed in one format and language.

import {Command, CommanderError, type ErrorOptions, type HelpContext} from 'commander';

/** Thrown when the help of `command` should be printed. `exitCode` is not 0 if a subcommand was missing. */
export class HelpRequest extends CommanderError {
  readonly command: Command;

  constructor(command: Command, isError: boolean) {
    super(isError ? 1 : 0, 'commander.help', 'help was requested');
    this.command = command;
  }
}

/** Thrown when the arguments of `command` cannot be parsed. `code` and `message` are Commander's. */
export class ParseFailure extends CommanderError {
  readonly command: Command;

  constructor(command: Command, code: string, message: string) {
    super(1, code, message);
    this.command = command;
  }
}

export class Parser extends Command {
  override createCommand(name?: string): Command {
    return new Parser(name);
  }

  override outputHelp(context?: HelpContext | ((text: string) => string)): never {
    throw new HelpRequest(this, typeof context === 'object' && context.error);
  }

  override error(message: string, options?: ErrorOptions): never {
    throw new ParseFailure(this, options?.code ?? 'commander.error', message);
  }
}

/** The names that lead from the program to a command, such as `node add`. Empty for the program itself. */
export function commandPath(command: Command): string {
  return command.parent === null ? '' : `${commandPath(command.parent)} ${command.name()}`.trim();
}

/** The subcommands that are meant for operators, without internal ones and Commander's implicit `help`. */
export function publicSubcommands(command: Command): readonly Command[] {
  const visible = command.createHelp().visibleCommands(command);
  return command.commands.filter((each) => visible.includes(each));
}
