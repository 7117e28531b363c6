// Runs commands and opens streams on the local host, when hpcha-tui runs on one of the controllers.

import {connect} from 'node:net';
import {networkInterfaces, userInfo} from 'node:os';
import type {Duplex} from 'node:stream';
import {HpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {exitNumber} from './channel-run.ts';
import {bounded} from './deadlines.ts';
import {abortError, messageOf, timeoutError} from './errors.ts';
import {describeTarget, type ExecRequest, type Link, type RawOutput, type StreamTarget} from './link.ts';
import {BoundedBytes} from './stream-buffers.ts';

const openStreamMs = 4000;

/**
 * Whether an address belongs to the local host. Host names are never compared: two clusters may both have a `server1`,
 * and a command run on the wrong one cannot be undone. Loopback addresses do not count.
 */
export function isLocalAddress(
  address: string,
  interfaces: ReturnType<typeof networkInterfaces> = networkInterfaces(),
): boolean {
  return Object.values(interfaces).some(
    (entries) => entries?.some((one) => !one.internal && one.address === address) === true,
  );
}

export class LocalLink implements Link {
  readonly batchesReads: boolean;
  readonly host: string;
  readonly address: string;
  readonly user: string;
  readonly #closing = new AbortController();

  /** With `batched`, read commands go through the probe agent as they do over SSH. Long-running monitors use it. */
  constructor(host: string, address: string, batched = false) {
    this.batchesReads = batched;
    this.host = host;
    this.address = address;
    this.user = userInfo().username;
  }

  async exec(request: ExecRequest, signal: AbortSignal): Promise<RawOutput> {
    const onTimeout = (): HpchaError => timeoutError(this.host, request.argv[0], request.timeoutMs);
    const both = AbortSignal.any([signal, this.#closing.signal]);
    // Most consoles reach every controller over SSH.
    const {streamProcess} = await import('../../base/system/run-process.ts');
    return bounded<RawOutput>(
      {signal: both, timeoutMs: request.timeoutMs, where: this.host, onTimeout},
      (resolve, reject) => runLocally(streamProcess(request.argv), this.host, request, resolve, reject),
    );
  }

  async openStream(target: StreamTarget, signal: AbortSignal): Promise<Duplex> {
    const name = describeTarget(target);
    const onTimeout = (): HpchaError => timeoutError(this.host, t('opening {name}', {name}), openStreamMs);
    return bounded<Duplex>({signal, timeoutMs: openStreamMs, where: this.host, onTimeout}, (resolve, reject) => {
      const socket =
        target.kind === 'unix'
          ? connect({path: target.path})
          : connect({host: '127.0.0.1', port: target.port, noDelay: true});
      const fail = (error: Error): void => {
        const absent = ['ENOENT', 'ECONNREFUSED'].includes(systemCode(error) ?? '');
        const what = absent
          ? t('nothing is listening on {name}', {name})
          : t('{what} cannot be opened: {why}', {what: name, why: messageOf(error)});
        reject(new HpchaError({code: absent ? 'missing' : 'auth', where: this.host, what, cause: error}));
      };
      socket.once('error', fail);
      socket.once('connect', () => {
        socket.removeListener('error', fail);
        resolve(socket);
      });
      return () => socket.destroy();
    });
  }

  async close(): Promise<void> {
    this.#closing.abort(abortError(AbortSignal.abort(), this.host));
  }
}

function runLocally(
  child: ReturnType<typeof import('../../base/system/run-process.ts').streamProcess>,
  host: string,
  request: ExecRequest,
  resolve: (output: RawOutput) => void,
  reject: (error: unknown) => void,
): () => void {
  const startedAt = performance.now();
  const stdout = new BoundedBytes();
  const stderr = new BoundedBytes();
  const [file] = request.argv;
  request.onFlow?.({pause: () => child.stdout.pause(), resume: () => child.stdout.resume()});
  request.onStart?.(child.stdin);
  child.stdout.on('data', (chunk: Buffer) => {
    if (request.onStdout === undefined) stdout.add(chunk);
    else request.onStdout(chunk);
    request.onChunk?.('stdout', chunk);
  });
  child.stderr.on('data', (chunk: Buffer) => {
    stderr.add(chunk);
    request.onChunk?.('stderr', chunk);
  });
  // A command that does not read its stdin closes it early. That is not an error.
  child.stdin.on('error', () => undefined);
  if (request.stdin !== undefined) child.stdin.write(request.stdin);
  if (request.holdStdin !== true) child.stdin.end();
  child.then((result) => {
    if (result.exitCode === undefined && result.signal === undefined) {
      const absent = systemCode(result.cause) === 'ENOENT';
      reject(
        new HpchaError({
          code: absent ? 'missing' : 'command',
          where: host,
          what: t('{program} cannot be started: {why}', {program: file, why: messageOf(result.cause)}),
        }),
      );
      return;
    }
    const truncated = stdout.truncated || stderr.truncated;
    const exitCode = exitNumber(result.exitCode ?? null, result.signal);
    resolve({
      exitCode,
      stdout: stdout.bytes(),
      stderr: stderr.bytes(),
      tookMs: performance.now() - startedAt,
      truncated,
    });
  }, reject);
  return () => child.kill('SIGTERM');
}
