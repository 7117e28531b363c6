// Maps a Unix account that PAM has accepted to its portal user, which is created at the first sign-in.

import type {Role} from '../../../base/core/web/accounts.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import type {AuthDeps} from '../auth-deps.ts';
import {changeRole, succeeds, withoutPassword} from '../provider-user.ts';
import {isPamUser, pamSubject, type User} from '../user.ts';
import {recordChange} from '../user-history.ts';

/** `known` is the PAM user of that name, if there is one. */
export async function pamUser(deps: AuthDeps, name: string, role: Role, known: User | undefined): Promise<User> {
  const user = (await withoutPassword(deps, known)) ?? (await addUser(deps, name, role));
  const changed = await changeRole(deps, user, role);
  // The stored role would grant more than the groups do.
  if (changed === 'last-admin') throw new WebRefusal('last-admin');
  return changed;
}

async function addUser(deps: AuthDeps, name: string, role: Role): Promise<User> {
  const {users} = deps;
  const adding = users.add({name, displayName: '', role, unix: name}, null, false, pamSubject(name));
  if (await succeeds(adding, 'user-exists'))
    await recordChange(deps, 'user-added', {user: name, by: 'pam', details: {role, unix: name}});
  // Another sign-in or an administrator may have been faster, so only the stored link counts.
  const user = await users.byName(name);
  if (user === undefined) throw new WebRefusal('pam-account-taken', {account: name});
  if (!isPamUser(user) || user.disabled) throw new WebRefusal('sign-in-failed');
  return user;
}
