// Formats every error in the same way: where, what happened and what to do, as text or as JSON.

import {type ErrorCode, isHpchaError, toHpchaError} from '../../base/core/error.ts';
import {type Language, type Text, translate} from '../../base/core/message.ts';
import {runText} from '../../base/text/commands.ts';

// The exit codes never collide: 0 to 3 are statuses and run results, errors use sysexits, and signals 128+n.

const codes: Readonly<Record<ErrorCode, number>> = {
  usage: 64,
  'bad-data': 65,
  parse: 65,
  unreachable: 69,
  auth: 69,
  'host-key': 69,
  timeout: 69,
  command: 1,
  missing: 69,
  bug: 70,
  locked: 75,
  refused: 77,
  config: 78,
  cancelled: 130,
};

export function exitCodeOfError(code: ErrorCode): number {
  return codes[code];
}

/** The text or JSON of a failure and the exit code that goes with it. */
export function describeError(
  thrown: unknown,
  options: {readonly json: boolean; readonly verbose: boolean; readonly language: Language},
): {
  readonly text: string;
  readonly exitCode: number;
} {
  const error = toHpchaError(thrown, 'hpcha-tui');
  const exitCode = exitCodeOfError(error.code);
  if (options.json) return {text: `${JSON.stringify({schema: 1, error: error.toJSON(), exitCode})}\n`, exitCode};
  const {language} = options;
  const lines = [`${runText(language, 'error')}: ${error.where}: ${translate(error.what, language)}`];
  if (error.hint !== undefined) lines.push(`  ${runText(language, 'remedy')}: ${translate(error.hint, language)}`);
  if (error.code === 'bug') lines.push(`  ${runText(language, 'bug')}`);
  if (options.verbose) {
    const cause = isHpchaError(thrown) ? thrown.cause : thrown;
    if (cause instanceof Error && cause.stack !== undefined) lines.push(cause.stack);
  }
  return {text: `${lines.join('\n')}\n`, exitCode};
}

export function describeNote(note: Text, language: Language): string {
  return `${runText(language, 'level.info')}: ${translate(note, language)}\n`;
}
