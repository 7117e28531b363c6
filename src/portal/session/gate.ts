// The authentication hooks of every service. They check the token, the session's revocation status, and CSRF.

import type {FastifyInstance, FastifyRequest} from 'fastify';
import {includesRole, type Role} from '../../base/core/web/accounts.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {checkCsrf, checkOrigin, checkPageAccount, cookieValues, isSafeMethod} from './cookies.ts';
import {type Claims, requirePasswordChanged, type SessionStatusReader, type VerifyToken} from './verify-token.ts';

/** The authenticated caller. `token` is passed only to the helpers, which verify it again. */
export type Caller = {
  readonly claims: Claims;
  readonly token: string;
  readonly via: 'cookie' | 'bearer';
};

export type Hook = (request: FastifyRequest) => Promise<void>;

export type Gate = {
  /** Requires a valid session with no pending password change, and checks CSRF, the origin and the page's account. */
  readonly requireUser: Hook;
  /** Like `requireUser`, and requires at least this role: `{onRequest: gate.requireRole('operator')}`. */
  readonly requireRole: (role: Role) => Hook;
  /** Like `requireUser`, and requires a linked Unix account, for jobs and files. */
  readonly requireUnixAccount: Hook;
  /** Also admits a user who must change the password. Only for Auth's `me`, `password` and `logout`. */
  readonly requireAnyUser: Hook;
  /**
   * For WebSocket upgrades. Browsers send cookies on sockets opened by any site, so the origin must be present and
   * ours.
   */
  readonly requireSocketUser: Hook;
  /** For the pages of users' apps, which have no CSRF token. src/portal/apps/app-gate.ts checks the origin first. */
  readonly requireAppUser: Hook;
};

export type GateRules = {
  readonly verify: VerifyToken;
  readonly sessionStatus: SessionStatusReader;
  /** The site's own origins, from the settings. */
  readonly origins: readonly string[];
};

const decorator = 'hpchaAsker';

/** Call once per app, before its routes are added. */
export function decorateCaller(app: FastifyInstance): void {
  app.decorateRequest(decorator, null);
}

/** The caller of an authenticated route. Throws if the route has no authentication hook, which is a bug. */
export function callerOf(request: FastifyRequest): Caller {
  const asker = callerIfAny(request);
  if (asker === undefined)
    throw new Error(`no authentication hook runs before ${request.method} ${request.routeOptions.url}`);
  return asker;
}

/** The caller, if the request was authenticated. For the request log. */
export function callerIfAny(request: FastifyRequest): Caller | undefined {
  return request.getDecorator<Caller | null>(decorator) ?? undefined;
}

export function makeGate(rules: GateRules): Gate {
  const enter = async (request: FastifyRequest): Promise<Caller> => {
    const asker = await identify(request, rules);
    request.setDecorator(decorator, asker);
    return asker;
  };
  const settled = async (request: FastifyRequest): Promise<Caller> => {
    const asker = await enter(request);
    requirePasswordChanged(asker.claims);
    return asker;
  };
  return {
    requireAnyUser: async (request) => void (await enter(request)),
    requireUser: async (request) => void (await settled(request)),
    requireRole: (needed) => async (request) => {
      const {role: has} = (await settled(request)).claims;
      if (!includesRole(has, needed)) throw new WebRefusal('role-insufficient', {needed, has});
    },
    requireUnixAccount: async (request) => {
      const {unix, name} = (await settled(request)).claims;
      if (unix === null) throw new WebRefusal('no-unix-account', {name});
    },
    requireAppUser: async (request) => {
      const {token, via} = tokenIn(request);
      const claims = await rules.verify(token);
      await admitCaller(request, {claims, token, via}, rules.sessionStatus);
    },
    requireSocketUser: async (request) => {
      const asker = await settled(request);
      if (asker.via === 'cookie' && request.headers.origin === undefined) throw new WebRefusal('origin-foreign');
      checkOrigin(request.headers.origin, rules.origins);
    },
  };
}

/** A WebSocket to an app counts as a change, because it can run code. */
export function changesApp(request: FastifyRequest): boolean {
  return !isSafeMethod(request.method) || request.headers.upgrade !== undefined;
}

/** Makes this the caller of a request to an app, unless the sign-in was revoked. Its credential is already verified. */
export async function admitCaller(request: FastifyRequest, caller: Caller, status: SessionStatusReader): Promise<void> {
  requirePasswordChanged(caller.claims);
  await checkStatus(status, caller.claims, changesApp(request));
  request.setDecorator(decorator, caller);
}

async function identify(request: FastifyRequest, rules: GateRules): Promise<Caller> {
  const {token, via} = tokenIn(request);
  const claims = await rules.verify(token);
  if (via === 'cookie') checkPageAccount(request, claims.sub);
  if (via === 'cookie' && !isSafeMethod(request.method)) {
    checkOrigin(request.headers.origin, rules.origins);
    checkCsrf(request, claims.sid);
  }
  await checkStatus(rules.sessionStatus, claims, !isSafeMethod(request.method));
  return {claims, token, via};
}

async function checkStatus(status: SessionStatusReader, claims: Claims, changes: boolean): Promise<void> {
  const sessionStatus = await status(claims);
  if (sessionStatus === 'ended') throw new WebRefusal('session-ended');
  // Reads continue until the token expires, so that a Redis failover signs no one out
  // (docs/development/web-services.md#tokens).
  if (sessionStatus === 'unknown' && changes) throw new WebRefusal('sessions-unknown', {}, {retryAfterSeconds: 3});
}

export function bearerTokenIn(request: FastifyRequest): string | undefined {
  return /^Bearer ([\w.-]+)$/i.exec(request.headers.authorization ?? '')?.[1];
}

/**
 * The header takes precedence over the cookie, because a script that sends its own token does not mean the browser's.
 */
function tokenIn(request: FastifyRequest): {readonly token: string; readonly via: Caller['via']} {
  const bearer = bearerTokenIn(request);
  if (bearer !== undefined) return {token: bearer, via: 'bearer'};
  const [cookie, ...duplicates] = cookieValues(request, 'access');
  if (cookie === undefined) throw new WebRefusal('not-signed-in');
  // Nothing tells which of them a script on another port has planted. The next refresh deletes that one.
  if (duplicates.length > 0) throw new WebRefusal('token-invalid');
  return {token: cookie, via: 'cookie'};
}
