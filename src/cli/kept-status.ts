// `status --keep`, the side that asks: a process that watches already answers before the rest of the program is loaded.

import {lstatSync} from 'node:fs';
import {connect} from 'node:net';
import {crc32} from 'node:zlib';
import type {CliIo} from './io.ts';

export type KeeperQuestion = Pick<CliIo, 'cwd' | 'env' | 'stdoutIsTty'> & {readonly argv: readonly string[]};

const answerMs = 1500;

/** One for each command line and build. null where its folder is missing, or not this user's alone. */
export function keeperSocket(argv: readonly string[], {env, cwd}: Pick<CliIo, 'env' | 'cwd'>): string | null {
  const facts = lstatSync(keeperFolder(env), {throwIfNoEntry: false});
  if (facts === undefined || facts.uid !== process.getuid?.() || (facts.mode & 0o077) !== 0) return null;
  return `${keeperFolder(env)}/${crc32(JSON.stringify([argv, cwd, lstatSync(import.meta.filename, {throwIfNoEntry: false})?.mtimeMs]))}`;
}

export function keeperFolder(env: CliIo['env']): string {
  return `${env['XDG_RUNTIME_DIR'] || '/tmp'}/hpcha-keep-${process.getuid?.()}`;
}

/** Prints its answer, which is only ever "ok". null: there is no keeper, or it has a doubt; then the caller looks for itself. */
export function askKeeper(argv: readonly string[], io: CliIo): Promise<0 | null> {
  const path = keeperSocket(argv, io);
  if (path === null || io.env['HPCHA_KEEPER'] !== undefined) return Promise.resolve(null);
  const question: KeeperQuestion = {argv, cwd: io.cwd, env: io.env, stdoutIsTty: io.stdoutIsTty};
  return new Promise((resolve) => {
    let text = '';
    const socket = connect(path)
      .setEncoding('utf8')
      .setTimeout(answerMs, () => socket.destroy());
    socket
      .on('data', (piece) => {
        text += piece;
      })
      .on('error', () => socket.destroy());
    socket.end(JSON.stringify(question)).once('close', () => {
      const isWhole = text.endsWith('\0');
      if (isWhole) io.stdout(text.slice(0, -1));
      resolve(isWhole ? 0 : null);
    });
  });
}
