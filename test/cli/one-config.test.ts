// Except for the console, a second --config is an error and is never silently ignored.

import {describe, expect, it} from 'vitest';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

const two = ['--config', '/nowhere/prod.yaml', '--config', '/nowhere/test.yaml'];

describe('a second --config', () => {
  const commands: readonly (readonly string[])[] = [
    [],
    ['status'],
    ['health'],
    ['logs'],
    ['setup', '--yes'],
    ['start', '--phase', '3', '--yes'],
    ['stop', '--yes'],
    ['bootstrap-galera', '--dry-run'],
    ['can-stop', 'server1'],
    ['journal'],
    ['runs', 'release'],
    ['drill', 'list'],
    ['config', 'check'],
    ['config', 'path'],
    ['config', 'sudoers'],
  ];

  it.each(commands.map((words) => [words.join(' ') || 'the console without a terminal', words] as const))(
    'is refused by %s',
    async (_, words) => {
      const io = fakeIo();
      expect(await runProgram([...two.slice(0, 2), ...words, ...two.slice(2)], io)).toBe(64);
      expect(io.out()).toBe('');
      expect(io.err()).toContain('several configuration files were given (/nowhere/prod.yaml, /nowhere/test.yaml)');
    },
  );

  it('is refused in Korean too', async () => {
    const io = fakeIo();
    await runProgram(['status', ...two, '--lang', 'ko'], io);
    expect(io.err()).toMatch(/파일이 여러 개 지정되었습니다\(.*\n {2}조치: 하나만/);
  });
});
