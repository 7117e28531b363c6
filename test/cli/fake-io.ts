// A CliIo that records its output, so that commands can be tested without a child process.

import type {CliIo} from '../../src/terminal/cli/io.ts';

export type FakeIo = CliIo & {readonly out: () => string; readonly err: () => string};

/** Has no terminal. Prompts are answered from `answers` in order, and an unexpected prompt rejects. */
export function fakeIo(given: Partial<CliIo> & {readonly answers?: readonly string[]} = {}): FakeIo {
  const out: string[] = [];
  const err: string[] = [];
  const answers = [...(given.answers ?? [])];
  return {
    stdout: (text) => void out.push(text),
    stderr: (text) => void err.push(text),
    env: {},
    cwd: '/nonexistent',
    stdoutIsTty: false,
    stdinIsTty: false,
    ask: async (question) => {
      const answer = answers.shift();
      if (answer === undefined) throw new Error(`nobody answers: ${question}`);
      return answer;
    },
    signal: new AbortController().signal,
    ...given,
    out: () => out.join(''),
    err: () => err.join(''),
  };
}
