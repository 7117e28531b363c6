// Runs several read commands whose results fail independently of each other.

import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {concat} from '../../base/core/message.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {t} from '../../base/text/phrases.ts';
import type {HostReader, ReadResult} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';

export type Output = Extract<ReadResult, {kind: 'output'}>['output'];

export type CommandResults = {
  /** Returns the parsed output, or null after adding the reason to `problems`. Each part fails independently. */
  optional<T>(command: ReadCommand, parse: (output: Output) => T): T | null;
  /** Returns the output, or throws the command's error. */
  required(command: ReadCommand): Output;
  readonly problems: readonly Text[];
};

export async function runCommands(
  reader: HostReader,
  commands: readonly ReadCommand[],
  signal: AbortSignal,
): Promise<CommandResults> {
  const readResults = await reader.readAll(commands, signal);
  const problems: Text[] = [];
  const resultOf = (command: ReadCommand): ReadResult => {
    const result = readResults[commands.findIndex((each) => each.name === command.name)];
    if (result === undefined)
      throw new HpchaError({
        code: 'bug',
        where: reader.host,
        what: t('{command} was not run', {command: command.name}),
      });
    return result;
  };
  return {
    problems,
    required(command) {
      const result = resultOf(command);
      if (result.kind === 'error') throw result.error;
      return result.output;
    },
    optional(command, parse) {
      const result = resultOf(command);
      if (result.kind === 'error') {
        problems.push(concat`${command.name}: ${result.error.what}`);
        return null;
      }
      try {
        return parse(result.output);
      } catch (thrown) {
        if (!(thrown instanceof HpchaError)) throw thrown;
        problems.push(concat`${command.name}: ${thrown.what}`);
        return null;
      }
    },
  };
}

/** Runs an optional command. Returns an empty string if it fails. */
export async function optionalOutput(reader: HostReader, command: ReadCommand, signal: AbortSignal): Promise<string> {
  return completeStdout((await reader.readAll([command], signal))[0]) ?? '';
}
