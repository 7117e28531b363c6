// Authenticates requests and responses between controllers with an HMAC, a timestamp and a nonce.

import {createHash, createHmac, randomBytes, timingSafeEqual} from 'node:crypto';
import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';

export const signatureHeaders = {
  node: 'x-hpcha-node',
  time: 'x-hpcha-time',
  nonce: 'x-hpcha-nonce',
  signature: 'x-hpcha-signature',
} as const;

export type SignedHeaders = Readonly<Record<(typeof signatureHeaders)[keyof typeof signatureHeaders], string>>;
type GivenHeaders = Readonly<Record<string, string | readonly string[] | undefined>>;

/** Older requests may be replays. A clock skew above 5 s is already reported as critical. */
const windowMs = 30_000;
/** Legitimate peers produce only a few hundred nonces within twice the window. */
const maxNonces = 20_000;

/** Signs `GET path` as `node`. The path includes the query string. */
export function signRequest(key: Secret, node: string, path: string, now: number): SignedHeaders {
  const nonce = randomBytes(16).toString('base64url');
  const time = String(now);
  return {
    [signatureHeaders.node]: node,
    [signatureHeaders.time]: time,
    [signatureHeaders.nonce]: nonce,
    [signatureHeaders.signature]: hmac(key, ['question', node, time, nonce, path]),
  };
}

/** Binds a response to its request, so that it cannot be replaced with another response or an old one. */
export function signResponse(key: Secret, nonce: string, body: string): string {
  return hmac(key, ['answer', nonce, createHash('sha256').update(body).digest('hex')]);
}

/** Throws the HpchaError `auth`. */
export function verifyResponse(key: Secret, nonce: string, body: string, signature: unknown, where: string): void {
  if (!same(signResponse(key, nonce, body), signature))
    throw refused(where, 'the response is not signed with this cluster’s key');
}

/** Verifies signed requests. It remembers each nonce for as long as its timestamp is acceptable. */
export class RequestVerifier {
  readonly #key: Secret;
  readonly #nodes: ReadonlySet<string>;
  readonly #now: () => number;
  readonly #seen = new Map<string, number>();

  constructor(key: Secret, nodes: readonly string[], now: () => number) {
    this.#key = key;
    this.#nodes = new Set(nodes);
    this.#now = now;
  }

  /**
   * Returns the nonce for signing the response. Throws the HpchaError `auth` for a request that is unsigned, from an
   * unknown host, outside the time window or replayed.
   */
  check(headers: GivenHeaders, path: string): string {
    const [node, time, nonce, signature] = [
      headers[signatureHeaders.node],
      headers[signatureHeaders.time],
      headers[signatureHeaders.nonce],
      headers[signatureHeaders.signature],
    ];
    if (typeof node !== 'string' || typeof time !== 'string' || typeof nonce !== 'string' || nonce.length > 64)
      throw refused('readings', 'the request is not signed');
    const expected = hmac(this.#key, ['question', node, time, nonce, path]);
    if (!same(expected, signature)) throw refused('readings', 'the request is not signed with this cluster’s key');
    if (!this.#nodes.has(node))
      throw refused('readings', t('{host} is not a controller of this cluster', {host: node}));
    const now = this.#now();
    if (!(Math.abs(now - Number(time)) <= windowMs))
      throw refused(
        'readings',
        `the request is ${Math.round((now - Number(time)) / 1000)} s old; it was delayed, or the clocks differ`,
      );
    this.#remember(nonce, now);
    return nonce;
  }

  #remember(nonce: string, now: number): void {
    // A Map keeps insertion order, so the oldest nonces come first.
    for (const [old, until] of this.#seen) {
      if (until > now) break;
      this.#seen.delete(old);
    }
    if (this.#seen.has(nonce)) throw refused('readings', 'replayed request');
    if (this.#seen.size >= maxNonces) throw refused('readings', 'too many requests');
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
