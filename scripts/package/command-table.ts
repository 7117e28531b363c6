// Produces the man page and the completion scripts of the packages from the command definitions.

import type {Command} from 'commander';
import type {CliIo} from '../../src/terminal/cli/io.ts';
import {buildProgram, runProgram} from '../../src/terminal/cli/program.ts';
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

/** The output of `hpcha-tui completion SHELL`. */
export async function completionScript(shell: 'bash' | 'zsh' | 'fish'): Promise<string> {
  let text = '';
  const exitCode = await runProgram(
    ['completion', shell],
    quietIo((part) => (text += part)),
  );
  if (exitCode !== 0) throw new Error(`completion ${shell} exited with ${exitCode}`);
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
    ask: () => Promise.reject(new Error('cannot prompt during packaging')),
    signal: new AbortController().signal,
  };
}
