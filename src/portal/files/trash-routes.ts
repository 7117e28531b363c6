// The routes of the trash, which keeps deleted entries for a week.

import * as z from 'zod';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {pathSchema, trashIdSchema, trashSchema} from './requests.ts';

const params = z.object({id: trashIdSchema});
const querystring = z.object({
  offset: z.coerce.number().int().min(0).default(0),
  limit: z.coerce.number().int().min(0).max(200).default(200),
});
const restoredSchema = z.object({path: z.string()});

export function addTrashRoutes(app: WebApp, context: WebContext, {client, read, change}: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['trash'];
  app.get(
    '/trash',
    {onRequest, schema: {summary: 'One page of the trash', tags, querystring, response: {200: trashSchema}}},
    async (request, reply) => client.ask(read(request, reply), {kind: 'trash-list', ...request.query}, trashSchema),
  );
  app.post(
    '/trash',
    {
      onRequest,
      schema: {summary: 'Move to the trash', tags, body: z.object({path: pathSchema}), response: {200: params}},
    },
    async (request) => client.ask(change(request), {kind: 'trash', ...request.body}, params),
  );
  app.post(
    '/trash/:id/restore',
    {
      onRequest,
      schema: {summary: 'Restore an item; nothing is replaced', tags, params, response: {200: restoredSchema}},
    },
    async (request) => client.ask(change(request), {kind: 'trash-restore', ...request.params}, restoredSchema),
  );
  app.delete(
    '/trash/:id',
    {onRequest, schema: {summary: 'Delete an item permanently', tags, params}},
    async (request) => client.ask(change(request), {kind: 'trash-purge', ...request.params}, z.null()),
  );
  app.delete('/trash', {onRequest, schema: {summary: 'Empty the trash', tags}}, async (request) =>
    client.ask(change(request), {kind: 'trash-purge', id: null}, z.null()),
  );
}
