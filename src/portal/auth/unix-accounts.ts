// Checks whether a Unix account exists and may be linked to a portal user.

import {getent} from '../getent.ts';
import {unixNameSchema} from '../session/verify-token.ts';

/** Resolves to the reason why the account cannot be used, or undefined if it can. */
export type UnixAccounts = (name: string) => Promise<string | undefined>;

const firstRegularUid = 1000;
/** `nobody` of Debian and `nfsnobody` of Red Hat. */
const nobodyUids = new Set([65_534, 4_294_967_294]);
const noShell = /\/(?:nologin|false|sync)$/;

export const unixAccounts: UnixAccounts = async (name) => {
  // Only a valid account name may become an argument.
  if (!unixNameSchema.safeParse(name).success) return 'invalid account name';
  const line = await getent('passwd', [name]);
  if (line === '') return 'there is no such account';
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
