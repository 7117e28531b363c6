// Runs a command of this program on the terminal that the console has released, and waits until the operator has read
// its output.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {setImmediate} from 'node:timers/promises';
import type {Language} from '../../../base/core/message.ts';
import {ownCommand} from '../../../base/system/own-command.ts';
import {t} from '../../../base/text/phrases.ts';
import {exitNumber} from '../../../engine/transport/channel-run.ts';

/** `options` are global options, which precede `words` and are not shown. */
export async function runTerminalCommand(
  options: readonly string[],
  words: readonly string[],
  language: Language,
  print: (text: string) => void,
): Promise<void> {
  const restoreInterrupt = ignoreInterrupt();
  try {
    await stopReadingInput();
    print(`\n$ hpcha-tui ${words.join(' ')}\n`);
    const [program, ...args] = ownCommand();
    const code = await runOnTerminal(program, [...args, ...options, '--lang', language, ...words]);
    print(`\n${t('Exit code {code}. Press Enter to return to the console.', {code})[language]} `);
    await runOnTerminal('sh', ['-c', 'read -r _']);
  } finally {
    restoreInterrupt();
  }
}

/**
 * Ink only removes its listener, and Node would go on reading the terminal and take the command's input. Each step
 * takes effect in the next turn of the event loop.
 */
async function stopReadingInput(): Promise<void> {
  await setImmediate();
  process.stdin.pause();
  await setImmediate();
}

async function runOnTerminal(program: string, args: readonly string[]): Promise<number> {
  const child = spawn(program, args, {stdio: 'inherit'});
  await once(child, 'exit');
  return exitNumber(child.exitCode, child.signalCode ?? undefined);
}

/** The terminal sends Ctrl-C to both processes, but it is meant for the command. */
function ignoreInterrupt(): () => void {
  const ignore = (): void => undefined;
  const listeners = process.listeners('SIGINT');
  process.on('SIGINT', ignore);
  for (const listener of listeners) process.off('SIGINT', listener);
  return () => {
    for (const listener of listeners) process.on('SIGINT', listener);
    process.off('SIGINT', ignore);
  };
}
