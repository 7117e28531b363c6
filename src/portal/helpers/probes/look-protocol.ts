// The requests and responses of the look helper, one JSON value per line.

import * as z from 'zod';
import type {ErrorCode} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import type {Output, RedisReply, SqlRow} from '../../../engine/transport/host.ts';

export const lookSocketPath = '/run/hpcha/look.sock';

/** A valid request is only a few words long. */
export const maxRequestBytes = 16 * 1024;
/** A response holds two streams of up to 1 MiB each, and JSON escaping can take six bytes per character. */
export const maxResponseBytes = 16 * 1024 * 1024;

const words = z.tuple([z.string()], z.string());
const id = z.int().nonnegative();

export const readRequestSchema = z.discriminatedUnion('ask', [
  z.strictObject({id, ask: z.literal('look'), argv: words}),
  z.strictObject({id, ask: z.literal('follow'), argv: words}),
  z.strictObject({id, ask: z.literal('query'), sql: z.string()}),
  z.strictObject({id, ask: z.literal('redis'), port: z.int(), command: words}),
  z.strictObject({id, ask: z.literal('ping')}),
  /** Cancels the request with this ID. */
  z.strictObject({id, ask: z.literal('stop')}),
]);

export type ReadRequest = z.output<typeof readRequestSchema>;

export type ReadFailure = {
  readonly code: ErrorCode;
  readonly where: string;
  readonly what: Text;
  readonly hint?: Text;
};

export type ReadResponse =
  | {readonly id: number; readonly kind: 'output'; readonly output: Output}
  | {readonly id: number; readonly kind: 'rows'; readonly rows: readonly SqlRow[]}
  | {readonly id: number; readonly kind: 'reply'; readonly reply: RedisReply}
  | {readonly id: number; readonly kind: 'pong'; readonly user: string; readonly clockOffsetMs: number}
  | {readonly id: number; readonly kind: 'line'; readonly line: string}
  | {readonly id: number; readonly kind: 'open'}
  | {readonly id: number; readonly kind: 'lost'; readonly error: ReadFailure; readonly retryMs: number}
  | {readonly id: number; readonly kind: 'error'; readonly error: ReadFailure};
