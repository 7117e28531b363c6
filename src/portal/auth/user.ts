// The type of a portal user, its schemas, and the interface of the user store.

import * as z from 'zod';
import {type Role, roles} from '../../base/core/web/accounts.ts';
import {expects} from '../../base/text/web/field-rules.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {unixNameSchema} from '../session/verify-token.ts';
import type {WebSettings} from '../settings.ts';

/**
 * Names are lower case, so `Kim` and `kim` are the same user. Dots, dashes and @ are allowed for directory names and
 * email addresses.
 */
export const userNameSchema = z
  .string()
  .trim()
  .toLowerCase()
  .regex(/^[a-z0-9][a-z0-9._@-]{0,63}$/, expects('user-name'));

export type User = {
  /** A decimal string, because a BIGINT does not fit into a number. */
  readonly id: string;
  readonly name: string;
  readonly displayName: string;
  readonly unix: string | null;
  readonly role: Role;
  /** Null if the user signs in only through the identity provider or PAM. */
  readonly passwordHash: string | null;
  readonly mustChange: boolean;
  readonly disabled: boolean;
  readonly epoch: number;
  /** Links the user to a person at the identity provider, or to a Unix account (`pamSubject`). */
  readonly oidcSubject: string | null;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  readonly lastLoginAt: number | null;
};

/** The subject of a provider contains a space or begins with `sha256:`, so it never has this form. */
export function pamSubject(name: string): string {
  return `pam:${name}`;
}

/** While PAM is turned off, such a user can be given a password, and then counts as a local one. */
export function isPamUser({name, oidcSubject, passwordHash}: User): boolean {
  return oidcSubject === pamSubject(name) && passwordHash === null;
}

/** Whether the user has signed in through the identity provider. */
export function hasProvider({name, oidcSubject}: User): boolean {
  return oidcSubject !== null && oidcSubject !== pamSubject(name);
}

export type OutsideSource = 'pam' | 'provider';
export type SignInSettings = Pick<WebSettings, 'oidc' | 'saml' | 'pam'>;

/**
 * The configured source that decides whether this user may sign in, if there is one. Such a user must have no password,
 * because it would keep working after the source has withdrawn the person's access.
 */
export function outsideSourceOf(user: User, {oidc, saml, pam}: SignInSettings): OutsideSource | undefined {
  if (hasProvider(user)) return oidc !== null || saml !== undefined ? 'provider' : undefined;
  return user.oidcSubject !== null && pam !== undefined ? 'pam' : undefined;
}

/** A user as the API returns it, without the password hash, the epoch and the provider's subject. */
export const shownUserSchema = z.object({
  id: z.string(),
  name: z.string(),
  displayName: z.string(),
  unix: z.string().nullable(),
  role: z.enum(roles),
  mustChange: z.boolean(),
  disabled: z.boolean(),
  /** Has signed in through the identity provider at least once. */
  outside: z.boolean(),
  /** Signs in with the password of the Unix account. */
  pam: z.boolean(),
  createdAt: z.string(),
  lastLoginAt: z.string().nullable(),
});

export type ShownUser = z.output<typeof shownUserSchema>;

export function shownUser(user: User): ShownUser {
  return {
    id: user.id,
    name: user.name,
    displayName: user.displayName,
    unix: user.unix,
    role: user.role,
    mustChange: user.mustChange,
    disabled: user.disabled,
    outside: hasProvider(user),
    pam: isPamUser(user),
    createdAt: new Date(user.createdAt).toISOString(),
    lastLoginAt: user.lastLoginAt === null ? null : new Date(user.lastLoginAt).toISOString(),
  };
}

export const newUserSchema = z.strictObject({
  name: userNameSchema,
  displayName: z.string().trim().max(120).default(''),
  role: z.enum(roles).default('user'),
  unix: unixNameSchema.nullable().default(null),
});
export type NewUser = z.output<typeof newUserSchema>;

export const userChangeSchema = z.strictObject({
  displayName: z.string().trim().max(120).optional(),
  role: z.enum(roles).optional(),
  unix: unixNameSchema.nullable().optional(),
  disabled: z.boolean().optional(),
});
export type UserChange = z.output<typeof userChangeSchema>;

/** Throws `user-changed` if an edit is based on values that someone else has changed since. */
export function checkUnchanged(user: User, was: UserChange = {}): void {
  if (userChangeSchema.keyof().options.some((key) => was[key] !== undefined && was[key] !== user[key]))
    throw new WebRefusal('user-changed');
}

/**
 * Every method rejects with `user-store-down` if no database node responds. Changes can also reject with `user-exists`
 * or `last-admin`.
 */
export type UserStore = {
  readonly byName: (name: string) => Promise<User | undefined>;
  readonly byId: (id: string) => Promise<User | undefined>;
  /** The user who is linked to this subject of the identity provider. */
  readonly bySubject: (subject: string) => Promise<User | undefined>;
  /** For display only. It reads the local node without waiting, and may be a few milliseconds behind the others. */
  readonly shownById: (id: string) => Promise<User | undefined>;
  /** The users after `after`, sorted by name, whose name or display name contains `query`. */
  readonly list: (wanted: {
    readonly after: string;
    readonly query: string;
    readonly limit: number;
  }) => Promise<readonly User[]>;
  /** Resolves to the new id. `subject` links the user to the identity provider. */
  readonly add: (user: NewUser, passwordHash: string | null, mustChange: boolean, subject?: string) => Promise<string>;
  /**
   * A change of role, Unix account or enabled state raises the epoch. Resolves to the updated user, or undefined if
   * there is none. Rejects with `user-changed` unless the user still has the values of `was`.
   */
  readonly change: (id: string, change: UserChange, was?: UserChange) => Promise<User | undefined>;
  readonly remove: (id: string) => Promise<User | undefined>;
  /** Raises the epoch, and resolves to the new one. A null hash removes the password. */
  readonly setPassword: (id: string, hash: string | null, mustChange: boolean) => Promise<number>;
  /** Stores a hash of the same password with other cost parameters. Nothing else changes. */
  readonly rehash: (id: string, from: string, to: string) => Promise<void>;
  readonly signOut: (id: string) => Promise<number>;
  /** Does nothing if the user is already linked or has a password. */
  readonly linkExternalSubject: (id: string, subject: string) => Promise<void>;
  readonly signedIn: (id: string, at: number) => Promise<void>;
  readonly ping: () => Promise<void>;
};
