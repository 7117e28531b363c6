// The protocol between the helpers of two controllers. It multiplexes commands and streams on one TLS connection.

import {type ErrorCode, HpchaError} from '../../base/core/error.ts';
import type {Secret} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';

/**
 * A connection starts with `hello` (JSON), which is acknowledged by `ready`. A command uses `exec` (JSON), `stdin`,
 * `end`, `kill`, `stdout`, `stderr` and `exit` (JSON). A stream uses `open` (JSON), `ready`, `stdin`, `end`, `stdout`
 * and `closed`. `fail` (JSON) terminates the command or stream with that id.
 */
export const peerFrameKinds = [
  'hello',
  'ready',
  'exec',
  'open',
  'stdin',
  'end',
  'kill',
  'stdout',
  'stderr',
  'exit',
  'closed',
  'fail',
] as const;

export type PeerFrameKind = (typeof peerFrameKinds)[number];
export type PeerFrame = {readonly id: number; readonly kind: PeerFrameKind; readonly bytes: Buffer};

/** A file to be written is sent in a single frame. */
export const longestPeerFrame = 32 * 1024 * 1024;
const headerBytes = 9;

export function peerFrame(id: number, kind: PeerFrameKind, bytes: Buffer | object = Buffer.alloc(0)): Buffer {
  const body = Buffer.isBuffer(bytes) ? bytes : Buffer.from(JSON.stringify(bytes));
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32BE(id, 0);
  header.writeUInt8(peerFrameKinds.indexOf(kind), 4);
  header.writeUInt32BE(body.length, 5);
  return Buffer.concat([header, body]);
}

export class PeerFrameReader {
  #parts: Buffer[] = [];
  #length = 0;

  /** Throws RangeError for an invalid frame, after which the stream cannot be trusted. */
  read(chunk: Buffer): readonly PeerFrame[] {
    this.#parts.push(chunk);
    this.#length += chunk.length;
    const frames: PeerFrame[] = [];
    for (let frame = this.#next(); frame !== undefined; frame = this.#next()) frames.push(frame);
    return frames;
  }

  #next(): PeerFrame | undefined {
    if (this.#length < headerBytes) return undefined;
    const rest = this.#parts.length === 1 ? (this.#parts[0] ?? Buffer.alloc(0)) : Buffer.concat(this.#parts);
    this.#parts = [rest];
    const kind = peerFrameKinds[rest.readUInt8(4)];
    const length = rest.readUInt32BE(5);
    if (kind === undefined || length > longestPeerFrame) throw new RangeError('invalid peer helper frame');
    if (rest.length < headerBytes + length) return undefined;
    const bytes = rest.subarray(headerBytes, headerBytes + length);
    const left = rest.subarray(headerBytes + length);
    this.#parts = left.length === 0 ? [] : [left];
    this.#length = left.length;
    return {id: rest.readUInt32BE(0), kind, bytes};
  }
}

/** Returns the frame's JSON payload, or undefined if it is not JSON. */
export function peerJson(frame: PeerFrame): unknown {
  try {
    return JSON.parse(frame.bytes.toString('utf8'));
  } catch {
    // The caller treats undefined as an invalid frame.
    return undefined;
  }
}

/** The error codes of a peer that mean the same locally. Any other code becomes `unreachable`. */
const forwardedErrorCodes: readonly ErrorCode[] = ['auth', 'refused', 'missing', 'timeout', 'command', 'cancelled'];

export function peerFailure(frame: PeerFrame, host: string): HpchaError {
  const json = frame.kind === 'fail' ? peerJson(frame) : undefined;
  const field = (name: string): unknown =>
    typeof json === 'object' && json !== null ? Reflect.get(json, name) : undefined;
  const what = field('what');
  return new HpchaError({
    code: forwardedErrorCodes.find((code) => code === field('code')) ?? 'unreachable',
    where: host,
    what:
      typeof what === 'string'
        ? what.slice(0, 500)
        : t('unexpected response from the peer helper: {what}', {what: frame.kind}),
  });
}

/**
 * Helpers authenticate each other with a pre-shared key (PSK), so there are no certificates to renew. The cipher suite
 * has forward secrecy, so a leaked key does not expose recorded traffic. Node's TLS 1.3 does not accept such a key.
 */
export const peerTls = {
  minVersion: 'TLSv1.2',
  maxVersion: 'TLSv1.2',
  ciphers: 'ECDHE-PSK-CHACHA20-POLY1305',
} as const;

export const peerPort = 5011;
export const peerIdentity = 'hpcha-peer';

export function peerPsk(key: Secret): Buffer {
  return Buffer.from(key.reveal(), 'base64url');
}
