// The routes for apps, templates and sessions in the Jobs service. Each is one request to the user helper.

import type {FastifyRequest} from 'fastify';
import * as z from 'zod';
import {appNameSchema} from '../../engine/config/app-schema.ts';
import type {WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AsHelper} from '../helpers/user/as-client.ts';
import {maxRequestLineBytes} from '../helpers/user/protocol.ts';
import {jobIdSchema} from '../jobs/job.ts';
import {submitOnce} from '../jobs/submit-once.ts';
import {type AppRequest, extensionSchema, launchSchema, randomIdSchema, templateSchema} from './requests.ts';

export async function addAppRoutes(app: WebApp, context: WebContext, ask: AsHelper): Promise<void> {
  const about = <Schema extends object>(summary: string, schema: Schema) => ({
    onRequest: context.gate.requireUnixAccount,
    schema: {summary, tags: ['apps'], ...schema},
  });
  const pass = (request: FastifyRequest, question: AppRequest) => {
    if (JSON.stringify(question).length > maxRequestLineBytes / 3)
      throw new WebRefusal('input-invalid', {
        field: 'request',
        rule: 'longest',
        limit: Math.floor(maxRequestLineBytes / 3),
      });
    return ask.client.ask(ask.change(request), question, z.unknown());
  };
  const params = z.object({id: randomIdSchema});
  app.get('/apps', about('Apps and templates that you may start; null: web.apps is not set', {}), async (request) =>
    context.settings.apps === undefined ? null : pass(request, {kind: 'apps'}),
  );
  app.post(
    '/apps/:id',
    about('Start an app or a template', {params: z.object({id: appNameSchema}), body: launchSchema}),
    (request) => {
      const question = {kind: 'app-launch', ...request.params, ...request.body} as const;
      return submitOnce(context, request, question, () => pass(request, question));
    },
  );
  app.put('/templates/:id', about('Save a template', {params, body: templateSchema}), (request) =>
    pass(request, {kind: 'template-save', ...request.params, ...request.body}),
  );
  app.delete('/templates/:id', about('Delete a template', {params}), (request) =>
    pass(request, {kind: 'template-remove', ...request.params}),
  );
  app.get('/:id/template', about('One of your jobs as a template', {params: z.object({id: jobIdSchema})}), (request) =>
    pass(request, {kind: 'template-of-job', ...request.params}),
  );
  app.get('/sessions', about('Your sessions', {}), (request) => pass(request, {kind: 'sessions'}));
  app.delete('/sessions/:id', about('Stop a session, or remove a finished one', {params}), (request) =>
    pass(request, {kind: 'session-end', ...request.params}),
  );
  app.post(
    '/sessions/:id/extend',
    about('Extend the time limit of a session', {params, body: extensionSchema}),
    (request) => pass(request, {kind: 'session-extend', ...request.params, ...request.body}),
  );
  if (context.settings.apps !== undefined)
    await (await import('./proxy.ts')).addSessionProxy(app, context, ask, context.settings.apps);
}
