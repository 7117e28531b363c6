// Starts, refreshes and revokes the session of a browser: its tokens, its cookies and its record in Redis.

import {createHash, randomBytes} from 'node:crypto';
import type {FastifyReply, FastifyRequest} from 'fastify';
import {WebRefusal} from '../app/web-refusal.ts';
import {type CookieName, cookieAttributes, cookieNames, cookieValues, csrfTokenOf} from '../session/cookies.ts';
import type {AuthDeps} from './auth-deps.ts';
import {allRefreshTokens} from './refresh-cookies.ts';
import {renewalObjection} from './renewal-objection.ts';
import {decideRefresh, idleMs, type Session} from './session-store.ts';
import {accessSeconds, type RefreshToken} from './tokens.ts';
import {hasProvider, isPamUser, type ShownUser, shownUser, type User} from './user.ts';

/** The response when a session starts or is refreshed. */
export type SessionResponse = {
  readonly user: ShownUser;
  /** When the access token expires, in ISO 8601. */
  readonly expiresAt: string;
  /** The value for the `X-Hpcha-Csrf` header. */
  readonly csrf: string;
};

/** Starts a session. Its ID is always new and never taken from the client, which prevents session fixation. */
export async function beginSession(
  deps: AuthDeps,
  user: User,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<SessionResponse> {
  const now = deps.context.now();
  const session: Session = {
    sid: newSid(),
    userId: user.id,
    generation: 1,
    rotatedAt: now,
    createdAt: now,
    agent: agentOf(request),
  };
  await endPresentedSession(deps, request);
  await inRedis(() => deps.sessions.write(session));
  return issueTokens(deps, user, session, reply);
}

export function newSid(): string {
  return randomBytes(24).toString('base64url');
}

/** Refreshes the session of the refresh cookie, or revokes it if that cookie was already used. */
export async function continueSession(
  deps: AuthDeps,
  token: RefreshToken,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<SessionResponse> {
  // Query the database first. If it is down, nothing has been rotated, and the same token works later.
  const user = await deps.users.byId(token.userId);
  if (user === undefined || user.disabled || user.epoch !== token.epoch) {
    await inRedis(() => deps.sessions.end(token.sid));
    throw new WebRefusal('refresh-invalid');
  }
  const objection = await renewalObjection(deps, user, request.ip);
  if (objection !== undefined) {
    deps.context.log('info', 'session-not-renewed', {user: user.name, why: objection});
    await inRedis(() => deps.sessions.end(token.sid));
    throw new WebRefusal('refresh-invalid');
  }
  const session = await inRedis(() => advance(deps, token, agentOf(request)));
  if (deps.context.now() - session.createdAt > providerSessionMs(deps, user)) {
    await inRedis(() => deps.sessions.end(token.sid));
    throw new WebRefusal('refresh-invalid');
  }
  return issueTokens(deps, user, session, reply);
}

const defaultProviderSessionHours = 8;

/** The portal learns that the provider has withdrawn a person's access only at a sign-in, so it demands one regularly. */
function providerSessionMs({context}: AuthDeps, user: User): number {
  const {oidc, saml, pam} = context.settings;
  // PAM's account check does not notice a password that was changed or locked in the directory.
  if (pam !== undefined && isPamUser(user)) return pam.session_hours * 3_600_000;
  if (!hasProvider(user) || (oidc === null && saml === undefined)) return Number.POSITIVE_INFINITY;
  return (oidc?.sessionHours ?? saml?.session_hours ?? defaultProviderSessionHours) * 3_600_000;
}

/** Tries at most twice: if a concurrent request rotated the token, the decision is made again. */
async function advance(deps: AuthDeps, token: RefreshToken, agent: string, again = true): Promise<Session> {
  const {sessions, context} = deps;
  const decision = decideRefresh(token, await sessions.read(token.sid), agent, context.now());
  switch (decision.kind) {
    case 'over':
      throw new WebRefusal('refresh-invalid');
    case 'reused':
      await sessions.end(token.sid);
      context.log('warning', 'refresh-reused', {userId: token.userId});
      throw new WebRefusal('refresh-reused');
    case 'repeat':
      return decision.session;
    case 'rotate':
      if (decision.from === undefined) await sessions.write(decision.next);
      else if (!(await sessions.advance(decision.from, decision.next))) {
        if (!again) throw new WebRefusal('session-store-down', {}, {retryAfterSeconds: 1});
        return advance(deps, token, agent, false);
      }
      return decision.next;
  }
}

/** Revokes the sessions whose refresh tokens the browser still holds, if any. */
async function endPresentedSession(deps: AuthDeps, request: FastifyRequest): Promise<void> {
  await endSessions(deps, allRefreshTokens(deps.refresh, request));
}

export async function endSessions(deps: AuthDeps, tokens: readonly RefreshToken[]): Promise<void> {
  for (const sid of new Set(tokens.map((token) => token.sid))) await inRedis(() => deps.sessions.end(sid));
}

/** The claims of a user for one session. */
export function claimsOf(user: User, sid: string): Parameters<AuthDeps['sign']>[0] {
  const {id: sub, name, unix, role, epoch, mustChange: change} = user;
  return {sub, name, unix, role, sid, epoch, change};
}

async function issueTokens(
  deps: AuthDeps,
  user: User,
  session: Session,
  reply: FastifyReply,
): Promise<SessionResponse> {
  const {sid, generation, rotatedAt} = session;
  const {token, expiresAt} = await deps.sign(claimsOf(user, sid));
  const issuedAt = Math.floor(rotatedAt / 1000);
  const refresh = deps.refresh.write({sid, userId: user.id, epoch: user.epoch, generation, issuedAt});
  deleteDuplicates(reply);
  setCookie(reply, 'access', token, accessSeconds);
  setCookie(reply, 'refresh', refresh, idleMs / 1000);
  return {user: shownUser(user), expiresAt: new Date(expiresAt).toISOString(), csrf: csrfTokenOf(sid)};
}

function setCookie(reply: FastifyReply, name: CookieName, value: string, seconds: number): void {
  void reply.setCookie(cookieNames[name], value, cookieAttributes(name, seconds));
}

/**
 * A `__Host-` cookie can exist twice only if one of the two is partitioned, which ours never are. The header is written
 * directly, because `setCookie` keeps only one cookie for each name and path.
 */
function deleteDuplicates(reply: FastifyReply): void {
  for (const name of ['access', 'refresh'] as const) {
    if (cookieValues(reply.request, name).length > 1)
      void reply.header('set-cookie', `${cookieNames[name]}=; Max-Age=0; Path=/; Secure; Partitioned`);
  }
}

export function clearCookies(reply: FastifyReply): void {
  deleteDuplicates(reply);
  for (const name of ['access', 'refresh'] as const) {
    void reply.clearCookie(cookieNames[name], cookieAttributes(name, 0));
  }
}

/** Converts a Redis failure into the refusal `session-store-down` instead of an internal error. */
export async function inRedis<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (cause instanceof WebRefusal) throw cause;
    throw new WebRefusal('session-store-down', {}, {retryAfterSeconds: 3, cause});
  }
}

function agentOf(request: FastifyRequest): string {
  return createHash('sha256')
    .update(request.headers['user-agent'] ?? '')
    .digest('base64url');
}
