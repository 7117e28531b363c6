// The words after `lab`: flags before or after, remote commands untouched, and every mistake named.

import {describe, expect, it} from 'vitest';
import {parseLabArguments} from '../../src/lab/arguments.ts';
import {runLab} from '../../src/lab/command.ts';

async function say(argv: readonly string[]): Promise<{code: number; out: string; err: string}> {
  const said = {out: '', err: ''};
  const code = await runLab(argv, {
    stdout: (text) => {
      said.out += text;
    },
    stderr: (text) => {
      said.err += text;
    },
    signal: new AbortController().signal,
  });
  return {code, ...said};
}

describe('the arguments of the lab command', () => {
  it('takes flags before and after the operands', () => {
    const before = parseLabArguments(['--name', 'x', 'poweroff', 'server3']);
    const after = parseLabArguments(['poweroff', 'server3', '--name=x']);
    expect(before).toEqual(after);
    expect(before).toMatchObject({command: 'poweroff', name: 'x', words: ['server3']});
  });

  it('uses the name "lab" by default', () => {
    expect(parseLabArguments(['up'])).toMatchObject({command: 'up', name: 'lab'});
  });

  it('leaves every word after `ssh HOST` to the remote command, flags too', () => {
    expect(parseLabArguments(['ssh', '--name', 'x', 'server1', 'ls', '--name', '-l', '--help'])).toMatchObject({
      name: 'x',
      words: ['server1', 'ls', '--name', '-l', '--help'],
    });
    expect(parseLabArguments(['ssh', 'server1', '--', '-v'])).toMatchObject({words: ['server1', '-v']});
    // Taken for the remote command, `--name` would send it to another lab.
    expect(parseLabArguments(['ssh', 'server1', '--name', 'x', 'ls', '--name'])).toMatchObject({
      name: 'x',
      words: ['server1', 'ls', '--name'],
    });
  });

  it.each([
    [['frobnicate'], /unknown command "frobnicate"/],
    [['up', 'extra'], /does not accept the argument "extra"/],
    [['up', '--controllers', 'three'], /expected a number/],
    [['up', '--controllers', '-1'], /expected a number/],
    [['up', '--wipe'], /does not accept --wipe/],
    [['poweroff'], /needs a HOST/],
    [['save', 'a', 'b'], /takes one TAG/],
    [['status', '--name'], /--name needs a value/],
    [['status', '--name', 'x', '--name', 'y'], /--name was given more than once/],
    [['down', '--force'], /unknown option "--force"/],
    [['up', '--release', 'jammy'], /one of bullseye, bookworm, trixie/],
    [['up', '--traits', 'ubuntu,snap'], /unknown trait "snap"/],
    [['config', '--format', 'xml'], /one of legacy/],
    [['config', '--release', 'bullseye'], /does not accept --release/],
  ])('says what is wrong with %j, with exit code 64', async (argv, message) => {
    const {code, err, out} = await say(argv);
    expect(err).toMatch(message);
    expect([code, out]).toEqual([64, '']);
  });

  it('refuses a count that no network could hold, before touching anything', async () => {
    expect(await say(['up', '--controllers', '0'])).toMatchObject({code: 64});
    expect(await say(['up', '--compute', '51'])).toMatchObject({code: 64});
  });

  it('names a lab that does not exist and how to make it', async () => {
    const {code, err} = await say(['config', '--name', 'never-made']);
    expect(code).toBe(64);
    expect(err).toMatch(/never-made: does not exist[\s\S]*lab up --name never-made/);
  });

  it('prints its help on stdout with exit code 0', async () => {
    for (const argv of [[], ['--help'], ['up', '-h'], ['help']]) {
      const {code, out} = await say(argv);
      expect(code).toBe(0);
      for (const word of ['up', 'poweroff HOST', 'restore TAG', 'down [--wipe]', 'HPCHA_LAB_DIR'])
        expect(out).toContain(word);
    }
  });
});
