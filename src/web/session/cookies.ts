// The session cookies, and the checks that reject a cross-site request or a request from another user's page.

import {createHmac, timingSafeEqual} from 'node:crypto';
import type {CookieSerializeOptions} from '@fastify/cookie';
import type {FastifyRequest} from 'fastify';
import {WebRefusal} from '../app/web-refusal.ts';

export const cookieNames = {
  access: '__Host-hpcha_access',
  refresh: '__Secure-hpcha_refresh',
  csrf: '__Host-hpcha_csrf',
  /** Binds a sign-in at the identity provider to the browser that started it. */
  oidc: '__Host-hpcha_oidc',
  saml: '__Host-hpcha_saml',
} as const;

export type CookieName = keyof typeof cookieNames;

const host = {path: '/', secure: true, sameSite: 'strict'} as const;

const attributes: Readonly<Record<CookieName, CookieSerializeOptions>> = {
  access: {...host, httpOnly: true},
  refresh: {...host, path: '/api/auth', httpOnly: true},
  // The page reads this cookie and repeats it in a header, which another site cannot do.
  csrf: {...host, httpOnly: false},
  // The provider's redirect is cross-site, so a strict cookie would not be sent.
  oidc: {...host, httpOnly: true, sameSite: 'lax'},
  // SAML returns with a cross-site POST, with which not even a lax cookie would be sent.
  saml: {...host, httpOnly: true, sameSite: 'none'},
};

export function cookieAttributes(name: CookieName, maxAgeSeconds: number): CookieSerializeOptions {
  return {...attributes[name], maxAge: maxAgeSeconds};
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

/** Throws `csrf-missing` unless both the cookie and the header contain this session's token. */
export function checkCsrf(sid: string, cookie: string | undefined, header: string | undefined): void {
  const expected = csrfTokenOf(sid);
  if (!same(expected, cookie) || !same(expected, header)) throw new WebRefusal('csrf-missing');
}

/** Throws `origin-foreign` if an `Origin` was sent that does not belong to this site. */
export function checkOrigin(origin: string | undefined, own: readonly string[]): void {
  if (origin === undefined) return;
  if (!own.some((one) => new URL(one).origin === origin)) throw new WebRefusal('origin-foreign');
}

function same(expected: string, given: string | undefined): boolean {
  if (given === undefined) return false;
  const left = Buffer.from(expected);
  const right = Buffer.from(given);
  return left.length === right.length && timingSafeEqual(left, right);
}

/** The ID of the user for whom the page was loaded. Scripts and older pages omit it, and are not checked. */
export const accountHeader = 'x-hpcha-account';
/** The same ID for requests that cannot have headers: download links and WebSockets. */
export const accountParameter = 'hpcha-account';

/**
 * Throws `account-changed` if the page belongs to a different user than the session. This happens when another user
 * signs in with the same browser, because all tabs share their cookies.
 */
export function checkPageAccount(request: FastifyRequest, userId: string): void {
  const named = request.headers[accountHeader] ?? parameterOf(request);
  if (named !== undefined && named !== userId) throw new WebRefusal('account-changed');
}

/** Reads the raw URL, because a route's schema drops the parameters that it does not know. */
function parameterOf({url}: FastifyRequest): string | undefined {
  const at = url.indexOf('?');
  return at < 0 ? undefined : (new URLSearchParams(url.slice(at)).get(accountParameter) ?? undefined);
}
