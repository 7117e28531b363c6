// libuv has no name for the two errors that a shared file system adds, so Node reports only their numbers.

import {constants} from 'node:os';
import {expect, it} from 'vitest';
import {systemCode} from '../../src/base/core/system-code.ts';
import {unlessAbsent} from '../../src/controller/bricks/walk.ts';
import {storageFailure} from '../../src/portal/helpers/user/files/storage-errors.ts';

const asNodeThrows = (name: 'ESTALE' | 'EDQUOT' | 'EIO', code = `Unknown system error -${constants.errno[name]}`) =>
  Object.assign(new Error(code), {errno: -constants.errno[name], code});

it('names the errors that Node does not, and keeps the names of the others', () => {
  const errors = [asNodeThrows('ESTALE'), asNodeThrows('EDQUOT', 'UNKNOWN'), asNodeThrows('EIO', 'EIO'), 'text'];
  expect(errors.map(systemCode)).toEqual(['ESTALE', 'EDQUOT', 'EIO', undefined]);
});

it('a comparison of the bricks goes on after a name without a GFID handle', async () => {
  expect(await unlessAbsent(Promise.reject(asNodeThrows('ESTALE')))).toBeUndefined();
  await expect(unlessAbsent(Promise.reject(asNodeThrows('EIO', 'EIO')))).rejects.toThrow('EIO');
});

it('the portal reports a full quota as such, not as a failure of the storage', () => {
  expect(storageFailure(asNodeThrows('EDQUOT'), 'kim')).toMatchObject({refusal: 'quota-exceeded'});
});
