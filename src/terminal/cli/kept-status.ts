// The client side of `status --keep`. It queries the background monitor (the keeper) before the rest of the program is
// loaded.

import {lstatSync} from 'node:fs';
import {connect} from 'node:net';
import {crc32} from 'node:zlib';
import type {CliIo} from './io.ts';

export type KeeperRequest = Pick<CliIo, 'cwd' | 'env' | 'stdoutIsTty'> & {readonly argv: readonly string[]};

const responseTimeoutMs = 1500;

/**
 * The socket path, which is unique per command line and build. Null if its directory is missing or not private to this
 * user.
 */
export function keeperSocket(argv: readonly string[], {env, cwd}: Pick<CliIo, 'env' | 'cwd'>): string | null {
  const facts = lstatSync(keeperDirectory(env), {throwIfNoEntry: false});
  if (facts === undefined || facts.uid !== process.getuid?.() || (facts.mode & 0o077) !== 0) return null;
  return `${keeperDirectory(env)}/${crc32(JSON.stringify([argv, cwd, lstatSync(import.meta.filename, {throwIfNoEntry: false})?.mtimeMs]))}`;
}

export function keeperDirectory(env: CliIo['env']): string {
  return `${env['XDG_RUNTIME_DIR'] || '/tmp'}/hpcha-keep-${process.getuid?.()}`;
}

/**
 * Prints the keeper's result, which is always "ok". Resolves to null if there is no keeper or it is not certain; the
 * caller then runs a full check.
 */
export function askKeeper(argv: readonly string[], io: CliIo): Promise<0 | null> {
  const path = keeperSocket(argv, io);
  if (path === null || io.env['HPCHA_KEEPER'] !== undefined) return Promise.resolve(null);
  const request: KeeperRequest = {argv, cwd: io.cwd, env: io.env, stdoutIsTty: io.stdoutIsTty};
  return new Promise((resolve) => {
    let text = '';
    const socket = connect(path)
      .setEncoding('utf8')
      .setTimeout(responseTimeoutMs, () => socket.destroy());
    socket
      .on('data', (piece) => {
        text += piece;
      })
      .on('error', () => socket.destroy());
    socket.end(JSON.stringify(request)).once('close', () => {
      const isComplete = text.endsWith('\0');
      if (isComplete) io.stdout(text.slice(0, -1));
      resolve(isComplete ? 0 : null);
    });
  });
}
