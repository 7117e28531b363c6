// The entry point of `hpcha-tui lab`: runs a subcommand and maps errors to exit codes.

import {type HpchaError, toHpchaError} from '../base/core/error.ts';
import type {Language} from '../base/core/message.ts';
import {labHelp, parseLabArguments} from './arguments.ts';
import type {CommandIo, LabCall} from './lab-call.ts';
import {SUBCOMMANDS} from './subcommands.ts';

/** Exit codes for the errors that the lab throws. */
const EXIT_CODES: Readonly<Partial<Record<HpchaError['code'], number>>> = {
  usage: 64,
  'bad-data': 65,
  unreachable: 69,
  bug: 70,
  locked: 75,
  refused: 77,
  missing: 69,
  cancelled: 130,
};

/**
 * `argv` holds the arguments after `lab`. Results go to `io.stdout`, and progress and errors to `io.stderr`. Without
 * `io.signal` this handles SIGINT and SIGTERM itself, and leaves a state that `lab down` can clean up.
 */
export async function runLab(argv: readonly string[], io: CommandIo, language: Language = 'en'): Promise<number> {
  const own = io.signal === undefined ? listen() : undefined;
  try {
    const call = parseLabArguments(argv);
    if (call.kind === 'help') {
      io.stdout(`${labHelp(language)}\n`);
      return 0;
    }
    const full: LabCall = {...call, io, signal: io.signal ?? own?.signal};
    return await SUBCOMMANDS[call.command](full);
  } catch (thrown) {
    const error = toHpchaError(thrown, 'lab');
    io.stderr(`${error.message}\n${error.hint === undefined ? '' : `  → ${error.hint}\n`}`);
    return EXIT_CODES[error.code] ?? 1;
  } finally {
    own?.stop();
  }
}

function listen(): {readonly signal: AbortSignal; readonly stop: () => void} {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  process.on('SIGINT', abort);
  process.on('SIGTERM', abort);
  const stop = (): void => {
    process.off('SIGINT', abort);
    process.off('SIGTERM', abort);
  };
  return {signal: controller.signal, stop};
}
