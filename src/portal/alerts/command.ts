// Runs a site's own program for one alert. The alert is never part of the command line.

import {spawn} from 'node:child_process';
import type {Alert} from './alert.ts';

export type CommandOptions = {
  /** The account to run as, if this process is root. */
  readonly account?: {readonly uid: number; readonly gid: number};
  readonly commandTimeoutMs?: number;
};

/** Nothing else is inherited, so the program gets the same variables from the service and from `test-alerts`. */
const inherited = ['http_proxy', 'https_proxy', 'no_proxy'];
const maxErrorLength = 300;

/** Resolves if the program exits with 0. */
export function runCommand(
  [program = '', ...args]: readonly string[],
  alert: Alert,
  {account, commandTimeoutMs = 60_000}: CommandOptions,
): Promise<void> {
  const {promise, resolve, reject} = Promise.withResolvers<void>();
  // The program gets its own process group, so that a timeout also kills its children.
  const child = spawn(program, args, {
    ...account,
    cwd: '/',
    env: environmentOf(alert),
    detached: true,
    stdio: ['pipe', 'ignore', 'pipe'],
  });
  let stderr = '';
  const fail = (what: string): void =>
    reject(new Error(`${program}: ${what} ${stderr.replaceAll(/[\s\p{Cc}]+/gu, ' ')}`.trim()));
  const timer = setTimeout(() => {
    fail(`timed out after ${commandTimeoutMs / 1000} s`);
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // All processes of the group have already exited.
    }
  }, commandTimeoutMs);
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => {
    stderr = (stderr + chunk).slice(0, maxErrorLength);
  });
  child.on('error', (error) => fail(error.message));
  // A process that the program leaves in the background may keep stderr open, so success does not wait for `close`.
  child.on('exit', (code) => code === 0 && resolve());
  child.on('close', (code, signal) => fail(signal === null ? `exit code ${code}` : `killed by ${signal}`));
  // A program need not read its input. Its exit code decides.
  child.stdin.on('error', () => child.stdin.destroy());
  child.stdin.end(`${JSON.stringify({schema: 1, ...alert})}\n`);
  return promise.finally(() => {
    clearTimeout(timer);
    child.stderr.destroy();
  });
}

function environmentOf({incident: _onlyOnStdin, ...fields}: Alert): NodeJS.ProcessEnv {
  // A variable can contain no NUL, and Linux limits its size to 128 KiB.
  const variables = Object.entries(fields).map(([name, value]) => [
    `HPCHA_ALERT_${name.toUpperCase()}`,
    value.replaceAll('\0', '').slice(0, 30_000),
  ]);
  return {
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    LANG: 'C.UTF-8',
    ...Object.fromEntries([...inherited.map((name) => [name, process.env[name]]), ...variables]),
  };
}
