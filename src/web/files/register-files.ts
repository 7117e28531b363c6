// The Files service: directories, downloads and uploads on the shared storage. The user helper does all file access as
// the caller's Unix account.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import type {RegisterService, WebApp, WebContext} from '../app/web-app.ts';
import {type AsHelper, asSocketPath, connectAsHelper} from '../helpers/as/as-client.ts';
import {entrySchema, listOrderFields} from './entry.ts';
import {addUploadRoutes} from './uploads.ts';

export const registerFiles: RegisterService = makeRegisterFiles(asSocketPath);

export function makeRegisterFiles(socketPath: string): RegisterService {
  return async (app, context) => {
    const ask = connectAsHelper(context, socketPath);
    addReadRoutes(app, context, ask);
    addChangeRoutes(app, context, ask);
    addContentRoutes(app, context, ask);
    await addUploadRoutes(app, context, ask);
  };
}

/** An absolute path on the shared storage, as jobs use it. */
const path = z.string().min(1).max(8192);
const tags = ['files'];

const rootsSchema = z.array(z.object({path: z.string(), exists: z.boolean()}));
const listingSchema = z.object({
  path: z.string(),
  entries: z.array(entrySchema),
  /** Entries that match the filter. */
  total: z.number(),
  /** The number of entries that can be paged through. The others are found only with a filter. */
  reachable: z.number(),
  /** The number of entries, ignoring the filter. */
  inFolder: z.number(),
  truncated: z.boolean(),
});
const listQuery = z.object({
  path,
  offset: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(1).max(1000).default(200),
  ...listOrderFields,
  order: z.enum(['asc', 'desc']).default('asc'),
});

const storedSchema = z.object({path: z.string()});

function addReadRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  app.get(
    '/roots',
    {onRequest, schema: {summary: 'Your root directories', tags, response: {200: rootsSchema}}},
    async (request, reply) => ask.client.ask(ask.read(request, reply), {kind: 'roots'}, rootsSchema),
  );
  app.get(
    '/list',
    {
      onRequest,
      schema: {
        summary:
          'One page of a directory, subdirectories first, sorted by name, size or time; `filter` matches part of the name',
        tags,
        querystring: listQuery,
        response: {200: listingSchema},
      },
    },
    async (request, reply) => {
      const {order, ...query} = request.query;
      const asked = {kind: 'list', ...query, descending: order === 'desc'} as const;
      return ask.client.ask(ask.read(request, reply), asked, listingSchema);
    },
  );
  app.get(
    '/stat',
    {
      onRequest,
      schema: {
        summary: 'One file, directory or link, without following the link',
        tags,
        querystring: z.object({path}),
        response: {200: entrySchema},
      },
    },
    async (request, reply) =>
      ask.client.ask(ask.read(request, reply), {kind: 'stat', path: request.query.path}, entrySchema),
  );
  app.get(
    '/free-path',
    {
      onRequest,
      schema: {
        summary: 'An unused path: the given one, or its name with a number appended',
        tags,
        querystring: z.object({path}),
        response: {200: storedSchema},
      },
    },
    async (request, reply) =>
      ask.client.ask(ask.read(request, reply), {kind: 'free-path', path: request.query.path}, storedSchema),
  );
}

const deletedSchema = z.object({deleted: z.number()});

function addChangeRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  app.post(
    '/mkdir',
    {
      onRequest,
      schema: {
        summary: 'Create a directory; `parents` works like mkdir -p',
        tags,
        body: z.object({path, parents: z.boolean().default(false)}),
        response: {201: storedSchema},
      },
    },
    async (request, reply) => {
      const made = await ask.client.ask(ask.change(request), {kind: 'mkdir', ...request.body}, storedSchema);
      return reply.status(201).send(made);
    },
  );
  app.post(
    '/move',
    {
      onRequest,
      schema: {
        summary:
          'Move or rename; `to` is a path, or a new name in the same directory; without `overwrite` nothing is ever replaced',
        tags,
        body: z.object({path, to: path, overwrite: z.boolean().default(false)}),
        response: {200: storedSchema},
      },
    },
    async (request) => ask.client.ask(ask.change(request), {kind: 'move', ...request.body}, storedSchema),
  );
  app.post(
    '/delete',
    {
      onRequest,
      schema: {
        summary: 'Delete a file, a link or an empty directory; `recursive` also deletes the contents',
        tags,
        body: z.object({path, recursive: z.boolean().default(false)}),
        response: {200: deletedSchema},
      },
    },
    async (request) => ask.client.ask(ask.change(request), {kind: 'delete', ...request.body}, deletedSchema),
  );
}

/**
 * An `attachment` header with an ASCII name for old clients and the exact name in UTF-8 (RFC 6266, RFC 8187). Quotes,
 * backslashes, control and non-ASCII characters are replaced in the ASCII name, so that no file name can end the header
 * or change how the browser treats the file.
 */
function contentDisposition(name: string): string {
  const plain = name.replace(/[^\x20-\x7e]|["\\%;]/gu, '_');
  const exact = encodeURIComponent(name.toWellFormed()).replace(
    /['()*]/g,
    (letter) => `%${letter.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `attachment; filename="${plain}"; filename*=UTF-8''${exact}`;
}

const querystring = z.object({path: z.string().min(1).max(8192)});

const responseSchema = z.object({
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
type ReadResponse = z.output<typeof responseSchema>;

function addContentRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['files'];
  addReadable(app, context, ask);
  app.get(
    '/content',
    {
      onRequest,
      // Fastify's automatic HEAD route would read the whole file and discard it.
      exposeHeadRoute: false,
      schema: {
        summary: 'Download; Range, If-Range and If-None-Match are supported',
        tags,
        querystring,
        response: {
          200: {description: 'the file', type: 'string', format: 'binary'},
          206: {description: 'a part of it', type: 'string', format: 'binary'},
          304: {description: 'unchanged', type: 'null'},
          416: {description: 'no such part', type: 'null'},
        },
      },
    },
    async (request, reply) => {
      const asked = {kind: 'read', path: request.query.path, ...rangeHeaders(request)} as const;
      const {value, body} = await ask.client.receive(ask.read(request, reply), asked, responseSchema);
      describe(reply, value);
      return reply.send(body ?? undefined);
    },
  );
  app.head(
    '/content',
    {onRequest, schema: {summary: 'Size and ETag of a file', tags, querystring}},
    async (request, reply) => {
      const nothing = {range: null, ifRange: null, ifNoneMatch: null};
      const asked = {kind: 'read', path: request.query.path, ...nothing} as const;
      const {value, body} = await ask.client.receive(ask.read(request, reply), asked, responseSchema);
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
      const asked = {kind: 'read', path: request.query.path, range: null, ifRange: null, ifNoneMatch: '*'} as const;
      const {size} = await ask.client.ask(ask.read(request, reply), asked, responseSchema);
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

function describe(reply: FastifyReply, {answer, name, size, tag, modifiedAt}: ReadResponse): void {
  void reply.status(answer.status).headers({
    etag: tag,
    'last-modified': new Date(modifiedAt).toUTCString(),
    'accept-ranges': 'bytes',
    'cache-control': 'private, no-cache',
  });
  if (answer.status === 304) return;
  if (answer.status === 416) {
    void reply.header('content-range', `bytes */${size}`);
    return;
  }
  void reply.headers({
    'content-type': 'application/octet-stream',
    'content-disposition': contentDisposition(name),
    'content-length': answer.length,
  });
  if (answer.status === 206) {
    void reply.header('content-range', `bytes ${answer.from}-${answer.from + answer.length - 1}/${size}`);
  }
}
