// Runs programs on the local machine, each with an argv array, a timeout and a cancel signal.

import {delimiter} from 'node:path';
import {HpchaError} from '../base/core/error.ts';
import {runProcess} from '../base/system/run-process.ts';

const STANDARD_PATH = ['/usr/local/sbin', '/usr/sbin', '/sbin', '/usr/local/bin', '/usr/bin', '/bin'];

/** The PATH of every program that the lab starts. It adds the sbin directories, which a plain `su` omits. */
export function searchPath(env: Readonly<Record<string, string | undefined>>): string {
  const given = (env['PATH'] ?? '').split(delimiter).filter((dir) => dir !== '');
  return [...given, ...STANDARD_PATH.filter((dir) => !given.includes(dir))].join(delimiter);
}

export type RunOptions = {
  readonly signal?: AbortSignal | undefined;
  /** The default is 30 s. */
  readonly timeoutMs?: number;
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The kernel sends the program SIGKILL when this process dies (setpriv --pdeathsig). */
  readonly dieWithUs?: boolean;
};

export type Outcome = {readonly exitCode: number; readonly stdout: string; readonly stderr: string};

const DEFAULT_TIMEOUT_MS = 30_000;
const PDEATHSIG = ['setpriv', '--pdeathsig', 'KILL'] as const;

/**
 * Runs a program in its own PID and mount namespaces, so that the kernel removes its children and mounts when it is
 * killed. Use this only for programs that mount (debootstrap), because the namespace also pins the mounts of running
 * labs.
 */
export const CONFINED: readonly string[] = [
  'unshare',
  '--pid',
  '--fork',
  '--kill-child',
  '--mount',
  '--propagation',
  'slave',
  '--mount-proc',
  '--',
];

/** Runs a program and returns its outcome for any exit code. Throws `timeout`, `cancelled` or `missing`. */
export async function attempt(argv: readonly string[], options: RunOptions = {}): Promise<Outcome> {
  const full = options.dieWithUs === true ? [...PDEATHSIG, ...argv] : [...argv];
  const timeout = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  const result = await runProcess(full, {
    timeout,
    forceKillAfterDelay: 3000,
    ...(options.input === undefined ? {} : {input: options.input}),
    ...(options.signal === undefined ? {} : {cancelSignal: options.signal}),
    env: {PATH: searchPath(process.env), LC_ALL: 'C.UTF-8', DEBIAN_FRONTEND: 'noninteractive', ...options.env},
  });
  const where = argv[0] ?? 'command';
  const shown = argv.join(' ');
  if (result.isCanceled) throw new HpchaError({code: 'cancelled', where, what: `cancelled: ${shown}`});
  if (result.timedOut)
    throw new HpchaError({code: 'timeout', where, what: `timed out after ${timeout / 1000} s: ${shown}`});
  if (result.exitCode === undefined && result.signal === undefined) {
    throw new HpchaError({
      code: 'missing',
      where,
      what: `cannot be started: ${result.shortMessage ?? shown}`,
      hint: 'install it, or check PATH',
    });
  }
  return {exitCode: result.exitCode ?? 128, stdout: result.stdout, stderr: result.stderr};
}

/** Runs a program and returns its stdout. Throws `command` with the last output lines unless it exits 0. */
export async function run(argv: readonly string[], options: RunOptions = {}): Promise<string> {
  const outcome = await attempt(argv, options);
  if (outcome.exitCode === 0) return outcome.stdout;
  const output = lastLines(outcome.stderr === '' ? outcome.stdout : outcome.stderr, 6);
  throw new HpchaError({
    code: 'command',
    where: argv[0] ?? 'command',
    what: `exit ${outcome.exitCode}: ${argv.join(' ')}: ${output}`,
  });
}

/** Joins the last lines of `text` into one, without the escape sequences that systemd and apt print. */
export function lastLines(text: string, count: number): string {
  const plain = text.replace(/\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0b-\x1f\x7f]/g, '');
  return plain.trimEnd().split('\n').slice(-count).join(' | ');
}
