// The `CliIo` of the real process: its streams, terminal and signals.

import {Writable} from 'node:stream';
import {HpchaError} from '../core/error.ts';
import {t} from '../text/phrases/command-line.ts';
import type {CliIo} from './io.ts';

/** The io of this process. `signal` aborts on the first SIGINT, SIGTERM or SIGHUP; the second SIGINT ends at once. */
export function processIo(): CliIo {
  const controller = new AbortController();
  const abort = (): void => {
    if (controller.signal.aborted) process.exit(130);
    controller.abort(new HpchaError({code: 'cancelled', where: 'hpcha-tui', what: 'cancelled'}));
  };
  process.on('SIGINT', abort);
  process.on('SIGTERM', abort);
  // `hpcha-tui status | head`: the reader has gone, which is no fault of ours.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    // A terminal that has hung up (tty_ioctl(4)) says so by SIGHUP; what could not be written to it is no second fault.
    if (error.code === 'EIO') return;
    throw error;
  });
  return {
    stdout: (text) => process.stdout.write(text),
    stderr: (text) => process.stderr.write(text),
    env: process.env,
    cwd: process.cwd(),
    stdoutIsTty: process.stdout.isTTY === true,
    // Opens stdin now: after a helper has taken its descriptor, execa's look at it would throw EEXIST.
    stdinIsTty: process.stdin.isTTY === true,
    ask: (question, options) => ask(question, {...options, signal: controller.signal}),
    signal: controller.signal,
  };
}

type AskOptions = {readonly hidden?: boolean; readonly signal: AbortSignal};

async function ask(question: string, options: AskOptions): Promise<string> {
  if (process.stdin.isTTY !== true) {
    throw new HpchaError({
      code: 'usage',
      where: 'hpcha-tui',
      what: t('input is required, but no terminal is attached: {question}', {question: question.trim()}),
      hint: t('add --yes, and --confirm NAME --reason TEXT if the plan requires them'),
    });
  }
  const {createInterface} = await import('node:readline/promises');
  const hidden = options.hidden === true;
  const output = new Writable({
    write(chunk, _encoding, done) {
      if (!hidden) process.stderr.write(chunk);
      done();
    },
  });
  if (hidden) process.stderr.write(question);
  const lines = createInterface({input: process.stdin, output, terminal: true});
  try {
    return await lines.question(hidden ? '' : question, {signal: options.signal});
  } catch (thrown) {
    // Ctrl-C reaches the question as a key, and another signal by way of ours.
    if (!(thrown instanceof Error) || thrown.name !== 'AbortError') throw thrown;
    throw new HpchaError({
      code: 'cancelled',
      where: 'hpcha-tui',
      what: t('cancelled; nothing was changed'),
      cause: thrown,
    });
  } finally {
    lines.close();
    if (hidden) process.stderr.write('\n');
  }
}
