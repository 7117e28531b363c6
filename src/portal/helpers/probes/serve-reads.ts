// The server side of the look helper's protocol.

import {userInfo} from 'node:os';
import type {Duplex} from 'node:stream';
import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import {JsonLines, writeLine} from '../../../base/system/json-lines.ts';
import type {HostConnection} from '../../../engine/transport/host.ts';
import {
  maxRequestBytes,
  type ReadFailure,
  type ReadRequest,
  type ReadResponse,
  readRequestSchema,
} from './look-protocol.ts';
import type {ReadPolicy} from './read-policy.ts';

/** The realtime service sends fewer than a dozen concurrent requests. */
const maxConcurrent = 64;

/**
 * Checks each request against the policy and responds as results arrive. Resolves when the client disconnects, and
 * aborts whatever is still running. Never rejects.
 */
export async function serveReads(
  stream: Duplex,
  connection: Pick<HostConnection, 'reader' | 'follow'>,
  policy: ReadPolicy,
): Promise<void> {
  const conversation = new ReadSession(stream, connection, policy);
  const lines = new JsonLines(maxRequestBytes);
  try {
    for await (const chunk of stream) {
      for (const value of lines.read(Buffer.from(chunk))) conversation.take(value);
    }
  } catch {
    // The client has disconnected or sent an invalid request, so the error cannot be reported to it.
    stream.destroy();
  } finally {
    conversation.close();
  }
}

class ReadSession {
  readonly #stream: Duplex;
  readonly #connection: Pick<HostConnection, 'reader' | 'follow'>;
  readonly #policy: ReadPolicy;
  readonly #running = new Map<number, AbortController>();

  constructor(stream: Duplex, connection: Pick<HostConnection, 'reader' | 'follow'>, policy: ReadPolicy) {
    this.#stream = stream;
    this.#connection = connection;
    this.#policy = policy;
  }

  close(): void {
    for (const each of this.#running.values()) each.abort();
    this.#running.clear();
  }

  /** Throws on a malformed request, which closes the connection. */
  take(value: unknown): void {
    const read = readRequestSchema.safeParse(value);
    if (!read.success) throw new HpchaError({code: 'parse', where: 'look helper', what: 'invalid request'});
    const request = read.data;
    if (request.ask === 'stop') {
      this.#running.get(request.id)?.abort();
      this.#running.delete(request.id);
      return;
    }
    if (this.#running.size >= maxConcurrent || this.#running.has(request.id)) {
      this.#fail(
        request.id,
        new HpchaError({code: 'refused', where: 'look helper', what: 'too many concurrent requests'}),
      );
      return;
    }
    const abort = new AbortController();
    this.#running.set(request.id, abort);
    if (request.ask === 'follow') this.#follow(request, abort.signal);
    else void this.#answer(request, abort.signal);
  }

  async #answer(request: ReadRequest, signal: AbortSignal): Promise<void> {
    const {id} = request;
    try {
      const response = await this.#ask(request, signal);
      if (!signal.aborted) this.#send(response);
    } catch (thrown) {
      if (!signal.aborted) this.#fail(id, thrown);
    } finally {
      this.#running.delete(id);
    }
  }

  async #ask(request: ReadRequest, signal: AbortSignal): Promise<ReadResponse> {
    const {reader} = this.#connection;
    const {id} = request;
    switch (request.ask) {
      case 'look': {
        const command = this.#policy.look(request.argv);
        const output = await reader.read(command, signal);
        this.#policy.followIncludes(command, output.stdout);
        return {id, kind: 'output', output};
      }
      case 'query':
        this.#policy.query(request.sql);
        return {id, kind: 'rows', rows: await reader.query(request.sql, signal)};
      case 'redis':
        this.#policy.redis(request.port, request.command);
        return {id, kind: 'reply', reply: await reader.redis(request.port, request.command, signal)};
      case 'ping':
        // This starts no command. A failed ping means that the controller is unreachable, which a busy one is not.
        return {id, kind: 'pong', user: userInfo().username, clockOffsetMs: 0};
      case 'follow':
      case 'stop':
        throw new HpchaError({code: 'bug', where: 'look helper', what: 'this request has no single response'});
    }
  }

  #follow({id, argv}: Extract<ReadRequest, {ask: 'follow'}>, signal: AbortSignal): void {
    try {
      const sink = {
        onLine: (line: string) => this.#send({id, kind: 'line', line}),
        onState: (state: {kind: 'open'} | {kind: 'lost'; error: HpchaError; retryMs: number}) =>
          this.#send(
            state.kind === 'open'
              ? {id, kind: 'open'}
              : {id, kind: 'lost', error: failureOf(state.error), retryMs: state.retryMs},
          ),
      };
      this.#connection.follow(this.#policy.look(argv), sink, signal);
    } catch (thrown) {
      this.#running.delete(id);
      this.#fail(id, thrown);
    }
  }

  #fail(id: number, thrown: unknown): void {
    this.#send({id, kind: 'error', error: failureOf(toHpchaError(thrown, 'look helper'))});
  }

  #send(response: ReadResponse): void {
    writeLine(this.#stream, response);
  }
}

function failureOf({code, where, what, hint}: HpchaError): ReadFailure {
  return {code, where, what, ...(hint === undefined ? {} : {hint})};
}
