// A command as a list of words: quoted for a shell, sent as a question to a host, and kept with its answer.

import type {Instant} from './reading.ts';

/** A program and its arguments. Never a shell string. */
export type Argv = readonly [string, ...string[]];

/** Quotes one word for a POSIX shell so that it arrives as exactly that word. */
export function quoteWord(word: string): string {
  if (word !== '' && /^[A-Za-z0-9_@%+=:,./-]+$/.test(word)) return word;
  return `'${word.replaceAll("'", `'\\''`)}'`;
}

/** A command line that a POSIX shell splits back into exactly this argv. ssh has no other way to carry one. */
export function quoteArgv(argv: Argv): string {
  return argv.map(quoteWord).join(' ');
}

// A Look: one question that may be asked of a host without changing anything. The catalogue beside the probes is closed.

export type ReadCommand = {
  /** Name of the pattern in the catalogue, for example `gluster-peers`; sudoers and evidence refer to it. */
  readonly name: string;
  readonly argv: Argv;
  /** Needs root: sent through sudo when the login user is another. */
  readonly privileged: boolean;
  /** The remote command is killed after this; the channel a second later. */
  readonly timeoutMs: number;
  /** Exit codes that are an answer; others make the reading lost. Default [0]. */
  readonly answers?: readonly number[];
};

// An Exchange: one question to a controller as it was sent and the answer as it came, so that nobody has to believe a verdict.

export type Exchange = {
  /** Command line, query or Redis command as sent. */
  readonly command: string;
  /** Raw output, already free of terminal escapes; of a failure what went wrong. */
  readonly answer: string;
  /** `failed`: there was no answer. */
  readonly kind: 'answer' | 'failed';
  /** When it was sent. */
  readonly at: Instant;
  readonly tookMs: number;
  /** Characters of the answer that are not kept. */
  readonly cut: number;
};

/** A fixed POSIX shell script with arguments; `name` is its `$0`, for logs and for whoever reads `ps`. */
export function script(name: string, body: string, ...args: readonly string[]): Argv {
  return ['sh', '-c', body, name, ...args];
}

/** Fills `@name@` in a program. Only for constants of the source: nothing is quoted, so values go as arguments. */
export function withConstants(program: string, constants: Readonly<Record<string, string | number>>): string {
  return Object.entries(constants).reduce(
    (text, [name, value]) => text.split(`@${name}@`).join(String(value)),
    program,
  );
}
