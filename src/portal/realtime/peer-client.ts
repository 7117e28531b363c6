// Fetches a peer's readings from its realtime service over a keep-alive connection, with limits on time and size.

import type {Agent} from 'node:https';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {Secret} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {HttpError, httpRequest} from '../../base/system/http-request.ts';
import {t} from '../../base/text/phrases.ts';
import {internalAgent} from '../app/internal-tls.ts';
import type {Received} from './fold-updates.ts';
import {signatureHeaders, signRequest, verifyResponse} from './peer-signatures.ts';
import {decodeUpdate} from './peer-updates.ts';

export type Peer = {readonly hostname: HostName; readonly address: string};

export type PeerClientDeps = {
  readonly node: HostName;
  readonly key: Secret;
  readonly identity: Secret;
  readonly port: number;
  readonly now: () => number;
};

export const readingsPath = '/internal/readings';
/** A powered-off controller sends no reset, and its peers must notice the outage before an operator does. */
const timeoutMs = 2_500;

/** The connection to one peer. It remembers the last revision, so that only changes are transferred. */
export class PeerClient {
  readonly peer: Peer;
  readonly #deps: PeerClientDeps;
  readonly #agent: Agent;
  #boot = '';
  #revision = -1;

  constructor(peer: Peer, deps: PeerClientDeps) {
    this.peer = peer;
    this.#deps = deps;
    this.#agent = internalAgent(deps.identity, {keepAlive: true, maxSockets: 1, timeout: 30_000});
  }

  close(): void {
    this.#agent.destroy();
  }

  /**
   * Rejects with `unreachable`, `timeout`, `auth` (wrong key or clock skew) or `parse`. After a failure, the next call
   * fetches everything again.
   */
  async ask(signal: AbortSignal): Promise<Received> {
    const {node, key, now} = this.#deps;
    const path = `${readingsPath}?boot=${this.#boot}&after=${this.#revision}`;
    const headers = signRequest(key, node, path, now());
    const startedAt = performance.now();
    try {
      const {body, signature, status} = await this.#get(path, headers, signal);
      const rttMs = performance.now() - startedAt;
      if (status !== 200)
        throw this.#error(status === 401 ? 'auth' : 'command', `HTTP ${status}: ${body.slice(0, 200)}`);
      verifyResponse(key, headers[signatureHeaders.nonce], body, signature, this.peer.hostname);
      const update = decodeUpdate(body);
      if (update === undefined || update.node !== this.peer.hostname)
        throw this.#error('parse', 'cannot parse its readings; it may run a different version');
      this.#boot = update.boot;
      this.#revision = update.revision;
      return {offer: update, rttMs, at: now()};
    } catch (thrown) {
      this.#boot = '';
      this.#revision = -1;
      throw isHpchaError(thrown) ? thrown : this.#error('unreachable', String(thrown));
    }
  }

  async #get(path: string, headers: Record<string, string>, signal: AbortSignal) {
    const url = `https://${this.peer.address}:${this.#deps.port}${path}`;
    try {
      const response = await httpRequest(url, {headers, agent: this.#agent, timeoutMs, signal});
      return {...response, body: response.body.toString(), signature: response.headers[signatureHeaders.signature]};
    } catch (thrown) {
      if (!(thrown instanceof HttpError)) throw thrown;
      throw thrown.kind === 'timeout'
        ? this.#error(
            'timeout',
            t('its realtime service did not respond within {seconds} s', {seconds: timeoutMs / 1000}),
          )
        : this.#error('unreachable', t('its realtime service is unreachable: {why}', {why: thrown.message}));
    }
  }

  #error(code: HpchaError['code'], what: Text): HpchaError {
    return new HpchaError({code, where: this.peer.hostname, what});
  }
}
