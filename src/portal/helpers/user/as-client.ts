// The client with which a web service calls the user helper (hpcha-as). A request or a response can have a streamed
// body, and a refusal is rethrown unchanged.

import {Readable} from 'node:stream';
import type {FastifyReply, FastifyRequest} from 'fastify';
import type * as z from 'zod';
import {isHpchaError} from '../../../base/core/error.ts';
import {jsonOrUndefined} from '../../../base/core/json.ts';
import {type RefusalCode, refusals} from '../../../base/text/web/refusals.ts';
import type {WebContext} from '../../app/web-app.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {callerOf} from '../../session/gate.ts';
import {AsPool, type Lease} from './as-pool.ts';
import {
  type AsKind,
  type AsQuestion,
  type AsResponse,
  asRefusalSchema,
  asResponseSchema,
  maxResponseLineBytes,
} from './protocol.ts';
import {BodyFailed} from './wire.ts';

/** The user of a request. The token is sent to the helper, which verifies it again. */
export type OnBehalf = {readonly token: string; readonly unix: string; readonly signal: AbortSignal};

/**
 * Time limits for the response line. Slurm commands may wait for a failover, and the checksum of 50 GB takes minutes.
 */
const responseTimeoutMs: Readonly<Partial<Record<AsKind, number>>> = {
  'upload-finish': 900_000,
  delete: 300_000,
  'trash-purge': 300_000,
};
const defaultTimeoutMs = 60_000;
/** These requests hold their connection for as long as a transfer takes. */
const transferring: ReadonlySet<AsKind> = new Set<AsKind>([
  'read',
  'archive',
  'checksums',
  'task',
  'upload-append',
  'upload-finish',
]);

export type Received<T> = {readonly value: T; readonly body: Readable | null};

export class AsClient {
  readonly #pool: AsPool;

  constructor(pool: AsPool) {
    this.#pool = pool;
  }

  /** Resolves to the response's value. Rejects with the helper's refusal, or with a `helper-…` refusal. */
  async ask<T>(whose: OnBehalf, request: AsQuestion, schema: z.ZodType<T>): Promise<T> {
    const {value, body} = await this.receive(whose, request, schema);
    body?.destroy();
    return value;
  }

  /**
   * Resolves to the value and a stream of the body, if there is one. The stream fails if the helper does. Destroy it to
   * abort.
   */
  async receive<T>(whose: OnBehalf, request: AsQuestion, schema: z.ZodType<T>): Promise<Received<T>> {
    return this.#hold(whose, request.kind, async (lease) => {
      await lease.wire.sendLine({token: whose.token, request});
      const response = await readResponse(lease, request.kind);
      const value = schema.parse(response.value);
      if (!response.body) {
        lease.giveBack();
        return {value, body: null};
      }
      return {value, body: streamOf(lease)};
    });
  }

  /**
   * Sends a body and resolves to the response. If the body fails midway, the part that arrived is kept, and the
   * response says how much that is.
   */
  async send<T>(whose: OnBehalf, request: AsQuestion, body: AsyncIterable<Buffer>, schema: z.ZodType<T>): Promise<T> {
    return this.#hold(whose, request.kind, async (lease) => {
      await lease.wire.sendLine({token: whose.token, request});
      const sent = sendBody(lease, body);
      const answered = readResponse(lease, request.kind, sent);
      // A refusal can arrive while the body is still being sent, so the response is awaited first.
      const response = await answered;
      await sent;
      lease.giveBack();
      return schema.parse(response.value);
    });
  }

  /**
   * An aborted transfer drops its connection. Any other request runs to completion even if its client has left. Killing
   * the helper made the next request start a new one, and a controller that had been slow once never caught up (500
   * clients, 200 requests a second, each aborted after 20 s).
   */
  async #hold<T>(whose: OnBehalf, kind: AsKind, use: (lease: Lease) => Promise<T>): Promise<T> {
    const transfers = transferring.has(kind);
    const lease = await this.#pool.lease(whose.unix, whose.signal, transfers);
    const gone = Promise.withResolvers<never>();
    const leave = (): void => {
      if (transfers) lease.drop();
      else gone.reject(new WebRefusal('helper-failed', {why: 'the client disconnected'}));
    };
    const used = use(lease).catch((thrown: unknown) => {
      lease.drop();
      throw asRefusal(thrown);
    });
    whose.signal.addEventListener('abort', leave, {once: true});
    if (whose.signal.aborted) leave();
    try {
      return await Promise.race([used, gone.promise]);
    } finally {
      whose.signal.removeEventListener('abort', leave);
    }
  }
}

