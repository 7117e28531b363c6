// What OIDC and SAML sign-in have in common: mapping an external identity to a user and a role, and returning to the
// page.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import {includesRole} from '../../core/web/accounts.ts';
import type {SignInFailure} from '../../core/web/sign-in-failure.ts';
import {signInFailureParameter} from '../../core/web/sign-in-failure.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AuthDeps} from './browser-session.ts';
import {beginSession, inRedis} from './browser-session.ts';
import {logSignIn} from './session-routes.ts';
import type {User} from './user.ts';
import {userNameSchema} from './user.ts';

export type Identity = {
  /** The provider's stable identifier for the person, prefixed with the provider's issuer. */
  readonly subject: string;
  /** The user name in the portal. */
  readonly name: string;
  /** One group name or a list, as the provider sent it. */
  readonly groups: unknown;
};

/**
 * Starts a session for the identity that `identify` resolves to, and continues to the page `to`, which also displays
 * any refusal.
 */
export async function signInExternally(
  parts: AuthDeps,
  request: FastifyRequest,
  reply: FastifyReply,
  to: string,
  identify: () => Promise<Identity>,
): Promise<FastifyReply> {
  try {
    const identity = await identify();
    const user = await userOf(parts, identity);
    if (user === undefined) {
      parts.context.log('warning', 'oidc-no-user', {subject: identity.subject, from: request.ip});
      throw new WebRefusal('oidc-no-user');
    }
    if (user.oidcSubject === null) await parts.users.bindOutside(user.id, identity.subject);
    logSignIn(parts, user, request, parts.context.settings.saml ? 'saml' : 'oidc');
    await beginSession(parts, user, request, reply);
  } catch (thrown) {
    return reply.redirect(signInPage(to, reasonOf(parts, request, thrown)), 302);
  }
  // A redirect would count as cross-site, and SameSite=Strict cookies would not be sent. So a page does the navigation.
  return reply.type('text/html; charset=utf-8').send(onwardPage(to));
}

/**
 * If groups are mapped to roles, the provider decides at each sign-in: a member of a mapped group is created on demand,
 * and everyone else is refused.
 */
async function userOf({users, sessions, accounts, context}: AuthDeps, identity: Identity): Promise<User | undefined> {
  const name = userNameSchema.safeParse(identity.name).data;
  if (name === undefined) return undefined;
  const user = await users.byName(name);
  if (user !== undefined && (user.disabled || !isTheirs(user, identity))) return undefined;
  const {roles: ofGroups = {}, bind_unix} = context.settings.groups ?? {};
  if (Object.keys(ofGroups).length === 0) return user;
  const given = Object.entries(ofGroups).flatMap(([group, each]) =>
    [identity.groups].flat().includes(group) ? [each] : [],
  );
  const role = given.find((one) => given.every((other) => includesRole(one, other)));
  if (role === undefined) return undefined;
  if (user?.role === role) return user;
  context.log('info', user === undefined ? 'user-added' : 'user-changed', {user: name, role, by: 'groups'});
  if (user === undefined) {
    const unix = bind_unix && (await accounts(name)) === undefined ? name : null;
    return users.byId(await users.add({name, displayName: '', role, unix}, null, false));
  }
  const changed = await users.change(user.id, {role});
  if (changed !== undefined) await inRedis(() => sessions.raiseEpoch(changed.id, changed.epoch));
  return changed;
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

/** Only a fixed keyword goes into the URL, and the provider's error goes to the log. Any other error is rethrown. */
export function reasonOf({context}: AuthDeps, request: FastifyRequest, thrown: unknown): SignInFailure {
  if (!(thrown instanceof WebRefusal)) throw thrown;
  if (thrown.refusal === 'oidc-no-user') return 'no-user';
  if (thrown.refusal !== 'oidc-failed') throw thrown;
  context.log('warning', 'oidc-failed', {from: request.ip, ...errorFields(thrown.cause ?? thrown)});
  return 'failed';
}

/**
 * The first sign-in binds the user to the provider's subject, and later ones must match it. A user who has a password
 * is never taken over, because some providers let people choose their own name.
 */
function isTheirs(user: User, identity: Identity): boolean {
  return user.oidcSubject === null ? user.passwordHash === null : user.oidcSubject === identity.subject;
}

function onwardPage(to: string): string {
  return `<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0;url=${to}"><a href="${to}">${to}</a>\n`;
}
