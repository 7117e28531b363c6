// Asks a peer's realtime for its readings: signed both ways (HMAC), bounded in time and size, over a connection that is kept open.

import {createHash, createHmac, randomBytes, timingSafeEqual} from 'node:crypto';
import {Agent, request} from 'node:http';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import type {Secret} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {decodeUpdate, type Received} from './peer-updates.ts';

// Proof that a question between controllers, and its answer, come from who knows the cluster's key: HMAC, a time and a nonce.

export const signatureHeaders = {
  node: 'x-hpcha-node',
  time: 'x-hpcha-time',
  nonce: 'x-hpcha-nonce',
  signature: 'x-hpcha-signature',
} as const;

export type SignedHeaders = Readonly<Record<(typeof signatureHeaders)[keyof typeof signatureHeaders], string>>;
type GivenHeaders = Readonly<Record<string, string | readonly string[] | undefined>>;

/** Clocks of controllers further apart than this are critical by themselves (5 s); what is older may be a copy of a question. */
const windowMs = 30_000;
/** Two questions a second from each peer for twice the window are a few hundred; beyond this somebody else is asking. */
const mostNonces = 20_000;

/** The question `GET path` as `node` signs it; `path` with its query. */
export function signQuestion(key: Secret, node: string, path: string, now: number): SignedHeaders {
  const nonce = randomBytes(16).toString('base64url');
  const time = String(now);
  return {
    [signatureHeaders.node]: node,
    [signatureHeaders.time]: time,
    [signatureHeaders.nonce]: nonce,
    [signatureHeaders.signature]: hmac(key, ['question', node, time, nonce, path]),
  };
}

/** Binds an answer to its question, so that neither another answer nor an old one can be put in its place. */
export function signAnswer(key: Secret, nonce: string, body: string): string {
  return hmac(key, ['answer', nonce, createHash('sha256').update(body).digest('hex')]);
}

/** Throws HpchaError `auth`. */
export function checkAnswer(key: Secret, nonce: string, body: string, signature: unknown, where: string): void {
  if (!same(signAnswer(key, nonce, body), signature)) throw refused(where, 'its answer is not signed by this cluster');
}

/** Checks questions; remembers nonces for as long as their time would be accepted. */
export class QuestionCheck {
  readonly #key: Secret;
  readonly #nodes: ReadonlySet<string>;
  readonly #now: () => number;
  readonly #seen = new Map<string, number>();

  constructor(key: Secret, nodes: readonly string[], now: () => number) {
    this.#key = key;
    this.#nodes = new Set(nodes);
    this.#now = now;
  }

