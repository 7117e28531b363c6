// The session cookies, and the checks that reject a cross-site request or a request from another user's page.

import {createHmac, timingSafeEqual} from 'node:crypto';
import type {CookieSerializeOptions} from '@fastify/cookie';
import type {FastifyRequest} from 'fastify';
import {WebRefusal} from '../app/web-refusal.ts';

export const cookieNames = {
  access: '__Host-hpcha_access',
  refresh: '__Host-hpcha_access_refresh',
  /** Only at the host name of an app session (src/portal/apps/grants.ts). */
  app: '__Host-hpcha_app',
  /** Binds a sign-in at the identity provider to the browser that started it. */
  oidc: '__Host-hpcha_oidc',
  saml: '__Host-hpcha_saml',
} as const;

export type CookieName = keyof typeof cookieNames;

const host = {path: '/', secure: true, sameSite: 'strict'} as const;

const attributes: Readonly<Record<CookieName, CookieSerializeOptions>> = {
  access: {...host, httpOnly: true},
  refresh: {...host, httpOnly: true},
  app: {...host, httpOnly: true},
  // The provider's redirect is cross-site, so a strict cookie would not be sent.
  oidc: {...host, httpOnly: true, sameSite: 'lax'},
  // SAML returns with a cross-site POST, with which not even a lax cookie would be sent.
  saml: {...host, httpOnly: true, sameSite: 'none'},
};

export function cookieAttributes(name: CookieName, maxAgeSeconds: number): CookieSerializeOptions {
  return {...attributes[name], maxAge: maxAgeSeconds};
}

/** All values of a cookie. `request.cookies` has only the first, which may be one that a script has planted. */
export function cookieValues(request: FastifyRequest, name: CookieName): readonly string[] {
  const start = `${cookieNames[name]}=`;
  return (request.headers.cookie ?? '')
    .split(/; */)
    .filter((pair) => pair.startsWith(start))
    .map((pair) => pair.slice(start.length));
}

export const csrfHeader = 'x-hpcha-csrf';

const safeMethods = new Set(['GET', 'HEAD', 'OPTIONS']);

/** GET, HEAD and OPTIONS change nothing. */
export function isSafeMethod(method: string): boolean {
  return safeMethods.has(method);
}

/**
 * Derives the CSRF token from the session ID with a one-way function, so every service can check it independently. The
 * ID is random and appears only in HttpOnly cookies and signed tokens. No other site knows it, and a cookie planted by
 * a sibling host (cookie tossing) does not match.
 */
export function csrfTokenOf(sid: string): string {
  return createHmac('sha256', 'hpcha csrf').update(sid).digest('base64url');
}

/** Throws `csrf-missing` unless the header contains this session's token. */
export function checkCsrf(request: FastifyRequest, sid: string): void {
  const header = request.headers[csrfHeader];
  if (typeof header !== 'string' || !same(csrfTokenOf(sid), header)) throw new WebRefusal('csrf-missing');
}

/** Throws `origin-foreign` if an `Origin` was sent that does not belong to this site. */
export function checkOrigin(origin: string | undefined, own: readonly string[]): void {
  if (origin === undefined) return;
  if (!own.some((one) => new URL(one).origin === origin)) throw new WebRefusal('origin-foreign');
}

function same(expected: string, given: string): boolean {
  const left = Buffer.from(expected);
  const right = Buffer.from(given);
  return left.length === right.length && timingSafeEqual(left, right);
}

/** The ID of the user for whom the page was loaded. Scripts omit it, and are not checked. */
export const accountHeader = 'x-hpcha-account';
/** The same ID for requests that cannot have headers: download links and WebSockets. */
export const accountParameter = 'hpcha-account';

/**
 * Throws `account-changed` if the page belongs to a different user than the session. This happens when another user
 * signs in with the same browser, because all tabs share their cookies.
 */
export function checkPageAccount(request: FastifyRequest, userId: string): void {
  if (!isPageAccount(request, userId)) throw new WebRefusal('account-changed');
}

/** Whether the page belongs to this user, or names no user. */
export function isPageAccount(request: FastifyRequest, userId: string): boolean {
  const named = request.headers[accountHeader] ?? parameterOf(request);
  return named === undefined || named === userId;
}

/** Reads the raw URL, because a route's schema drops the parameters that it does not know. */
function parameterOf({url}: FastifyRequest): string | undefined {
  const at = url.indexOf('?');
  return at < 0 ? undefined : (new URLSearchParams(url.slice(at)).get(accountParameter) ?? undefined);
}
