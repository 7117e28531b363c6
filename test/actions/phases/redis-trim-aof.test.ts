// What is cut from the end of Redis's append-only file before a start.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, onTestFinished, test} from 'vitest';
import {renderPlain} from '../../../src/actions/render.ts';

const command = '*2\r\n$3\r\nDEL\r\n$2\r\n\0\0\r\n';
const incremental = 'appendonlydir/appendonly.aof.3.incr.aof';

test.each([
  ['a complete file stays', incremental, command, command],
  ['zero bytes over several blocks go', incremental, command + '\0'.repeat(200_000), command],
  ['a file of only zero bytes becomes empty', incremental, '\0'.repeat(10), ''],
  ['the single file of Redis 6 is trimmed', 'appendonly.aof', command + '\0'.repeat(50), command],
  ["a snapshot's checksum that ends in zero stays", 'appendonly.aof', 'REDIS0009\x01\0', 'REDIS0009\x01\0'],
])('%s', (_, name, before, after) => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-aof-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  mkdirSync(join(directory, 'appendonlydir'));
  writeFileSync(join(directory, name), before);
  execFileSync('perl', ['-', directory], {input: renderPlain('redis/trim-aof', {})});
  expect(readFileSync(join(directory, name), 'latin1')).toBe(after);
});
