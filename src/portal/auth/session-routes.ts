// Auth's routes for the user's own session: login, refresh, logout, me and password.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import {Secret} from '../../base/core/secret.ts';
import type {WebApp} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {checkCsrf, checkOrigin, checkPageAccount, isPageAccount} from '../session/cookies.ts';
import {callerOf} from '../session/gate.ts';
import type {AuthDeps} from './auth-deps.ts';
import {
  beginSession,
  claimsOf,
  clearCookies,
  continueSession,
  endSessions,
  inRedis,
  newSid,
} from './browser-session.ts';
import {asConfirmation, checkCredentials, checkPassword} from './check-password.ts';
import {checkNewPassword, maxPasswordLength} from './passwords.ts';
import {allRefreshTokens, refreshTokenIn} from './refresh-cookies.ts';
import {requiresSecondFactor} from './second-factor/factor.ts';
import {isPamUser, shownUser, shownUserSchema, type User, userNameSchema} from './user.ts';
import {recordChange} from './user-history.ts';

const password = z
  .string()
  .min(1)
  .max(maxPasswordLength)
  .transform((value) => new Secret(value));

export const sessionSchema = z.object({user: shownUserSchema, expiresAt: z.string(), csrf: z.string()});
const tokenSchema = z.object({token: z.string(), expiresAt: z.string(), user: shownUserSchema});

export const codeSchema = z
  .string()
  .min(1)
  .max(64)
  .transform((value) => new Secret(value));

export const credentialsSchema = z.strictObject({
  // An invalid name is treated like an unknown one, so that the response is the same.
  name: z.string().min(1).max(200).transform(nameOf),
  password,
  /** Required only if the user has a second factor. */
  code: codeSchema.optional(),
});

const loginSchema = credentialsSchema.extend({
  /**
   * `token` is for scripts, which send it as `Authorization: Bearer`. It comes without cookies and cannot be refreshed.
   */
  as: z.enum(['cookies', 'token']).default('cookies'),
});

/** The rate limit per address for routes that compute an argon2 hash. Failed attempts are counted separately. */
export const costly = {rateLimit: {max: 100, timeWindow: 10_000}};

export function addSessionRoutes(app: WebApp, deps: AuthDeps): void {
  const {context} = deps;
  const ownOrigin = async (request: FastifyRequest): Promise<void> =>
    checkOrigin(request.headers.origin, context.settings.origins);
  app.post(
    '/login',
    {
      onRequest: ownOrigin,
      config: costly,
      schema: {body: loginSchema, response: {200: z.union([sessionSchema, tokenSchema])}},
    },
    async (request, reply) => {
      const {as, ...credentials} = request.body;
      const {user, hasSecondFactor} = await checkCredentials(deps, {...credentials, address: request.ip});
      if (!hasSecondFactor && requiresSecondFactor(context.settings, user.role))
        throw new WebRefusal('second-factor-setup-needed', {role: user.role});
      logSignIn(deps, user, request, isPamUser(user) ? 'pam' : 'password');
      return as === 'token' ? tokenFor(deps, user) : beginSession(deps, user, request, reply);
    },
  );
  app.post('/refresh', {onRequest: ownOrigin, schema: {response: {200: sessionSchema}}}, async (request, reply) =>
    refresh(deps, request, reply),
  );
  app.post('/logout', {onRequest: ownOrigin, schema: {response: {204: z.null()}}}, async (request, reply) =>
    logout(deps, request, reply),
  );
  addOwnRoutes(app, deps);
}

function addOwnRoutes(app: WebApp, deps: AuthDeps): void {
  const {gate} = deps.context;
  app.get('/me', {onRequest: gate.requireAnyUser, schema: {response: {200: shownUserSchema}}}, async (request) =>
    shownUser(await ownUser(deps, request)),
  );
  app.post(
    '/password',
    {
      onRequest: gate.requireAnyUser,
      config: costly,
      schema: {body: z.strictObject({current: password, next: password}), response: {200: sessionSchema}},
    },
    async (request, reply) => {
      const {current, next} = request.body;
      const {claims} = callerOf(request);
      // The current password is required, because the browser may have been left unattended.
      const given = {name: claims.name, password: current, address: request.ip};
      const user = await asConfirmation(checkPassword(deps, given));
      // A password of the portal would keep working after the Unix account is disabled.
      if (isPamUser(user)) throw new WebRefusal('pam-password');
      checkNewPassword(next, {name: user.name, old: current});
      const hash = await deps.passwords.hash(next);
      const epoch = await deps.users.setPassword(user.id, hash, false);
      await recordChange(deps, 'password-changed', {user: user.name, by: user.name, from: request.ip});
      await inRedis(() => deps.sessions.raiseEpoch(user.id, epoch));
      await inRedis(() => deps.sessions.end(claims.sid));
      return beginSession(deps, {...user, epoch, mustChange: false}, request, reply);
    },
  );
}

async function refresh(deps: AuthDeps, request: FastifyRequest, reply: FastifyReply) {
  const token = refreshTokenIn(deps.refresh, request);
  if (token === undefined) throw new WebRefusal('refresh-invalid');
  checkPageAccount(request, token.userId);
  checkCsrf(request, token.sid);
  try {
    return await continueSession(deps, token, request, reply);
  } catch (error) {
    // Clear cookies that can never work again, but keep them if Redis is only down.
    if (error instanceof WebRefusal && error.status === 401) clearCookies(reply);
    throw error;
  }
}

/** Works with whatever is left of the session, so that a user with an expired access token can still sign out. */
async function logout(deps: AuthDeps, request: FastifyRequest, reply: FastifyReply) {
  const tokens = allRefreshTokens(deps.refresh, request);
  if (tokens.length > 0) {
    const own = tokens.filter(({userId}) => isPageAccount(request, userId));
    if (own.length === 0) throw new WebRefusal('account-changed');
    // An `Origin` was already checked and proves enough, so a page that has lost its CSRF token can still sign out.
    if (request.headers.origin === undefined) for (const {sid} of own) checkCsrf(request, sid);
    await endSessions(deps, own);
  } else if (request.headers.authorization !== undefined) {
    await deps.context.gate.requireAnyUser(request);
    const {sid} = callerOf(request).claims;
    await inRedis(() => deps.sessions.end(sid));
  }
  clearCookies(reply);
  return reply.status(204).send();
}

async function ownUser(deps: AuthDeps, request: FastifyRequest): Promise<User> {
  const {sub} = callerOf(request).claims;
  // Another node may have added the user a moment ago, so the second query waits for replication.
  const user = (await deps.users.shownById(sub)) ?? (await deps.users.byId(sub));
  if (user === undefined) throw new WebRefusal('session-ended');
  return user;
}

async function tokenFor(deps: AuthDeps, user: User) {
  const {token, expiresAt} = await deps.sign(claimsOf(user, newSid()));
  return {token, expiresAt: new Date(expiresAt).toISOString(), user: shownUser(user)};
}

function nameOf(text: string): string {
  const parsed = userNameSchema.safeParse(text);
  return parsed.success ? parsed.data : text.trim().toLowerCase();
}

/** Logs a sign-in and records its time. A failure to record the time does not prevent the sign-in. */
export function logSignIn(
  deps: AuthDeps,
  user: User,
  request: FastifyRequest,
  by: 'password' | 'pam' | 'oidc' | 'saml',
): void {
  const {log, now} = deps.context;
  log('info', 'signed-in', {user: user.name, from: request.ip, by});
  deps.users
    .signedIn(user.id, now())
    .catch((error: unknown) => log('warning', 'sign-in-not-noted', errorFields(error)));
}
