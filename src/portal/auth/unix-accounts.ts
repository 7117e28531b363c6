// Checks whether a Unix account exists and may be linked to a portal user.

import {execFile} from 'node:child_process';
import {promisify} from 'node:util';
import {HpchaError} from '../../base/core/error.ts';
import {unixNameSchema} from '../session/verify-token.ts';

/** Resolves to the reason why the account cannot be used, or undefined if it can. */
export type UnixAccounts = (name: string) => Promise<string | undefined>;

const run = promisify(execFile);
const lookupMs = 3000;
const firstRegularUid = 1000;
/** `nobody` of Debian and `nfsnobody` of Red Hat. */
const nobodyUids = new Set([65_534, 4_294_967_294]);
const noShell = /\/(?:nologin|false|sync)$/;

/** Queries NSS through getent(1), so that LDAP and sssd accounts work as well as those in /etc/passwd. */
export const unixAccounts: UnixAccounts = async (name) => {
  // Only a valid account name may become an argument.
  if (!unixNameSchema.safeParse(name).success) return 'invalid account name';
  const line = await passwdLine(name);
  if (line === undefined) return 'there is no such account';
  return faultOf(line);
};

/** Why the account in a passwd(5) line cannot be used, or undefined if it can. */
export function faultOf(line: string): string | undefined {
  const [, , uidText = '', , , , shell = ''] = line.trim().split(':');
  const uid = Number(uidText);
  if (uidText === '' || !Number.isInteger(uid)) return 'its uid cannot be read';
  if (uid < firstRegularUid) return 'it is a system account';
  if (nobodyUids.has(uid)) return 'it is the nobody account';
  if (noShell.test(shell)) return 'it has no login shell';
  return undefined;
}

async function passwdLine(name: string): Promise<string | undefined> {
  try {
    const {stdout} = await run('getent', ['passwd', '--', name], {timeout: lookupMs, maxBuffer: 64 * 1024});
    return stdout;
  } catch (error) {
    // getent(1) exits with 2 for "not found". Any other error is a failed lookup.
    if (typeof error === 'object' && error !== null && 'code' in error && error.code === 2) return undefined;
    throw new HpchaError({
      code: 'command',
      where: 'getent passwd',
      what: 'the account could not be looked up',
      cause: error,
    });
  }
}
