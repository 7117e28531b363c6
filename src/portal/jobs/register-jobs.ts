// The jobs service. Lists and statistics come from a shared query. Submitting, changing a job and reading its output go
// through the helper, as the calling user.

import multipart from '@fastify/multipart';
import type {FastifyRequest} from 'fastify';
import * as z from 'zod';
import {jobPhases, jobSchema} from '../../base/core/job.ts';
import {unixNamePattern} from '../../base/core/unix-name.ts';
import {includesRole} from '../../base/core/web/accounts.ts';
import {reportQuerySchema} from '../app/report-query.ts';
import type {RegisterService, WebApp, WebContext} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {addAppRoutes} from '../apps/register-apps.ts';
import {type AsHelper, asSocketPath, connectAsHelper} from '../helpers/user/as-client.ts';
import {isSafeMethod} from '../session/cookies.ts';
import {callerOf} from '../session/gate.ts';
import {addCapacityRoute} from './capacity-route.ts';
import {jobIdSchema, limitSchema, maxDays, maxScriptBytes} from './job.ts';
import {statisticsSchema} from './job-statistics.ts';
import {addLostJobsRoute} from './lost-jobs-route.ts';
import {addNodeRoutes} from './node-routes.ts';
import {addOwnJobRoutes} from './own-job-routes.ts';
import {partitionSchema} from './partitions.ts';
import {Queue} from './queue.ts';
import {addSubmitRoute} from './submit-route.ts';

export const registerJobs: RegisterService = makeRegisterJobs(asSocketPath);

export function makeRegisterJobs(socketPath: string): RegisterService {
  return async (app, context) => {
    await app.register(multipart, {
      limits: {fileSize: maxScriptBytes, files: 1, fields: 4, fieldSize: 64 * 1024, parts: 5, headerPairs: 20},
    });
    const {settings, signal} = context;
    const queue = new Queue({settings, signal, now: () => performance.now()});
    // This makes a change visible in the list immediately.
    app.addHook('onSend', async (request) => {
      if (!isSafeMethod(request.method)) queue.changed();
    });
    const sources = {ask: connectAsHelper(context, socketPath), queue};
    addListRoutes(app, context, sources);
    addCapacityRoute(app, context, sources.ask, queue);
    addReportRoute(app, context, sources.ask);
    addLostJobsRoute(app, context);
    addSubmitRoute(app, context, sources.ask);
    addJobRoutes(app, context, sources);
    addOwnJobRoutes(app, context, sources.ask);
    addNodeRoutes(app, context, queue);
    await addAppRoutes(app, context, sources.ask);
  };
}

/** Public data comes from the shared queue. Everything else goes through the helper as the calling user. */
type Sources = {readonly ask: AsHelper; readonly queue: Queue};

const listQuery = z.object({
  phase: z.enum(jobPhases).optional(),
  /** A Unix account, `me` (the default) or `all`. Other users' jobs require the operator role. */
  user: z.string().regex(unixNamePattern).default('me'),
  partition: z
    .string()
    .regex(/^[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,63}$/)
    .optional(),
  name: z.string().min(1).max(256).optional(),
  groupArrays: z.stringbool().default(false),
  onlyFailed: z.stringbool().default(false),
  days: z.coerce.number().int().min(1).max(maxDays).default(7),
  offset: z.coerce.number().int().min(0).max(10_000_000).default(0),
  limit: z.coerce.number().int().min(1).max(500).default(50),
});

const pageSchema = z.object({
  jobs: z.array(jobSchema),
  total: z.number(),
  missing: z.enum(['accounting', 'queue']).nullable(),
  days: z.number(),
});

/** Bypasses the cache, for clients that reload because something has changed. */
const fresh = z.stringbool().default(false);

