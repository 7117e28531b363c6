// The Node executable without debug data is smaller and otherwise the same.

import {execFileSync} from 'node:child_process';
import {chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {withoutSymbols} from '../../scripts/build/without-symbols.ts';

describe.runIf(process.platform === 'linux')('the runtime without symbols', () => {
  it('is a fifth smaller, starts, and is unchanged by a second pass', () => {
    const folder = mkdtempSync('/dev/shm/hpcha-symbols-');
    try {
      const original = readFileSync(process.execPath);
      const smaller = withoutSymbols(original);
      expect(smaller.length).toBeLessThan(original.length * 0.82);
      expect(withoutSymbols(smaller).equals(smaller)).toBe(true);
      const program = path.join(folder, 'node');
      writeFileSync(program, smaller);
      chmodSync(program, 0o755);
      const script = "console.log(process.version, new Intl.DateTimeFormat('ko', {month: 'long'}).format(0))";
      expect(execFileSync(program, ['-e', script], {encoding: 'utf8'}).trim()).toBe(`${process.version} 1월`);
    } finally {
      rmSync(folder, {recursive: true, force: true});
    }
  }, 60_000);

  it('is returned unchanged if it is not a 64-bit ELF file', () => {
    const bytes = Buffer.alloc(4096, 7);
    expect(withoutSymbols(bytes)).toBe(bytes);
  });
});
