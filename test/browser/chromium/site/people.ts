// Who can sign in at the browser tests' site, and as which Unix accounts they act there.

import {Secret} from '../../../../src/base/core/secret.ts';
import type {Passwords} from '../../../../src/portal/auth/passwords.ts';
import type {User} from '../../../../src/portal/auth/user.ts';
import type {UnixAccount} from '../../../../src/portal/helpers/user/unix-account.ts';
import {newUser} from '../../../portal/support/memory-stores.ts';

export const everyonesPassword = 'correct horse battery';
/** Of `first`, who has to choose another one before anything else. */
export const onceGiven = 'given once 1234';

/** Accounts that need not exist on this machine: the helper is told of them. */
export const accounts: Readonly<Record<string, UnixAccount>> = Object.fromEntries(
  ['mina', 'bora', 'oscar'].map((name, index) => {
    const id = 61_011 + index;
    return [name, {name, uid: id, gid: id, home: `/home/${name}`, shell: '/bin/bash'}];
  }),
);

/** mina and bora use the cluster, oscar operates it, ada administers it and has no Unix account. */
export async function somePeople(passwords: Passwords): Promise<readonly User[]> {
  const passwordHash = await passwords.hash(new Secret(everyonesPassword));
  const createdAt = Date.UTC(2026, 0, 1);
  const person = (id: string, name: string, changed: Partial<User>): User =>
    newUser(id, name, {passwordHash, createdAt, ...changed});
  return [
    person('1', 'mina', {unix: 'mina'}),
    person('2', 'oscar', {unix: 'oscar', role: 'operator'}),
    person('3', 'ada', {role: 'admin'}),
    person('4', 'first', {
      role: 'admin',
      mustChange: true,
      passwordHash: await passwords.hash(new Secret(onceGiven)),
    }),
    person('5', 'bora', {unix: 'bora'}),
  ];
}
