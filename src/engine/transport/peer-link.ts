// Reaches another controller through its peer helper instead of SSH. Helpers have a web user's token but no SSH key.

import type {Duplex} from 'node:stream';
import {connect} from 'node:tls';
import type {HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {bounded} from './deadlines.ts';
import {timeoutError} from './errors.ts';
import type {ExecRequest, Link, RawOutput, StreamTarget} from './link.ts';
import {describeTarget} from './link.ts';
import {PeerCommand, PeerConnection, peerStream} from './peer-connection.ts';
import {peerFailure, peerIdentity, peerPort, peerPsk, peerTls} from './peer-protocol.ts';

/** The credentials for calling another helper: the root-only shared key, and the token of the user being served. */
export type PeerAccess = {readonly key: Secret; readonly token: Secret; readonly port?: number};

/** systemd starts a process on the peer for each connection. That takes 0.3 s, and much longer on a busy host. */
const connectTimeoutMs = 12_000;
const openStreamTimeoutMs = 5_000;

export class PeerLink implements Link {
  /** Each command costs a round trip, so reads are batched as they are over SSH. */
  readonly batchesReads = true;
  readonly user = 'root';
  readonly host: string;
  readonly address: string;
  readonly #access: PeerAccess;
  readonly #port: number;
  #connection: Promise<PeerConnection> | undefined;

  constructor(host: string, address: string, access: PeerAccess, port: number = access.port ?? peerPort) {
    this.#port = port;
    this.host = host;
    this.address = address;
    this.#access = access;
  }

  async exec(request: ExecRequest, signal: AbortSignal): Promise<RawOutput> {
    const connection = await this.#connected(signal);
    const onTimeout = (): HpchaError => timeoutError(this.host, request.argv[0], request.timeoutMs);
    return bounded<RawOutput>({signal, timeoutMs: request.timeoutMs, where: this.host, onTimeout}, (resolve, reject) =>
      new PeerCommand(connection, this.host, request, resolve, reject).start(),
    );
  }

  async openStream(target: StreamTarget, signal: AbortSignal): Promise<Duplex> {
    const connection = await this.#connected(signal);
    const onTimeout = (): HpchaError =>
      timeoutError(this.host, t('opening {name}', {name: describeTarget(target)}), openStreamTimeoutMs);
    return bounded<Duplex>({signal, timeoutMs: openStreamTimeoutMs, where: this.host, onTimeout}, (resolve, reject) => {
      const stream = peerStream(connection, this.host, target, () => resolve(stream), reject);
      return () => stream.destroy();
    });
  }

  async close(): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    await connection?.then(
      (one) => one.end(),
      () => undefined,
    );
  }

  #connected(signal: AbortSignal): Promise<PeerConnection> {
    const onTimeout = (): HpchaError => timeoutError(this.host, t('connecting to the peer helper'), connectTimeoutMs);
    this.#connection ??= bounded<PeerConnection>(
      // The connection is shared, so one caller's abort must not cancel it for the others.
      {signal: new AbortController().signal, timeoutMs: connectTimeoutMs, where: this.host, onTimeout},
      (resolve, reject) => this.#connect(resolve, reject),
    );
    const connection = this.#connection;
    connection.then(
      (one) => one.onLost(() => this.#forget(connection)),
      () => this.#forget(connection),
    );
    return bounded<PeerConnection>(
      {signal, timeoutMs: connectTimeoutMs + 500, where: this.host, onTimeout},
      (resolve, reject) => {
        connection.then(resolve, reject);
        return () => undefined;
      },
    );
  }

  #forget(connection: Promise<PeerConnection>): void {
    if (this.#connection === connection) this.#connection = undefined;
  }

  #connect(resolve: (connection: PeerConnection) => void, reject: (error: unknown) => void): () => void {
    const psk = peerPsk(this.#access.key);
    const socket = connect({
      host: this.address,
      port: this.#port,
      ...peerTls,
      pskCallback: () => ({psk, identity: peerIdentity}),
      // The pre-shared key authenticates the peer as a controller of this cluster. There is no certificate to check.
      checkServerIdentity: () => undefined,
    });
    socket.setNoDelay(true);
    socket.setKeepAlive(true, 5_000);
    const connection = new PeerConnection(socket, this.host);
    connection.handle(0, {
      frame: (frame) => {
        if (frame.kind === 'ready') resolve(connection);
        else reject(peerFailure(frame, this.host));
      },
      lost: reject,
    });
    socket.once('secureConnect', () => connection.send(0, 'hello', {token: this.#access.token.reveal()}));
    return () => socket.destroy();
  }
}
