// The client of the look helper, which lets an unprivileged process probe the local controller.

import {connect, type Socket} from 'node:net';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import type {ReadCommand} from '../../../base/core/read-command.ts';
import type {HostName} from '../../../base/core/service.ts';
import {JsonLines, writeLine} from '../../../base/system/json-lines.ts';
import {sleep} from '../../../base/system/sleep.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostConnection, HostReader, Output, ReadResult, StreamSink} from '../../../engine/transport/host.ts';
import {maxResponseBytes, type ReadRequest, type ReadResponse} from './look-protocol.ts';

/** This lets the helper's own timeouts fire first, because their errors are more informative. */
const graceMs = 2_000;
const queryMs = 5_000;
const pingMs = 5_000;
const connectMs = 4_000;
const retryMs = 1_000;

type Waiting = {answer(response: ReadResponse): void; fail(error: HpchaError): void};
type RequestBody = ReadRequest extends infer Q ? (Q extends ReadRequest ? Omit<Q, 'id'> : never) : never;

export type LookClient = Pick<HostConnection, 'reader' | 'follow'> & {
  /** The number of requests since the start. It shows that more browsers do not cause more probes. */
  asked(): number;
  close(): void;
};

/** Connects on the first request, and reconnects after a connection failure. */
export function lookClient(host: HostName, address: string, socketPath: string): LookClient {
  const helper = new HelperConnection(host, socketPath);
  return {
    reader: readerOf(host, address, helper),
    follow: (command, sink, signal) => void follow(helper, command, sink, signal),
    asked: () => helper.asked,
    close: () => helper.close(),
  };
}

function readerOf(host: HostName, address: string, helper: HelperConnection): HostReader {
  const read = async ({argv, timeoutMs}: ReadCommand, signal: AbortSignal): Promise<Output> => {
    const response = await helper.ask({ask: 'look', argv: [...argv]}, timeoutMs, signal);
    if (response.kind !== 'output') throw unexpected(host);
    return response.output;
  };
  const readOne = (one: ReadCommand, signal: AbortSignal): Promise<ReadResult> =>
    read(one, signal).then(
      (output): ReadResult => ({kind: 'output', command: one, output}),
      (thrown: unknown): ReadResult => ({kind: 'error', command: one, error: toHpchaError(thrown, host)}),
    );
  return {
    host,
    address,
    read,
    readAll: (commands, signal) => Promise.all(commands.map((one) => readOne(one, signal))),
    async query(sql, signal, options) {
      const response = await helper.ask({ask: 'query', sql}, options?.timeoutMs ?? queryMs, signal);
      if (response.kind !== 'rows') throw unexpected(host);
      return response.rows;
    },
    async redis(port, command, signal, options) {
      const request: RequestBody = {ask: 'redis', port, command: [...command]};
      const response = await helper.ask(request, options?.timeoutMs ?? queryMs, signal);
      if (response.kind !== 'reply') throw unexpected(host);
      return response.reply;
    },
    async ping(signal) {
      const startedAt = performance.now();
      const response = await helper.ask({ask: 'ping'}, pingMs, signal);
      if (response.kind !== 'pong') throw unexpected(host);
      return {rttMs: performance.now() - startedAt, clockOffsetMs: response.clockOffsetMs, user: response.user};
    },
  };
}

/** Streams a command until the signal aborts, and restarts it whenever the connection to the helper is lost. */
async function follow(
  helper: HelperConnection,
  command: ReadCommand,
  sink: StreamSink,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const error = await helper.stream({ask: 'follow', argv: [...command.argv]}, sink, signal);
    if (signal.aborted) return;
    sink.onState({kind: 'lost', error, retryMs});
    await sleep(retryMs, signal);
  }
}

/** One connection to the helper, with its pending requests. */
class HelperConnection {
  readonly #host: HostName;
  readonly #path: string;
  readonly #waiting = new Map<number, Waiting>();
  #socket: Promise<Socket> | undefined;
  #nextId = 1;
  asked = 0;

  constructor(host: HostName, path: string) {
    this.#host = host;
    this.#path = path;
  }

