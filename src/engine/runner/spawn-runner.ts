// Starts the Runner as a detached process, so that it survives a closed console, a closed terminal and a lost SSH
// session.

import {type ChildProcess, spawn} from 'node:child_process';
import {closeSync, openSync} from 'node:fs';
import {join} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {ownCommand} from '../../base/system/own-command.ts';
import {retry} from '../../base/system/retry.ts';
import {t} from '../../base/text/phrases.ts';
import {readTail} from './read-tail.ts';
import {makeRunDirectory} from './record/run-directory.ts';

/** The internal command that makes this program act as a Runner. Its input arrives on stdin. */
export const runnerCommand = '__runner';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The environment may contain passwords (`DB_PASSWORD=… hpcha-tui setup`), so the Runner inherits only these variables.
 */
const inheritedVariables = [
  ...['PATH', 'HOME', 'USER', 'LOGNAME', 'SHELL', 'LANG', 'LC_ALL', 'TZ', 'TMPDIR', 'SSH_AUTH_SOCK', 'SUDO_USER'],
  ...['XDG_STATE_HOME', 'XDG_CONFIG_HOME', 'XDG_RUNTIME_DIR', 'NODE_EXTRA_CA_CERTS', 'HPCHA_LAB_DIR'],
];

export type SpawnedRunner = {readonly pid: number; readonly directory: string};

/** On a host with a load of 100, starting a program takes more than twenty seconds. */
const startTimeoutMs = 60_000;

/**
 * Starts a Runner with `input` on its stdin, and resolves when its run log exists. The child has its own session,
 * ignores the terminal, and writes unexpected output to `runner.log`.
 *
 * This rejects only after the child has exited. A Runner that was reported as not started must never execute the plan a
 * moment later.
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
  // A child that dies before reading its input breaks the pipe. Its exit status is the more useful error.
  child.stdin?.once('error', () => undefined);
  child.stdin?.end(input);
  if (!(await journalAppears(directory, () => ended !== null, timeoutMs))) {
    const why = ended ?? t('it wrote no run log within {seconds} s', {seconds: timeoutMs / 1000});
    child.kill('SIGKILL');
    await end;
    // If the child began its log just before it was killed, it counts as an interrupted run, which its log describes
    // better.
    if (!(await hasJournal(directory))) throw notStartedError(directory, why);
  }
  child.removeAllListeners('exit');
  child.unref();
  return {pid: child.pid ?? 0, directory};
}

function startChild(runId: string, directory: string, env: Environment): ChildProcess {
  const [program, ...args] = ownCommand();
  const log = openSync(join(directory, 'runner.log'), 'a', 0o600);
  try {
    return spawn(program, [...args, runnerCommand, runId], {
      detached: true,
      stdio: ['pipe', log, log],
      cwd: '/',
      env: Object.fromEntries(
        inheritedVariables.flatMap((name) => (env[name] === undefined ? [] : [[name, env[name]]])),
      ),
    });
  } finally {
    closeSync(log);
  }
}

/** Returns false if the child exited or the time ran out before the log appeared. */
function journalAppears(directory: string, hasEnded: () => boolean, timeoutMs: number): Promise<boolean> {
  return retry(async () => !hasEnded() && hasJournal(directory), {
    until: (exists) => exists || hasEnded(),
    pauseMs: 20,
    timeoutMs,
  });
}

async function hasJournal(directory: string): Promise<boolean> {
  return (await readTail(join(directory, 'journal.jsonl'), 1)) !== '';
}

function notStartedError(directory: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'bug',
    where: 'runner',
    what: t('the Runner did not start: {why}', {why}),
    hint: `cat ${join(directory, 'runner.log')}`,
  });
}
