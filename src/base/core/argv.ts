// Commands as argument lists, and how to quote them for a POSIX shell.

/** A program and its arguments. It is never a shell command line. */
export type Argv = readonly [string, ...string[]];

/** Quotes one argument so that a POSIX shell passes it on unchanged. */
export function quoteArgument(argument: string): string {
  if (argument !== '' && /^[A-Za-z0-9_@%+=:,./-]+$/.test(argument)) return argument;
  return `'${argument.replaceAll("'", `'\\''`)}'`;
}

/** Builds a command line that a POSIX shell splits back into exactly this argv. SSH can carry only a command line. */
export function quoteArgv(argv: Argv): string {
  return argv.map(quoteArgument).join(' ');
}

/** Runs a fixed POSIX shell script with arguments. `name` becomes its `$0`, which identifies it in logs and in `ps`. */
export function script(name: string, body: string, ...args: readonly string[]): Argv {
  return ['sh', '-c', body, name, ...args];
}

/** The command line for display. A script of several lines is shown by its name, and is in full in the plan's JSON. */
export function describeArgv(argv: Argv): string {
  const startsProgram = (index: number): boolean =>
    argv[index] === 'sh' &&
    argv[index + 1] === '-c' &&
    argv[index + 2]?.includes('\n') === true &&
    index + 3 < argv.length;
  const shown = argv.filter((_, index) => ![index, index - 1, index - 2].some(startsProgram));
  return shown.map(quoteArgument).join(' ');
}

/**
 * Replaces each `@name@` in a script. Nothing is quoted, so use it only for constants of the source code, and pass all
 * other values as arguments.
 */
export function withConstants(program: string, constants: Readonly<Record<string, string | number>>): string {
  return Object.entries(constants).reduce(
    (text, [name, value]) => text.split(`@${name}@`).join(String(value)),
    program,
  );
}
