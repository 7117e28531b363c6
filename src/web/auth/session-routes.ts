// Routes of Auth about one's own session: login, refresh, logout, me, password.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import {Secret} from '../../core/secret.ts';
import type {WebApp} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {checkCsrf, checkOrigin, checkPageAccount, cookieNames, csrfHeader} from '../session/cookies.ts';
import {askerOf} from '../session/gate.ts';
import {type AttemptCount, attemptCounts} from './attempts.ts';
import {
  type AuthParts,
  beginSession,
  claimsOf,
  clearCookies,
  continueSession,
  inRedis,
  newSid,
  refreshTokenIn,
} from './browser-session.ts';
import {checkNewPassword, longestPassword} from './passwords.ts';
import {shownUser, shownUserSchema, type User, userNameSchema} from './user.ts';

// Whether somebody is who they say, at a price for guessing: charged before the password is looked at, the same for every name.

/**
 * Resolves to the user. Rejects with `locked-out` or `sign-in-failed`; which of name, password or account was wrong is not told, and it
 * takes as long for names that do not exist.
 */
export async function checkPassword(
  parts: AuthParts,
  given: {readonly name: string; readonly password: Secret; readonly address: string},
): Promise<User> {
  const {users, attempts, passwords, context} = parts;
  const counts = attemptCounts(given.name, given.address);
  await chargeAttempt(parts, counts);
  const {user, hash, matches} = await compare(parts, given.name, given.password).catch(async (error: unknown) => {
    // The database was away, or too many came at once: nobody guessed anything.
    await Promise.all([counts.address, counts.name, counts.pair].map((count) => attempts.refund(count)));
    throw error;
  });
  if (user === undefined || user.passwordHash === null || user.disabled || !matches) {
    // What stands in the name's field may be a password that slipped there: only names that exist are written down.
    context.log('warning', 'sign-in-failed', {user: user?.name ?? null, from: given.address});
    throw new WebRefusal('sign-in-failed');
  }
  const {pair, name, address} = counts;
  await inRedis(() => Promise.all([attempts.forget(pair), attempts.refund(name), attempts.refund(address)]));
  if (passwords.isOutdated(hash)) await users.rehash(user.id, hash, await passwords.hash(given.password));
  return user;
}

async function compare(parts: AuthParts, name: string, password: Secret) {
  const user = await parts.users.byName(name);
  const hash = user?.passwordHash ?? parts.nobody;
  return {user, hash, matches: await parts.passwords.verify(hash, password)};
}

/**
 * Rejects with `locked-out` while this name or this address has to wait. What is refused was no guess and stays on no count: one address
 * that goes on asking would otherwise fill the count of the name, and lock its owner out everywhere.
 */
async function chargeAttempt(parts: AuthParts, counts: ReturnType<typeof attemptCounts>): Promise<void> {
  const charged: AttemptCount[] = [];
  for (const count of [counts.pair, counts.address, counts.name]) {
    const wait = await inRedis(() => parts.attempts.charge(count, parts.context.now()));
    if (wait > 0) {
      await inRedis(() => Promise.all(charged.map((one) => parts.attempts.refund(one))));
      const seconds = Math.ceil(wait / 1000);
      throw new WebRefusal('locked-out', {seconds}, {retryAfterSeconds: seconds});
    }
    charged.push(count);
  }
}

const password = z
  .string()
  .min(1)
  .max(longestPassword)
  .transform((value) => new Secret(value));

const sessionSchema = z.object({user: shownUserSchema, expiresAt: z.string(), csrf: z.string()});
const tokenSchema = z.object({token: z.string(), expiresAt: z.string(), user: shownUserSchema});

const loginSchema = z.strictObject({
  // What is no name at all is treated as one that does not exist: the answer must be the same.
  name: z.string().min(1).max(200),
  password,
  /** `token`: for scripts, which send it as `Authorization: Bearer`; no cookies and no refresh. */
  as: z.enum(['cookies', 'token']).default('cookies'),
});

/** Requests of one address in ten seconds for what costs an argon2; the counts of failed attempts are beside. */
const costly = {rateLimit: {max: 100, timeWindow: 10_000}};

