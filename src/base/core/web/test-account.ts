// The Unix account that `test --test web` uses. It is created on the controllers for the test, and then removed
// together with everything that it owns.

import type {HostName} from '../service.ts';

/**
 * The UID is in an unallocated range: above UID_MAX of login.defs(5), and between the ranges of systemd-homed and
 * DynamicUser (systemd, UIDS-GIDS). It is the same on all controllers, because files and jobs identify their owner by
 * UID.
 */
export const testAccount = {name: 'hpcha-test', uid: 61_100, comment: 'hpcha-tui test --test web'} as const;

/** The name prefix of the test's directories, in the account's first file root, and of its jobs. */
export const testWorkPrefix = 'hpcha-test-web-';

export function testJobName(node: HostName): string {
  return `${testWorkPrefix}${node}`;
}
