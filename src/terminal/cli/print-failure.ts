// Error handling for the programs that systemd starts without the command-line parser.

import type {CliIo} from './io.ts';

/** Resolves to the program's exit code, or prints its error and resolves to the code for that error. */
export async function printFailure(program: Promise<number>, io: CliIo): Promise<number> {
  try {
    return await program;
  } catch (thrown) {
    const {describeError} = await import('./print-error.ts');
    const {text, exitCode} = describeError(thrown, {json: false, verbose: false, language: 'en'});
    io.stderr(text);
    return exitCode;
  }
}
