// Defines the read commands of probes. Command names are stable, because sudoers files and evidence refer to them.

import type {Argv} from '../base/core/argv.ts';
import {HpchaError as Failure, type HpchaError} from '../base/core/error.ts';
import type {ReadCommand} from '../base/core/read-command.ts';
import {t} from '../base/text/phrases.ts';
import type {Output, ReadResult} from '../engine/transport/host.ts';

/** Long enough for a loaded controller, and short enough to notice a hung command within one refresh. */
export const defaultTimeoutMs = 5_000;

type ReadOptions = {
  readonly privileged?: boolean;
  readonly timeoutMs?: number;
  readonly acceptedExitCodes?: readonly number[];
};

export function defineCommand(name: string, argv: Argv, options: ReadOptions = {}): ReadCommand {
  return {
    name,
    argv,
    privileged: options.privileged ?? false,
    timeoutMs: options.timeoutMs ?? defaultTimeoutMs,
    ...(options.acceptedExitCodes === undefined ? {} : {acceptedExitCodes: options.acceptedExitCodes}),
  };
}

/** Queries systemd for the number of failed units and the environment that services inherit. */
export function systemdManagerCommand(): ReadCommand {
  return defineCommand('service-manager', ['systemctl', 'show', '--property=NFailedUnits,Environment']);
}

export type ResultsByName = ReadonlyMap<string, ReadResult>;

/** Indexes the results of `readAll` by command name. */
export function resultsByName(results: readonly ReadResult[]): ResultsByName {
  return new Map(results.map((result) => [result.command.name, result]));
}

/** Returns the output of a required command, or throws its error. A failure never turns into empty output. */
export function requiredOutput(results: ResultsByName, command: Pick<ReadCommand, 'name'>, where: string): Output {
  const result = results.get(command.name);
  if (result === undefined)
    throw new Failure({code: 'bug', where, what: t('{command} was not run', {command: command.name})});
  if (result.kind === 'error') throw result.error;
  if (result.output.truncated) {
    throw new Failure({
      code: 'parse',
      where,
      what: t('the output of {command} exceeds the size limit', {command: command.name}),
    });
  }
  return result.output;
}

/** Returns the output, or null if the program is not installed. Any other failure throws. */
export function outputIfInstalled(
  results: ResultsByName,
  command: Pick<ReadCommand, 'name'>,
  where: string,
): Output | null {
  const result = results.get(command.name);
  if (result?.kind === 'error' && isCommandNotFound(result.error)) return null;
  return requiredOutput(results, command, where);
}

/** A shell reports a missing program with exit code 127. Transports that detect it themselves use `missing`. */
function isCommandNotFound(error: HpchaError): boolean {
  return error.code === 'missing' || (error.code === 'command' && /\b127\b|not found/i.test(String(error.what)));
}

/** Groups the output of `grep -H ''` by file. Empty and missing files do not appear. */
export function linesByFile(text: string): ReadonlyMap<string, readonly string[]> {
  const files = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const cut = line.indexOf(':');
    if (cut <= 0) continue;
    const file = line.slice(0, cut);
    const lines = files.get(file) ?? [];
    lines.push(line.slice(cut + 1).replace(/\r$/, ''));
    files.set(file, lines);
  }
  return files;
}
