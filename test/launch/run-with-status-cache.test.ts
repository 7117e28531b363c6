import {existsSync, mkdtempSync, rmSync, statSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {readCodeCache, writeCodeCache} from '../../src/terminal/launch/code-cache-file.ts';
import {runWithStatusCache} from '../../src/terminal/launch/run-with-status-cache.ts';
import {fullStatusChannel} from '../../src/terminal/launch/status-run.ts';

let directory = '';
let path = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'hpcha-status-cache-'));
  path = join(directory, 'status.code-cache');
});
afterEach(() => rmSync(directory, {recursive: true}));

/** Runs a script that returns `result`, and resolves to what it really returned. */
async function run(result: string, isFullStatus = true) {
  let returned = '';
  const report = (value: string) => {
    returned = value;
    if (isFullStatus) fullStatusChannel.publish({});
  };
  await runWithStatusCache(path, `// ${result}\n(async function (meta) {meta.report('${result}');})`, {report});
  return returned;
}

it('stores the cache after the first full status, and does not write it again', async () => {
  await run('one');
  const {ino} = statSync(path);
  expect(await run('one')).toBe('one');
  expect(statSync(path).ino).toBe(ino);
});

it('stores nothing after a run that was no full status', async () => {
  expect(await run('one', false)).toBe('one');
  expect(existsSync(path)).toBe(false);
});

it('runs the new code after an update that keeps the length of the script', async () => {
  await run('one');
  expect(await run('two')).toBe('two');
  expect(readCodeCache(path, '// two')).toBeDefined();
});

it('replaces a cache that V8 rejects, as it does after an update of Node', async () => {
  const foreign = Buffer.alloc(64);
  await writeCodeCache(path, '// new', foreign);
  expect(await run('new')).toBe('new');
  expect(readCodeCache(path, '// new')?.equals(foreign)).toBe(false);
});
