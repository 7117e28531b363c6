// An unexpected argument is an error, and never leads to a plan for something else.

import type {Command} from 'commander';
import {describe, expect, it} from 'vitest';
import {readLine} from '../../src/terminal/cli/console/command-line.ts';
import {buildProgram, runProgram} from '../../src/terminal/cli/program.ts';
import {buildSummary} from '../state/builders/state.ts';
import {fakeIo} from './fake-io.ts';

/** Every runnable command, with a dummy value for each argument. */
function commandsOf(command: Command, words: readonly string[]): readonly (readonly string[])[] {
  if (command.commands.length > 0) return command.commands.flatMap((each) => commandsOf(each, [...words, each.name()]));
  const taken = command.registeredArguments;
  return taken.some(({variadic}) => variadic) || words[0] === 'lab'
    ? []
    : [[...words, ...taken.map(({argChoices}) => argChoices?.[0] ?? 'given')]];
}

const all = commandsOf(
  buildProgram(fakeIo(), () => undefined),
  [],
);

describe('an unexpected argument', () => {
  it('is tested for every command', () => {
    expect(all.length).toBeGreaterThan(30);
    expect(all).toContainEqual(['stop']);
    expect(all).toContainEqual(['runs', 'show', 'given']);
  });

  it.each(all.map((words) => [words.join(' '), words] as const))('is refused by %s', async (_, words) => {
    const io = fakeIo();
    expect(await runProgram([...words, 'redis'], io)).toBe(64);
    expect(io.out()).toBe('');
    expect(io.err()).toContain('unexpected argument redis');
  });

  it('is refused in Korean too', async () => {
    const io = fakeIo();
    await runProgram(['stop', 'redis', '--yes', '--lang', 'ko'], io);
    expect(io.err()).toBe(
      '오류: stop: 이 명령에 쓸 수 없는 인수입니다: redis\n  조치: hpcha-tui stop --help를 참고하십시오\n',
    );
  });

  it('is refused after the colon of the console', () => {
    const summary = buildSummary();
    for (const line of ['stop redis', 'start phase=6', 'failover-vip server2']) {
      const meaning = readLine(line, summary);
      expect([line, meaning.kind]).toEqual([line, 'wrong']);
    }
  });
});
