// The table of commands as it is typed into a shell, for what packages carry beside the program: manual page and completion.

import type {Command} from 'commander';
import type {CliIo} from '../../src/cli/io.ts';
import {buildProgram, runProgram} from '../../src/cli/program.ts';
import {manPage} from './man-page.ts';

/** All commands, for reading their definitions. */
export function commandTable(): Command {
  return buildProgram(
    quietIo(() => undefined),
    () => undefined,
  );
}

export function manualPage(): string {
  return manPage(commandTable());
}

/** The script for Tab, as `hpcha-tui completion SHELL` prints it. */
export async function completionScript(shell: 'bash' | 'zsh' | 'fish'): Promise<string> {
  let text = '';
  const exitCode = await runProgram(
    ['completion', shell],
    quietIo((part) => (text += part)),
  );
  if (exitCode !== 0) throw new Error(`completion ${shell} ended with ${exitCode}`);
  return text;
}

function quietIo(stdout: (text: string) => void): CliIo {
  return {
    stdout,
    stderr: (text) => void process.stderr.write(text),
    env: {},
    cwd: '/',
    stdoutIsTty: false,
    stdinIsTty: false,
    ask: () => Promise.reject(new Error('nobody is there to be asked')),
    signal: new AbortController().signal,
  };
}
