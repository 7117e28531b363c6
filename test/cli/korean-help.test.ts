// With a Korean locale, help and the errors of wrong input are Korean.

import type {Command} from 'commander';
import {expect, it} from 'vitest';
import {inKorean} from '../../src/cli/korean-help.ts';
import {buildProgram, runProgram} from '../../src/cli/program.ts';
import {fakeIo} from './fake-io.ts';

const all = (command: Command): readonly Command[] => [command, ...command.commands.flatMap(all)];

it('leaves no description of a command or a flag in English', () => {
  const program = buildProgram(fakeIo(), () => undefined);
  inKorean(program);
  const english = all(program).flatMap((command) =>
    [
      command.description(),
      ...[...command.options, ...command.registeredArguments].map(({description}) => description),
    ].filter((text) => text !== '' && !/[가-힣]/.test(command.createHelp().styleDescriptionText(text))),
  );
  expect(english).toEqual([]);
});

it.each([
  ['--help', /^사용법:.*명령:.*종료 코드/s],
  ['runs release --help', /잠금 해제/],
  ['status --nope', /^오류: 알 수 없는 옵션입니다: --nope/],
  ['status --service', /값이 필요합니다/],
  ['status --timeout x', /3600 이하/],
  ['--theme pink', /선택 가능: /],
  ['can-stop', /host 인수가 필요합니다/],
  ['statsu', /혹시 status/],
  ['start --phase x', /단계는 0/],
  ['maintenance sideways server1', /입력하십시오/],
])('answers %s', async (line, wanted) => {
  const io = fakeIo({env: {LANG: 'ko_KR.UTF-8'}});
  await runProgram(line.split(' '), io);
  expect(io.out() + io.err()).toMatch(wanted);
});
