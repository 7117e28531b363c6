// The routes that work on whole trees: downloading an archive, searching, copying, packing and unpacking.

import {Readable} from 'node:stream';
import * as z from 'zod';
import type {Language} from '../../base/core/message.ts';
import {errorBody, languageOf} from '../app/error-body.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {contentDisposition} from './content-routes.ts';
import {entrySchema} from './entry.ts';
import {archiveSchema, fileTaskSchema, pathSchema, searchSchema} from './requests.ts';

const archiveQuery = z.object({
  path: pathSchema,
  names: z
    .string()
    .transform((names) => names.split('/'))
    .pipe(archiveSchema.shape.names),
});
const foundSchema = z.object({entries: z.array(entrySchema), isComplete: z.boolean()});

export function addTaskRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['files'];
  app.get(
    '/archive',
    {
      onRequest,
      exposeHeadRoute: false,
      schema: {
        summary: 'Download entries of a directory as tar; `/` separates the names',
        tags,
        querystring: archiveQuery,
      },
    },
    async (request, reply) => {
      const {path, names} = request.query;
      const {body} = await ask.client.receive(ask.read(request, reply), {kind: 'archive', path, names}, z.null());
      const stem = names.length === 1 ? names[0] : path.split('/').findLast(Boolean);
      return reply
        .type('application/x-tar')
        .header('content-disposition', contentDisposition(`${stem}.tar`))
        .send(body);
    },
  );
  app.get(
    '/archive-readable',
    {onRequest, schema: {summary: 'Whether an archive can be downloaded', tags, querystring: archiveQuery}},
    async (request, reply) =>
      ask.client.ask(ask.read(request, reply), {kind: 'archive-check', ...request.query}, z.null()),
  );
  app.get(
    '/search',
    {
      onRequest,
      schema: {
        summary: 'The entries below a directory whose names contain a text',
        tags,
        querystring: z.object(searchSchema.shape),
        response: {200: foundSchema},
      },
    },
    async (request, reply) => ask.client.ask(ask.read(request, reply), {kind: 'search', ...request.query}, foundSchema),
  );
  app.post(
    '/tasks',
    {
      onRequest,
      schema: {
        summary: 'Copy, pack or unpack; the last line of the response has `path` or `error`; disconnecting cancels',
        tags,
        body: fileTaskSchema,
      },
    },
    async (request, reply) => {
      const {body} = await ask.client.receive(ask.read(request, reply), {kind: 'task', task: request.body}, z.null());
      const lines = Readable.from(withErrorLine(body ?? [], languageOf(request)), {objectMode: false});
      return reply.type('application/x-ndjson').send(lines.once('close', () => body?.destroy()));
    },
  );
}

/** The status has been sent by the time a task fails. */
async function* withErrorLine(reports: AsyncIterable<Buffer> | readonly Buffer[], language: Language) {
  try {
    yield* reports;
  } catch (thrown) {
    if (!(thrown instanceof WebRefusal)) throw thrown;
    yield Buffer.from(`${JSON.stringify(errorBody(thrown, 'files', language))}\n`);
  }
}
