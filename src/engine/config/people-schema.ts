// The sections about people: users, groups, and the directory that provides further users.

import * as z from 'zod';
import {personStates} from '../../base/core/people.ts';
import {sshPublicKey} from '../../base/core/ssh-public-key.ts';
import {unixNamePattern} from '../../base/core/unix-name.ts';
import {roles} from '../../base/core/web/accounts.ts';
import {accountNumber, ownSettings, secret, slurmName} from './value-schemas.ts';

export const unixName = z.string().regex(unixNamePattern, 'a Unix user or group name');

const oneLine = z.string().regex(/^[^\p{Cc}\uE000\uE001]+$/u, 'one line');

const personSchema = z.strictObject({
  name: unixName.describe('User name.'),
  uid: accountNumber
    .optional()
    .describe(
      'UID with which the user is created on every host. Omit it for a user from a directory, whose IDs are then only checked for consistency.',
    ),
  gid: accountNumber.optional().describe('GID of the primary group. Default: the same as uid.'),
  groups: z
    .array(unixName)
    .optional()
    .describe('Supplementary groups. setup removes the user from a group that is deleted from this list.'),
  account: slurmName.optional().describe('Default Slurm account of the user.'),
  ssh_keys: z
    .array(z.string().refine((line) => sshPublicKey(line) !== undefined, 'a complete public ssh key without options'))
    .max(32)
    .optional()
    .describe("Public keys with which the user can log in, in addition to those in the user's own authorized_keys."),
  portal: z
    .enum(roles)
    .optional()
    .describe('Role of the portal user that setup creates for this account. Default: setup creates none.'),
  state: z
    .enum(personStates)
    .optional()
    .describe(
      'disabled ends all access, sessions and jobs. removed also ends all memberships. Both keep the files and the UID. Default: active.',
    ),
});

const directorySchema = z.strictObject({
  type: z.enum(['ldap', 'ad']).describe('ad for Active Directory or Samba, and ldap for other LDAP servers.'),
  servers: z
    .array(z.string().regex(/^ldaps?:\/\/[A-Za-z0-9.-]+(:\d{1,5})?\/?$/, 'a URL such as ldaps://dc1.example.org'))
    .min(1)
    .describe('URLs of the servers, in order of preference. TLS is always required, so ldap:// uses StartTLS.'),
  base: oneLine.describe('Search base, such as dc=example,dc=org.'),
  bind_user: oneLine
    .optional()
    .describe('DN or principal name of an account that may read users and groups. Default: an anonymous bind.'),
  bind_password: secret.optional().describe('Password of bind_user. Every host stores it, readable only by root.'),
  ca_certificate: z
    .string()
    .regex(
      /^\s*(-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----\s*)+$/,
      'certificates in PEM format',
    )
    .optional()
    .describe(
      "CA certificates that the servers' certificates must chain to, in PEM format. Default: the hosts' own CAs.",
    ),
  allow_groups: z
    .array(z.string().regex(/^[\p{L}\p{N}_][\p{L}\p{N}_. -]{0,63}$/u, 'the name of a group'))
    .min(1)
    .describe('Groups of the directory whose members may log in. All other users of the directory are refused.'),
  options: ownSettings((key) => !/authtok/i.test(key)).describe(
    'Additional settings of the domain in sssd.conf, such as ldap_schema. They replace those that hpcha-tui derives.',
  ),
});

export const peopleKeys = {
  users: z
    .array(personSchema)
    .optional()
    .describe('The people who use the cluster. Accounts are never renumbered, and files are never deleted.'),
  groups: z
    .record(unixName, accountNumber)
    .optional()
    .describe('GIDs of supplementary groups, by group name. Default: a GID derived from the name.'),
  directory: directorySchema
    .optional()
    .describe('An LDAP server or Active Directory whose users can log in. setup configures SSSD for it on every host.'),
};
