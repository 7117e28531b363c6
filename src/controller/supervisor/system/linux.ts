// The real system: this process on its Linux host.

import {spawn} from 'node:child_process';
import {randomUUID, subtle} from 'node:crypto';
import {mkdirSync, renameSync, writeFileSync} from 'node:fs';
import {lchown, mkdir, readdir, readFile, rename, rm, stat, statfs, writeFile} from 'node:fs/promises';
import {connect, Socket} from 'node:net';
import {uptime} from 'node:os';
import {dirname} from 'node:path';
import {createInterface} from 'node:readline';
import {keepHeapSmall} from '../../../base/system/keep-heap-small.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';
import {createChangeLogger, errorText} from '../runtime.ts';
import {compress, decompress} from './compression.ts';
import {createHttpsClient, serveHttps} from './https.ts';
import {runHere} from './launcher.ts';
import type {Daemon, DaemonExit, DaemonOptions, System} from './system.ts';

/** The build defines it (scripts/build/hook-libraries.ts). */
declare const embeddedHookLibraries: Readonly<Record<string, string>> | undefined;

export const linux: System = {
  now: () => performance.now(),
  wallClock: () => Date.now(),
  uptime,
  after(ms, action) {
    const timer = setTimeout(action, ms);
    return () => clearTimeout(timer);
  },
  sleep,
  randomId: () => randomUUID(),
  files: {lchown, mkdir, readdir, readFile, rename, rm, stat, statfs, writeFile, writeDurably},
  compress,
  decompress,
  sha256: async (bytes) => Buffer.from(await subtle.digest('SHA-256', new Uint8Array(bytes))).toString('hex'),
  httpsClient: createHttpsClient,
  serveHttps,
  acceptsConnection,
  run: runHere,
  startDaemon,
  hookLibrary() {
    const encoded = typeof embeddedHookLibraries === 'undefined' ? undefined : embeddedHookLibraries[process.arch];
    return encoded === undefined ? null : Buffer.from(encoded, 'base64');
  },
  onSignal(name, listener) {
    process.on(name, listener);
    return () => void process.off(name, listener);
  },
  log: (message) => void process.stderr.write(`hpcha: ${message}\n`),
  publishStatus,
  keepHeapSmall,
};

function acceptsConnection(host: string, port: number, timeout: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({host, port, timeout}, () => resolve(true));
    for (const event of ['connect', 'timeout', 'error']) socket.on(event, () => socket.destroy());
    socket.on('close', () => resolve(false));
  });
}

function startDaemon(program: string, args: readonly string[], options: DaemonOptions): Daemon {
  const {cwd, env, onLogLine, onChannelLine} = options;
  const child = spawn(program, args, {
    cwd,
    env: {PATH: process.env['PATH'], ...env},
    stdio: ['ignore', 'inherit', 'pipe', 'pipe'],
  });
  const [, , stderr, channel] = child.stdio;
  if (stderr === null || !(channel instanceof Socket)) throw new Error(`${program} was started without its pipes`);
  // The channel fails when the daemon exits with unread commands, and that exit is reported on its own.
  createInterface({input: channel})
    .on('line', onChannelLine)
    .on('error', () => channel.destroy());
  channel.on('error', () => channel.destroy());
  createInterface({input: stderr}).on('line', (line) => {
    process.stderr.write(`${line}\n`);
    onLogLine(line);
  });
  const exit = new Promise<DaemonExit>((resolve) => {
    child.on('error', ({message}) => resolve({code: child.exitCode, signal: child.signalCode, error: message}));
    child.on('exit', (code, signal) => resolve({code, signal, error: null}));
  });
  return {exit, kill: (signal) => void child.kill(signal), sendChannelLine: (line) => void channel.write(`${line}\n`)};
}

/** The writes are synchronous because the file is in memory, while the thread pool may be waiting for a busy disk. */
function publishStatus(path: string, current: () => object): void {
  mkdirSync(dirname(path), {recursive: true, mode: 0o755});
  const logFailure = createChangeLogger(linux);
  const write = (): void => {
    try {
      writeFileSync(`${path}.new`, `${JSON.stringify({format: 1, uptime: uptime(), ...current()})}\n`, {mode: 0o644});
      renameSync(`${path}.new`, path);
      logFailure(null);
    } catch (thrown) {
      logFailure(`cannot publish the status: ${errorText(thrown)}`);
    }
  };
  write();
  setInterval(write, 500).unref();
}
