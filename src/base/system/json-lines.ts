// Reads and writes JSON lines on a helper's connection.

import {Socket} from 'node:net';
import type {Duplex} from 'node:stream';
import {HpchaError} from '../core/error.ts';
import {parseStored, storedJson} from '../core/json.ts';
import type {Text} from '../core/message.ts';

/** A client with this much unread data is disconnected. */
const unsentBytes = 32 * 1024 * 1024;

export class JsonLines {
  readonly #longest: number;
  #parts: Buffer[] = [];
  #length = 0;

  constructor(longest: number) {
    this.#longest = longest;
  }

  /** Returns the values completed by this chunk. Throws the HpchaError `parse` for an overlong or invalid line. */
  read(chunk: Buffer): readonly unknown[] {
    const values: unknown[] = [];
    let rest = chunk;
    for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
      this.#keep(rest.subarray(0, end));
      const line = Buffer.concat(this.#parts, this.#length).toString('utf8');
      this.#parts = [];
      this.#length = 0;
      rest = rest.subarray(end + 1);
      if (line.trim() !== '') values.push(parse(line));
    }
    this.#keep(rest);
    return values;
  }

  #keep(part: Buffer): void {
    this.#length += part.length;
    if (this.#length > this.#longest) throw broken(`a line is longer than ${this.#longest} bytes`);
    if (part.length > 0) this.#parts.push(part);
  }
}

/** Writes one value. Destroys the stream if the other side has stopped reading. */
export function writeLine(stream: Duplex, value: object): void {
  if (stream.destroyed || stream.writableEnded) return;
  stream.write(`${storedJson(value)}\n`);
  if (stream.writableLength > unsentBytes) stream.destroy(broken('the client is not reading its responses'));
}

function parse(line: string): unknown {
  try {
    return parseStored(line);
  } catch {
    throw broken('a line is not valid JSON');
  }
}

function broken(what: Text): HpchaError {
  return new HpchaError({code: 'parse', where: 'look helper', what});
}

/**
 * Returns the socket that systemd accepted. With Accept=yes it is both stdin and stdout, so nothing else may be written
 * to stdout.
 */
export function stdioStream(): Socket {
  return new Socket({fd: 0, readable: true, writable: true});
}
