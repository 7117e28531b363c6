// The asking side of the look helper: a reader of this controller for a process that has no rights of its own.

import {connect, type Socket} from 'node:net';
import * as z from 'zod';
import type {ReadCommand} from '../../../core/argv.ts';
import {type ErrorCode, HpchaError, toHpchaError} from '../../../core/error.ts';
import type {Text} from '../../../core/message.ts';
import type {HostName} from '../../../core/service.ts';
import {t} from '../../../text/phrases.ts';
import {pauseUnlessAborted} from '../../../transport/errors.ts';
import type {
  HostConnection,
  HostReader,
  Output,
  ReadResult,
  RedisReply,
  SqlRow,
  StreamSink,
} from '../../../transport/host.ts';
import {JsonLines, writeLine} from '../json-lines.ts';

export const lookSocketPath = '/run/hpcha/look.sock';

/** A question is a few words; a longer line is not one. */
export const longestQuestion = 16 * 1024;
/** An answer holds two streams of 1 MiB at most, and JSON may write a character as six. */
const longestAnswer = 16 * 1024 * 1024;

const words = z.tuple([z.string()], z.string());
const id = z.int().nonnegative();

export const readQuestionSchema = z.discriminatedUnion('ask', [
  z.strictObject({id, ask: z.literal('look'), argv: words}),
  z.strictObject({id, ask: z.literal('follow'), argv: words}),
  z.strictObject({id, ask: z.literal('query'), sql: z.string()}),
  z.strictObject({id, ask: z.literal('redis'), port: z.int(), command: words}),
  z.strictObject({id, ask: z.literal('ping')}),
  /** Ends the question of that id: whoever asked has gone. */
  z.strictObject({id, ask: z.literal('stop')}),
]);

export type ReadQuestion = z.output<typeof readQuestionSchema>;

export type ReadFailure = {
  readonly code: ErrorCode;
  readonly where: string;
  readonly what: Text;
  readonly hint?: Text;
};

export type ReadAnswer =
  | {readonly id: number; readonly kind: 'output'; readonly output: Output}
  | {readonly id: number; readonly kind: 'rows'; readonly rows: readonly SqlRow[]}
  | {readonly id: number; readonly kind: 'reply'; readonly reply: RedisReply}
  | {readonly id: number; readonly kind: 'pong'; readonly user: string; readonly clockOffsetMs: number}
  | {readonly id: number; readonly kind: 'line'; readonly line: string}
  | {readonly id: number; readonly kind: 'open'}
  | {readonly id: number; readonly kind: 'lost'; readonly error: ReadFailure; readonly retryMs: number}
  | {readonly id: number; readonly kind: 'error'; readonly error: ReadFailure};

/** Above the helper's own deadlines, which say more than ours. */
const graceMs = 2_000;
const queryMs = 5_000;
const pingMs = 5_000;
const connectMs = 4_000;
const retryMs = 1_000;

type Waiting = {answer(answer: ReadAnswer): void; fail(error: HpchaError): void};
type Ask = ReadQuestion extends infer Q ? (Q extends ReadQuestion ? Omit<Q, 'id'> : never) : never;

export type LookClient = Pick<HostConnection, 'reader' | 'follow'> & {
  /** Questions asked since the start: shows that clients do not multiply them. */
  asked(): number;
  close(): void;
};

/** Connects when the first question is asked, and again after the connection broke. */
export function lookClient(host: HostName, address: string, socketPath: string): LookClient {
  const helper = new HelperLine(host, socketPath);
  return {
    reader: readerOf(host, address, helper),
    follow: (command, sink, signal) => void follow(helper, command, sink, signal),
    asked: () => helper.asked,
    close: () => helper.close(),
  };
}

function readerOf(host: HostName, address: string, helper: HelperLine): HostReader {
  const read = async ({argv, timeoutMs}: ReadCommand, signal: AbortSignal): Promise<Output> => {
    const answer = await helper.ask({ask: 'look', argv: [...argv]}, timeoutMs, signal);
    if (answer.kind !== 'output') throw unexpected(host);
    return answer.output;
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
      const answer = await helper.ask({ask: 'query', sql}, options?.timeoutMs ?? queryMs, signal);
      if (answer.kind !== 'rows') throw unexpected(host);
      return answer.rows;
    },
    async redis(port, command, signal, options) {
      const question: Ask = {ask: 'redis', port, command: [...command]};
      const answer = await helper.ask(question, options?.timeoutMs ?? queryMs, signal);
      if (answer.kind !== 'reply') throw unexpected(host);
      return answer.reply;
    },
    async ping(signal) {
      const startedAt = performance.now();
      const answer = await helper.ask({ask: 'ping'}, pingMs, signal);
      if (answer.kind !== 'pong') throw unexpected(host);
      return {rttMs: performance.now() - startedAt, clockOffsetMs: answer.clockOffsetMs, user: answer.user};
    },
  };
}

