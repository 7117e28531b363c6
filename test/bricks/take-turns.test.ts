// The controllers compare the bricks one after the other, and none waits for ever.

import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {takeTurns} from '../../src/controller/bricks/take-turns.ts';

function scratchLock() {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-turns-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  return join(directory, 'lock');
}

async function runs(inTurn) {
  let hasRun = false;
  await inTurn(async () => {
    hasRun = true;
  });
  return hasRun;
}

it('a controller skips its work while another has the turn, unless it has waited long enough', async () => {
  const lock = scratchLock();
  const second = takeTurns(lock, 600_000);
  const seen = [];
  await takeTurns(lock, 0)(async () => void seen.push(await runs(second), await runs(takeTurns(lock, 0))));
  expect([...seen, await runs(second)]).toEqual([false, true, true]);
});

it('work that fails gives up the turn', async () => {
  const lock = scratchLock();
  await expect(takeTurns(lock, 0)(() => Promise.reject(new Error('disconnected')))).rejects.toThrow('disconnected');
  expect(await runs(takeTurns(lock, 600_000))).toBe(true);
});

it('the work runs if the lock cannot be created', async () => {
  expect(await runs(takeTurns(join(scratchLock(), 'absent', 'lock'), 600_000))).toBe(true);
});
