// The check of the helper's threads after it has dropped root. Node starts and ends threads at any time.

import {afterEach, expect, it, vi} from 'vitest';
import {dropPrivileges} from '../../../src/portal/helpers/user/drop-privileges.ts';

const threads = vi.hoisted(() => new Map());
vi.mock('node:fs', async (original) => ({
  ...(await original()),
  readdirSync: () => [...threads.keys()],
  readFileSync: (path) => threads.get(path.split('/')[4])(),
}));
afterEach(() => vi.restoreAllMocks());

const statusOf = (id: number) => () =>
  `Uid: ${id} ${id} ${id} ${id}\nGid: ${id} ${id} ${id} ${id}\nCapInh: 0\nCapPrm: 0\nCapEff: 0\nCapAmb: 0\n`;
const failing = (code: string) => () => {
  throw Object.assign(new Error(code), {code});
};

function dropBeside(otherThread: () => string): void {
  threads.set('1', statusOf(2001)).set('2', otherThread);
  for (const call of ['chdir', 'umask', 'initgroups', 'setgid']) vi.spyOn(process, call).mockReturnValue(undefined);
  vi.spyOn(process, 'setuid').mockReturnValueOnce(undefined).mockImplementation(failing('EPERM'));
  dropPrivileges({name: 'kim', uid: 2001, gid: 2001, home: '/home/kim', shell: '/bin/sh'});
}

it.each(['ENOENT', 'ESRCH'])('accepts a thread that has ended since it was listed (%s)', (code) => {
  expect(() => dropBeside(failing(code))).not.toThrow();
});

it('refuses a thread that is still root, or that cannot be read', () => {
  expect(() => dropBeside(statusOf(0))).toThrow('a thread kept root privileges');
  expect(() => dropBeside(failing('EACCES'))).toThrow('EACCES');
});
