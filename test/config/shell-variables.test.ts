// A shell variable takes precedence over the file, and `config check` and plans say so. `config check` also rejects
// a password from an example.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {loadConfig, reviewFile} from '../../src/engine/config/load.ts';

const directory = mkdtempSync(join(tmpdir(), 'hpcha-shell-'));
afterAll(() => rmSync(directory, {recursive: true}));

function fileWith(redisPassword: string): string {
  const path = join(directory, 'cluster.yaml');
  const example = templateText('config/my_multihead_cluster.yaml').replaceAll('change-me', 'p-own');
  writeFileSync(
    path,
    example.replace('REDIS_PASSWORD: "p-own"', () => `REDIS_PASSWORD: "${redisPassword}"`),
    {mode: 0o600},
  );
  return path;
}

it('a shell variable with another value is used and reported, without either value', async () => {
  const [path, shell] = [fileWith('p-file'), {REDIS_PASSWORD: 'p-shell'}];
  const {config, shellVariables, warnings} = await loadConfig(path, shell);
  expect([config.redis.password?.reveal(), shellVariables, warnings]).toEqual(['p-shell', ['REDIS_PASSWORD'], []]);
  const {messages} = await reviewFile(path, shell, {mustBeDeployable: true});
  expect(messages).toMatchObject([{level: 'warning', key: 'environment.REDIS_PASSWORD'}]);
  expect(JSON.stringify(messages)).not.toMatch(/p-file|p-shell/);
});

it.each([
  ['the same value', 'p-shell', 'p-shell'],
  ['no value', 'p-file', ''],
  ['a value that the file leaves empty', '', 'p-shell'],
  ['a value that the file asks for', '${REDIS_PASSWORD}', 'p-shell'],
])('a shell variable with %s is not reported', async (_, written, REDIS_PASSWORD) => {
  expect((await loadConfig(fileWith(written), {REDIS_PASSWORD})).shellVariables).toEqual([]);
});

it.each(['generated-value-1', 'change-me', 'a-long-random-password'])(
  'config check rejects the password %s, and other commands warn of it',
  async (password) => {
    const path = fileWith(password);
    await expect(reviewFile(path, {}, {mustBeDeployable: true})).rejects.toThrow(/example value: redis\.password/);
    expect((await loadConfig(path, {})).warnings).toMatchObject([{level: 'warning', key: 'environment'}]);
  },
);
