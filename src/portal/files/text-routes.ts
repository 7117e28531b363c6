// The routes that read a file as text and save an edited one.

import {isUtf8} from 'node:buffer';
import {Readable} from 'node:stream';
import {buffer} from 'node:stream/consumers';
import * as z from 'zod';
import {maxTextBytes} from '../../base/core/web/file-types.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {readResponseSchema} from './content-routes.ts';
import {pathSchema as path} from './requests.ts';

/** A page that follows a log reads this much of its end after each change. */
const endBytes = 128 * 1024;

const textSchema = z.object({
  /** Null if the file is not a text. */
  text: z.string().nullable(),
  /** The size of the whole file, in bytes. */
  size: z.number(),
  /** The version of the file, which a save must name. */
  tag: z.string(),
  isWhole: z.boolean(),
  /** Otherwise the invalid bytes have been replaced, and saving the text would damage the file. */
  isUtf8: z.boolean(),
});
const savedSchema = z.object({tag: z.string()});

export function addTextRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['files'];
  app.get(
    '/text',
    {
      onRequest,
      schema: {
        summary: 'The first MiB of a text file, or its last 128 KiB',
        tags,
        querystring: z.object({path, part: z.enum(['start', 'end']).default('start')}),
        response: {200: textSchema},
      },
    },
    async (request, reply) => {
      const {query} = request;
      const range = query.part === 'start' ? `bytes=0-${maxTextBytes - 1}` : `bytes=-${endBytes}`;
      const read = {kind: 'read', path: query.path, range, ifRange: null, ifNoneMatch: null} as const;
      const {value, body} = await ask.client.receive(ask.read(request, reply), read, readResponseSchema);
      const bytes = body === null ? Buffer.alloc(0) : await buffer(body);
      const isWhole = bytes.length === value.size;
      const lines = isWhole ? bytes : withoutCutLine(bytes, query.part);
      const text = bytes.includes(0) ? null : lines.toString('utf8');
      return {text, size: value.size, tag: value.tag, isWhole, isUtf8: isUtf8(lines)};
    },
  );
  app.put(
    '/text',
    {
      onRequest,
      schema: {
        summary: 'Replace the text of a file, unless it has changed since `tag` was read',
        tags,
        body: z.strictObject({path, tag: z.string().max(100), text: z.string()}),
        response: {200: savedSchema},
      },
    },
    async (request) => {
      const {text, ...file} = request.body;
      const bytes = Buffer.from(text);
      const save = {kind: 'save', ...file, size: bytes.length} as const;
      return ask.client.send(ask.change(request), save, Readable.from([bytes]), savedSchema);
    },
  );
}

function withoutCutLine(bytes: Buffer, part: 'start' | 'end'): Buffer {
  const lines = part === 'start' ? bytes.subarray(0, bytes.lastIndexOf(10) + 1) : bytes.subarray(bytes.indexOf(10) + 1);
  return lines.length === 0 ? bytes : lines;
}
