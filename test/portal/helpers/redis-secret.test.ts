// The password of Redis as the helpers read it: to the letter.

import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {readRedisSecret} from '../../../src/engine/transport/this-controller.ts';

it('keeps the blanks around it, and is undefined where there is none', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'hpcha-redis-'));
  try {
    const file = join(directory, 'redis');
    expect(await readRedisSecret(file)).toBeUndefined();
    for (const text of [' a b ', ' a b \n']) {
      await writeFile(file, text);
      expect((await readRedisSecret(file))?.reveal()).toBe(' a b ');
    }
  } finally {
    await rm(directory, {recursive: true});
  }
});
