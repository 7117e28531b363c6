// Maps an identity of the provider to a portal user, with its role and its Unix account.

import {createHash} from 'node:crypto';
import {unixNamePattern} from '../../base/core/unix-name.ts';
import type {Role} from '../../base/core/web/accounts.ts';
import type {RefusalCode} from '../../base/text/web/refusals.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import type {AuthDeps} from './auth-deps.ts';
import {inRedis} from './browser-session.ts';
import {highestRole} from './group-roles.ts';
import {type Identity, IdentityRefused} from './identity.ts';
import {type User, userNameSchema} from './user.ts';
import {recordChange} from './user-history.ts';

/** The length of the column `oidc_subject`. */
const maxSubjectLength = 255;

/**
 * If groups are mapped to roles, the provider decides at each sign-in: a member of a mapped group is created on demand,
 * and everyone else is refused. Rejects with IdentityRefused.
 */
export async function userOf(deps: AuthDeps, identity: Identity): Promise<User> {
  const linked = await withoutPassword(deps, await linkedUser(deps, identity));
  if (linked?.disabled) throw new IdentityRefused('no-user', identity, 'the portal user is disabled');
  const groupRoles = deps.context.settings.groups?.roles ?? {};
  if (Object.keys(groupRoles).length === 0) return linked ?? linkUser(deps, identity, undefined);
  // Missing groups do not prove that the person has left them, so nothing is revoked.
  if (identity.groups === 'too-many')
    throw new IdentityRefused(
      'too-many-groups',
      identity,
      'the provider left out the groups, because there are too many',
    );
  const role = highestRole(groupRoles, identity.groups);
  if (role === undefined) {
    if (linked !== undefined) await revokeAccess(deps, linked);
    throw new IdentityRefused('no-group', identity, 'none of the groups is listed in web.groups.roles');
  }
  const user = linked ?? (await linkUser(deps, identity, role));
  const changed = await changeRole(deps, user, role);
  if (changed !== 'last-admin') return changed;
  await revokeAccess(deps, user);
  throw new IdentityRefused('last-admin', identity, `the last administrator cannot get the role ${role}`);
}

/** Deletes a password that the user got from an earlier version, or while the outside sign-in was turned off. */
export async function withoutPassword(deps: AuthDeps, user: User | undefined): Promise<User | undefined> {
  if (user === undefined || user.passwordHash === null) return user;
  const epoch = await deps.users.setPassword(user.id, null, false);
  await inRedis(() => deps.sessions.raiseEpoch(user.id, epoch));
  return {...user, passwordHash: null, mustChange: false, epoch};
}

function storedSubject({issuer, subject, name}: Identity): string {
  const text = `${issuer} ${subject ?? name}`;
  return text.length <= maxSubjectLength ? text : `sha256:${createHash('sha256').update(text).digest('hex')}`;
}

/** Only ASCII is accepted, because other letters can become ASCII in lower case, as the Kelvin sign does. */
function portalName({name}: Identity): string | undefined {
  return /^\p{ASCII}*$/u.test(name) ? userNameSchema.safeParse(name).data : undefined;
}

/** Names change, so the subject decides. A renamed person keeps the portal user with its old name. */
async function linkedUser({users}: AuthDeps, identity: Identity): Promise<User | undefined> {
  if (identity.subject !== null) return users.bySubject(storedSubject(identity));
  const name = portalName(identity);
  const user = name === undefined ? undefined : await users.byName(name);
  return user !== undefined && isLinked(user, identity) ? user : undefined;
}

/** A name that serves as the subject is stored as it first arrived, and compared without regard to case. */
function isLinked({oidcSubject}: User, identity: Identity): boolean {
  const subject = storedSubject(identity);
  if (oidcSubject === subject) return true;
  return (
    identity.subject === null &&
    oidcSubject?.startsWith(`${identity.issuer} `) === true &&
    oidcSubject.toLowerCase() === subject.toLowerCase()
  );
}

