// The routes that download a file, with support for range requests.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import {viewableTypeOf} from '../../base/core/web/file-types.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';

/**
 * A Content-Disposition header with an ASCII name for old clients and the exact name in UTF-8 (RFC 6266, RFC 8187). Quotes,
 * backslashes, control and non-ASCII characters are replaced in the ASCII name, so that no file name can end the header
 * or change how the browser treats the file.
 */
export function contentDisposition(name: string, kind: 'attachment' | 'inline' = 'attachment'): string {
  const plain = name.replace(/[^\x20-\x7e]|["\\%;]/gu, '_');
  const exact = encodeURIComponent(name.toWellFormed()).replace(
    /['()*]/g,
    (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `${kind}; filename="${plain}"; filename*=UTF-8''${exact}`;
}

const querystring = z.object({path: z.string().min(1).max(8192)});

export const readResponseSchema = z.object({
  answer: z.discriminatedUnion('status', [
    z.object({status: z.literal(200), from: z.literal(0), length: z.number()}),
    z.object({status: z.literal(206), from: z.number(), length: z.number()}),
    z.object({status: z.literal(304)}),
    z.object({status: z.literal(416)}),
  ]),
  name: z.string(),
  size: z.number(),
  tag: z.string(),
  modifiedAt: z.string(),
});
type ReadResponse = z.output<typeof readResponseSchema>;

export function addContentRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['files'];
  addReadable(app, context, ask);
  app.get(
    '/checksums',
    {
      onRequest,
      schema: {
        summary: 'The SHA-256 of each 16 MiB of a file, in base64; null if the file does not have this size',
        tags,
        querystring: querystring.extend({size: z.coerce.number().int().min(0)}),
      },
    },
    async (request, reply) =>
      ask.client.ask(ask.read(request, reply), {kind: 'checksums', ...request.query}, z.array(z.string()).nullable()),
  );
  app.get(
    '/content',
    {
      onRequest,
      // Fastify's automatic HEAD route would read the whole file and discard it.
      exposeHeadRoute: false,
      schema: {
        summary: 'Download; Range, If-Range and If-None-Match are supported; `view` displays an image or a PDF',
        tags,
        querystring: querystring.extend({view: z.literal('true').optional()}),
        response: {
          200: {description: 'the file', type: 'string', format: 'binary'},
          206: {description: 'a part of it', type: 'string', format: 'binary'},
          304: {description: 'unchanged', type: 'null'},
          416: {description: 'no such part', type: 'null'},
        },
      },
    },
    async (request, reply) => {
      const requested = {kind: 'read', path: request.query.path, ...rangeHeaders(request)} as const;
      const {value, body} = await ask.client.receive(ask.read(request, reply), requested, readResponseSchema);
      describe(reply, value);
      if (request.query.view !== undefined) allowViewing(reply, value.name);
      return reply.send(body ?? undefined);
    },
  );
  app.head(
    '/content',
    {onRequest, schema: {summary: 'Size and ETag of a file', tags, querystring}},
    async (request, reply) => {
      const nothing = {range: null, ifRange: null, ifNoneMatch: null};
      const requested = {kind: 'read', path: request.query.path, ...nothing} as const;
      const {value, body} = await ask.client.receive(ask.read(request, reply), requested, readResponseSchema);
      body?.destroy();
      describe(reply, value);
      return reply.send();
    },
  );
}

/** Opens the file without sending it, so that the page can display the refusal that a download would get. */
function addReadable(app: WebApp, context: WebContext, ask: AsHelper): void {
  app.get(
    '/readable',
    {
      onRequest: context.gate.requireUnixAccount,
      schema: {
        summary: 'Whether a file can be downloaded',
        tags: ['files'],
        querystring,
        response: {200: z.object({size: z.number()})},
      },
    },
    async (request, reply) => {
      const requested = {kind: 'read', path: request.query.path, range: null, ifRange: null, ifNoneMatch: '*'} as const;
      const {size} = await ask.client.ask(ask.read(request, reply), requested, readResponseSchema);
      return {size};
    },
  );
}

function rangeHeaders(request: FastifyRequest): {
  range: string | null;
  ifRange: string | null;
  ifNoneMatch: string | null;
} {
  const {range, 'if-range': ifRange, 'if-none-match': ifNoneMatch} = request.headers;
  const short = (value: string | undefined): string | null =>
    value === undefined || value.length > 512 ? null : value;
  return {
    range: short(range),
    ifRange: short(typeof ifRange === 'string' ? ifRange : undefined),
    ifNoneMatch: short(ifNoneMatch),
  };
}

function describe(reply: FastifyReply, {answer: response, name, size, tag, modifiedAt}: ReadResponse): void {
  void reply.status(response.status).headers({
    etag: tag,
    'last-modified': new Date(modifiedAt).toUTCString(),
    'accept-ranges': 'bytes',
    'cache-control': 'private, no-cache',
  });
  if (response.status === 304) return;
  if (response.status === 416) {
    void reply.header('content-range', `bytes */${size}`);
    return;
  }
  void reply.headers({
    'content-type': 'application/octet-stream',
    'content-disposition': contentDisposition(name),
    'content-length': response.length,
  });
  if (response.status === 206) {
    void reply.header('content-range', `bytes ${response.from}-${response.from + response.length - 1}/${size}`);
  }
}

/**
 * An image stays an attachment, which an `img` element ignores, so an SVG file never opens as a page. A PDF is displayed
 * by the browser's own viewer, which has another origin.
 */
function allowViewing(reply: FastifyReply, name: string): void {
  const type = viewableTypeOf(name);
  if (type === undefined) return;
  void reply.header('content-type', type);
  if (type !== 'application/pdf') return;
  void reply.headers({
    'content-disposition': contentDisposition(name, 'inline'),
    'content-security-policy': "script-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'",
  });
}
