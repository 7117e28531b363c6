// Decides how the portal users must change to match the people of the configuration.

import type {PersonState} from '../../base/core/people.ts';
import type {Role} from '../../base/core/web/accounts.ts';
import {hasProvider, isPamUser, type User, userNameSchema} from './user.ts';
import type {UserRecord} from './user-history.ts';

/** The author of these changes in the history. No portal user can have a name with a space. */
export const setupActor = 'hpcha-tui setup';

export type WantedPerson = {readonly name: string; readonly state: PersonState; readonly role: Role | undefined};

export type PeopleChange =
  | {readonly kind: 'add'; readonly name: string; readonly role: Role}
  /** A disabled user without credentials, so that a first sign-in through PAM or a provider creates no other. */
  | {readonly kind: 'reserve'; readonly name: string}
  | {
      readonly kind: 'change';
      readonly user: User;
      readonly change: {readonly disabled: boolean} | {readonly role: Role};
    }
  | {readonly kind: 'remove'; readonly user: User}
  /** Another portal user has the name. It may be another person, so it does not get the Unix account. */
  | {readonly kind: 'conflict'; readonly name: string};

export type PortalState = {
  readonly users: readonly User[];
  /** Newest first. */
  readonly history: readonly UserRecord[];
  /** PAM or an identity provider is configured. */
  readonly hasExternalSignIn: boolean;
  readonly hasGroupRoles: boolean;
};

export function peopleChanges(people: readonly WantedPerson[], portal: PortalState): readonly PeopleChange[] {
  return people.flatMap((person) => {
    const user = portal.users.find(({unix}) => unix === person.name);
    return person.state === 'active' ? forActive(person, user, portal) : forInactive(person, user, portal);
  });
}

function forInactive(
  {name, state}: WantedPerson,
  user: User | undefined,
  portal: PortalState,
): readonly PeopleChange[] {
  if (user === undefined) {
    const isFree = userNameSchema.safeParse(name).success && !portal.users.some((each) => each.name === name);
    return portal.hasExternalSignIn && isFree ? [{kind: 'reserve', name}] : [];
  }
  if (state === 'removed' && !portal.hasExternalSignIn) return [{kind: 'remove', user}];
  return user.disabled ? [] : [{kind: 'change', user, change: {disabled: true}}];
}

/** Only what `setup` has done is undone, so a user whom an administrator has disabled in the portal stays disabled. */
function forActive({name, role}: WantedPerson, user: User | undefined, portal: PortalState): readonly PeopleChange[] {
  const added: readonly PeopleChange[] = role === undefined ? [] : [{kind: 'add', name, role}];
  if (user === undefined)
    return role !== undefined && portal.users.some((each) => each.name === name) ? [{kind: 'conflict', name}] : added;
  const records = portal.history.filter((record) => record.user === user.name);
  const isOurs = records.find(({event}) => event === 'user-added')?.by === setupActor;
  const isDisabledByUs = user.disabled && records.find(({details}) => 'disabled' in details)?.by === setupActor;
  const wasReserved = isOurs && isDisabledByUs && user.passwordHash === null && user.oidcSubject === null;
  // With external sign-in, deleting a disabled user would let the person in again.
  if (wasReserved || (isOurs && role === undefined && (isDisabledByUs || !user.disabled)))
    return [{kind: 'remove', user}, ...added];
  const groupsDecide = isPamUser(user) || (hasProvider(user) && portal.hasGroupRoles);
  return [
    ...(role === undefined || role === user.role || groupsDecide ? [] : [{role}]),
    ...(isDisabledByUs ? [{disabled: false}] : []),
  ].map((change) => ({kind: 'change', user, change}));
}
