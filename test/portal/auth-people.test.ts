// How `setup` makes the portal users match the people of the configuration.

import {expect, it} from 'vitest';
import {applyChanges, pendingChanges} from '../../src/portal/auth/apply-people.ts';
import {memorySecondFactors} from './support/memory-sign-in.ts';
import {memoryHistory, memorySessions, memoryUsers, newUser} from './support/memory-stores.ts';

function portal(existing = [], signIn = {}) {
  const users = memoryUsers([newUser('1', 'admin', {role: 'admin', unix: 'boss'}), ...existing]);
  const deps = {
    ...{users, history: memoryHistory(), sessions: memorySessions(), secondFactors: memorySecondFactors(users)},
    ...{passwordHashOf: async (name) => `hash of ${name}`, now: () => 1},
  };
  const settings = {oidc: null, ...signIn};
  return {
    ...deps,
    kim: () => users.byName('kim'),
    async apply(wanted: string) {
      const result = await applyChanges(deps, await pendingChanges(deps, settings, wanted));
      if (result.problems.length === 0) expect(await pendingChanges(deps, settings, wanted)).toEqual([]);
      return result;
    },
  };
}

it('creates a user once, disables and enables it with its password, and deletes it', async () => {
  const {apply, kim, sessions} = portal();
  expect(await apply('kim:active:user,lee:active:')).toEqual({problems: [], withPassword: ['kim']});
  const {id, epoch} = await kim();
  await apply('kim:disabled:user');
  expect([(await kim()).disabled, sessions.epochs.get(id)]).toEqual([true, epoch + 1]);
  expect((await apply('kim:active:operator')).withPassword).toEqual([]);
  expect(await kim()).toMatchObject({id, unix: 'kim', role: 'operator', disabled: false, passwordHash: 'hash of kim'});
  await apply('kim:removed:');
  expect(await kim()).toBeUndefined();
});

it('disables the user who is bound to the account, whatever its name', async () => {
  const {apply, users} = portal([newUser('2', 'kim@example.org', {unix: 'kim'})]);
  await apply('kim:disabled:');
  expect((await users.byId('2')).disabled).toBe(true);
});

it('does not enable a user whom an administrator has disabled', async () => {
  const {apply, kim} = portal([newUser('2', 'kim', {unix: 'kim', disabled: true})]);
  await apply('kim:disabled:user');
  await apply('kim:active:user');
  expect((await kim()).disabled).toBe(true);
});

it('deletes a user whose key portal is deleted, unless an administrator created it', async () => {
  const {apply, users} = portal([newUser('2', 'lee', {unix: 'lee'})]);
  await apply('kim:active:user,lee:active:user');
  await apply('kim:active:,lee:active:');
  expect([...users.all.values()].map(({name}) => name)).toEqual(['admin', 'lee']);
});

it('never gives the account to another portal user of the same name, and still ends the access of others', async () => {
  const {apply, kim, users} = portal([newUser('2', 'kim'), newUser('3', 'lee', {unix: 'lee'})]);
  const {problems, withPassword} = await apply('kim:active:user,boss:disabled:,lee:disabled:,park:active:user');
  expect(problems).toEqual([expect.stringContaining('not bound'), expect.stringContaining('last administrator')]);
  expect([(await kim()).unix, (await users.byId('3')).disabled, withPassword]).toEqual([null, true, []]);
});

it('with external sign-in, keeps the name of a removed person blocked until the person is enabled', async () => {
  const {apply, kim} = portal([], {pam: {roles: {}}});
  await apply('kim:removed:');
  expect(await kim()).toMatchObject({disabled: true, passwordHash: null});
  await apply('kim:active:');
  expect(await kim()).toBeUndefined();
});
