// Global options that cannot apply to a command are an error, and are never silently ignored.

import type {Command} from 'commander';
import {describe, expect, it} from 'vitest';
import {buildProgram, runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

/** Every command that has --yes, with a dummy value for each argument. */
function changing(command: Command, words: readonly string[]): readonly (readonly string[])[] {
  const own = command.options.some(({long}) => long === '--yes')
    ? [[...words, ...command.registeredArguments.map(() => 'given')]]
    : [];
  return [...own, ...command.commands.flatMap((each) => changing(each, [...words, each.name()]))];
}

const all = changing(
  buildProgram(fakeIo(), () => undefined),
  [],
);

describe('--watch', () => {
  it.each([...all, ['runs', 'cancel']].map((words) => [words.join(' '), words] as const))(
    'keeps %s from changing anything',
    async (_, words) => {
      const io = fakeIo();
      expect(await runProgram(['--watch', ...words], io)).toBe(64);
      expect(io.err()).toContain('--watch is read-only, but this command makes changes');
    },
  );

  it('allows read-only commands, which then fail only for the missing configuration', async () => {
    expect(all.length).toBeGreaterThan(20);
    for (const words of [['health'], ['logs'], ['stop', '--dry-run'], ['can-stop', 'server1']]) {
      expect(await runProgram(['--watch', ...words], fakeIo())).toBe(78);
    }
  });
});

describe('a flag before lab', () => {
  it.each([
    [['--json', 'lab', 'poweroff', 'server1'], 'hpcha-tui lab poweroff server1'],
    [['--lang', 'en', 'lab', 'up', '--controllers', '5'], 'hpcha-tui lab up --controllers 5'],
    [['--watch', 'lab', '--help'], 'hpcha-tui lab --help'],
  ])('is refused, with the line that works: %j', async (argv, line) => {
    const io = fakeIo();
    expect(await runProgram(argv, io)).toBe(64);
    expect(`${io.out()}${io.err()}`).toContain(line);
  });
});