  /** The nonce, to sign the answer with. Throws HpchaError `auth` for what is unsigned, foreign, too old, from the future or repeated. */
  check(headers: GivenHeaders, path: string): string {
    const [node, time, nonce, signature] = [
      headers[signatureHeaders.node],
      headers[signatureHeaders.time],
      headers[signatureHeaders.nonce],
      headers[signatureHeaders.signature],
    ];
    if (typeof node !== 'string' || typeof time !== 'string' || typeof nonce !== 'string' || nonce.length > 64)
      throw refused('readings', 'the question is not signed');
    const expected = hmac(this.#key, ['question', node, time, nonce, path]);
    if (!same(expected, signature)) throw refused('readings', 'the question is not signed by this cluster');
    if (!this.#nodes.has(node)) throw refused('readings', t('{host} is no controller of this cluster', {host: node}));
    const now = this.#now();
    if (!(Math.abs(now - Number(time)) <= windowMs))
      throw refused(
        'readings',
        `the question is ${Math.round((now - Number(time)) / 1000)} s old: are the clocks set?`,
      );
    this.#remember(nonce, now);
    return nonce;
  }

  #remember(nonce: string, now: number): void {
    // In the order of their coming, so the oldest are in front.
    for (const [old, until] of this.#seen) {
      if (until > now) break;
      this.#seen.delete(old);
    }
    if (this.#seen.has(nonce)) throw refused('readings', 'the question was asked before');
    if (this.#seen.size >= mostNonces) throw refused('readings', 'too many questions');
    this.#seen.set(nonce, now + 2 * windowMs);
  }
}

function hmac(key: Secret, parts: readonly string[]): string {
  return createHmac('sha256', key.reveal()).update(parts.join('\n')).digest('base64url');
}

function same(expected: string, given: unknown): boolean {
  if (typeof given !== 'string') return false;
  const [left, right] = [Buffer.from(expected), Buffer.from(given)];
  return left.length === right.length && timingSafeEqual(left, right);
}

function refused(where: string, what: Text): HpchaError {
  return new HpchaError({code: 'auth', where, what});
}

export type Peer = {readonly hostname: HostName; readonly address: string};

export type AskPeerDeps = {
  readonly node: HostName;
  readonly key: Secret;
  readonly port: number;
  readonly now: () => number;
};

export const readingsPath = '/internal/readings';
/** A controller that was powered off answers nothing at all: its peers must notice before an operator does. */
const timeoutMs = 2_500;
const longestAnswer = 8 * 1024 * 1024;

/** One connection a peer; remembers what was heard, so that only changes travel. */
export class AskPeer {
  readonly peer: Peer;
  readonly #deps: AskPeerDeps;
  readonly #agent = new Agent({keepAlive: true, maxSockets: 1, timeout: 30_000});
  #boot = '';
  #revision = -1;

  constructor(peer: Peer, deps: AskPeerDeps) {
    this.peer = peer;
    this.#deps = deps;
  }

  close(): void {
    this.#agent.destroy();
  }

  /** Rejects with `unreachable`, `timeout`, `auth` (wrong key, clocks apart) or `parse`. After a failure everything is asked anew. */
  async ask(signal: AbortSignal): Promise<Received> {
    const {node, key, now} = this.#deps;
    const path = `${readingsPath}?boot=${this.#boot}&after=${this.#revision}`;
    const headers = signQuestion(key, node, path, now());
    const startedAt = performance.now();
    try {
      const {body, signature, status} = await this.#get(path, headers, signal);
      const rttMs = performance.now() - startedAt;
      if (status !== 200)
        throw this.#error(status === 401 ? 'auth' : 'command', `it answered ${status}: ${body.slice(0, 200)}`);
      checkAnswer(key, headers[signatureHeaders.nonce], body, signature, this.peer.hostname);
      const update = decodeUpdate(body);
      if (update === undefined || update.node !== this.peer.hostname)
        throw this.#error('parse', 'its readings cannot be read: another version?');
      this.#boot = update.boot;
      this.#revision = update.revision;
      return {offer: update, rttMs, at: now()};
    } catch (thrown) {
      this.#boot = '';
      this.#revision = -1;
      throw isHpchaError(thrown) ? thrown : this.#error('unreachable', String(thrown));
    }
  }

  #get(path: string, headers: Record<string, string>, signal: AbortSignal) {
    const {promise, resolve, reject} = Promise.withResolvers<{body: string; signature: unknown; status: number}>();
    const late = AbortSignal.timeout(timeoutMs);
    const asked = request({
      host: this.peer.address,
      port: this.#deps.port,
      path,
      headers,
      agent: this.#agent,
      signal: AbortSignal.any([signal, late]),
    });
    const fail = (error: Error): void =>
      reject(
        late.aborted
          ? this.#error(
              'timeout',
              t('its web service realtime did not answer within {seconds} s', {seconds: timeoutMs / 1000}),
            )
          : this.#error('unreachable', t('its web service realtime cannot be reached: {why}', {why: error.message})),
      );
    asked.on('error', fail);
    asked.on('response', (response) => {
      const chunks: Buffer[] = [];
      let length = 0;
      response.on('data', (chunk: Buffer) => {
        length += chunk.length;
        if (length > longestAnswer) response.destroy(new Error('its answer is too long'));
        else chunks.push(chunk);
      });
      response.on('error', fail);
      response.on('end', () =>
        resolve({
          body: Buffer.concat(chunks).toString('utf8'),
          signature: response.headers[signatureHeaders.signature],
          status: response.statusCode ?? 0,
        }),
      );
    });
    asked.end();
    return promise;
  }

  #error(code: HpchaError['code'], what: Text): HpchaError {
    return new HpchaError({code, where: this.peer.hostname, what});
  }
}
