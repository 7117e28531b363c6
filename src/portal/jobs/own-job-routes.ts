// The routes that read the output, the script and the usage of one of the caller's own jobs, through the helper.

import * as z from 'zod';
import type {WebApp, WebContext} from '../app/web-app.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {jobIdSchema} from './job.ts';
import {draftSchema} from './job-draft.ts';

const params = z.object({id: jobIdSchema});

const outputQuery = z.object({
  stream: z.enum(['stdout', 'stderr']).default('stdout'),
  /** The maximum number of bytes to return. */
  bytes: z.coerce
    .number()
    .int()
    .min(1)
    .max(1024 * 1024)
    .default(64 * 1024),
  /** The offset to continue from (`to` of the previous response). The default is the end of the output. */
  from: z.coerce.number().int().min(0).optional(),
  /** Keeps carriage returns and other cursor movements, for clients that render the text like a terminal. */
  motions: z.stringbool().default(false),
});

const outputSchema = z.object({
  path: z.string(),
  text: z.string(),
  from: z.number(),
  to: z.number(),
  size: z.number(),
  state: z.string(),
});

const measured = z.number().nullable();

const usageSchema = z.object({
  cpuSeconds: measured,
  memoryBytes: measured,
  requestedMemoryBytes: measured,
  gpus: z.number(),
  gpuPercent: measured,
});

const scriptSchema = z.object({script: z.string()});

export function addOwnJobRoutes(app: WebApp, context: WebContext, ask: AsHelper): void {
  const about = <Schema extends object>(summary: string, schema: Schema) => ({
    onRequest: context.gate.requireUnixAccount,
    schema: {summary, tags: ['jobs'], params, ...schema},
  });
  app.get(
    '/:id/output',
    about('The end of a job’s output, or what follows a byte', {
      querystring: outputQuery,
      response: {200: outputSchema},
    }),
    async (request, reply) => {
      const {stream, bytes, from = null, motions} = request.query;
      const requested = {kind: 'tail', id: request.params.id, stream, bytes, from, motions} as const;
      return ask.client.ask(ask.read(request, reply), requested, outputSchema);
    },
  );
  app.get('/:id/script', about('The script of a job', {response: {200: scriptSchema}}), (request, reply) =>
    ask.client.ask(ask.read(request, reply), {kind: 'job-script', ...request.params}, scriptSchema),
  );
  app.get('/:id/usage', about('The resources that a job has used', {response: {200: usageSchema}}), (request, reply) =>
    ask.client.ask(ask.read(request, reply), {kind: 'job-usage', ...request.params}, usageSchema),
  );
  app.get(
    '/:id/draft',
    about('The script and the options that run a job, or the failed tasks of an array, again', {
      querystring: z.object({onlyFailed: z.stringbool().default(false)}),
      response: {200: draftSchema},
    }),
    (request, reply) =>
      ask.client.ask(ask.read(request, reply), {kind: 'job-draft', ...request.params, ...request.query}, draftSchema),
  );
}
