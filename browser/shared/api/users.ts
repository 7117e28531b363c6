// The user administration API.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {fact, ignoredBody, maybe, object, type PageFilter, queryOf, record, string, timestamp} from './schema.ts';
import type {Account, Role} from './session.ts';
import {account} from './session.ts';

/** `locked` is null if it is not known. */
const listedUser = z.intersection(account, object({secondFactor: z.boolean(), locked: maybe(z.boolean())}));
const userPage = object({users: z.array(listedUser), next: maybe(string)});
const made = object({user: account, oneTimePassword: string});

export type UserPage = z.infer<typeof userPage>;
export type CreatedUser = z.infer<typeof made>;

export type ListedUser = z.infer<typeof listedUser>;

export function listUsers(query: string, after: string | number | null): ApiRequest<UserPage> {
  return {path: `/api/auth/users?${queryOf({query, after})}`, schema: userPage};
}

const userRecord = object({at: timestamp, event: string, user: string, by: string, details: record(fact)});
const userChanges = object({changes: z.array(userRecord), next: maybe(z.number())});

export type UserRecord = z.infer<typeof userRecord>;

export function listUserChanges(filter: PageFilter): ApiRequest<z.infer<typeof userChanges>> {
  return {path: `/api/auth/user-changes?${queryOf(filter)}`, schema: userChanges};
}

export type NewUser = {
  readonly name: string;
  readonly displayName: string;
  readonly role: Role;
  readonly unix: string | null;
};

export function addUser(user: NewUser): ApiRequest<CreatedUser> {
  return {path: '/api/auth/users', method: 'POST', body: user, schema: made};
}

type UserValues = Pick<Account, 'displayName' | 'role' | 'unix' | 'disabled'>;

/** Sends only the values that differ. The service refuses them if the user is no longer as the page has shown. */
export function changeUser(user: Account, values: Partial<UserValues>): ApiRequest<Account> {
  const was = {displayName: user.displayName, role: user.role, unix: user.unix, disabled: user.disabled};
  const changed = Object.entries(values).filter(([name, value]) => value !== Reflect.get(was, name));
  return {path: userPath(user.id), method: 'PATCH', body: {...Object.fromEntries(changed), was}, schema: account};
}

export function removeUser(id: string): ApiRequest<null> {
  return {path: userPath(id), method: 'DELETE', schema: ignoredBody};
}

export function resetPassword(id: string): ApiRequest<CreatedUser> {
  return {path: `${userPath(id)}/password`, method: 'POST', schema: made};
}

export function issueSetupCode(id: string): ApiRequest<{readonly setupCode: string}> {
  return {path: `${userPath(id)}/setup-code`, method: 'POST', schema: object({setupCode: string})};
}

export function userCommand(id: string, order: 'sign-out' | 'unlock' | 'reset-second-factor'): ApiRequest<null> {
  return {path: `${userPath(id)}/${order}`, method: 'POST', schema: ignoredBody};
}

function userPath(id: string): string {
  return `/api/auth/users/${encodeURIComponent(id)}`;
}
