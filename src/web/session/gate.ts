// The gate of every service: who is asking, whether they still may, and whether it was they who asked.

import type {FastifyInstance, FastifyRequest} from 'fastify';
import {includesRole, type Role} from '../../core/web/accounts.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {checkCsrf, checkOrigin, checkPageAccount, cookieNames, csrfHeader, isSafeMethod} from './cookies.ts';
import {type AskSessionStatus, type Claims, requireSettled, type VerifyToken} from './verify-token.ts';

/** Who asked, once a gate let them in. `token` is for the helpers, which verify it again; it goes nowhere else. */
export type Asker = {
  readonly claims: Claims;
  readonly token: string;
  readonly via: 'cookie' | 'bearer';
};

export type Hook = (request: FastifyRequest) => Promise<void>;

export type Gate = {
  /** `onRequest` hook: signed in, not ended, with a settled password; CSRF, origin and the page's own account checked. */
  readonly requireUser: Hook;
  /** The same, and at least this role: `{onRequest: gate.requireRole('operator')}`. */
  readonly requireRole: (role: Role) => Hook;
  /** The same as requireUser, and a Unix account is bound: jobs and files. */
  readonly requireUnixAccount: Hook;
  /** For Auth's own `me`, `password` and `logout`: also with a password that must be changed. */
  readonly requireAnyUser: Hook;
  /** For WebSocket upgrades: browsers send cookies to any site's socket, so the origin must be there and be ours. */
  readonly requireSocketUser: Hook;
  /** For the pages of users' apps: only at that port, whose scripts know no CSRF token, so the origin alone decides. */
  readonly requireAppUser: (port: number) => Hook;
};

export type GateRules = {
  readonly verify: VerifyToken;
  readonly sessionStatus: AskSessionStatus;
  /** The site's own origins, of the settings. */
  readonly origins: readonly string[];
};

const decorator = 'hpchaAsker';

/** Once on the app, before its routes. */
export function decorateAsker(app: FastifyInstance): void {
  app.decorateRequest(decorator, null);
}

/** Who asked, in a route behind a gate. Throws where no gate stood before the route: that is a bug, and says so. */
export function askerOf(request: FastifyRequest): Asker {
  const asker = askerIfAny(request);
  if (asker === undefined) throw new Error(`no gate stands before ${request.method} ${request.routeOptions.url}`);
  return asker;
}

/** Who asked, where a gate has let somebody in; for the request log. */
export function askerIfAny(request: FastifyRequest): Asker | undefined {
  return request.getDecorator<Asker | null>(decorator) ?? undefined;
}

export function makeGate(rules: GateRules): Gate {
  const enter = async (request: FastifyRequest): Promise<Asker> => {
    const asker = await identify(request, rules);
    request.setDecorator(decorator, asker);
    return asker;
  };
  const settled = async (request: FastifyRequest): Promise<Asker> => {
    const asker = await enter(request);
    requireSettled(asker.claims);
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
    requireAppUser: (port) => async (request) => {
      if (!request.headers.host?.endsWith(`:${port}`)) throw new WebRefusal('not-found');
      const {token, via} = tokenIn(request);
      const claims = await rules.verify(token);
      requireSettled(claims);
      const changes = !isSafeMethod(request.method) || request.headers.upgrade !== undefined;
      const {origin = changes && via === 'cookie' ? 'null' : undefined} = request.headers;
      checkOrigin(
        origin,
        rules.origins.map((each) => `https://${new URL(each).hostname}:${port}`),
      );
      await checkStatus(rules, claims, changes);
      request.setDecorator(decorator, {claims, token, via});
    },
    requireSocketUser: async (request) => {
      const asker = await settled(request);
      if (asker.via === 'cookie' && request.headers.origin === undefined) throw new WebRefusal('origin-foreign');
      checkOrigin(request.headers.origin, rules.origins);
    },
  };
}

async function identify(request: FastifyRequest, rules: GateRules): Promise<Asker> {
  const {token, via} = tokenIn(request);
  const claims = await rules.verify(token);
  if (via === 'cookie') checkPageAccount(request, claims.sub);
  if (via === 'cookie' && !isSafeMethod(request.method)) {
    checkOrigin(request.headers.origin, rules.origins);
    const header = request.headers[csrfHeader];
    checkCsrf(claims.sid, request.cookies[cookieNames.csrf], typeof header === 'string' ? header : undefined);
  }
  await checkStatus(rules, claims, !isSafeMethod(request.method));
  return {claims, token, via};
}

async function checkStatus(rules: GateRules, claims: Claims, changes: boolean): Promise<void> {
  const sessionStatus = await rules.sessionStatus(claims);
  if (sessionStatus === 'ended') throw new WebRefusal('session-ended');
  // Reading goes on until the token ends: a failover of Redis must not log anybody out (docs/architecture.md#tokens).
  if (sessionStatus === 'unknown' && changes) throw new WebRefusal('sessions-unknown', {}, {retryAfterSeconds: 3});
}

/** A header wins over a cookie: a script that brings its own token does not mean the browser's. */
function tokenIn(request: FastifyRequest): {readonly token: string; readonly via: Asker['via']} {
  const bearer = /^Bearer ([\w.-]+)$/i.exec(request.headers.authorization ?? '')?.[1];
  if (bearer !== undefined) return {token: bearer, via: 'bearer'};
  const cookie = request.cookies[cookieNames.access];
  if (cookie === undefined) throw new WebRefusal('not-signed-in');
  return {token: cookie, via: 'cookie'};
}
