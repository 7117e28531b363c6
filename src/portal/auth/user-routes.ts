// Auth's routes for administrators: users, roles, Unix accounts and passwords.

import type {FastifyRequest} from 'fastify';
import * as z from 'zod';
import type {WebApp} from '../app/web-app.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {firstPage, pageFields} from '../metrics/time-pages.ts';
import {callerOf} from '../session/gate.ts';
import type {AuthDeps} from './auth-deps.ts';
import {inRedis} from './browser-session.ts';
import {makeOneTimePassword} from './passwords.ts';
import {maxFailures} from './second-factor/factor.ts';
import {setupCodeOf} from './second-factor/setup-code.ts';
import {newUserSchema, outsideSourceOf, shownUser, shownUserSchema, type User, userChangeSchema} from './user.ts';
import {recordChange, type UserEvent} from './user-history.ts';

const idSchema = z.object({id: z.string().regex(/^[1-9]\d{0,18}$/)});
const listSchema = z.object({
  after: z.string().max(64).default(''),
  query: z.string().max(64).default(''),
  limit: z.coerce.number().int().min(1).max(200).default(50),
});
const listedUserSchema = shownUserSchema.extend({secondFactor: z.boolean(), locked: z.boolean().nullable()});
const changesPerPage = 50;
/** An `outside` user has no password and signs in through the identity provider. */
const addedUserSchema = newUserSchema.extend({outside: z.boolean().default(false)});

/** The password appears only in this response, and must be changed at the first sign-in. */
const createdSchema = z.object({user: shownUserSchema, oneTimePassword: z.string().nullable()});

export function addUserRoutes(app: WebApp, deps: AuthDeps): void {
  const onRequest = deps.context.gate.requireRole('admin');
  app.get(
    '/users',
    {
      onRequest,
      schema: {
        querystring: listSchema,
        response: {200: z.object({users: z.array(listedUserSchema), next: z.string().nullable()})},
      },
    },
    async (request) => {
      const {after, query, limit} = request.query;
      const found = await deps.users.list({after, query, limit: limit + 1});
      const users = found.slice(0, limit);
      return {
        users: await withSignInState(deps, users),
        next: found.length > limit ? (users.at(-1)?.name ?? null) : null,
      };
    },
  );
  app.post(
    '/users',
    {onRequest, schema: {body: addedUserSchema, response: {201: createdSchema}}},
    async (request, reply) => {
      await checkAccount(deps, request.body.unix);
      const {outside, ...wanted} = request.body;
      const password = outside ? undefined : makeOneTimePassword();
      const hash = password === undefined ? null : await deps.passwords.hash(password);
      const id = await deps.users.add(wanted, hash, password !== undefined);
      const user = await existing(deps, id);
      await audit(deps, request, 'user-added', user, {role: user.role, unix: user.unix});
      return reply.status(201).send({user: shownUser(user), oneTimePassword: password?.reveal() ?? null});
    },
  );
  app.get('/users/:id', {onRequest, schema: {params: idSchema, response: {200: shownUserSchema}}}, async (request) =>
    shownUser(await existing(deps, request.params.id)),
  );
  app.get('/user-changes', {onRequest, schema: {querystring: z.object(pageFields)}}, async (request) => {
    const {records, next} = firstPage(
      await deps.history.list({...request.query, limit: 2 * changesPerPage}),
      changesPerPage,
    );
    return {changes: records, next};
  });
  addChangeRoutes(app, deps);
  addSignInRoutes(app, deps);
}

function addChangeRoutes(app: WebApp, deps: AuthDeps): void {
  const onRequest = deps.context.gate.requireRole('admin');
  const params = idSchema;
  app.patch(
    '/users/:id',
    {
      onRequest,
      schema: {
        params,
        body: userChangeSchema.extend({was: userChangeSchema.optional()}),
        response: {200: shownUserSchema},
      },
    },
    async (request) => {
      const {was, ...change} = request.body;
      await checkAccount(deps, change.unix ?? null);
      const user = await deps.users.change(request.params.id, change, was);
      if (user === undefined) throw new WebRefusal('user-unknown');
      await audit(deps, request, 'user-changed', user, change);
      await inRedis(() => deps.sessions.raiseEpoch(user.id, user.epoch));
      return shownUser(user);
    },
  );
  app.delete('/users/:id', {onRequest, schema: {params, response: {204: z.null()}}}, async (request, reply) => {
    const user = await deps.users.remove(request.params.id);
    if (user === undefined) throw new WebRefusal('user-unknown');
    await audit(deps, request, 'user-removed', user);
    await inRedis(() => deps.sessions.raiseEpoch(user.id, user.epoch + 1));
    await deps.secondFactors.remove(user.id);
    return reply.status(204).send();
  });
}

