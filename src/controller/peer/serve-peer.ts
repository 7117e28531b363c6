// The server side of the peer protocol. It runs commands and opens streams for an authenticated helper.

import type {Duplex, Writable} from 'node:stream';
import * as z from 'zod';
import {type HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {ExecRequest, Link} from '../../engine/transport/link.ts';
import {
  type PeerFrame,
  type PeerFrameKind,
  PeerFrameReader,
  peerFrame,
  peerJson,
} from '../../engine/transport/peer-protocol.ts';

const helloSchema = z.strictObject({token: z.string().max(8192)});
const execSchema = z.strictObject({
  argv: z.tuple([z.string().min(1)], z.string()),
  timeoutMs: z.number().positive(),
});
const targetSchema = z.discriminatedUnion('kind', [
  z.strictObject({kind: z.literal('unix'), path: z.string().startsWith('/')}),
  z.strictObject({kind: z.literal('tcp'), port: z.int().min(1).max(65535)}),
]);

/** This is far more than one Runner and its probes need. */
const maxConcurrent = 200;
/** An idle connection would otherwise hold a root process forever. */
const helloMs = 15_000;
/** The command's output is paused when this many bytes are unsent. */
const unsentBytes = 8 * 1024 * 1024;

type RunningRequest = {readonly abort: AbortController; stdin?: Writable; early: Buffer[]; ended: boolean};

/**
 * Runs commands and opens streams for a peer. Resolves when the peer disconnects, and aborts whatever is still running.
 * `admit` rejects an invalid token.
 */
export async function servePeer(stream: Duplex, link: Link, admit: (token: string) => Promise<void>): Promise<void> {
  const peer = new Peer(stream, link, admit);
  const frames = new PeerFrameReader();
  const timer = setTimeout(() => peer.isAdmitted || stream.destroy(), helloMs);
  try {
    for await (const chunk of stream) {
      for (const frame of frames.read(Buffer.from(chunk))) await peer.take(frame);
    }
  } catch {
    // The peer has disconnected or sent an invalid frame, so the error cannot be reported to it.
    stream.destroy();
  } finally {
    clearTimeout(timer);
    peer.close();
  }
}

class Peer {
  readonly #stream: Duplex;
  readonly #link: Link;
  readonly #admit: (token: string) => Promise<void>;
  readonly #running = new Map<number, RunningRequest>();
  isAdmitted = false;

  constructor(stream: Duplex, link: Link, admit: (token: string) => Promise<void>) {
    this.#stream = stream;
    this.#link = link;
    this.#admit = admit;
  }

  close(): void {
    for (const {abort} of this.#running.values()) abort.abort();
    this.#running.clear();
  }

  /** Rejects, which closes the connection, on any frame that precedes a valid token. */
  async take(frame: PeerFrame): Promise<void> {
    if (!this.isAdmitted) return this.#hello(frame);
    switch (frame.kind) {
      case 'exec':
        return this.#exec(frame);
      case 'open':
        return this.#open(frame);
      case 'stdin':
        return this.#write(frame);
      case 'end':
        return this.#endInput(frame.id);
      case 'kill':
        this.#running.get(frame.id)?.abort.abort();
        this.#running.delete(frame.id);
        return;
      default:
        throw new TypeError(`unexpected frame from a peer: ${frame.kind}`);
    }
  }

  async #hello(frame: PeerFrame): Promise<void> {
    const read = frame.kind === 'hello' ? helloSchema.safeParse(peerJson(frame)) : undefined;
    if (read?.success !== true) throw new TypeError('the first frame must be hello');
    try {
      await this.#admit(read.data.token);
    } catch (thrown) {
      this.#fail(0, toHpchaError(thrown, 'peer'));
      this.#stream.end();
      return;
    }
    this.isAdmitted = true;
    this.#send(0, 'ready');
  }

  #exec(frame: PeerFrame): void {
    const {argv, timeoutMs} = execSchema.parse(peerJson(frame));
    const going = this.#begin(frame.id);
    const request: ExecRequest = {
      argv,
      timeoutMs,
      holdStdin: true,
      onStart: (stdin) => this.#takeStdin(going, stdin),
      onStdout: (chunk) => this.#send(frame.id, 'stdout', chunk),
      onChunk: (stream, chunk) => (stream === 'stderr' ? this.#send(frame.id, 'stderr', chunk) : undefined),
    };
    this.#link.exec(request, going.abort.signal).then(
      ({exitCode}) => this.#end(frame.id, 'exit', {exitCode}),
      (thrown: unknown) => this.#end(frame.id, 'fail', failure(toHpchaError(thrown, this.#link.host))),
    );
  }

  #open(frame: PeerFrame): void {
    const target = targetSchema.parse(peerJson(frame));
    const going = this.#begin(frame.id);
    this.#link.openStream(target, going.abort.signal).then(
      (opened) => this.#pass(frame.id, going, opened),
      (thrown: unknown) => this.#end(frame.id, 'fail', failure(toHpchaError(thrown, this.#link.host))),
    );
  }

  #pass(id: number, going: RunningRequest, opened: Duplex): void {
    going.abort.signal.addEventListener('abort', () => opened.destroy(), {once: true});
    opened.on('error', () => opened.destroy());
    opened.on('data', (chunk: Buffer) => {
      this.#send(id, 'stdout', chunk);
      if (this.#stream.writableLength <= unsentBytes) return;
      opened.pause();
      this.#stream.once('drain', () => opened.resume());
    });
    opened.on('close', () => this.#end(id, 'closed'));
    this.#send(id, 'ready');
    this.#takeStdin(going, opened);
  }

  #begin(id: number): RunningRequest {
    if (id === 0 || this.#running.has(id) || this.#running.size >= maxConcurrent)
      throw new RangeError('too many concurrent requests');
    const going: RunningRequest = {abort: new AbortController(), early: [], ended: false};
    this.#running.set(id, going);
    return going;
  }

  /** Writes the input that arrived before the command started. */
  #takeStdin(going: RunningRequest, stdin: Writable): void {
    going.stdin = stdin;
    stdin.on('error', () => undefined);
    for (const chunk of going.early) stdin.write(chunk);
    going.early = [];
    if (going.ended) stdin.end();
  }

  #write({id, bytes}: PeerFrame): void {
    const going = this.#running.get(id);
    if (going?.stdin === undefined) going?.early.push(bytes);
    else going.stdin.write(bytes);
  }

  #endInput(id: number): void {
    const going = this.#running.get(id);
    if (going === undefined) return;
    going.ended = true;
    going.stdin?.end();
  }

  #end(id: number, kind: 'exit' | 'fail' | 'closed', body: object = {}): void {
    if (!this.#running.delete(id)) return;
    this.#send(id, kind, body);
  }

  #fail(id: number, error: HpchaError): void {
    this.#send(id, 'fail', failure(error));
  }

  #send(id: number, kind: PeerFrameKind, bytes?: Buffer | object): void {
    if (!this.#stream.destroyed && !this.#stream.writableEnded) this.#stream.write(peerFrame(id, kind, bytes));
  }
}

function failure({code, what}: HpchaError): object {
  return {code, what};
}
