// The user administration API.

import * as z from 'zod/mini';
import type {ApiRequest} from './call-api.ts';
import {ignoredBody, maybe, object, string} from './schema.ts';
import type {Account, Role} from './session.ts';
import {account} from './session.ts';

const userPage = object({users: z.array(account), next: maybe(string)});
const made = object({user: account, oneTimePassword: string});

export type UserPage = z.infer<typeof userPage>;
export type CreatedUser = z.infer<typeof made>;

export function listUsers(query: string, limit: number): ApiRequest<UserPage> {
  return {path: `/api/auth/users?${new URLSearchParams({query, limit: String(limit)})}`, schema: userPage};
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

export function changeUser(
  id: string,
  change: Partial<Omit<NewUser, 'name'>> & {readonly disabled?: boolean},
): ApiRequest<Account> {
  return {path: userPath(id), method: 'PATCH', body: change, schema: account};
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
