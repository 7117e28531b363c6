// After a short write to a full disk, Redis 7 leaves zero bytes between two commands of its append-only file.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {expect, it} from 'vitest';

const script = readFileSync(new URL('../../../templates/redis/trim-aof.eta', import.meta.url));
const set = (value: string) => `*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$${value.length}\r\n${value}\r\n`;

function repaired(content: string) {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-aof-'));
  try {
    const path = join(directory, 'appendonlydir/appendonly.aof.1.incr.aof');
    mkdirSync(join(directory, 'appendonlydir'));
    writeFileSync(path, content, 'latin1');
    execFileSync('perl', ['-', directory], {input: script});
    return readFileSync(path, 'latin1');
  } finally {
    rmSync(directory, {recursive: true});
  }
}

it('removes the zero bytes between commands and keeps those inside values', () => {
  const value = fc.string({unit: fc.constantFrom('\0', '\r\n', '*', '1', '$', '#', 'a'), maxLength: 12});
  const entry = fc.record({gap: fc.constantFrom(0, 0, 1, 2399, 65_535, 65_536), value});
  fc.assert(
    fc.property(fc.array(entry, {maxLength: 6}), (entries) => {
      const damaged = entries.map(({gap, value}) => '\0'.repeat(gap) + set(value)).join('');
      expect(repaired(damaged)).toBe(entries.map(({value}) => set(value)).join(''));
    }),
    {seed: 34, numRuns: 40},
  );
});

it('leaves other damage unchanged for Redis to report', () => {
  const damaged = `${set('a')}*3\r\n$3\r\nSET\r\n\0\0\0${set('b')}`;
  expect(repaired(damaged)).toBe(damaged);
});
