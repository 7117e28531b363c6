// Collects a command's output as it arrives: as complete lines, or as bytes up to a limit.

import {StringDecoder} from 'node:string_decoder';
import {cleanText} from '../../base/core/clean-text.ts';
import {outputLimitBytes} from './link.ts';

/** A longer line is emitted in pieces of about this many characters. */
const maxLineLength = 16 * 1024;

/** Splits a chunked stream into complete, sanitised lines. */
export class LineSplitter {
  readonly #decoder = new StringDecoder('utf8');
  readonly #onLine: (line: string) => void;
  #rest = '';

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  add(chunk: Buffer): void {
    this.#rest += this.#decoder.write(chunk);
    const lines = this.#rest.split('\n');
    this.#rest = lines.pop() ?? '';
    for (const line of lines) this.#onLine(cleanText(line));
    if (this.#rest.length > maxLineLength) this.end();
  }

  /** Emits the text after the last newline. */
  end(): void {
    const rest = this.#rest + this.#decoder.end();
    this.#rest = '';
    if (rest !== '') this.#onLine(cleanText(rest));
  }
}

/** Collects a stream up to the limit. The rest is read and dropped, so that the command never blocks on its output. */
export class BoundedBytes {
  readonly #limit: number;
  readonly #chunks: Buffer[] = [];
  #size = 0;
  #truncated = false;

  constructor(limit: number = outputLimitBytes) {
    this.#limit = limit;
  }

  add(chunk: Buffer): void {
    const room = this.#limit - this.#size;
    if (chunk.length > room) this.#truncated = true;
    if (room <= 0) return;
    const fitting = chunk.length > room ? chunk.subarray(0, room) : chunk;
    this.#chunks.push(fitting);
    this.#size += fitting.length;
  }

  get truncated(): boolean {
    return this.#truncated;
  }

  bytes(): Buffer {
    return Buffer.concat(this.#chunks);
  }
}
