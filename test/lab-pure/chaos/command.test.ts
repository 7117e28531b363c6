// The command line of `lab chaos`, and how it reads the output of the load and of `status`.

import {describe, expect, it} from 'vitest';
import {parseOperation} from '../../../src/lab/chaos/load.ts';
import {partitionRules} from '../../../src/lab/chaos/network-faults.ts';
import {namedCommand} from '../../../src/lab/chaos/recovery.ts';
import {isOk, type Status} from '../../../src/lab/chaos/status-watch.ts';
import {runLab} from '../../../src/lab/command.ts';

async function dryRun(flags: string): Promise<{code: number; output: string}> {
  let output = '';
  const write = (text: string): void => {
    output += text;
  };
  const io = {stdout: write, stderr: write, signal: new AbortController().signal};
  return {code: await runLab(['chaos', '--dry-run', ...flags.split(' ')], io), output};
}

describe('lab chaos --dry-run', () => {
  it('prints the selected episodes without a lab', async () => {
    const {code, output} = await dryRun('--seed 3 --only 2,5-7');
    expect(code).toBe(0);
    expect(output.match(/^episode \d+/gm)).toEqual(['episode 2', 'episode 5', 'episode 6', 'episode 7']);
  });

  it.each([
    ['--seed x', /--seed x: a whole number/],
    ['--minutes 0', /from 1 to 999/],
    ['--scenario flood', /one of flapping-link, /],
    ['--only 2', /--only needs the --seed/],
    ['--seed 1 --only 7-5', /such as 2,5-7/],
    ['--scenario full-volume --minutes 5', /cannot be combined/],
  ])('refuses %s with exit code 64', async (flags, message) => {
    expect(await dryRun(flags)).toEqual({code: 64, output: expect.stringMatching(message)});
  });
});

it('a line of the load is acknowledged only with exit code 0', () => {
  expect(parseOperation('node001', 'held-job k-1 100.250000 101.500000 0 42;cluster')).toEqual({
    ...{kind: 'held-job', host: 'node001', key: 'k-1', start: 100_250, end: 101_500},
    ...{acknowledged: true, jobId: 42},
  });
  expect(parseOperation('node001', 'file k-2 100.2 115.2 124 ')).toMatchObject({acknowledged: false});
  expect(parseOperation('node001', 'started')).toBeUndefined();
});

it('a one-way partition drops one direction only', () => {
  expect(partitionRules('a', ['b'], 'outgoing')).toEqual(['iifname "a" oifname "b"']);
  expect(partitionRules('a', ['b'], 'incoming')).toEqual(['iifname "b" oifname "a"']);
});

describe('a status', () => {
  const statusOf = (verdict: string, ...findings: readonly (readonly [string, string | null])[]): Status => ({
    verdict,
    vip: {address: '10.77.0.100', owners: []},
    findings: findings.map(([code, remedy]) => ({code, remedy, level: 'warning', where: 'server1', what: ''})),
  });

  it('counts as ok with VipFlapping, and with no other warning', () => {
    expect(isOk(statusOf('warning', ['VipFlapping', 'maintenance']))).toBe(true);
    expect(isOk(statusOf('warning', ['VipFlapping', 'maintenance'], ['KeepalivedDown', 'start']))).toBe(false);
    expect(isOk(statusOf('unknown'))).toBe(false);
  });

  it('names the first hpcha-tui command that can repair something', () => {
    const status = statusOf(
      'warning',
      ['A', null],
      ['B', 'status'],
      ['C', 'systemctl status munge'],
      ['D', 'maintenance off server1'],
    );
    expect(namedCommand(status)).toEqual(['maintenance', 'off', 'server1']);
    expect(namedCommand(statusOf('warning', ['VipFlapping', 'maintenance']))).toBeUndefined();
  });
});
