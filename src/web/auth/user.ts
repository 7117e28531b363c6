// A user of the web services, the store that keeps them, and which Unix account one may be bound to.

import {execFile} from 'node:child_process';
import {promisify} from 'node:util';
import * as z from 'zod';
import {HpchaError} from '../../core/error.ts';
import {type Role, roles} from '../../core/web/accounts.ts';
import {expects} from '../../text/web/field-rules.ts';
import {unixNameSchema} from '../session/verify-token.ts';

/** Lower case, so that `Kim` and `kim` are one; dots, dashes and @ as directories and mail addresses have them. */
export const userNameSchema = z
  .string()
  .trim()
  .toLowerCase()
  .regex(/^[a-z0-9][a-z0-9._@-]{0,63}$/, expects('user-name'));

export type User = {
  /** Decimal: a BIGINT does not fit into a number. */
  readonly id: string;
  readonly name: string;
  readonly displayName: string;
  readonly unix: string | null;
  readonly role: Role;
  /** null: only the outside provider signs this user in. */
  readonly passwordHash: string | null;
  readonly mustChange: boolean;
  readonly disabled: boolean;
  readonly epoch: number;
  readonly oidcSubject: string | null;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  readonly lastLoginAt: number | null;
};

/** A user as the API shows them: everything but the hash, the epoch and the provider's name for them. */
export const shownUserSchema = z.object({
  id: z.string(),
  name: z.string(),
  displayName: z.string(),
  unix: z.string().nullable(),
  role: z.enum(roles),
  mustChange: z.boolean(),
  disabled: z.boolean(),
  /** Signed in at the outside provider at least once. */
  outside: z.boolean(),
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
    outside: user.oidcSubject !== null,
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

/** Everything rejects with `user-store-down` where no database answers, and `user-exists` or `last-admin` where those are hurt. */
export type UserStore = {
  readonly byName: (name: string) => Promise<User | undefined>;
  readonly byId: (id: string) => Promise<User | undefined>;
  /** For showing, where nothing is decided by it: as the database node at hand knows it, perhaps some milliseconds behind the others. */
  readonly shownById: (id: string) => Promise<User | undefined>;
  /** Sorted by name, those after `after`, whose name or display name contains `query`. */
  readonly list: (wanted: {
    readonly after: string;
    readonly query: string;
    readonly limit: number;
  }) => Promise<readonly User[]>;
  /** Resolves to the new id. */
  readonly add: (user: NewUser, passwordHash: string | null, mustChange: boolean) => Promise<string>;
  /** What takes rights away raises the epoch. Resolves to the user as they are then; undefined: there is none. */
  readonly change: (id: string, change: UserChange) => Promise<User | undefined>;
  readonly remove: (id: string) => Promise<User | undefined>;
  /** Raises the epoch. Resolves to the new one. */
  readonly setPassword: (id: string, hash: string, mustChange: boolean) => Promise<number>;
  /** The same password at another cost: nothing else changes. */
  readonly rehash: (id: string, from: string, to: string) => Promise<void>;
  readonly signOut: (id: string) => Promise<number>;
  readonly bindOutside: (id: string, subject: string) => Promise<void>;
  readonly signedIn: (id: string, at: number) => Promise<void>;
  readonly ping: () => Promise<void>;
};

// Whether a Unix account may be bound to a web user: it must be on the controllers, an ordinary one, with a shell.

/** Resolves to what is wrong with the account; undefined: it will do. */
export type UnixAccounts = (name: string) => Promise<string | undefined>;

const run = promisify(execFile);
const lookupMs = 3000;
const firstOrdinaryUid = 1000;
/** `nobody` of Debian and `nfsnobody` of Red Hat. */
const nobodies = new Set([65_534, 4_294_967_294]);
const noShell = /\/(?:nologin|false|sync)$/;

/** Asks NSS through getent(1): accounts of LDAP and sssd count as well as those of /etc/passwd. */
export const unixAccounts: UnixAccounts = async (name) => {
  // An argument that begins with a dash, or anything that is no account name, never becomes an argument.
  if (!unixNameSchema.safeParse(name).success) return 'no valid account name';
  const line = await passwdLine(name);
  if (line === undefined) return 'there is no such account';
  return faultOf(line);
};

/** What is wrong with a line of passwd(5). Exported for its test. */
export function faultOf(line: string): string | undefined {
  const [, , uidText = '', , , , shell = ''] = line.trim().split(':');
  const uid = Number(uidText);
  if (uidText === '' || !Number.isInteger(uid)) return 'its uid cannot be read';
  if (uid < firstOrdinaryUid) return 'it is an account of the system';
  if (nobodies.has(uid)) return 'it is nobody';
  if (noShell.test(shell)) return 'it has no shell';
  return undefined;
}

async function passwdLine(name: string): Promise<string | undefined> {
  try {
    const {stdout} = await run('getent', ['passwd', '--', name], {timeout: lookupMs, maxBuffer: 64 * 1024});
    return stdout;
  } catch (error) {
    // getent(1): 2 is "not found"; everything else is no answer.
    if (typeof error === 'object' && error !== null && 'code' in error && error.code === 2) return undefined;
    throw new HpchaError({
      code: 'command',
      where: 'getent passwd',
      what: 'the account could not be looked up',
      cause: error,
    });
  }
}