function asRefusal(thrown: unknown): unknown {
  if (thrown instanceof WebRefusal || !isHpchaError(thrown)) return thrown;
  return new WebRefusal('helper-failed', {why: thrown.what}, {cause: thrown});
}

async function readResponse(
  lease: Lease,
  kind: AsKind,
  startsAfter: Promise<void> = Promise.resolve(),
): Promise<Extract<AsResponse, {ok: true}>> {
  let timer: NodeJS.Timeout | undefined;
  // An upload can take any time, so the time limit starts when its body has been sent.
  const startClock = (): void => {
    timer = setTimeout(() => lease.drop(), responseTimeoutMs[kind] ?? defaultTimeoutMs);
  };
  startsAfter.then(startClock, startClock);
  try {
    const line = await lease.wire.line(maxResponseLineBytes);
    lease.answered();
    if (line === null) throw new WebRefusal('helper-failed', {why: 'the helper exited'});
    const response = asResponseSchema.parse(JSON.parse(line));
    if (!response.ok) {
      if (!response.ends) lease.giveBack();
      throw refusalOf(response);
    }
    return response;
  } finally {
    startsAfter.finally(() => clearTimeout(timer)).catch(() => undefined);
    clearTimeout(timer);
  }
}

function refusalOf(response: z.output<typeof asRefusalSchema>): WebRefusal {
  if (isRefusalCode(response.refusal)) return new WebRefusal(response.refusal, response.params);
  return new WebRefusal('helper-failed', {why: response.refusal});
}

function isRefusalCode(code: string): code is RefusalCode {
  return Object.hasOwn(refusals, code);
}

async function sendBody(lease: Lease, body: AsyncIterable<Buffer>): Promise<void> {
  const {wire} = lease;
  try {
    for await (const piece of body) await wire.sendBytes(piece);
  } catch {
    // The browser disconnected or the helper refused. In both cases the response reports the state.
    if (!wire.over) await wire.sendFailure('the client disconnected').catch(() => undefined);
    return;
  }
  if (!wire.over) await wire.sendEnd().catch(() => undefined);
}

function streamOf(lease: Lease): Readable {
  const pieces = async function* (): AsyncGenerator<Buffer> {
    let whole = false;
    try {
      yield* lease.wire.body();
      whole = true;
    } catch (thrown) {
      const refused =
        thrown instanceof BodyFailed ? asRefusalSchema.safeParse(jsonOrUndefined(thrown.reason)) : undefined;
      throw refused?.data === undefined ? asRefusal(thrown) : refusalOf(refused.data);
    } finally {
      if (whole) lease.giveBack();
      else lease.drop();
    }
  };
  const stream = Readable.from(pieces(), {objectMode: false, highWaterMark: 512 * 1024});
  // A stream that is destroyed before its first chunk never runs the generator.
  stream.once('close', () => lease.drop());
  return stream;
}

export const asSocketPath = '/run/hpcha/as.sock';

export type AsHelper = {
  readonly client: AsClient;
  /** For reads, which are aborted when the browser disconnects. */
  readonly read: (request: FastifyRequest, reply: FastifyReply) => OnBehalf;
  /** For changes, which run to completion even if the browser disconnects, so that none is left half done. */
  readonly change: (request: FastifyRequest) => OnBehalf;
};

/** Connects a web service to the helper, with one pool and a health check. Only tests use another `socketPath`. */
export function connectAsHelper(context: WebContext, socketPath: string): AsHelper {
  const pool = new AsPool({socketPath, node: context.settings.node, now: () => Date.now()});
  context.health.add('helper', {essential: true, check: () => pool.check()});
  context.root.addHook('onClose', async () => pool.close());
  return {
    client: new AsClient(pool),
    read: (request, reply) => {
      const gone = new AbortController();
      reply.raw.once('close', () => {
        if (!reply.raw.writableFinished) gone.abort();
      });
      return {...whoseOf(request), signal: gone.signal};
    },
    change: (request) => ({...whoseOf(request), signal: context.signal}),
  };
}

function whoseOf(request: FastifyRequest): {readonly token: string; readonly unix: string} {
  const {token, claims} = callerOf(request);
  if (claims.unix === null) throw new WebRefusal('no-unix-account', {name: claims.name});
  return {token, unix: claims.unix};
}
