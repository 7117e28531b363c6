// The TLS connection to a peer helper, and the commands and streams that it carries.

import {Duplex, PassThrough} from 'node:stream';
import type {TLSSocket} from 'node:tls';
import type {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {lostError, messageOf} from './errors.ts';
import type {ExecRequest, RawOutput, StreamTarget} from './link.ts';
import type {PeerFrame} from './peer-protocol.ts';
import {PeerFrameReader, peerFailure, peerFrame, peerJson} from './peer-protocol.ts';
import {BoundedBytes} from './stream-buffers.ts';

type Handler = {frame(frame: PeerFrame): void; lost(error: HpchaError): void};

/** One TLS connection that carries many commands and streams. Each frame is routed to the handler of its id. */
export class PeerConnection {
  readonly #socket: TLSSocket;
  readonly #host: string;
  readonly #handlers = new Map<number, Handler>();
  readonly #frames = new PeerFrameReader();
  #nextId = 1;
  #onLost: () => void = () => undefined;

  constructor(socket: TLSSocket, host: string) {
    this.#socket = socket;
    this.#host = host;
    let why: Text = t('closed by the remote host');
    socket.on('error', (error) => {
      why = messageOf(error);
    });
    socket.on('close', () => this.#lost(lostError(host, t('peer helper: {why}', {why}))));
    socket.on('data', (chunk: Buffer) => {
      try {
        for (const frame of this.#frames.read(chunk)) this.#handlers.get(frame.id)?.frame(frame);
      } catch (error) {
        socket.destroy(error instanceof Error ? error : undefined);
      }
    });
  }

  onLost(report: () => void): void {
    this.#onLost = report;
    if (this.#socket.destroyed) report();
  }

  begin(handler: Handler): number {
    const id = this.#nextId++;
    this.handle(id, handler);
    if (this.#socket.destroyed) handler.lost(lostError(this.#host, t('closed by the remote host')));
    return id;
  }

  handle(id: number, handler: Handler): void {
    this.#handlers.set(id, handler);
  }

  forget(id: number): void {
    this.#handlers.delete(id);
  }

  send(id: number, kind: Parameters<typeof peerFrame>[1], bytes?: Buffer | object, done?: () => void): void {
    if (this.#socket.destroyed) return;
    this.#socket.write(peerFrame(id, kind, bytes), () => done?.());
  }

  end(): void {
    this.#socket.end();
  }

  #lost(error: HpchaError): void {
    for (const handler of [...this.#handlers.values()]) handler.lost(error);
    this.#handlers.clear();
    this.#onLost();
  }
}

/** One command that a peer helper runs for us. */
export class PeerCommand {
  readonly #connection: PeerConnection;
  readonly #host: string;
  readonly #request: ExecRequest;
  readonly #stdout = new BoundedBytes();
  readonly #stderr = new BoundedBytes();
  readonly #resolve: (output: RawOutput) => void;
  readonly #reject: (error: unknown) => void;
  readonly #startedAt = performance.now();
  #id = 0;

  constructor(
    connection: PeerConnection,
    host: string,
    request: ExecRequest,
    resolve: (output: RawOutput) => void,
    reject: (error: unknown) => void,
  ) {
    this.#connection = connection;
    this.#host = host;
    this.#request = request;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  /** Starts the command, and returns a function that kills it. */
  start(): () => void {
    const {argv, stdin, holdStdin, timeoutMs, onStart, onFlow} = this.#request;
    this.#id = this.#connection.begin({frame: (frame) => this.#receive(frame), lost: (error) => this.#reject(error)});
    this.#connection.send(this.#id, 'exec', {argv, timeoutMs});
    if (stdin !== undefined) this.#connection.send(this.#id, 'stdin', Buffer.from(stdin));
    // No flow control is needed. High-volume streams, such as followed logs, go through the probe helper instead.
    onFlow?.({pause: () => undefined, resume: () => undefined});
    if (onStart !== undefined) {
      const pipe = new PassThrough();
      pipe.on('data', (chunk: Buffer) => this.#connection.send(this.#id, 'stdin', chunk));
      pipe.on('end', () => this.#connection.send(this.#id, 'end'));
      onStart(pipe);
    }
    if (holdStdin !== true) this.#connection.send(this.#id, 'end');
    return () => {
      this.#connection.send(this.#id, 'kill');
      this.#connection.forget(this.#id);
    };
  }

  #receive(frame: PeerFrame): void {
    const {onStdout, onChunk} = this.#request;
    if (frame.kind === 'stdout') {
      if (onStdout === undefined) this.#stdout.add(frame.bytes);
      else onStdout(frame.bytes);
      onChunk?.('stdout', frame.bytes);
    } else if (frame.kind === 'stderr') {
      this.#stderr.add(frame.bytes);
      onChunk?.('stderr', frame.bytes);
    } else {
      this.#connection.forget(this.#id);
      if (frame.kind === 'exit') this.#resolve(this.#output(frame));
      else this.#reject(peerFailure(frame, this.#host));
    }
  }

  #output(frame: PeerFrame): RawOutput {
    const json = peerJson(frame);
    const exitCode: unknown = typeof json === 'object' && json !== null ? Reflect.get(json, 'exitCode') : undefined;
    return {
      exitCode: typeof exitCode === 'number' ? exitCode : 255,
      stdout: this.#stdout.bytes(),
      stderr: this.#stderr.bytes(),
      tookMs: performance.now() - this.#startedAt,
      truncated: this.#stdout.truncated || this.#stderr.truncated,
    };
  }
}

/**
 * Opens a stream to a port or socket on a peer. `ready` is called when the remote end is open, and `failed` if it
 * cannot be opened. Destroying the stream closes the remote end.
 */
export function peerStream(
  connection: PeerConnection,
  host: string,
  target: StreamTarget,
  ready: () => void,
  failed: (error: unknown) => void,
): Duplex {
  let id = 0;
  const stream = new Duplex({
    read: () => undefined,
    write: (chunk: Buffer, _encoding, done) => connection.send(id, 'stdin', Buffer.from(chunk), () => done()),
    final: (done) => {
      connection.send(id, 'end');
      done();
    },
    destroy: (error, done) => {
      connection.send(id, 'kill');
      connection.forget(id);
      done(error);
    },
  });
  const fail = (error: HpchaError): void => {
    failed(error);
    stream.destroy(error);
  };
  // The stream has no error listener until it is handed to the caller.
  stream.on('error', () => undefined);
  id = connection.begin({
    frame: (frame) => {
      if (frame.kind === 'ready') ready();
      else if (frame.kind === 'stdout') stream.push(frame.bytes);
      else if (frame.kind === 'closed') stream.push(null);
      else fail(peerFailure(frame, host));
    },
    lost: fail,
  });
  connection.send(id, 'open', target);
  return stream;
}
