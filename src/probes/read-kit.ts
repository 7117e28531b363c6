// How the commands of probes are defined and their answers taken apart. Names are stable: sudoers files and evidence refer to them.

import type {Argv, ReadCommand} from '../core/argv.ts';
import {HpchaError as Failure, type HpchaError} from '../core/error.ts';
import {t} from '../text/phrases.ts';
import type {Output, ReadResult} from '../transport/host.ts';

/** Long enough for a loaded controller, short enough that one hung command is noticed within a refresh. */
export const usualTimeoutMs = 5_000;

type ReadOptions = {
  readonly privileged?: boolean;
  readonly timeoutMs?: number;
  readonly answers?: readonly number[];
};

export function defineCommand(name: string, argv: Argv, options: ReadOptions = {}): ReadCommand {
  return {
    name,
    argv,
    privileged: options.privileged ?? false,
    timeoutMs: options.timeoutMs ?? usualTimeoutMs,
    ...(options.answers === undefined ? {} : {answers: options.answers}),
  };
}

/** What the service manager says of itself: how many units have failed, and the environment that its services inherit. */
export function managerCommand(): ReadCommand {
  return defineCommand('service-manager', ['systemctl', 'show', '--property=NFailedUnits,Environment']);
}

// Takes the answers of several looks apart by name: what must be there, and what may be missing.

export type Answers = ReadonlyMap<string, ReadResult>;

/** Answers of `readAll` by the looks' names. */
export function answersOf(results: readonly ReadResult[]): Answers {
  return new Map(results.map((result) => [result.command.name, result]));
}

/** The output of a look without which there are no facts. Throws its own error: silence is never an empty list. */
export function mustHave(answers: Answers, command: Pick<ReadCommand, 'name'>, where: string): Output {
  const result = answers.get(command.name);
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

/** The output, or null where the program is not installed there. Every other failure is thrown. */
export function mayLack(answers: Answers, command: Pick<ReadCommand, 'name'>, where: string): Output | null {
  const result = answers.get(command.name);
  if (result?.kind === 'error' && isAbsence(result.error)) return null;
  return mustHave(answers, command, where);
}

/** Exit 127 is a shell's word for "no such program"; transports that notice it themselves say `missing`. */
function isAbsence(error: HpchaError): boolean {
  return error.code === 'missing' || (error.code === 'command' && /\b127\b|not found/i.test(String(error.what)));
}

/** Lines of `grep -H ''`: file → its lines. Files without lines are absent: they are empty or not there. */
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
