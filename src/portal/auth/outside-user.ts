// What OIDC and SAML sign-in have in common: starting the session, and returning to the page with any refusal.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import type {SignInFailure} from '../../base/core/web/sign-in-failure.ts';
import {signInFailureParameter} from '../../base/core/web/sign-in-failure.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AuthDeps} from './auth-deps.ts';
import {beginSession} from './browser-session.ts';
import {type Identity, IdentityRefused} from './identity.ts';
import {sendOnwardPage} from './onward-page.ts';
import {userOf} from './provider-user.ts';
import {logSignIn} from './session-routes.ts';

/**
 * Starts a session for the identity that `identify` resolves to, and continues to the page `to`, which also displays
 * any refusal.
 */
export async function signInExternally(
  deps: AuthDeps,
  request: FastifyRequest,
  reply: FastifyReply,
  to: string,
  identify: () => Promise<Identity>,
): Promise<FastifyReply> {
  try {
    const user = await userOf(deps, await identify());
    logSignIn(deps, user, request, deps.context.settings.saml ? 'saml' : 'oidc');
    const {csrf} = await beginSession(deps, user, request, reply);
    return sendOnwardPage(reply, to, csrf);
  } catch (thrown) {
    return reply.redirect(signInPage(to, reasonOf(deps, request, thrown)), 302);
  }
}

export const attemptSeconds = 600;

/**
 * Accepts only paths on this site, to prevent open redirects. The pattern requires a slash between segments, because
 * adjacent repetitions would cause catastrophic backtracking on an unauthenticated route.
 */
export const targetSchema = z.object({
  to: z
    .string()
    .regex(/^\/(?:[\w.-]+(?:\/[\w.-]+)*\/?)?$/)
    .max(200)
    .default('/'),
});

/** The client is a browser, so the error is shown on the sign-in page, where the user can try another method. */
export function signInPage(to: string, reason: SignInFailure): string {
  return `${to}?${new URLSearchParams({[signInFailureParameter]: reason})}`;
}

/** Keeps the entry below the size limit of a log line. */
const maxLoggedGroups = 30;

/** Only a fixed keyword goes into the URL, and the details go to the log. */
export function reasonOf({context}: AuthDeps, request: FastifyRequest, thrown: unknown): SignInFailure {
  const from = request.ip;
  if (thrown instanceof IdentityRefused) {
    const {issuer, subject, name, groups, received} = thrown.identity;
    context.log('warning', 'oidc-no-user', {
      ...{why: thrown.message, subject: `${issuer} ${subject ?? name}`, name, from, received},
      ...(groups === 'too-many' ? {} : {groupCount: groups.length, groups: groups.slice(0, maxLoggedGroups)}),
    });
    return thrown.reason;
  }
  const refusal = thrown instanceof WebRefusal ? thrown : undefined;
  const cause = refusal?.refusal === 'oidc-failed' ? (refusal.cause ?? thrown) : thrown;
  context.log(refusal === undefined ? 'error' : 'warning', 'oidc-failed', {from, ...errorFields(cause)});
  return refusal?.status === 503 ? 'unavailable' : 'failed';
}
