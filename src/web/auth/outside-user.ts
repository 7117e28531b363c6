// What signing in by OIDC and by SAML share: whose user a person of the provider is, with which role, and the way back to the page.

import type {FastifyReply, FastifyRequest} from 'fastify';
import * as z from 'zod';
import type {OutsideReason} from '../../core/web/accounts.ts';
import {includesRole, outsideReasonKey} from '../../core/web/accounts.ts';
import {errorFields} from '../app/web-log.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AuthParts} from './browser-session.ts';
import {beginSession, inRedis} from './browser-session.ts';
import {noteSignIn} from './session-routes.ts';
import type {User} from './user.ts';
import {userNameSchema} from './user.ts';

export type Identity = {
  /** The provider's own, unchanging name for the person, with the provider's address before it. */
  readonly subject: string;
  /** The name of the user here. */
  readonly name: string;
  /** One name or a list, as the provider says it. */
  readonly groups: unknown;
};

/** Begins the session of whom `identify` resolves to and goes on to the page `to`; a refusal is said on that page. */
export async function signInFromOutside(
  parts: AuthParts,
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
    noteSignIn(parts, user, request, parts.context.settings.saml ? 'saml' : 'oidc');
    await beginSession(parts, user, request, reply);
  } catch (thrown) {
    return reply.redirect(signInPage(to, reasonOf(parts, request, thrown)), 302);
  }
  // A redirect would still count as sent by the provider, and strict cookies would stay behind: the page itself goes on.
  return reply.type('text/html; charset=utf-8').send(onwardPage(to));
}

/** Where groups give roles, the provider decides at each sign-in: a member needs no user beforehand, and who is in none stays out. */
async function userOf({users, sessions, accounts, context}: AuthParts, identity: Identity): Promise<User | undefined> {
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
 * Only paths of this site: an address that somebody else chose must not be where a sign-in ends. Names are always divided by a slash: where
 * two may touch, V8 tries every way to part them, and nobody needs an account to ask this.
 */
export const targetSchema = z.object({
  to: z
    .string()
    .regex(/^\/(?:[\w.-]+(?:\/[\w.-]+)*\/?)?$/)
    .max(200)
    .default('/'),
});

/** A browser is here, and a person before it: what went wrong is said on the page where they can sign in another way. */
export function signInPage(to: string, reason: OutsideReason): string {
  return `${to}?${new URLSearchParams({[outsideReasonKey]: reason})}`;
}

/** In the address only a word of ours; what the provider said is in the log. Anything but a refusal of the provider's is a failure of ours. */
export function reasonOf({context}: AuthParts, request: FastifyRequest, thrown: unknown): OutsideReason {
  if (!(thrown instanceof WebRefusal)) throw thrown;
  if (thrown.refusal === 'oidc-no-user') return 'no-user';
  if (thrown.refusal !== 'oidc-failed') throw thrown;
  context.log('warning', 'oidc-failed', {from: request.ip, ...errorFields(thrown.cause ?? thrown)});
  return 'failed';
}

/**
 * The first sign-in ties the user to the provider's subject; later ones must be the same. A user with a password of their own is never
 * taken over: at some providers people choose their own name.
 */
function isTheirs(user: User, identity: Identity): boolean {
  return user.oidcSubject === null ? user.passwordHash === null : user.oidcSubject === identity.subject;
}

function onwardPage(to: string): string {
  return `<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0;url=${to}"><a href="${to}">${to}</a>\n`;
}
