// Runs a drill's restore script in a real shell, with its files in a temporary directory.

import {spawnSync} from 'node:child_process';
import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {restoreScript} from '../../../src/engine/runner/drill/dead-man.ts';

it.each([
  ['true', 0],
  ['exit 0', 0],
  ['false', 1],
  ['exit 3', 3],
])('after "%s", it logs the exit code %i and removes the marker only on success', (body, exitCode) => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-restore-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const marker = join(directory, 'drill-abc123');
  writeFileSync(marker, '');
  const script = restoreScript('abc123', body).replaceAll(/\/var\/lib\/hpcha\/drill\/abc123|\/run\/hpcha/g, directory);
  expect(script.startsWith('#!/bin/sh\n')).toBe(true);
  expect(spawnSync('sh', ['-c', script]).status).toBe(exitCode);
  expect(readFileSync(join(directory, 'restore.log'), 'utf8')).toContain(`restored: ${exitCode}`);
  expect(existsSync(marker)).toBe(exitCode !== 0);
});
