// V8 trusts a code cache completely, so these tests cover every file that must not reach it.

import {execFileSync} from 'node:child_process';
import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {codeCachePath, readCodeCache, writeCodeCache} from '../../src/terminal/launch/code-cache-file.ts';

const isRoot = process.getuid?.() === 0;
const nobody = 65_534;
const codeCache = Buffer.from('compiled code '.repeat(1000));
let home = '';
let path = '';

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'hpcha-code-cache-'));
  path = join(home, '.cache/hpcha-tui/status.code-cache');
});
afterEach(() => rmSync(home, {recursive: true}));

describe('the path of the code cache', () => {
  it('is below XDG_CACHE_HOME, or else below HOME, and nothing is created for it', () => {
    expect(codeCachePath({HOME: home})).toBe(path);
    expect(codeCachePath({HOME: '/', XDG_CACHE_HOME: home})).toBe(join(home, 'hpcha-tui/status.code-cache'));
    expect(readdirSync(home)).toEqual([]);
  });

  it.each([{}, {HOME: ''}, {XDG_CACHE_HOME: 'relative'}])('does not exist in the environment %j', (env) => {
    expect(codeCachePath(env)).toBeNull();
  });

  it.runIf(isRoot)('does not exist if sudo has kept the home directory of another user', () => {
    chownSync(home, nobody, nobody);
    expect(codeCachePath({HOME: home})).toBeNull();
  });
});

describe('a stored code cache', () => {
  beforeEach(() => writeCodeCache(path, 'build 1', codeCache));

  it('is returned to the same build, and only its owner can read it', () => {
    expect(readCodeCache(path, 'build 1')).toEqual(codeCache);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it('is ignored by another build', () => {
    expect(readCodeCache(path, 'build 2')).toBeUndefined();
  });

  it.each([
    ['empty', () => Buffer.alloc(0)],
    ['truncated', (content: Buffer) => content.subarray(0, -1)],
    ['partly zeroed', (content: Buffer) => content.fill(0, 4096, 8192)],
  ])('is ignored if it is %s', (_, damage) => {
    writeFileSync(path, damage(readFileSync(path)));
    expect(readCodeCache(path, 'build 1')).toBeUndefined();
  });

  it('is ignored if its group can write to it', () => {
    chmodSync(path, 0o620);
    expect(readCodeCache(path, 'build 1')).toBeUndefined();
  });

  it.runIf(isRoot)('is ignored if another user owns it', () => {
    chownSync(path, nobody, nobody);
    expect(readCodeCache(path, 'build 1')).toBeUndefined();
  });

  it('is ignored without blocking if it is missing or a named pipe', () => {
    rmSync(path);
    expect(readCodeCache(path, 'build 1')).toBeUndefined();
    execFileSync('mkfifo', ['--mode=600', path]);
    expect(readCodeCache(path, 'build 1')).toBeUndefined();
  });
});

it('leaves no file behind and does not fail if the cache cannot be stored', async () => {
  mkdirSync(path, {recursive: true});
  await writeCodeCache(path, 'build 1', codeCache);
  expect(readdirSync(join(path, '..'))).toEqual(['status.code-cache']);
});
