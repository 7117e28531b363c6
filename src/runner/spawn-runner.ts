// Starts the Runner as a process of its own: it survives its console, a lost ssh and a closed terminal.

import {type ChildProcess, spawn} from 'node:child_process';
import {closeSync, openSync} from 'node:fs';
import {join} from 'node:path';
import {isSea} from 'node:sea';
import {setTimeout as sleep} from 'node:timers/promises';
import {HpchaError} from '../core/error.ts';
import type {Text} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import {readTail} from './read-tail.ts';
import {makeRunDirectory} from './record/run-directory.ts';

/** The word on the command line that makes this program a Runner. Not for people: its input comes through a pipe. */
export const runnerWord = '__runner';

type Environment = Readonly<Record<string, string | undefined>>;

/** Passwords may stand in our environment (`DB_PASSWORD=… hpcha-tui setup`): the Runner gets only what it needs. */
const passedOn = [
  ...['PATH', 'HOME', 'USER', 'LOGNAME', 'SHELL', 'LANG', 'LC_ALL', 'TZ', 'TMPDIR', 'SSH_AUTH_SOCK', 'SUDO_USER'],
  ...['XDG_STATE_HOME', 'XDG_CONFIG_HOME', 'XDG_RUNTIME_DIR', 'NODE_EXTRA_CA_CERTS', 'HPCHA_LAB_DIR'],
];

/** How this very program is started again: the single executable is the program, otherwise it is node with our main file. */
export function ownCommand(): readonly [string, ...string[]] {
  if (isSea()) return [process.execPath];
  const main = process.argv[1];
  if (main === undefined) {
    throw new HpchaError({code: 'bug', where: 'runner', what: 'cannot determine how this program was started'});
  }
  return [process.execPath, ...process.execArgv, main];
}

export type SpawnedRunner = {readonly pid: number; readonly directory: string};

/** A machine with a load of a hundred needs more than twenty seconds to start a program. */
const startTimeoutMs = 60_000;

/**
 * Starts a Runner for that run with `input` on its stdin and resolves when its journal can be read. The child leads a session
 * of its own, ignores our terminal, and writes what must not happen to `runner.log` beside its journal. Rejects only when there
 * is no Runner any more: one that was called not started must not carry the plan out a moment later.
 */
export async function spawnRunner(
  state: string,
  runId: string,
  input: string,
  env: Environment,
  timeoutMs: number = startTimeoutMs,
): Promise<SpawnedRunner> {
  const directory = await makeRunDirectory(state, runId);
  const child = startChild(runId, directory, env);
  let ended: Text | null = null;
  const end = new Promise<void>((resolve) => {
    const settle = (how: Text): void => {
      ended ??= how;
      resolve();
    };
    child.once('error', ({message}) => settle(message));
    child.once('exit', (code) =>
      settle(code === null ? t('it was killed by a signal') : t('it exited with code {code}', {code})),
    );
  });
  // A child that dies before it has read all breaks the pipe; its exit says more than the pipe does.
  child.stdin?.once('error', () => undefined);
  child.stdin?.end(input);
  if (!(await journalAppears(directory, () => ended !== null, timeoutMs))) {
    const why = ended ?? t('it wrote no run log within {seconds} s', {seconds: timeoutMs / 1000});
    child.kill('SIGKILL');
    await end;
    // One that had just begun is a run that was cut off: its journal tells that better than we do.
    if (!(await hasJournal(directory))) throw notStarted(directory, why);
  }
  child.removeAllListeners('exit');
  child.unref();
  return {pid: child.pid ?? 0, directory};
}

function startChild(runId: string, directory: string, env: Environment): ChildProcess {
  const [program, ...args] = ownCommand();
  const log = openSync(join(directory, 'runner.log'), 'a', 0o600);
  try {
    return spawn(program, [...args, runnerWord, runId], {
      detached: true,
      stdio: ['pipe', log, log],
      cwd: '/',
      env: Object.fromEntries(passedOn.flatMap((name) => (env[name] === undefined ? [] : [[name, env[name]]]))),
    });
  } finally {
    closeSync(log);
  }
}

/** Resolves to false where the child ended, or the time was over, before it wrote anything. */
async function journalAppears(directory: string, hasEnded: () => boolean, timeoutMs: number): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  while (performance.now() < deadline && !hasEnded()) {
    if (await hasJournal(directory)) return true;
    await sleep(20);
  }
  return false;
}

async function hasJournal(directory: string): Promise<boolean> {
  return (await readTail(join(directory, 'journal.jsonl'), 1)) !== '';
}

function notStarted(directory: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'bug',
    where: 'runner',
    what: t('the Runner did not start: {why}', {why}),
    hint: `cat ${join(directory, 'runner.log')}`,
  });
}
