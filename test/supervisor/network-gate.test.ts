// The order of the gate's nft commands, with a stand-in for nft. test/long/slurm-gate.test.ts uses the real one.

import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished, vi} from 'vitest';
import {installGate} from '../../src/controller/supervisor/active/network-gate.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';

/** Each argument is one renewal, and lists the remaining times that the lease reports during it. */
async function commandsOf(...renewals) {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-gate-'));
  writeFileSync(join(directory, 'nft'), '#!/bin/sh\necho "$1" >>"$0.log"\n', {mode: 0o755});
  vi.stubEnv('PATH', directory);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, {recursive: true});
  });
  const gate = await installGate(linux, 1, {uid: 1, gid: 1});
  for (const times of renewals) await gate.openDuring({remainingMs: () => times.shift()});
  return readFileSync(join(directory, 'nft.log'), 'utf8').match(/timer\d \{ tcp timeout \d+|@timer\d/g);
}

it('starts only the timer that the gate does not use, and then switches to it', async () => {
  expect(await commandsOf([4000, 3990], [4100, 4090])).toEqual([
    'timer0 { tcp timeout 4000',
    '@timer0',
    'timer1 { tcp timeout 4100',
    '@timer1',
  ]);
});

it('does not use a timer that was started after the lease had ended', async () => {
  expect(await commandsOf([4000, -20_000, -20_000])).toEqual(['timer0 { tcp timeout 4000']);
});

it('starts the timer again if it would outlast the lease', async () => {
  expect(await commandsOf([4000, 2000, 2000, 1990])).toEqual([
    'timer0 { tcp timeout 4000',
    'timer0 { tcp timeout 2000',
    '@timer0',
  ]);
});
