// The Files service: directories, downloads and uploads on the shared storage. The user helper does all file access as
// the caller's Unix account.

import * as z from 'zod';
import type {RegisterService, WebApp, WebContext} from '../app/web-app.ts';
import {type AsHelper, asSocketPath, connectAsHelper} from '../helpers/user/as-client.ts';
import {addContentRoutes} from './content-routes.ts';
import {entrySchema, listOrderFields} from './entry.ts';
import {pathSchema as path} from './requests.ts';
import {addTaskRoutes} from './task-routes.ts';
import {addTextRoutes} from './text-routes.ts';
import {addTrashRoutes} from './trash-routes.ts';
import {addUploadRoutes} from './uploads.ts';
import {addUsageRoute} from './usage-route.ts';

export const registerFiles: RegisterService = makeRegisterFiles(asSocketPath);

export function makeRegisterFiles(socketPath: string): RegisterService {
  return async (app, context) => {
    const ask = connectAsHelper(context, socketPath);
    addReadRoutes(app, context, ask);
    addUsageRoute(app, context, ask);
    addChangeRoutes(app, context, ask);
    addContentRoutes(app, context, ask);
    addTextRoutes(app, context, ask);
    addTaskRoutes(app, context, ask);
    addTrashRoutes(app, context, ask);
    await addUploadRoutes(app, context, ask);
  };
}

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
      const requested = {kind: 'list', ...query, descending: order === 'desc'} as const;
      return ask.client.ask(ask.read(request, reply), requested, listingSchema);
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
        summary: 'Permanently delete a file, a link or an empty directory; `recursive` also deletes the contents',
        tags,
        body: z.object({path, recursive: z.boolean().default(false)}),
        response: {200: deletedSchema},
      },
    },
    async (request) => ask.client.ask(ask.change(request), {kind: 'delete', ...request.body}, deletedSchema),
  );
}
