// The guard of the power failure, on scratch file systems that this test mounts itself.

import {mkdir, mkdtemp, symlink, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {controlFileSystem} from '../../../src/lab/control-disk.ts';
import {removeTree} from '../../../src/lab/mounts.ts';
import {run} from '../../../src/lab/run-program.ts';

const scratch = await mkdtemp(join(tmpdir(), 'hpcha-guard-'));
const at = (name: string): string => join(scratch, name);

beforeAll(async () => {
  for (const name of ['own', 'other']) {
    await mkdir(at(name));
    await run(['mkfs.ext4', '-q', at(`${name}.img`), '16M']);
    await run(['mount', '-o', 'loop', at(`${name}.img`), at(name)]);
  }
  await mkdir(at('memory'));
  await run(['mount', '-t', 'tmpfs', 'tmpfs', at('memory')]);
  await symlink(at('other'), at('own/link'));
});

afterAll(() => removeTree(scratch));

describe('dropping unsynced data', () => {
  it.each([
    ['is not on a loop device', 'memory', /not a loop device/],
    ['is on another image', 'other', /backed by .*other\.img/],
    ['is a link from the right image to another', 'own/link', /backed by .*other\.img/],
  ])('is refused for a directory that %s, which stays writable', async (_, directory, reason) => {
    await expect(controlFileSystem('shutdown', at(directory), at('own.img'))).rejects.toMatchObject({
      code: 'refused',
      message: expect.stringMatching(reason),
    });
    await writeFile(at(`${directory}/file`), 'written', {flush: true});
  });

  it('stops the file system of the named image even if it is frozen, and a repeated thaw is harmless', async () => {
    for (const verb of ['freeze', 'shutdown', 'thaw', 'thaw']) await controlFileSystem(verb, at('own'), at('own.img'));
    await expect(writeFile(at('own/file'), 'written')).rejects.toMatchObject({code: 'EIO'});
  });
});
