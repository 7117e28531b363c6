// Runs a local command for the web test.

import {spawn} from 'node:child_process';
import {HpchaError} from '../../base/core/error.ts';
import {BoundedBytes} from '../../engine/transport/stream-buffers.ts';

export type CommandOutput = {readonly code: number; readonly stdout: string; readonly stderr: string};

/**
 * Runs a local command with a timeout and limited output, and resolves with any exit code. With `as` it runs under that
 * UID and GID, without supplementary groups. Rejects if it cannot be run or times out.
 */
export type RunCommand = (
  command: string,
  words: readonly string[],
  as?: {readonly uid: number; readonly gid: number},
) => Promise<CommandOutput>;

const deadlineMs = 30_000;
const outputLimit = 64 * 1024;

export const runCommand: RunCommand = async (command, words, as) => {
  const child = spawn(command, words, {
    cwd: '/',
    env: {PATH: '/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin', LC_ALL: 'C'},
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: deadlineMs,
    killSignal: 'SIGKILL',
    // When started by root, libuv also drops the supplementary groups (uv_spawn).
    ...(as ?? {}),
  });
  const [out, errors] = [new BoundedBytes(outputLimit), new BoundedBytes(outputLimit)];
  child.stdout.on('data', (chunk: Buffer) => out.add(chunk));
  child.stderr.on('data', (chunk: Buffer) => errors.add(chunk));
  const code = await new Promise<number>((resolve, reject) => {
    const failed = (what: string, cause?: unknown): void =>
      reject(new HpchaError({code: 'command', where: command, what, cause}));
    child.once('error', (cause) => failed(cause.message, cause));
    child.once('close', (status, signal) => {
      if (status === null) failed(`timed out (${signal ?? '?'})`);
      else resolve(status);
    });
  });
  return {code, stdout: out.bytes().toString('utf8'), stderr: errors.bytes().toString('utf8')};
};