/**
 * The first sign-in links the prepared user of that name, or creates one if the groups give a role. A user who has a
 * password is never taken over, because some providers let people choose their own name.
 */
async function linkUser(deps: AuthDeps, identity: Identity, role: Role | undefined): Promise<User> {
  const refusal = (why: string): Error => new IdentityRefused('no-user', identity, why);
  const name = portalName(identity);
  if (name === undefined) throw refusal('the name is not a valid user name');
  if (!identity.isNameVerified)
    throw new IdentityRefused('unverified', identity, 'the provider has not verified the email address');
  const prepared = await deps.users.byName(name);
  if (prepared?.disabled) throw refusal('the portal user is disabled');
  if (prepared === undefined && role === undefined) throw refusal('no portal user has this name');
  const subject = storedSubject(identity);
  if (prepared !== undefined) await succeeds(deps.users.linkExternalSubject(prepared.id, subject), 'user-exists');
  else if (role !== undefined) await addUser(deps, {name, role, subject});
  // A concurrent sign-in may have been faster, so only the stored link counts.
  const user = await deps.users.byName(name);
  if (user !== undefined && isLinked(user, identity)) return user;
  throw refusal(
    user !== undefined && user.passwordHash !== null
      ? 'the portal user of this name has a password'
      : 'the name or the subject is linked to another person',
  );
}

type WantedUser = {readonly name: string; readonly role: Role; readonly subject: string};

/** The user and the link are one row, so no user is left behind that someone else could claim. */
async function addUser(deps: AuthDeps, {name, role, subject}: WantedUser): Promise<void> {
  const {users, accounts, context} = deps;
  const add = async (unix: string | null): Promise<boolean> => {
    const isAdded = await succeeds(users.add({name, displayName: '', role, unix}, null, false, subject), 'user-exists');
    if (isAdded) await recordChange(deps, 'user-added', {user: name, by: 'groups', details: {role, unix}});
    return isAdded;
  };
  const {bind_unix, strip_domain} = context.settings.groups ?? {};
  if (!bind_unix) return void (await add(null));
  const suffix = strip_domain === undefined ? undefined : `@${strip_domain.toLowerCase()}`;
  const account = suffix !== undefined && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
  const fault = unixNamePattern.test(account) ? await accounts(account) : 'invalid account name';
  if (fault === undefined && (await add(account))) return;
  if (await add(null))
    context.log('warning', 'unix-not-bound', {user: name, account, why: fault ?? 'another portal user is bound to it'});
}

export async function changeRole(deps: AuthDeps, user: User, role: Role): Promise<User | 'last-admin'> {
  if (user.role === role) return user;
  const changing = deps.users.change(user.id, {role});
  if (!(await succeeds(changing, 'last-admin'))) return 'last-admin';
  const changed = await changing;
  if (changed === undefined) throw new WebRefusal('user-unknown');
  await recordChange(deps, 'user-changed', {user: user.name, by: 'groups', details: {role}});
  await inRedis(() => deps.sessions.raiseEpoch(changed.id, changed.epoch));
  return changed;
}

/**
 * Removes everything that would work without the provider: the sessions, a password, and the role. The last
 * administrator keeps the role, but has no way left to use it.
 */
async function revokeAccess(deps: AuthDeps, user: User): Promise<void> {
  const epoch = await deps.users.setPassword(user.id, null, false);
  await recordChange(deps, 'user-signed-out', {user: user.name, by: 'groups'});
  await inRedis(() => deps.sessions.raiseEpoch(user.id, epoch));
  await changeRole(deps, user, 'user');
}

/** Resolves to false if the work is refused with the expected code. Any other error is rethrown. */
export async function succeeds(work: Promise<unknown>, expected: RefusalCode): Promise<boolean> {
  try {
    await work;
    return true;
  } catch (error) {
    if (error instanceof WebRefusal && error.refusal === expected) return false;
    throw error;
  }
}
