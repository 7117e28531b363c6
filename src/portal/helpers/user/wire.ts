// The wire protocol between a web service and the user helper: JSON lines for requests and responses, and
// length-prefixed frames for bodies.

import type {Duplex} from 'node:stream';
import {HpchaError} from '../../../base/core/error.ts';

/** This frame length signals that the sender failed. A JSON line with the reason follows. */
const failureMark = 0xffffffff;
const maxFrameBytes = 1024 * 1024;
/** Reading pauses when this many bytes are buffered. */
const readAheadBytes = 1024 * 1024;

/** The sender aborted a body. `reason` is the line that it sent. */
export class BodyFailed extends Error {
  readonly reason: string;
  constructor(reason: string) {
    super('the sender of a body failed');
    this.reason = reason;
  }
}

function connectionLost(what: string, cause?: unknown): HpchaError {
  return new HpchaError({code: 'unreachable', where: 'hpcha-as', what, ...(cause === undefined ? {} : {cause})});
}

/**
 * Reads in flowing mode into a bounded queue, so that a disconnect is noticed immediately, even between requests. Once
 * the connection is closed, every method rejects with HpchaError `unreachable`.
 */
export class Wire {
  readonly #socket: Duplex;
  readonly #queue: Buffer[] = [];
  #queued = 0;
  #over = false;
  #error: unknown;
  #wake: (() => void) | undefined;
  /** Resolves when the connection closes, for any reason. */
  readonly closed: Promise<void>;

  constructor(socket: Duplex) {
    this.#socket = socket;
    socket.on('data', (chunk: Buffer) => this.#take(chunk));
    socket.on('error', (error) => {
      this.#error = error;
      this.#finish();
    });
    socket.on('end', () => this.#finish());
    this.closed = new Promise((resolve) => {
      socket.once('close', () => {
        this.#finish();
        resolve();
      });
    });
  }

  get over(): boolean {
    return this.#over;
  }

  #take(chunk: Buffer): void {
    this.#queue.push(chunk);
    this.#queued += chunk.length;
    if (this.#queued > readAheadBytes) this.#socket.pause();
    this.#stir();
  }

  #finish(): void {
    this.#over = true;
    this.#stir();
  }

  #stir(): void {
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.();
  }

  /** Waits for data. Resolves to false at the end of the stream. */
  async #ready(): Promise<boolean> {
    while (this.#queue.length === 0) {
      if (this.#over) return false;
      this.#socket.resume();
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return true;
  }

  /** Takes at most `most` buffered bytes, without copying. */
  async #piece(most: number): Promise<Buffer> {
    if (!(await this.#ready())) throw connectionLost('the connection ended in the middle of a message', this.#error);
    const [first] = this.#queue;
    if (first === undefined) throw connectionLost('nothing to read');
    const taken = first.length > most ? first.subarray(0, most) : first;
    if (taken.length === first.length) this.#queue.shift();
    else this.#queue[0] = first.subarray(most);
    this.#queued -= taken.length;
    if (this.#queued <= readAheadBytes / 2) this.#socket.resume();
    return taken;
  }

  async #exactly(size: number): Promise<Buffer> {
    const parts: Buffer[] = [];
    for (let left = size; left > 0; ) {
      const part = await this.#piece(left);
      parts.push(part);
      left -= part.length;
    }
    return parts.length === 1 && parts[0] !== undefined ? parts[0] : Buffer.concat(parts);
  }

  /**
   * The next line without its newline, or null if the connection closed between lines. Rejects a line longer than
   * `limit` bytes.
   */
  async line(limit: number): Promise<string | null> {
    if (!(await this.#ready())) {
      if (this.#error !== undefined) throw connectionLost('the connection broke', this.#error);
      return null;
    }
    const parts: Buffer[] = [];
    for (let size = 0; ; ) {
      const part = await this.#piece(maxFrameBytes);
      const end = part.indexOf(10);
      const piece = end < 0 ? part : part.subarray(0, end);
      size += piece.length;
      if (size > limit) throw new HpchaError({code: 'bad-data', where: 'hpcha-as', what: 'a line is too long'});
      parts.push(piece);
      if (end < 0) continue;
      if (end + 1 < part.length) {
        this.#queue.unshift(part.subarray(end + 1));
        this.#queued += part.length - end - 1;
      }
      return Buffer.concat(parts).toString('utf8');
    }
  }

  /** Yields the chunks of one body. Throws BodyFailed if the sender aborts it. */
  async *body(): AsyncGenerator<Buffer, void, undefined> {
    for (;;) {
      const length = (await this.#exactly(4)).readUInt32BE(0);
      if (length === 0) return;
      if (length === failureMark) throw new BodyFailed((await this.line(64 * 1024)) ?? '');
      if (length > maxFrameBytes) {
        throw new HpchaError({code: 'bad-data', where: 'hpcha-as', what: 'a frame is too long'});
      }
      for (let left = length; left > 0; ) {
        const part = await this.#piece(left);
        left -= part.length;
        yield part;
      }
    }
  }

  async sendLine(value: unknown): Promise<void> {
    await this.#send(Buffer.from(`${JSON.stringify(value)}\n`));
  }

  /** Sends bytes as frames. Resolves when the kernel has accepted them, so the buffer can be reused. */
  async sendBytes(bytes: Buffer): Promise<void> {
    for (let at = 0; at < bytes.length; at += maxFrameBytes) {
      const part = bytes.subarray(at, at + maxFrameBytes);
      const head = Buffer.alloc(4);
      head.writeUInt32BE(part.length, 0);
      this.#socket.cork();
      this.#socket.write(head);
      const taken = this.#send(part);
      this.#socket.uncork();
      await taken;
    }
  }

  async sendEnd(): Promise<void> {
    await this.#send(Buffer.alloc(4));
  }

  async sendFailure(reason: unknown): Promise<void> {
    const head = Buffer.alloc(4);
    head.writeUInt32BE(failureMark, 0);
    await this.#send(head);
    await this.sendLine(reason);
  }

  #send(bytes: Buffer): Promise<void> {
    const socket = this.#socket;
    const closed = (cause: unknown): HpchaError => connectionLost('the connection is closed', cause);
    if (this.#over || socket.destroyed) return Promise.reject(closed(this.#error));
    return new Promise<void>((resolve, reject) => {
      socket.write(bytes, (error) => (error ? reject(closed(error)) : resolve()));
    });
  }

  /** Closes the connection immediately. */
  destroy(): void {
    this.#socket.destroy();
    this.#finish();
  }
}
