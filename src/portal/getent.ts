// Queries NSS through getent(1), so that accounts of LDAP and SSSD work as well as those in /etc/passwd.

import {HpchaError} from '../base/core/error.ts';
import {runProcess} from '../base/system/run-process.ts';

/** A hung directory service must not hang the caller. */
const timeout = 5000;
const notFound = 2;

/** Returns one line for each key that exists. Throws `unreachable` if the lookup fails. */
export async function getent(database: 'passwd' | 'group' | 'shadow', keys: readonly string[]): Promise<string> {
  const env = {PATH: '/usr/bin:/bin', LC_ALL: 'C'};
  const result = await runProcess(['getent', '--', database, ...keys], {timeout, env, extendEnv: false});
  if (!result.failed || result.exitCode === notFound) return result.stdout;
  throw new HpchaError({code: 'unreachable', where: `getent ${database}`, what: 'the account could not be looked up'});
}
