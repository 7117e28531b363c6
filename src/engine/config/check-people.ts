// Checks the keys about people that depend on other keys.

import {firstPersonalUid} from '../../base/core/people.ts';
import {t} from '../../base/text/phrases.ts';
import type {Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';

export function checkPeople({users = [], directory, web}: ClusterConfig, report: Report): void {
  for (const [index, {name, uid, portal}] of users.entries()) {
    if (portal === undefined) continue;
    const path = ['users', index, 'portal'];
    if (uid === undefined && web.pam !== undefined)
      report(
        'error',
        path,
        t('with web.pam, a user from a directory gets the portal user at the first sign-in'),
        t('delete this key, and give the role under web.pam.roles'),
      );
    if (name.startsWith('_') || (uid ?? firstPersonalUid) < firstPersonalUid)
      report('error', path, t('a portal user needs a UID of at least 1000, and a name that begins with a letter'));
  }
  if (directory === undefined) return;
  const password = directory.bind_password?.reveal();
  if ((directory.bind_user === undefined) !== (password === undefined))
    report('error', ['directory'], t('bind_user and bind_password can only be used together'));
  // sssd.conf has no quoting.
  if (password !== undefined && /\p{Cc}|^\s|\s$/u.test(password))
    report('error', ['directory', 'bind_password'], t('SSSD needs a password of one line, without spaces at its ends'));
}
