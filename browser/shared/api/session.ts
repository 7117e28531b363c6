// The signed-in account and its role.

import * as z from 'zod/mini';
import {maybe, object, string, timestamp} from './schema.ts';

export type Role = 'user' | 'operator' | 'admin';

export const role = z.enum(['user', 'operator', 'admin'] satisfies Role[]);

export const account = object({
  id: string,
  name: string,
  displayName: z._default(string, ''),
  unix: maybe(string),
  role,
  mustChange: z._default(z.boolean(), false),
  disabled: z._default(z.boolean(), false),
  /** Whether the user has ever signed in through the external identity provider. */
  outside: z._default(z.boolean(), false),
  /** Whether the user signs in with the password of the Unix account. */
  pam: z._default(z.boolean(), false),
  createdAt: maybe(timestamp),
  lastLoginAt: maybe(timestamp),
});

export type Account = z.infer<typeof account>;

const rank: Readonly<Record<Role, number>> = {user: 0, operator: 1, admin: 2};

export function hasRole(own: Role, needed: Role): boolean {
  return rank[own] >= rank[needed];
}