export function addSessionRoutes(app: WebApp, parts: AuthParts): void {
  const {context} = parts;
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
      const {name, password, as} = request.body;
      const user = await checkPassword(parts, {name: nameOf(name), password, address: request.ip});
      noteSignIn(parts, user, request, 'password');
      return as === 'token' ? tokenFor(parts, user) : beginSession(parts, user, request, reply);
    },
  );
  app.post('/refresh', {onRequest: ownOrigin, schema: {response: {200: sessionSchema}}}, async (request, reply) =>
    refresh(parts, request, reply),
  );
  app.post('/logout', {onRequest: ownOrigin, schema: {response: {204: z.null()}}}, async (request, reply) =>
    logout(parts, request, reply),
  );
  addOwnRoutes(app, parts);
}

function addOwnRoutes(app: WebApp, parts: AuthParts): void {
  const {gate} = parts.context;
  app.get('/me', {onRequest: gate.requireAnyUser, schema: {response: {200: shownUserSchema}}}, async (request) =>
    shownUser(await ownUser(parts, request)),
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
      const {claims} = askerOf(request);
      const user = await confirmOwn(parts, claims.name, current, request.ip);
      checkNewPassword(next, {name: user.name, old: current});
      const hash = await parts.passwords.hash(next);
      const epoch = await parts.users.setPassword(user.id, hash, false);
      await inRedis(() => parts.sessions.raiseEpoch(user.id, epoch));
      await inRedis(() => parts.sessions.end(claims.sid));
      parts.context.log('info', 'password-changed', {user: user.name, from: request.ip});
      return beginSession(parts, {...user, epoch, mustChange: false}, request, reply);
    },
  );
}

async function refresh(parts: AuthParts, request: FastifyRequest, reply: FastifyReply) {
  const token = refreshTokenIn(parts, request);
  if (token === undefined) throw new WebRefusal('refresh-invalid');
  checkPageAccount(request, token.userId);
  checkOwnCsrf(request, token.sid);
  try {
    return await continueSession(parts, token, request, reply);
  } catch (error) {
    // Cookies that can never be used again go; those of a Redis that is away stay.
    if (error instanceof WebRefusal && error.status === 401) clearCookies(reply);
    throw error;
  }
}

/** Works with whatever is left of the session: an access token that has run out is no reason to stay signed in. */
async function logout(parts: AuthParts, request: FastifyRequest, reply: FastifyReply) {
  const token = refreshTokenIn(parts, request);
  if (token !== undefined) {
    checkPageAccount(request, token.userId);
    checkOwnCsrf(request, token.sid);
    await inRedis(() => parts.sessions.end(token.sid));
  } else if (request.headers.authorization !== undefined) {
    await parts.context.gate.requireAnyUser(request);
    const {sid} = askerOf(request).claims;
    await inRedis(() => parts.sessions.end(sid));
  }
  clearCookies(reply);
  return reply.status(204).send();
}

function checkOwnCsrf(request: FastifyRequest, sid: string): void {
  const header = request.headers[csrfHeader];
  checkCsrf(sid, request.cookies[cookieNames.csrf], typeof header === 'string' ? header : undefined);
}

async function ownUser(parts: AuthParts, request: FastifyRequest): Promise<User> {
  const {sub} = askerOf(request).claims;
  // Whom this node does not know yet another may have added a moment ago: that question waits for the others.
  const user = (await parts.users.shownById(sub)) ?? (await parts.users.byId(sub));
  if (user === undefined) throw new WebRefusal('session-ended');
  return user;
}

/** The present password once more: a browser that was left open is not its owner. Guessing it here costs the same. */
async function confirmOwn(parts: AuthParts, name: string, current: Secret, address: string): Promise<User> {
  try {
    return await checkPassword(parts, {name, password: current, address});
  } catch (error) {
    if (error instanceof WebRefusal && error.refusal === 'sign-in-failed') throw new WebRefusal('password-wrong');
    throw error;
  }
}

async function tokenFor(parts: AuthParts, user: User) {
  const {token, expiresAt} = await parts.sign(claimsOf(user, newSid()));
  return {token, expiresAt: new Date(expiresAt).toISOString(), user: shownUser(user)};
}

function nameOf(text: string): string {
  const parsed = userNameSchema.safeParse(text);
  return parsed.success ? parsed.data : text.trim().toLowerCase();
}

/** When somebody was here last is nice to know; that it cannot be written must keep nobody out. */
export function noteSignIn(
  parts: AuthParts,
  user: User,
  request: FastifyRequest,
  by: 'password' | 'oidc' | 'saml',
): void {
  const {log, now} = parts.context;
  log('info', 'signed-in', {user: user.name, from: request.ip, by});
  parts.users
    .signedIn(user.id, now())
    .catch((error: unknown) => log('warning', 'sign-in-not-noted', errorFields(error)));
}