/** Operators need no Unix account to see jobs, unless Slurm hides jobs and the helper must run as the caller. */
function addListRoutes(app: WebApp, context: WebContext, {ask, queue}: Sources): void {
  const onRequest = context.gate.requireUser;
  app.get(
    '/',
    {
      onRequest,
      schema: {
        summary: 'Jobs, newest first',
        tags: ['jobs'],
        querystring: listQuery.extend({fresh}),
        response: {200: pageSchema},
      },
    },
    async (request, reply) => {
      const {user, phase = null, partition = null, name = null, fresh: isFresh, ...rest} = request.query;
      const filter = {...rest, phase, partition, name, user: requestedUser(request, user)};
      if (!(await queue.hidesJobs())) return queue.list(filter, isFresh);
      return ask.client.ask(ask.read(request, reply), {kind: 'jobs', filter}, pageSchema);
    },
  );
  app.get(
    '/stats',
    {onRequest, schema: {summary: 'Jobs by state', tags: ['jobs'], response: {200: statisticsSchema}}},
    async (request, reply) => {
      if (!(await queue.hidesJobs())) return queue.statistics(callerOf(request).claims.unix);
      return ask.client.ask(ask.read(request, reply), {kind: 'stats'}, statisticsSchema);
    },
  );
  app.get(
    '/usage',
    {onRequest: context.gate.requireRole('operator'), schema: {summary: 'Who uses what', tags: ['jobs']}},
    async () => ((await queue.hidesJobs()) ? null : queue.usage()),
  );
  app.get(
    '/partitions',
    {
      onRequest,
      schema: {summary: 'Partitions to submit to', tags: ['jobs'], response: {200: z.array(partitionSchema)}},
    },
    async (request, reply) => {
      if (callerOf(request).claims.unix === null) return [...(await queue.partitions())];
      // sinfo omits the partitions that its account may not use, so it must run as the caller.
      return ask.client.ask(ask.read(request, reply), {kind: 'partitions'}, z.array(partitionSchema));
    },
  );
}

function addReportRoute(app: WebApp, context: WebContext, ask: AsHelper): void {
  app.get(
    '/report',
    {
      onRequest: context.gate.requireUnixAccount,
      schema: {summary: 'Your usage by month and account', tags: ['jobs'], querystring: reportQuerySchema},
    },
    async (request, reply) => ask.client.ask(ask.read(request, reply), {kind: 'report', ...request.query}, z.unknown()),
  );
}

/** Returns null for all users. Slurm shows all jobs by default, but the portal limits the `user` role to its own. */
function requestedUser(request: FastifyRequest, user: string): string | null {
  const {claims} = callerOf(request);
  if (user === 'me' && claims.unix === null) throw new WebRefusal('no-unix-account', {name: claims.name});
  if (user === 'me' || user === claims.unix) return claims.unix;
  if (!includesRole(claims.role, 'operator')) throw new WebRefusal('jobs-of-others');
  return user === 'all' ? null : user;
}

const params = z.object({id: jobIdSchema});

function addJobRoutes(app: WebApp, context: WebContext, {ask, queue}: Sources): void {
  const onRequest = context.gate.requireUnixAccount;
  const tags = ['jobs'];
  app.get(
    '/:id',
    {
      onRequest: context.gate.requireUser,
      schema: {summary: 'One job', tags, params, querystring: z.object({fresh}), response: {200: jobSchema}},
    },
    async (request, reply) => {
      const {id} = request.params;
      const job = (await queue.hidesJobs())
        ? await ask.client.ask(ask.read(request, reply), {kind: 'job', id}, jobSchema)
        : await queue.job(id, request.query.fresh);
      const {claims} = callerOf(request);
      if (job.user !== claims.unix && !includesRole(claims.role, 'operator')) throw new WebRefusal('job-foreign', {id});
      return job;
    },
  );
  app.post(
    '/:id/limit',
    {
      onRequest,
      schema: {
        summary: 'Change the limits of one of your jobs',
        tags,
        params,
        body: limitSchema,
        response: {200: jobSchema},
      },
    },
    async (request) =>
      ask.client.ask(ask.change(request), {kind: 'limit', id: request.params.id, ...request.body}, jobSchema),
  );
  for (const kind of ['cancel', 'hold', 'release', 'requeue'] as const) {
    app.post(
      `/:id/${kind}`,
      {onRequest, schema: {summary: `${kind} one of your jobs`, tags, params, response: {200: jobSchema}}},
      async (request) => ask.client.ask(ask.change(request), {kind, id: request.params.id}, jobSchema),
    );
  }
}
