// The cookies of a session, and what is refused of a browser that sends them: another site's request, another user's page.

import {createHmac, timingSafeEqual} from 'node:crypto';
import type {CookieSerializeOptions} from '@fastify/cookie';
import type {FastifyRequest} from 'fastify';
import {WebRefusal} from '../app/web-refusal.ts';

export const cookieNames = {
  access: '__Host-hpcha_access',
  refresh: '__Secure-hpcha_refresh',
  csrf: '__Host-hpcha_csrf',
  /** Ties a sign-in at the outside provider to the browser that began it. */
  oidc: '__Host-hpcha_oidc',
  saml: '__Host-hpcha_saml',
} as const;

export type CookieName = keyof typeof cookieNames;

const host = {path: '/', secure: true, sameSite: 'strict'} as const;

const attributes: Readonly<Record<CookieName, CookieSerializeOptions>> = {
  access: {...host, httpOnly: true},
  refresh: {...host, path: '/api/auth', httpOnly: true},
  // The page reads it and repeats it in a header: another site can neither read nor send that.
  csrf: {...host, httpOnly: false},
  // The provider sends the browser back across sites: a strict cookie would not come along.
  oidc: {...host, httpOnly: true, sameSite: 'lax'},
  // The same by a form, with which not even a lax one would.
  saml: {...host, httpOnly: true, sameSite: 'none'},
};

export function cookieAttributes(name: CookieName, maxAgeSeconds: number): CookieSerializeOptions {
  return {...attributes[name], maxAge: maxAgeSeconds};
}

export const csrfHeader = 'x-hpcha-csrf';

// Refuses what another site made the browser send: the CSRF token of cookie and header, bound to the session, and the origin.

const safeMethods = new Set(['GET', 'HEAD', 'OPTIONS']);

/** GET, HEAD and OPTIONS change nothing. */
export function isSafeMethod(method: string): boolean {
  return safeMethods.has(method);
}

/**
 * The CSRF token of a session, derived one way from its id: the id is random and stands only in HttpOnly cookies and signed tokens, so
 * no other site knows it, and a cookie that a sibling host planted (cookie tossing) does not match. Every service can check it alone.
 */
export function csrfTokenOf(sid: string): string {
  return createHmac('sha256', 'hpcha csrf').update(sid).digest('base64url');
}

/** Throws `csrf-missing` unless cookie and header are both the token of this session. */
export function checkCsrf(sid: string, cookie: string | undefined, header: string | undefined): void {
  const expected = csrfTokenOf(sid);
  if (!same(expected, cookie) || !same(expected, header)) throw new WebRefusal('csrf-missing');
}

/** Throws `origin-foreign` where an `Origin` was sent that is none of the site's own. */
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

// Refuses what a page asks for one user while the browser's session is another one's by now: all tabs of a browser share their cookies.

/** The id of the user whose page asks. Whoever does not send it (scripts, pages of before) is asked nothing. */
export const accountHeader = 'x-hpcha-account';
/** The same for what can carry no header: links to files, WebSockets. */
export const accountParameter = 'hpcha-account';

/** Throws `account-changed` where the page names another user than `userId`, whose session came along. */
export function checkPageAccount(request: FastifyRequest, userId: string): void {
  const named = request.headers[accountHeader] ?? parameterOf(request);
  if (named !== undefined && named !== userId) throw new WebRefusal('account-changed');
}

/** Read from the address itself: a route's schema keeps only what the route knows. */
function parameterOf({url}: FastifyRequest): string | undefined {
  const at = url.indexOf('?');
  return at < 0 ? undefined : (new URLSearchParams(url.slice(at)).get(accountParameter) ?? undefined);
}
