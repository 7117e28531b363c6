// The lock scripts in a real shell with temporary directories, including on a controller whose disk is full.

import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {commitScript} from '../../src/engine/runner/lock/lock-scripts.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hpcha-lock-'));
  writeFileSync(join(folder, 'op.json'), '{"opId":"abc123","epoch":0}\n');
});

afterEach(() => {
  rmSync(folder, {recursive: true, force: true});
});

/** `disk` stands for /var/lib/hpcha. */
function commit(disk: string): void {
  const here = commitScript.replaceAll('/run/hpcha', folder).replaceAll('/var/lib/hpcha', disk);
  const input = '{"opId":"abc123","epoch":8}\n';
  execFileSync('sh', ['-c', here, 'hpcha-lock-commit', 'abc123', '8'], {input, stdio: ['pipe', 'ignore', 'ignore']});
}

it('committing a lock stores its record and its epoch', () => {
  commit(join(folder, 'disk'));
  expect(readFileSync(join(folder, 'op.json'), 'utf8')).toContain('"epoch":8');
  expect(readFileSync(join(folder, 'disk/epoch'), 'utf8')).toBe('8\n');
});

it('a lock is held even if its epoch cannot be stored', () => {
  writeFileSync(join(folder, 'file'), '');
  commit(join(folder, 'file/disk'));
  expect(readFileSync(join(folder, 'op.json'), 'utf8')).toContain('"epoch":8');
  expect(existsSync(join(folder, 'op.beat'))).toBe(true);
});
