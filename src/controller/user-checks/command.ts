// Runs the commands of the user checks, as root or as the probe user.

import {streamProcess} from '../../base/system/run-process.ts';

export type CommandResult = {
  readonly stdout: string;
  /** stdout and stderr, in the order of their arrival. */
  readonly output: string;
  /** It is absent if the command exited with 0. */
  readonly error?: string;
  readonly hasTimedOut: boolean;
  readonly firstOutputMs: number;
};

type Options = {readonly input?: string; readonly silenceMs?: number};

const maxOutputLength = 4_000_000;
const maxDurationMs = 90_000;

export function noResponse(ms: number): string {
  return `no response within ${Math.round(ms / 1000)} s`;
}

/**
 * Gives up when the command has printed nothing for `silenceMs`. It does not wait for the process then, because one
 * that hangs in a mount cannot be killed.
 */
export async function command(argv: readonly string[], options: Options = {}): Promise<CommandResult> {
  const {input = '', silenceMs = 10_000} = options;
  const startedAt = performance.now();
  const child = streamProcess(argv);
  const silence = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => silence.resolve(undefined), silenceMs);
  const text = {stdout: '', output: ''};
  let firstOutputMs = 0;
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      if (text.output.length > maxOutputLength || performance.now() - startedAt > maxDurationMs) return;
      timer.refresh();
      text.output += chunk;
      if (stream !== child.stdout) return;
      text.stdout += chunk;
      firstOutputMs ||= performance.now() - startedAt;
    });
  child.stdin.end(input);
  const result = await Promise.race([child, silence.promise]);
  clearTimeout(timer);
  if (result === undefined) {
    child.kill();
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
    return {...text, firstOutputMs, hasTimedOut: true, error: noResponse(silenceMs)};
  }
  if (text.output.length > maxOutputLength)
    return {...text, firstOutputMs, hasTimedOut: false, error: `${argv[0]} printed more than 4 MB`};
  const error = text.output.trim() || `${argv[0]}: ${result.code ?? result.signal ?? `exit code ${result.exitCode}`}`;
  return {...text, firstOutputMs, hasTimedOut: false, ...(result.exitCode !== 0 && {error})};
}

export type Account = {readonly name: string; readonly gid: string; readonly home: string};

let known: Account | undefined;

/** For the checks that need an identity but do not test the lookup. It saves a process each time. */
export async function lastKnown(name: string): Promise<Account | string> {
  return known?.name === name ? known : lookUp(name);
}

/** Resolves to the error if this controller does not know the user. */
export async function lookUp(name: string): Promise<Account | string> {
  const {stdout, error, hasTimedOut} = await command(['getent', 'passwd', '--', name]);
  if (error !== undefined) return `getent passwd ${name}: ${hasTimedOut ? error : 'no such user'}`;
  const [, , , gid = '', , home = ''] = stdout.split(':');
  known = {name, gid, home};
  return known;
}

/** runuser would write two lines to the authentication log each time. */
export function asUser({name, gid}: Account, argv: readonly string[], env: readonly string[] = []): readonly string[] {
  const identity = [`--reuid=${name}`, `--regid=${gid}`, '--init-groups', '--reset-env'];
  return ['setpriv', ...identity, 'env', 'LC_ALL=C', ...env, ...argv];
}