  close(): void {
    this.#socket?.then(
      (socket) => socket.destroy(),
      () => undefined,
    );
  }

  async ask(request: RequestBody, timeoutMs: number, signal: AbortSignal): Promise<ReadResponse> {
    const socket = await this.#connected();
    const {promise, resolve, reject} = Promise.withResolvers<ReadResponse>();
    const id = this.#begin(socket, request, {
      answer: (response) => (response.kind === 'error' ? reject(errorOf(response.error)) : resolve(response)),
      fail: reject,
    });
    const giveUp = (error: HpchaError): void => {
      writeLine(socket, {id, ask: 'stop'});
      reject(error);
    };
    const onAbort = (): void => giveUp(cancelled(this.#host));
    const timer = setTimeout(() => giveUp(timeoutError(this.#host, timeoutMs)), timeoutMs + graceMs);
    signal.addEventListener('abort', onAbort, {once: true});
    if (signal.aborted) onAbort();
    try {
      return await promise;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
      this.#waiting.delete(id);
    }
  }

  /** Resolves to the reason why the stream ended. */
  async stream(request: RequestBody, sink: StreamSink, signal: AbortSignal): Promise<HpchaError> {
    let socket: Socket;
    try {
      socket = await this.#connected();
    } catch (thrown) {
      return toHpchaError(thrown, this.#host);
    }
    const {promise, resolve} = Promise.withResolvers<HpchaError>();
    const id = this.#begin(socket, request, {
      fail: resolve,
      answer: (response) => {
        if (response.kind === 'line') sink.onLine(response.line);
        if (response.kind === 'open') sink.onState({kind: 'open'});
        if (response.kind === 'lost')
          sink.onState({kind: 'lost', error: errorOf(response.error), retryMs: response.retryMs});
        if (response.kind === 'error') resolve(errorOf(response.error));
      },
    });
    const onAbort = (): void => {
      writeLine(socket, {id, ask: 'stop'});
      resolve(cancelled(this.#host));
    };
    signal.addEventListener('abort', onAbort, {once: true});
    const error = await promise;
    signal.removeEventListener('abort', onAbort);
    this.#waiting.delete(id);
    return error;
  }

  #begin(socket: Socket, request: RequestBody, waiting: Waiting): number {
    const id = this.#nextId++;
    this.asked += 1;
    this.#waiting.set(id, waiting);
    writeLine(socket, {...request, id});
    return id;
  }

  #connected(): Promise<Socket> {
    this.#socket ??= this.#connect();
    return this.#socket;
  }

  #connect(): Promise<Socket> {
    const {promise, resolve, reject} = Promise.withResolvers<Socket>();
    const socket = connect({path: this.#path});
    const lines = new JsonLines(maxResponseBytes);
    const timer = setTimeout(() => socket.destroy(lost(this.#host, 'connection timed out')), connectMs);
    let why = 'connection closed';
    socket.once('connect', () => {
      clearTimeout(timer);
      resolve(socket);
    });
    socket.on('error', (error) => {
      why = error.message;
    });
    socket.on('close', () => {
      clearTimeout(timer);
      this.#socket = undefined;
      const error = lost(this.#host, why);
      reject(error);
      for (const each of [...this.#waiting.values()]) each.fail(error);
      this.#waiting.clear();
    });
    socket.on('data', (chunk: Buffer) => {
      try {
        for (const value of lines.read(chunk)) this.#take(value as ReadResponse);
      } catch (thrown) {
        socket.destroy(toHpchaError(thrown, this.#host));
      }
    });
    // Callers get the error. This avoids an unhandled rejection if the connection fails while none is waiting.
    promise.catch(() => undefined);
    return promise;
  }

  /** Responses are trusted, because the helper is this same program running locally as root. */
  #take(response: ReadResponse): void {
    this.#waiting.get(response.id)?.answer(response);
  }
}

function errorOf({code, where, what, hint}: Extract<ReadResponse, {kind: 'error'}>['error']): HpchaError {
  return new HpchaError({code, where, what, ...(hint === undefined ? {} : {hint})});
}

function lost(where: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'unreachable',
    where,
    what: t('cannot reach the look helper: {why}', {why}),
    hint: 'systemctl status hpcha-look.socket',
  });
}

function timeoutError(where: string, timeoutMs: number): HpchaError {
  return new HpchaError({
    code: 'timeout',
    where,
    what: t('the look helper did not respond within {seconds} s', {seconds: timeoutMs / 1000}),
  });
}

function cancelled(where: string): HpchaError {
  return new HpchaError({code: 'cancelled', where, what: t('the request was cancelled')});
}

function unexpected(where: string): HpchaError {
  return new HpchaError({code: 'bug', where, what: 'unexpected response from the look helper'});
}
