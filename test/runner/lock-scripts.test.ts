// The lock's scripts by a real shell, in folders of their own: what they do on a controller whose disk takes nothing any more.

import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {commitScript} from '../../src/runner/lock/lock-scripts.ts';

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

it('a lock says what it is for and keeps its number', () => {
  commit(join(folder, 'disk'));
  expect(readFileSync(join(folder, 'op.json'), 'utf8')).toContain('"epoch":8');
  expect(readFileSync(join(folder, 'disk/epoch'), 'utf8')).toBe('8\n');
});

it('a lock is held also where no disk keeps its number', () => {
  writeFileSync(join(folder, 'file'), '');
  commit(join(folder, 'file/disk'));
  expect(readFileSync(join(folder, 'op.json'), 'utf8')).toContain('"epoch":8');
  expect(existsSync(join(folder, 'op.beat'))).toBe(true);
});