function addSignInRoutes(app: WebApp, deps: AuthDeps): void {
  const onRequest = deps.context.gate.requireRole('admin');
  const params = idSchema;
  app.post('/users/:id/password', {onRequest, schema: {params, response: {200: createdSchema}}}, async (request) => {
    const before = await existing(deps, request.params.id);
    const {id} = before;
    const source = outsideSourceOf(before, deps.context.settings);
    if (source !== undefined) throw new WebRefusal(source === 'pam' ? 'pam-password' : 'password-not-allowed');
    const password = makeOneTimePassword();
    const epoch = await deps.users.setPassword(id, await deps.passwords.hash(password), true);
    const user = await existing(deps, id);
    await audit(deps, request, 'password-reset', user);
    await inRedis(() => deps.sessions.raiseEpoch(id, epoch));
    return {user: shownUser(user), oneTimePassword: password.reveal()};
  });
  app.post('/users/:id/sign-out', {onRequest, schema: {params, response: {204: z.null()}}}, async (request, reply) => {
    const user = await existing(deps, request.params.id);
    const epoch = await deps.users.signOut(user.id);
    await audit(deps, request, 'user-signed-out', user);
    await inRedis(() => deps.sessions.raiseEpoch(user.id, epoch));
    return reply.status(204).send();
  });
  app.post('/users/:id/unlock', {onRequest, schema: {params, response: {204: z.null()}}}, async (request, reply) => {
    const user = await existing(deps, request.params.id);
    await inRedis(() => deps.attempts.lift(user.name));
    await deps.secondFactors.update(user.id, async (factor) => ({next: {...factor, failures: 0}}));
    await audit(deps, request, 'user-unlocked', user);
    return reply.status(204).send();
  });
  app.post(
    '/users/:id/setup-code',
    {onRequest, schema: {params, response: {200: z.object({setupCode: z.string()})}}},
    async (request) => {
      const user = await existing(deps, request.params.id);
      await audit(deps, request, 'setup-code-issued', user);
      return {setupCode: (await setupCodeOf(deps.context, user)).reveal()};
    },
  );
  app.post(
    '/users/:id/reset-second-factor',
    {onRequest, schema: {params, response: {204: z.null()}}},
    async (request, reply) => {
      const user = await existing(deps, request.params.id);
      await deps.secondFactors.remove(user.id);
      await audit(deps, request, 'second-factor-reset', user);
      // The lost device may still have a session.
      const epoch = await deps.users.signOut(user.id);
      await inRedis(() => deps.sessions.raiseEpoch(user.id, epoch));
      return reply.status(204).send();
    },
  );
}

async function existing(deps: AuthDeps, id: string): Promise<User> {
  const user = await deps.users.byId(id);
  if (user === undefined) throw new WebRefusal('user-unknown');
  return user;
}

async function checkAccount(deps: AuthDeps, account: string | null): Promise<void> {
  if (account === null) return;
  const why = await deps.accounts(account);
  if (why !== undefined) throw new WebRefusal('unix-account-unfit', {account, why});
}

function audit(deps: AuthDeps, request: FastifyRequest, event: UserEvent, user: User, details = {}): Promise<void> {
  return recordChange(deps, event, {user: user.name, by: callerOf(request).claims.name, from: request.ip, details});
}

/** `locked` is null if Redis, which counts the failed sign-ins, does not respond. */
async function withSignInState({secondFactors, attempts, context}: AuthDeps, users: readonly User[]) {
  const failures = await secondFactors.failuresOf(users.map(({id}) => id));
  return Promise.all(
    users.map(async (user) => ({
      ...shownUser(user),
      secondFactor: failures.has(user.id),
      locked:
        (failures.get(user.id) ?? 0) >= maxFailures ||
        (await attempts.isLocked(user.name, context.now()).catch(() => null)),
    })),
  );
}