/** Until the signal aborts: begun again whenever the helper is lost, as any followed look. */
async function follow(helper: HelperLine, command: ReadCommand, sink: StreamSink, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const error = await helper.stream({ask: 'follow', argv: [...command.argv]}, sink, signal);
    if (signal.aborted) return;
    sink.onState({kind: 'lost', error, retryMs});
    await pauseUnlessAborted(retryMs, signal);
  }
}

/** One connection to the helper with the questions that are under way on it. */
class HelperLine {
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

  async ask(question: Ask, timeoutMs: number, signal: AbortSignal): Promise<ReadAnswer> {
    const socket = await this.#connected();
    const {promise, resolve, reject} = Promise.withResolvers<ReadAnswer>();
    const id = this.#begin(socket, question, {
      answer: (answer) => (answer.kind === 'error' ? reject(errorOf(answer.error)) : resolve(answer)),
      fail: reject,
    });
    const giveUp = (error: HpchaError): void => {
      writeLine(socket, {id, ask: 'stop'});
      reject(error);
    };
    const onAbort = (): void => giveUp(cancelled(this.#host));
    const timer = setTimeout(() => giveUp(late(this.#host, timeoutMs)), timeoutMs + graceMs);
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

  /** Resolves with why it is over. */
  async stream(question: Ask, sink: StreamSink, signal: AbortSignal): Promise<HpchaError> {
    let socket: Socket;
    try {
      socket = await this.#connected();
    } catch (thrown) {
      return toHpchaError(thrown, this.#host);
    }
    const {promise, resolve} = Promise.withResolvers<HpchaError>();
    const id = this.#begin(socket, question, {
      fail: resolve,
      answer: (answer) => {
        if (answer.kind === 'line') sink.onLine(answer.line);
        if (answer.kind === 'open') sink.onState({kind: 'open'});
        if (answer.kind === 'lost') sink.onState({kind: 'lost', error: errorOf(answer.error), retryMs: answer.retryMs});
        if (answer.kind === 'error') resolve(errorOf(answer.error));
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

  #begin(socket: Socket, question: Ask, waiting: Waiting): number {
    const id = this.#nextId++;
    this.asked += 1;
    this.#waiting.set(id, waiting);
    writeLine(socket, {...question, id});
    return id;
  }

  #connected(): Promise<Socket> {
    this.#socket ??= this.#connect();
    return this.#socket;
  }

  #connect(): Promise<Socket> {
    const {promise, resolve, reject} = Promise.withResolvers<Socket>();
    const socket = connect({path: this.#path});
    const lines = new JsonLines(longestAnswer);
    const timer = setTimeout(() => socket.destroy(lost(this.#host, 'it did not take the connection')), connectMs);
    let why = 'it hung up';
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
        for (const value of lines.read(chunk)) this.#take(value as ReadAnswer);
      } catch (thrown) {
        socket.destroy(toHpchaError(thrown, this.#host));
      }
    });
    // Whoever asks is told; without this a connection that fails while nobody waits would be an unhandled rejection.
    promise.catch(() => undefined);
    return promise;
  }

  /** What the helper says is believed: it is root's, on this machine, and this program itself. */
  #take(answer: ReadAnswer): void {
    this.#waiting.get(answer.id)?.answer(answer);
  }
}

function errorOf({code, where, what, hint}: Extract<ReadAnswer, {kind: 'error'}>['error']): HpchaError {
  return new HpchaError({code, where, what, ...(hint === undefined ? {} : {hint})});
}

function lost(where: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'unreachable',
    where,
    what: t('the look helper cannot be asked: {why}', {why}),
    hint: 'systemctl status hpcha-look.socket',
  });
}

function late(where: string, timeoutMs: number): HpchaError {
  return new HpchaError({
    code: 'timeout',
    where,
    what: t('the look helper did not answer within {seconds} s', {seconds: timeoutMs / 1000}),
  });
}

function cancelled(where: string): HpchaError {
  return new HpchaError({code: 'cancelled', where, what: t('the question was given up')});
}

function unexpected(where: string): HpchaError {
  return new HpchaError({code: 'bug', where, what: 'the look helper answered another question'});
}
