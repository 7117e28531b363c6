// Runs a local command for the web test.

import {HpchaError} from '../../base/core/error.ts';
import {runProcess} from '../../base/system/run-process.ts';

export type CommandOutput = {readonly code: number; readonly stdout: string; readonly stderr: string};

/**
 * Runs a local command with a timeout, and resolves with any exit code. With `as` it runs under that
 * UID and GID, without supplementary groups. Rejects if it cannot be run or times out.
 */
export type RunCommand = (
  command: string,
  words: readonly string[],
  as?: {readonly uid: number; readonly gid: number},
) => Promise<CommandOutput>;

const deadlineMs = 30_000;

export const runCommand: RunCommand = async (command, words, as) => {
  const {
    exitCode,
    stdout,
    stderr,
    shortMessage = '',
  } = await runProcess([command, ...words], {
    cwd: '/',
    env: {PATH: '/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin', LC_ALL: 'C'},
    extendEnv: false,
    stripFinalNewline: false,
    timeout: deadlineMs,
    killSignal: 'SIGKILL',
    // When started by root, libuv also drops the supplementary groups (uv_spawn).
    ...as,
  });
  if (exitCode === undefined) throw new HpchaError({code: 'command', where: command, what: shortMessage});
  return {code: exitCode, stdout, stderr};
};
