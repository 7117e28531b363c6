// Every command line of the legacy scripts is either translated, or rejected with what to do instead.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {type Text, translate} from '../../../src/base/core/message.ts';
import {nextWords} from '../../../src/terminal/cli/next-words.ts';
import {type Meaning, oldScripts, oldWords} from '../../../src/terminal/cli/old-lines/aliases.ts';
import {translateLine} from '../../../src/terminal/cli/old-lines/translate.ts';
import {buildProgram, runProgram} from '../../../src/terminal/cli/program.ts';
import {fakeIo} from '../fake-io.ts';
import {rows} from './rows.ts';

const words = (line: string): readonly string[] => line.split(' ');
const program = buildProgram(fakeIo(), () => undefined);
const lines = rows.flatMap(({row, lines}) => lines.map((line) => ({row, ...line})));

describe('a command line of the legacy scripts', () => {
  it('stands in a row of its own', () => {
    expect(new Set(rows.map(({row}) => row)).size).toBe(67);
  });

  it.each(lines.flatMap((line) => ('today' in line ? [line] : [])))(
    '$old is translated to $today',
    async ({old, today}) => {
      expect(translateLine(program, words(old)).argv).toEqual(words(today));
    },
  );

  it.each(lines.flatMap((line) => ('answer' in line ? [line] : [])))(
    '$old is rejected with what to do instead',
    async ({old, answer, exitCode}) => {
      const io = fakeIo();
      expect(await runProgram(words(old), io)).toBe(exitCode);
      expect(io.out()).toBe('');
      const [error, hint, ...rest] = io.err().trimEnd().split('\n');
      expect(error).toMatch(/^error: \S+: [^\n]+$/);
      expect(hint).toContain(answer);
      expect(rest).toEqual([]);
    },
  );
});

describe('what an old line becomes', () => {
  const today = [...new Set(lines.flatMap((line) => ('today' in line ? [line.today] : [])))];

  // Without a configuration, an accepted line exits with 78. A rejected one would exit with 64.
  it.each(today.filter((line) => !line.startsWith('config ')))('%s is understood', async (line) => {
    const io = fakeIo();
    expect([
      await runProgram(
        words(line).filter((word) => word !== '--watch'),
        io,
      ),
      io.out() + io.err(),
    ]).toEqual([78, expect.stringContaining('file not found')]);
  });
});

describe('the exit codes of the legacy scripts', () => {
  it.each([
    ['status_multihead.sh', 0],
    ['status_multihead.sh --no-such-flag', 0],
    ['start_multihead.sh', 1],
    ['web_health_check.sh --format json', 1],
    ['test_cluster.sh --test nothing', 1],
    ['status', 78],
  ])('%s ends with %i where the file is missing', async (line, exitCode) => {
    expect(await runProgram(words(line), fakeIo())).toBe(exitCode);
  });
});

describe('a flag without an effect', () => {
  it('is accepted with one note on stderr', async () => {
    const io = fakeIo();
    await runProgram(['start', '--force', '--lang', 'ko'], io);
    expect(io.err()).toMatch(/^참고: --force는 효과가 없습니다/);
    expect(io.err().match(/--force/g)).toHaveLength(1);
  });
});

describe('the table of legacy options', () => {
  const sentences = ({means}: {readonly means: Meaning}): readonly Text[] => {
    if ('explanation' in means) return [means.explanation, means.instead];
    return 'accepted' in means && means.accepted !== null ? [means.accepted] : [];
  };
  const command = /^(sudo |redis-cli |until |hpcha-tui [\w.; -]+$)/;

  it.each([...new Set([...oldWords, ...oldScripts].flatMap(sentences))].filter((text) => !command.test(String(text))))(
    'has a Korean translation: %s',
    (text) => {
      expect(translate(text, 'ko')).toMatch(/[가-힣]/);
    },
  );

  it('is hidden from help and completion', async () => {
    for (const name of ['setup', 'start', 'stop', 'status', 'health', 'test']) {
      const io = fakeIo();
      await runProgram([name, '--help'], io);
      const offered = `${io.out()} ${nextWords(program, [name], '-', {controllers: [], nodes: []}).join(' ')}`;
      expect(offered).toContain('--');
      expect(offered).not.toMatch(/--(auto-confirm|force|keep-data|skip-ssl|reset-|all-nodes)/);
      // status has a current format too, nagios.
      expect(offered.includes('--format')).toBe(name === 'status');
    }
  });
});

describe('current arguments', () => {
  it('are never translated when they are the value of an option', () => {
    const old = oldWords.map(({word}) => word);
    const value = fc.oneof(fc.constantFrom(...old, 'a.yaml', 'database', 'storage', 'mysql'), fc.string());
    fc.assert(
      fc.property(fc.constantFrom('setup', 'start', 'stop', 'test', 'backup'), value, (name, text) => {
        const line = [name, '--yes', '--reason', text, '--confirm', text, '--dry-run'];
        expect(translateLine(program, line).argv).toEqual(line);
      }),
      {seed: 17, numRuns: 200},
    );
  });

  it('are unchanged by a second translation', () => {
    for (const line of lines) {
      if (!('today' in line)) continue;
      const once = translateLine(program, words(line.old)).argv;
      expect(translateLine(program, once).argv).toEqual(once);
    }
  });
});
