// A command as a list of words: quoted for a shell, sent as a question to a host, and kept with its answer.

export type {Exchange, ReadCommand} from './read-command.ts'; // FORWARD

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
