// The `CliIo` of the real process: its streams, terminal and signals.

import {Writable} from 'node:stream';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import type {CliIo} from './io.ts';

/** `signal` aborts on the first SIGINT or SIGTERM. The second one exits immediately. */
export function processIo(): CliIo {
  const controller = new AbortController();
  const abort = (): void => {
    if (controller.signal.aborted) process.exit(130);
    controller.abort(new HpchaError({code: 'cancelled', where: 'hpcha-tui', what: 'cancelled'}));
  };
  process.on('SIGINT', abort);
  process.on('SIGTERM', abort);
  // In `hpcha-tui status | head`, the reader closes the pipe early. That is not an error.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    // A terminal that has hung up (tty_ioctl(4)) also sends SIGHUP, so the failed write needs no handling of its own.
    if (error.code === 'EIO') return;
    throw error;
  });
  return {
    stdout: (text) => process.stdout.write(text),
    stderr: (text) => process.stderr.write(text),
    env: process.env,
    cwd: process.cwd(),
    stdoutIsTty: process.stdout.isTTY === true,
    // This opens stdin now. After a helper has taken over its descriptor, execa's access to it would throw EEXIST.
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
    // Both Ctrl-C, which readline receives as a key, and our own signal abort the prompt.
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
